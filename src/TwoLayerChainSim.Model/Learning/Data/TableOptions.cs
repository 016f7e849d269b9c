using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>The roles of the columns of a user's table.</summary>
public sealed record TableOptions
{
    /// <summary>The value of a key that names no column.</summary>
    internal const string NoColumn = "none";

    /// <summary>The column of the classes.</summary>
    [Setting("Heading or position of the column to predict; it makes learning.data-directory a table", "[P]",
        Form = TextForm.Heading)]
    public string Label { get; init; } = NoColumn;

    /// <summary>The column of the devices.</summary>
    [Setting("Column that names the device of each row, and so sets the devices", "[P]",
        Form = TextForm.Heading)]
    public string DeviceColumn { get; init; } = NoColumn;

    /// <summary>The column of the sites.</summary>
    [Setting("Column that names the site of each row, and so sets the sites", "[P]",
        Form = TextForm.Heading)]
    public string SiteColumn { get; init; } = NoColumn;

    /// <summary>The columns to leave out.</summary>
    [Setting("Columns that the model must not see", "[P]", Form = TextForm.Heading)]
    public ImmutableArray<string> Ignore { get; init; } = [];

    /// <summary>The columns whose numbers are codes without an order.</summary>
    [Setting("Columns whose numbers are categories, such as postcodes", "[P]", Form = TextForm.Heading)]
    public ImmutableArray<string> Categories { get; init; } = [];
}
