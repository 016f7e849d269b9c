namespace TwoLayerChainSim.Model.Learning;

/// <summary>One input of a table's model: a standardised number, or 1 if a column has a category.</summary>
/// <param name="Category">Empty for a number.</param>
internal sealed record TableFeature(string Column, string Category, double Mean = 0, double Scale = 1);

/// <summary>A user's table as samples. Its devices are the owners, numbered in the order of their sites.</summary>
/// <param name="ClassNames">The text of each label.</param>
internal sealed record EncodedTable(
    DigitData Data, ImmutableArray<string> ClassNames, ImmutableArray<TableFeature> Features)
{
    /// <summary>The sites; empty without a column of sites.</summary>
    public required ImmutableArray<TableSite> Sites { get; init; }

    /// <summary>The lines of the file that are held out for testing.</summary>
    public required ImmutableArray<int> TestLines { get; init; }

    public required ImmutableArray<string> Warnings { get; init; }

    /// <summary>The number of devices; 0 without a column of devices.</summary>
    public int DeviceCount => Data.Profile.SamplesByOwner.Length;

    /// <summary>Returns the table's devices at each site; null for a deployment of another size.</summary>
    /// <param name="meanDevices">The devices per site, rounded up.</param>
    public int[]? CountDevicesBySite(int sites, int meanDevices)
    {
        if (DeviceCount < sites || Rounding.Up((double)DeviceCount / sites) != meanDevices)
        {
            return null;
        }

        if (Sites.IsEmpty)
        {
            return Shares.EvenSizes(DeviceCount, sites);
        }

        return Sites.Length == sites ? [.. Sites.Select(site => site.DeviceCount)] : null;
    }
}

/// <param name="Samples">The site's indices in the training set.</param>
/// <param name="Test">The site's part of the test set, which may be empty.</param>
internal sealed record TableSite(string Name, int DeviceCount, ImmutableArray<int> Samples, LabelledImages Test);
