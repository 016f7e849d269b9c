namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <summary>The breaking point of one <c>SuiteCase</c>.</summary>
/// <param name="Result">The replication whose share and outcome are reported.</param>
/// <param name="Replications">The replications from which it was chosen.</param>
/// <param name="HeldPercent">The largest share up to which the design held; null if it broke without attackers.</param>
internal sealed record BreakingPoint(SeriesResult Result, ImmutableArray<SeriesResult> Replications, int? HeldPercent)
{
    public SuiteCase Case => Result.Series.Case;

    /// <summary>True if the runs do not establish the reported share.</summary>
    public bool IsUncertain { get; init; }

    /// <summary>The runs at each share that the search has tried, the smallest share first.</summary>
    public ImmutableArray<ShareSample> Samples { get; init; } = [];
}

/// <summary>The replications of one <c>SuiteCase</c> at one share of attackers.</summary>
/// <param name="Results">At least one result with a known outcome.</param>
internal sealed record ShareSample(int Percent, ImmutableArray<SeriesResult> Results)
{
    /// <summary>The minimum number of runs whose interval at <see cref="ClearLevel"/> can exclude one half.</summary>
    public const int MinimumClearRuns = 8;

    private const double OneHalf = 0.5;

    /// <summary>
    /// The confidence level of <see cref="IsClear"/>. A chart has dozens of probabilities near one half, and each is
    /// tested repeatedly, so at 95 % about one of them would be called clear by chance.
    /// </summary>
    private const double ClearLevel = 0.99;

    /// <summary>The number of replications in which the design broke, with the 95 % interval of its share.</summary>
    public Proportion Breaks { get; } = Proportion.Compute(Results.Count(result => result.IsBroken), Results.Length);

    public bool BreaksMostRuns => Breaks.Successes > OneHalf * Breaks.Trials;

    /// <summary>True if the runs show on which side of one half the probability lies.</summary>
    public bool IsClear =>
        Proportion.Compute(Breaks.Successes, Breaks.Trials, ClearLevel) is { Low: > OneHalf } or { High: < OneHalf };
}
