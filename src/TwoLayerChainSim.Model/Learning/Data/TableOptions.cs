namespace TwoLayerChainSim.Model.Learning;

/// <summary>The roles of the columns of a user's table.</summary>
public sealed record TableOptions
{
    /// <summary>The value of a key that names no column.</summary>
    internal const string NoColumn = "none";

    /// <summary>The column of the classes.</summary>
    [Setting("Column to predict; it makes the CSV file in learning.data-directory a table", "[P]",
        Form = TextForm.Line, SinceRevision = 6)]
    public string Label { get; init; } = NoColumn;

    /// <summary>The column of the devices.</summary>
    [Setting("Column that names the device of each row, and so sets the devices", "[P]",
        Form = TextForm.Line, SinceRevision = 6)]
    public string DeviceColumn { get; init; } = NoColumn;

    /// <summary>The column of the sites.</summary>
    [Setting("Column that names the site of each row, and so sets the sites", "[P]",
        Form = TextForm.Line, SinceRevision = 6)]
    public string SiteColumn { get; init; } = NoColumn;

    /// <summary>The columns to leave out.</summary>
    [Setting("Columns that the model must not see", "[P]", Before = "[]", SinceRevision = 6)]
    public ImmutableArray<string> Ignore { get; init; } = [];
}
