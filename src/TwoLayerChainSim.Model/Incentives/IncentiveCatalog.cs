using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>Parameters of the incentives.</summary>
public sealed record IncentiveOptions
{
    /// <summary>Settings of the Stackelberg incentive, which prices the devices' CPU time.</summary>
    [Section("stackelberg", When = "incentive=stackelberg|combined")]
    public StackelbergIncentiveOptions Stackelberg { get; init; } = new();

    /// <summary>Settings of the contract incentive, which rewards devices by the quality of their data.</summary>
    [Section("contract", When = "incentive=contract|combined")]
    public ContractIncentiveOptions Contract { get; init; } = new();

    /// <summary>
    /// Settings of the baseline in which nobody is paid and the slowest devices give up at a deadline.
    /// </summary>
    [Section("plain-deadline", When = "incentive=deadline")]
    public PlainDeadlineOptions PlainDeadline { get; init; } = new();
}

/// <summary>The inputs from which an incentive is created.</summary>
/// <param name="Task">Number of the task that it serves.</param>
public sealed record IncentiveContext(int Task, IncentiveOptions Options, RandomStreams Streams);

/// <summary>A selectable incentive.</summary>
/// <param name="Name">Name in scenario files, tables and figures.</param>
/// <param name="Description">A one-sentence description for users.</param>
/// <param name="Source">The paper that the incentive comes from; "[P]" for this project.</param>
/// <param name="Create">Creates an instance for one task of one run.</param>
public sealed record IncentiveEntry(
    string Name, string Description, string Source, Func<IncentiveContext, IIncentive> Create)
{
    /// <summary>The incentive's label, colour, dash pattern and marker in figures.</summary>
    /// <remarks>The default is a dashed purple line with outlined diamonds.</remarks>
    public PlotStyle Style { get; init; } = new(Name, PlotStyle.Purple, Dash: "3 2", Marker.Diamond, IsOpen: true);

    /// <summary>The former name of <see cref="Style"/>.</summary>
    [Obsolete("Use Style.")]
    public Look Look { get => Style; init => Style = value; }
}

/// <summary>The incentives that can be selected, in the order in which lists and figures show them.</summary>
public static class IncentiveCatalog
{
    /// <summary>All entries; a new incentive is one line here.</summary>
    public static ImmutableArray<IncentiveEntry> Entries { get; } =
    [
        NoIncentive.Entry,
        PlainDeadline.Entry,
        StackelbergIncentive.Entry,
        ContractIncentive.Entry,
        CombinedIncentive.Entry,
    ];

    /// <summary>Returns false for the two baselines, which pay nobody.</summary>
    internal static bool Pays(string name) => name != NoIncentive.Entry.Name && name != PlainDeadline.Entry.Name;
}
