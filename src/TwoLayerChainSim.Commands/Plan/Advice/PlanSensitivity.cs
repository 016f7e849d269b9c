using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The effect of one changed assumption on the result of the command <c>plan</c>.</summary>
/// <param name="Seconds">The estimated delay of the advice after the change; infinite under overload.</param>
/// <param name="Choice">The cheapest candidate that then meets the deadline; null if none does.</param>
internal sealed record AssumptionEffect(PlanVariation Variation, double Seconds, PlanCandidate? Choice)
{
    /// <summary>True if the deadline is missed without the change, be it only with sites down.</summary>
    public bool FollowsMiss { get; init; }
}

/// <summary>The effect of failed sites on the recommended candidate.</summary>
/// <param name="Seconds">The delay, at the deadline's quantile, with the failed sites.</param>
/// <param name="Samples">The runs with the failed sites.</param>
/// <param name="LostShare">The share of the updates that no longer reach the global model.</param>
/// <param name="Stage">The longest stage of the slowest run.</param>
internal sealed record OutageEffect(
    PlanVariation Variation, double Seconds, ImmutableArray<PlanSample> Samples, double LostShare, string Stage)
{
    public bool MissesDeadline { get; init; }

    /// <summary>True if the server's site is among the failed ones, so that no episode yields a model.</summary>
    public bool StopsServer { get; init; }
}

/// <summary>The sensitivity analysis of a plan: its answer with failed sites and with changed assumptions.</summary>
/// <param name="deadline">The delay target that represents the operator's deadline.</param>
/// <param name="chosen">The recommended candidate, or else the one that came closest to the deadline.</param>
internal sealed class PlanSensitivity(
    ResolvedScenario scenario, PlanTarget deadline, PlanCandidate chosen, VariationRuns runs)
{
    /// <summary>A quick plan needs as many, because only a few random outages hit a leader.</summary>
    public const int OutageRuns = 40;

    /// <summary>The runs after which the estimate decides a close call.</summary>
    private const int MaxOutageRuns = 200;

    private const double ErrorProbability = 0.05;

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
            ? OutageRuns + (PairedOutageRuns * assumptions)
            : PairedRuns * assumptions;
    }

    /// <summary>
    /// Simulates the chosen candidate with failed sites. Returns null if <c>plan.outages</c> is 0 or the budget of runs
    /// is used up.
    /// </summary>
    public OutageEffect? Outage()
    {
        var variation = PlanVariation.Outage(scenario);
        PlanSample[] samples = scenario.Settings.Plan.Outages > 0 ? [.. RunUntilDecided(variation)] : [];
        var pairs = Pair(samples, chosen);
        if (pairs.Length == 0)
        {
            return null;
        }

        var lostShare = 1 - (pairs.Sum(pair => pair.Changed.Updates) / pairs.Sum(pair => pair.Baseline.Updates));
        var slowest = samples.MaxBy(run => deadline.Measure([run]))!;
        var longestStage = slowest.Stages.MaxBy(stage => stage.Seconds).Stage.Label.ToLowerInvariant();
        var seconds = deadline.Measure(samples);
        return new OutageEffect(variation, seconds, [.. samples], lostShare, longestStage)
        {
            MissesDeadline = seconds > deadline.LimitSeconds || scenario.Settings.StopsWithServer
                || samples.Any(run => run.IsOverloaded),
            StopsServer = scenario.Settings.StopsWithServer,
        };
    }

    /// <summary>
    /// Changes one assumption at a time: for the worse if the chosen candidate meets the deadline, and otherwise for
    /// the better. Changes that alter the answer are listed first; within each group, the largest effect on delay comes
    /// first.
    /// </summary>
    /// <param name="candidates">The candidates that have runs, the cheapest first.</param>
    /// <param name="judged">The chosen candidate in the state that decides its deadline.</param>
    public ImmutableArray<AssumptionEffect> Assumptions(IReadOnlyList<PlanCandidate> candidates, PlanCandidate judged)
    {
        // Episodes without work are short, so every estimate from them would seem to meet the deadline.
        if (chosen.Status.HasFailed())
        {
            return [];
        }

        var baselineSeconds = deadline.Measure(judged.Samples);
        var isMet = baselineSeconds <= deadline.LimitSeconds && judged is not { SitesDown: { }, IsOverloaded: true };
        var count = isMet && judged.SitesDown is not null ? PairedOutageRuns : PairedRuns;
        var effects = new List<AssumptionEffect>();
        foreach (var variation in ListAssumptions(scenario, areWorse: isMet))
        {
            var chosenSeconds = Estimate(chosen, variation, judged, count);

            // Worse conditions cannot help a cheaper candidate, so start at the chosen one. If better conditions do not
            // bring the closest candidate within the deadline, they are assumed to help no other candidate either.
            var contenders = isMet ? candidates.SkipWhile(candidate => candidate != chosen) : candidates;
            var isWorthSearching = isMet || chosenSeconds <= deadline.LimitSeconds;
            var estimates = (isWorthSearching ? contenders : []).Select(one =>
                (Candidate: one, Seconds: one == chosen ? chosenSeconds : Estimate(one, variation, judged, count)));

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

    private IEnumerable<PlanSample> RunUntilDecided(PlanVariation outage)
    {
        var isTested = scenario.Settings is { Plan.Confirm: true, StopsWithServer: false };
        var trial = new Trial([new SequentialMeanTest(deadline.Least, deadline.Demand.Slack)], ErrorProbability);

        // Only in whole rounds does each site fail equally often. In a longer round, one site hardly matters.
        var round = OutageRounds.CountRuns(scenario);
        round = round > OutageRuns ? 1 : round;
        var limit = round * Rounding.Up((double)(isTested ? MaxOutageRuns : OutageRuns) / round);
        foreach (var run in runs.Enumerate(chosen, outage).Take(limit))
        {
            yield return run;
            trial.Add([run.IsOverloaded ? 0 : deadline.Score(run)]);
            if (trial is { Meets: not null, Runs: >= OutageRuns } && trial.Runs % round == 0)
            {
                yield break;
            }
        }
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
    private double Estimate(PlanCandidate candidate, PlanVariation variation, PlanCandidate judged, int count)
    {
        var changed = IsRough
            ? runs.Approximate(candidate, variation, judged)
            : runs.Repeat(candidate, variation, judged, count);
        var pairs = Pair(changed, judged);
        if (pairs.Any(pair => pair.Changed.IsOverloaded))
        {
            return double.PositiveInfinity;
        }

        var changedSeconds = pairs.Sum(pair => deadline.Measure([pair.Changed]));
        var unchangedSeconds = pairs.Sum(pair => deadline.Measure([pair.Baseline]));
        return deadline.Measure(judged.Samples) * changedSeconds / unchangedSeconds;
    }

    /// <summary>Pairs each changed run with a reference's run of the same replication.</summary>
    private static (PlanSample Changed, PlanSample Baseline)[] Pair(
        IEnumerable<PlanSample> changed, PlanCandidate reference) =>
        [.. changed.Join(reference.Samples, run => run.Replication, run => run.Replication, (a, b) => (a, b))];
}
