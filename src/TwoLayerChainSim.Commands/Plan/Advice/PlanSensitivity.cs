using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The effect of one changed assumption on the result of the command <c>plan</c>.</summary>
/// <param name="Seconds">The estimated delay of the advice after the change; infinite under overload.</param>
/// <param name="Choice">The cheapest candidate that then meets the deadline; null if none does.</param>
internal sealed record AssumptionEffect(PlanVariation Variation, double Seconds, PlanCandidate? Choice)
{
    /// <summary>True if the deadline is missed without the change.</summary>
    public bool FollowsMiss { get; init; }
}

/// <summary>The sensitivity analysis of a plan: its answer with changed assumptions.</summary>
/// <param name="deadline">The delay target that represents the operator's deadline.</param>
/// <param name="chosen">The recommended candidate, or else the one that came closest to the deadline.</param>
internal sealed class PlanSensitivity(
    ResolvedScenario scenario, PlanTarget deadline, PlanCandidate chosen, VariationRuns runs)
{
    /// <summary>The runs per changed assumption and candidate, each paired with an unchanged run.</summary>
    private const int PairedRuns = 2;

    /// <summary>The same with sites down, whose runs differ far more.</summary>
    /// <remarks>After a missed deadline, the remedies need these runs more.</remarks>
    private const int PairedOutageRuns = 8;

    /// <summary>True if one rough run per assumption suffices, because the deadline is far away.</summary>
    public bool IsRough { get; init; }

    /// <summary>Estimates the number of runs that the analysis takes.</summary>
    public static int ExpectedRuns(ResolvedScenario scenario)
    {
        // Most changed assumptions leave the answer as it is, and so need runs of only one candidate.
        var assumptions = ListAssumptions(scenario, areWorse: true).Count();
        return scenario.Settings.Plan.Outages > 0
            ? PlanSearch.LikelyRuns + (PairedOutageRuns * assumptions)
            : PairedRuns * assumptions;
    }

    /// <summary>
    /// Changes one assumption at a time: for the worse if the chosen candidate meets the deadline, and otherwise for
    /// the better. Changes that alter the answer are listed first; within each group, the largest effect on delay comes
    /// first.
    /// </summary>
    /// <param name="candidates">The candidates that have runs, the cheapest first.</param>
    public ImmutableArray<AssumptionEffect> Assumptions(IReadOnlyList<PlanCandidate> candidates)
    {
        // Episodes without work are short, so every estimate from them would seem to meet the deadline.
        if (chosen.Status.HasFailed())
        {
            return [];
        }

        var baselineSeconds = deadline.Measure(chosen.Samples);
        var isMet = baselineSeconds <= deadline.LimitSeconds && !chosen.IsOverloaded;
        var count = isMet && chosen.HasRandomOutage ? PairedOutageRuns : PairedRuns;
        var effects = new List<AssumptionEffect>();
        foreach (var variation in ListAssumptions(scenario, areWorse: isMet))
        {
            var chosenSeconds = Estimate(chosen, variation, count);

            // Worse conditions cannot help a cheaper candidate, so start at the chosen one. If better conditions do not
            // bring the closest candidate within the deadline, they are assumed to help no other candidate either.
            var contenders = isMet ? candidates.SkipWhile(candidate => candidate.Key != chosen.Key) : candidates;
            var isWorthSearching = isMet || chosenSeconds <= deadline.LimitSeconds;
            var estimates = (isWorthSearching ? contenders : []).Select(one =>
                (Candidate: one, Seconds: one == chosen ? chosenSeconds : Estimate(one, variation, count)));

            // Stop at the first candidate within the deadline, or at the first NaN, which means that no run is left.
            // Unlike <=, the negated > is true for NaN. If nothing matches, the choice is null, with 0 s.
            var (choice, choiceSeconds) = estimates.FirstOrDefault(tried => !(tried.Seconds > deadline.LimitSeconds));

            // The sum is NaN if either estimate is.
            var isComplete = !double.IsNaN(chosenSeconds + choiceSeconds);
            if (isComplete)
            {
                effects.Add(new(variation, chosenSeconds, choice) { FollowsMiss = !isMet });
            }
        }

        var unchangedAnswer = isMet ? chosen : null;
        return
        [
            .. effects.OrderBy(effect => effect.Choice == unchangedAnswer)
                .ThenByDescending(effect => effect.Variation.Name == PublicNetwork.Name)
                .ThenByDescending(effect => Math.Abs(effect.Seconds - baselineSeconds)),
        ];
    }

    /// <summary>Lists the assumptions to change. A quick plan changes only the network, to save runs.</summary>
    private static IEnumerable<PlanVariation> ListAssumptions(ResolvedScenario scenario, bool areWorse) =>
    [
        .. PlanVariation.OfPublicNetwork(scenario),

        // At the capacity or the fewest sites, every change for the worse would miss the deadline.
        .. scenario.Settings.Plan.Confirm && !PlanAssumptions.SeeksCapacity(scenario)
            && !PlanAssumptions.SeeksSites(scenario)
            ? PlanVariation.OfAssumptions(scenario, areWorse)
            : [],
    ];

    /// <summary>Estimates a candidate's delay quantile after a change; NaN if no run is left.</summary>
    /// <remarks>
    /// A few runs cannot give a quantile. The chosen candidate's known quantile is therefore scaled by the ratio of the
    /// changed runs' delays to those of the chosen candidate's unchanged runs in the same replications.
    /// </remarks>
    private double Estimate(PlanCandidate candidate, PlanVariation variation, int count)
    {
        var changed = IsRough
            ? runs.Approximate(candidate, variation, chosen)
            : runs.Repeat(candidate, variation, chosen, count);
        var pairs = Pair(changed, chosen);
        if (pairs.Any(pair => pair.Changed.IsOverloaded))
        {
            return double.PositiveInfinity;
        }

        var changedSeconds = pairs.Sum(pair => deadline.Measure([pair.Changed]));
        var unchangedSeconds = pairs.Sum(pair => deadline.Measure([pair.Baseline]));
        var seconds = deadline.Measure(chosen.Samples) * changedSeconds / unchangedSeconds;

        // A few pairs rarely have a leader down, whose timeout no better assumption removes.
        var endsMiss = seconds <= deadline.LimitSeconds && deadline.Measure(chosen.Samples) > deadline.LimitSeconds;
        return endsMiss && chosen.HasRandomOutage ? MeasureRounds(candidate, variation) : seconds;
    }

    private double MeasureRounds(PlanCandidate candidate, PlanVariation variation)
    {
        var count = OutageRounds.CountLikelyRuns(scenario);
        PlanSample[] samples = [.. runs.Enumerate(candidate, variation).Take(count)];
        return samples.Length == count ? deadline.Measure(samples) : double.NaN;
    }

    /// <summary>Pairs each changed run with a reference's run of the same replication.</summary>
    private static (PlanSample Changed, PlanSample Baseline)[] Pair(
        IEnumerable<PlanSample> changed, PlanCandidate reference) =>
        [.. changed.Join(reference.Samples, run => run.Replication, run => run.Replication, (a, b) => (a, b))];
}
