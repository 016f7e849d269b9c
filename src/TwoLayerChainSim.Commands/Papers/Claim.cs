namespace TwoLayerChainSim.Commands.Papers;

/// <summary>The result of checking a claim of a paper.</summary>
internal enum ClaimVerdict
{
    /// <summary>The computed statistic agrees with the paper.</summary>
    Reproduced,

    /// <summary>Only the direction of the effect agrees with the paper.</summary>
    TrendOnly,

    /// <summary>
    /// The simulated time is below the measured one, because the simulator omits some source of delay.
    /// </summary>
    LowerBound,

    /// <summary>Undecided: the result is within noise, or depends on something that the paper does not state.</summary>
    NotReproducible,

    /// <summary>The computed statistic disagrees with the paper.</summary>
    Contradicted,
}

/// <summary>
/// A claim of a paper and the results of checking it. If the paper can be interpreted in several ways, each
/// interpretation is called a "reading" and gets its own result, a <c>Finding</c>.
/// </summary>
/// <param name="Source">The place of the claim in the paper, e.g. <c>Theorem 3.1</c>.</param>
/// <param name="Says">The claim, in one sentence.</param>
/// <param name="Statistic">A description of the statistic by which the claim is checked.</param>
/// <param name="Findings">The result under each reading.</param>
internal sealed record Claim(string Source, string Says, string Statistic, params IReadOnlyList<Finding> Findings);

/// <summary>The result of checking a claim under one reading.</summary>
/// <param name="Reading">The reading, e.g. <c>as published</c> or <c>exact</c>.</param>
/// <param name="Found">The numbers that support the verdict, as text.</param>
internal sealed record Finding(string Reading, ClaimVerdict Verdict, string Found)
{
    /// <summary>The name of the reading that uses the paper's formulas as printed.</summary>
    public const string AsPublished = "as published";

    /// <summary>
    /// The name of the reading in which each player of a game uses its true optimum instead of the paper's formula.
    /// </summary>
    public const string Exact = "exact";
}
