namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The question that a study of a comparison answers. "The paper" is Feng et al. 2022.</summary>
internal enum StudyKind
{
    /// <summary>The scenario's own deployment, with training.</summary>
    Accuracy,

    /// <summary>The same with another share of malicious devices.</summary>
    OtherShare,

    /// <summary>Training with another listed number of devices; see <see cref="TrainedSizes"/>.</summary>
    OtherSize,

    /// <summary>The scenario's own deployment, without training.</summary>
    Deployment,

    /// <summary>The scenario's own deployment under each of several incentives.</summary>
    Incentives,

    /// <summary>The paid runs of <see cref="Incentives"/> with attackers that poison the model.</summary>
    Poisoners,

    /// <summary>The same without an update check.</summary>
    UncheckedPoisoners,

    /// <summary>The paid runs of <see cref="Incentives"/> with one kind of free rider.</summary>
    FreeRiders,

    /// <summary>The same if the incentives pay only for fresh work.</summary>
    TestedFreeRiders,

    /// <summary>Delay by devices per MEC node.</summary>
    Delay,

    /// <summary>One design at one total of devices; see <see cref="ListedTotals"/>.</summary>
    ListedTotal,

    /// <summary>Delay by devices per MEC node, counting only the delays that the paper states.</summary>
    StatedDelay,

    /// <summary>Delay by the number of sites.</summary>
    City,

    /// <summary>Delay with and without malfunctioning MEC nodes.</summary>
    Malfunctions,

    /// <summary>Accuracy under the paper's conditions.</summary>
    PaperAccuracy,

    /// <summary>An entry of <c>compare.what-if</c>.</summary>
    WhatIf,

    /// <summary>The smallest and the largest listed size in the public network, unless a what-if has them.</summary>
    PublicSizes,

    /// <summary>An entry of <c>compare.studies</c>.</summary>
    Listed,

    /// <summary>An entry of <c>compare.studies</c> that is a column of <c>compare.trade-off</c>.</summary>
    TradeOff,

    /// <summary>A column of accuracy without its attackers, from which the loss is measured.</summary>
    TradeOffBaseline,
}

/// <summary>One study of a <see cref="Comparison"/>.</summary>
/// <param name="grid">The scenario with the study's overrides. Its axes are the designs, then any other.</param>
/// <param name="isTooCostly">Tells which runs to leave out; null for none.</param>
internal sealed class NamedStudy(StudyKind kind, Metric metric, Study grid, Func<PlannedRun, bool>? isTooCostly = null)
{
    public StudyKind Kind => kind;

    /// <summary>The name that the scenario gives the study, or its listed size; otherwise empty.</summary>
    public string Name { get; init; } = string.Empty;

    public Metric Metric => metric;

    public Study Grid => grid;

    public Axis Designs => grid.Axes[0];

    public IEnumerable<PlannedRun> Runs => ByCost[false];

    /// <summary>The runs that are left out because of their cost.</summary>
    public IEnumerable<PlannedRun> TooCostly => ByCost[true];

    private ILookup<bool, PlannedRun> ByCost => field ??= grid.PlanRuns().ToLookup(isTooCostly ?? (_ => false));

    public NamedStudy Without(Func<PlannedRun, bool> isNeedless) =>
        new(kind, metric, grid with { IsNeeded = run => !isNeedless(run) }, isTooCostly) { Name = Name };
}
