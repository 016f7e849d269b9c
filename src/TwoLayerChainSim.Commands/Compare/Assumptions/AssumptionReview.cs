using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Commands.Compare.Assumptions;

/// <summary>
/// The effect of an alternative value of a setting on the baseline's conclusion. assumptions.csv uses these names.
/// </summary>
internal enum AlternativeOutcome
{
    /// <summary>
    /// Another design clearly beats the baseline's best one, or designs that were tied clearly differ.
    /// </summary>
    Reverses,

    /// <summary>The baseline's winner is neither clearly ahead nor clearly behind.</summary>
    Ties,

    /// <summary>The conclusion stays the same.</summary>
    Holds,

    /// <summary>A run failed.</summary>
    Failed,

    /// <summary>The alternative does not fit the scenario and was not simulated.</summary>
    Invalid,
}

/// <summary>The result of trying one alternative.</summary>
/// <param name="Ranking">
/// The ranking of the designs; null if the alternative failed or is invalid. An alternative is first simulated with one
/// replication. If that leaves the conclusion in doubt, it is simulated with more, and this is the final ranking.
/// </param>
internal sealed record AlternativeResult(Alternative Alternative, AlternativeOutcome Outcome, Ranking? Ranking)
{
    /// <summary>
    /// The id of the design with which the baseline's best design is compared; null without runs. If the baseline has a
    /// clear winner, the rival is the best of the other designs.
    /// </summary>
    public string? Rival { get; init; }

    /// <summary>
    /// The lead of the baseline's best design over the rival, in percent of the longer delay or in percentage points of
    /// accuracy; null without runs.
    /// </summary>
    public double? Lead { get; init; }

    /// <summary>
    /// The value of the setting, between the baseline's and the alternative's, at which the winner loses its lead; null
    /// unless the setting is numeric and the alternative defeats the winner.
    /// </summary>
    public Crossover? Crossover { get; init; }

    /// <inheritdoc cref="ProbeResult.Updates"/>
    public IReadOnlyDictionary<string, double?> Updates { get; init; } = new Dictionary<string, double?>();

    /// <summary>The reason why the alternative failed or is invalid; otherwise empty.</summary>
    public string Problem { get; init; } = string.Empty;
}

/// <summary>The results of all alternatives for one question.</summary>
/// <param name="Question">The question under review: which design is the fastest, or the most accurate.</param>
/// <param name="Baseline">The measurements with the scenario's own settings.</param>
/// <param name="Results">The reversals first, then by the size of their effect. Empty if the baseline failed.</param>
internal sealed record AssumptionReview(
    RankingQuestion Question, ProbeResult Baseline, ImmutableArray<AlternativeResult> Results)
{
    /// <summary>The alternatives that were simulated successfully.</summary>
    public ImmutableArray<AlternativeResult> Tried => [.. Results.Where(result => result.Ranking is not null)];

    public ImmutableArray<AlternativeResult> Reversals =>
        [.. Results.Where(result => result.Outcome == AlternativeOutcome.Reverses)];
}
