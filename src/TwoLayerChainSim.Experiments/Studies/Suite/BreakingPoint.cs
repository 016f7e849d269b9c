namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The breaking point of one <c>SuiteCase</c>. The worst replication decides.</summary>
internal sealed class BreakingPoint(SuiteCase suiteCase, ImmutableArray<SeriesResult> replications)
{
    public SuiteCase Case => suiteCase;

    public ImmutableArray<SeriesResult> Replications => replications;

    /// <summary>
    /// The replication that broke at the smallest share, with the most severe outcome. If none broke, it is one whose
    /// outcome is unknown, or else the first.
    /// </summary>
    public SeriesResult Worst { get; } = replications
        .OrderByDescending(result => result.IsBroken)
        .ThenBy(result => result.Percent)
        .ThenByDescending(result => result.Outcome)
        .First();

    /// <summary>True if the replications with a known outcome differ in whether or at which share they broke.</summary>
    public bool IsDisputed => replications
        .Where(result => result.Outcome != AttackOutcome.Unknown)
        .DistinctBy(result => (result.IsBroken, result.Percent))
        .Count() > 1;

    /// <summary>Returns one breaking point for each <c>SuiteCase</c> that occurs in the results.</summary>
    public static ImmutableArray<BreakingPoint> Collect(IEnumerable<SeriesResult> results) =>
        [.. results.GroupBy(result => result.Series.Case).Select(group => new BreakingPoint(group.Key, [.. group]))];
}
