using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>Parameters of the incentives.</summary>
internal sealed record IncentiveOptions
{
    /// <summary>Settings of the Stackelberg incentive, which prices the devices' CPU time.</summary>
    [Section("stackelberg", When = "incentive=stackelberg|combined|joint")]
    public StackelbergIncentiveOptions Stackelberg { get; init; } = new();

    /// <summary>Settings of the contract incentive, which rewards devices by the quality of their data.</summary>
    [Section("contract", When = "incentive=contract|combined|joint")]
    public ContractIncentiveOptions Contract { get; init; } = new();

    /// <summary>
    /// Settings of the baseline in which nobody is paid and the slowest devices give up at a deadline.
    /// </summary>
    [Section("plain-deadline", When = "incentive=deadline")]
    public PlainDeadlineOptions PlainDeadline { get; init; } = new();
}

/// <summary>The inputs from which an incentive is created.</summary>
/// <param name="Task">Number of the task that it serves.</param>
internal sealed record IncentiveContext(int Task, IncentiveOptions Options, RandomStreams Streams)
{
    /// <summary>The tokens per episode and task; 0 for the incentives' own budgets, and null for no limit.</summary>
    internal double? Budget { get; init; } = 0;

    internal bool HasPool => Budget != 0;

    internal Hiring Hiring { get; init; }

    /// <summary>True if the sites may hold different classes, and their devices with them.</summary>
    internal bool MaySitesDiffer { get; init; }

    /// <summary>The time after which a device that still trains is late.</summary>
    internal double TrainingDeadlineSeconds { get; init; } = double.PositiveInfinity;
}

/// <summary>A selectable incentive.</summary>
/// <param name="Name">Name in scenario files, tables and figures.</param>
/// <param name="Description">A one-sentence description for users.</param>
/// <param name="Source">The paper that the incentive comes from; "[P]" for this project.</param>
/// <param name="Create">Creates an instance for one task of one run.</param>
internal sealed record IncentiveEntry(
    string Name, string Description, string Source, Func<IncentiveContext, IIncentive> Create)
{
    /// <summary>The incentive's label, colour, dash pattern and marker in figures.</summary>
    /// <remarks>The default is a dashed purple line with outlined diamonds.</remarks>
    public PlotStyle Style { get; init; } = new(Name, PlotStyle.Purple, Dash: "3 2", Marker.Diamond, IsOpen: true);
}

/// <summary>The incentives that can be selected, in the order in which lists and figures show them.</summary>
internal static class IncentiveCatalog
{
    /// <summary>All entries; a new incentive is one line here.</summary>
    public static ImmutableArray<IncentiveEntry> Entries { get; } =
    [
        NoIncentive.Entry,
        PlainDeadline.Entry,
        StackelbergIncentive.Entry,
        ContractIncentive.Entry,
        CombinedIncentive.Entry,
        JointIncentive.Entry,
    ];

    /// <summary>Returns false for the two baselines, which pay nobody.</summary>
    internal static bool Pays(string name) => name != NoIncentive.Entry.Name && name != PlainDeadline.Entry.Name;

    /// <summary>Returns whether the Stackelberg game sets the prices of an incentive.</summary>
    internal static bool HasGame(string name) => Pays(name) && name != ContractIncentive.Entry.Name;

    /// <summary>Returns whether an incentive admits by reputation, and rewards blocks and relaying.</summary>
    internal static bool HasContract(string name) => Pays(name) && name != StackelbergIncentive.Entry.Name;

    /// <summary>Creates the incentive of a task, within the common budget if there is one.</summary>
    internal static IIncentive Create(string name, IncentiveContext context)
    {
        var incentive = Entries.First(entry => entry.Name == name).Create(context);
        return Pays(name) && context.HasPool
            ? new BudgetPool(incentive, context, paysRewards: HasContract(name))
            : incentive;
    }
}
