namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The way in which a version of the attack suite finds breaking points.</summary>
/// <remarks>
/// A search has no state of its own. It derives the next runs from the stored results, which is why it can be resumed
/// and split over machines.
/// </remarks>
internal interface ISuiteSearch
{
    /// <summary>Returns the runs that a series needs next; none if its search has ended.</summary>
    SearchRound PlanRound(AttackSeries series);

    /// <summary>Returns the breaking point of one <see cref="SuiteCase"/>.</summary>
    /// <param name="series">All series of that case.</param>
    BreakingPoint Conclude(IEnumerable<AttackSeries> series);
}

/// <summary>The runs that a search can execute in parallel before it needs their results.</summary>
/// <param name="LaterWork">The estimated processor time of the later rounds, in seconds.</param>
internal sealed record SearchRound(ImmutableArray<PlannedRun> Runs, double LaterWork)
{
    public static SearchRound None { get; } = new([], LaterWork: 0);
}
