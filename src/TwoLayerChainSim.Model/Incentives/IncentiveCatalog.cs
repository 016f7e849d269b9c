using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>Parameters of the incentives.</summary>
public sealed record IncentiveOptions
{
    /// <summary>The Stackelberg game.</summary>
    [Section("stackelberg", When = "incentive=stackelberg|combined")]
    public StackelbergIncentiveOptions Stackelberg { get; init; } = new();

    /// <summary>The contract.</summary>
    [Section("contract", When = "incentive=contract|combined")]
    public ContractIncentiveOptions Contract { get; init; } = new();
}

/// <summary>What an incentive is made of.</summary>
/// <param name="Task">Number of the task that it serves.</param>
public sealed record IncentiveContext(int Task, IncentiveOptions Options, RandomStreams Streams);

/// <summary>A selectable incentive.</summary>
/// <param name="Name">Name in scenario files, tables and figures.</param>
/// <param name="Description">What it is, in a sentence.</param>
/// <param name="Create">Makes an instance for one task of one run.</param>
public sealed record IncentiveEntry(string Name, string Description, string Source, Func<IncentiveContext, IIncentive> Create)
{
    /// <summary>How it looks in figures.</summary>
    public PlotStyle Style { get; init; } = new(Name, PlotStyle.Purple, "3 2", Marker.Diamond, IsOpen: true);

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
        StackelbergIncentive.Entry,
        ContractIncentive.Entry,
        CombinedIncentive.Entry,
    ];
}
