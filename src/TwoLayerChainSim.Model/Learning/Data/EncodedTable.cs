using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Data;

/// <summary>One input of a table's model: a standardised number, or 1 if a column has a category.</summary>
/// <param name="Category">Empty for a number.</param>
internal sealed record TableFeature(string Column, string Category, double Mean = 0, double Scale = 1);

/// <summary>The use of one column of a table, and the reason for it.</summary>
internal sealed record ColumnUse(string Heading, string Use, string Reason);

/// <summary>A user's table as samples. Its devices are the owners, numbered in the order of their sites.</summary>
/// <param name="ClassNames">The text of each label.</param>
internal sealed record EncodedTable(
    DigitData Data, ImmutableArray<string> ClassNames, ImmutableArray<TableFeature> Features)
{
    private bool? _doOwnersDiffer;

    /// <summary>The sites; empty without a column of sites, or a file for each.</summary>
    public required ImmutableArray<TableSite> Sites { get; init; }

    /// <summary>True if each file of a folder is a site.</summary>
    public required bool HasFileSites { get; init; }

    /// <summary>The name of each owner; empty without a column of devices.</summary>
    public required ImmutableArray<string> DeviceNames { get; init; }

    /// <summary>The lines of the file that are held out for testing.</summary>
    public required ImmutableArray<int> TestLines { get; init; }

    /// <summary>The file of each of those lines; empty if the table has one file.</summary>
    public required ImmutableArray<string> TestPaths { get; init; }

    public required ImmutableArray<ColumnUse> Columns { get; init; }

    /// <summary>The warnings about how the table was read.</summary>
    public required ImmutableArray<string> Warnings { get; init; }

    /// <summary>The warning about columns that may give the label away; empty for none.</summary>
    public required string LeakWarning { get; init; }

    /// <summary>The warnings for training. Those on reading come first, as a misreading can fake a leak.</summary>
    public ImmutableArray<string> AllWarnings => LeakWarning.Length == 0 ? Warnings : Warnings.Add(LeakWarning);

    /// <summary>The number of devices; 0 without a column of devices.</summary>
    public int DeviceCount => Data.Profile.SamplesByOwner.Length;

    /// <summary>Returns whether the table's sites or devices hold different classes.</summary>
    public bool DoOwnersDiffer() => _doOwnersDiffer ??=
        DataProfile.DoClassesDiffer(Data.Train, Sites.Select(site => site.Samples.AsEnumerable()))
        || DataProfile.DoClassesDiffer(
            Data.Train, Data.Owners.Index().GroupBy(sample => sample.Item, sample => sample.Index));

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

    /// <summary>Divides a total in the proportions of the sites, by largest remainders.</summary>
    /// <param name="least">The fewest devices of a site.</param>
    public int[] ScaleSites(int total, int least)
    {
        int[] sizes = [.. Sites.Select(_ => least)];
        var (left, weight) = ((long)total, Sites.Sum(site => (long)site.DeviceCount));
        List<(int Site, long Remainder)> remainders = [];
        foreach (var (index, site) in Sites.Index().OrderBy(entry => entry.Item.DeviceCount))
        {
            // The smallest sites come first. Each whose share is too small gets the least, and the others share less.
            var (whole, remainder) = Math.DivRem(left * site.DeviceCount, weight);
            if (whole < least)
            {
                (left, weight) = (left - least, weight - site.DeviceCount);
                continue;
            }

            sizes[index] = (int)whole;
            remainders.Add((index, remainder));
        }

        foreach (var (site, _) in remainders.OrderByDescending(one => one.Remainder).Take(total - sizes.Sum()))
        {
            sizes[site]++;
        }

        return sizes;
    }
}

/// <param name="Samples">The site's indices in the training set.</param>
/// <param name="Test">The site's part of the test set, which may be empty.</param>
internal sealed record TableSite(string Name, int DeviceCount, ImmutableArray<int> Samples, LabelledImages Test);
