using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The effect of one changed assumption on a plan.</summary>
/// <param name="Seconds">The estimated delay of the recommended candidate after the change.</param>
/// <param name="Choice">The cheapest candidate that then meets the deadline; null if none does.</param>
internal sealed record AssumptionEffect(PlanVariation Variation, double Seconds, PlanCandidate? Choice);

/// <summary>The effect of failed sites (MEC nodes) on the recommended candidate.</summary>
/// <param name="LostShare">The share of the updates that no longer reach the global model.</param>
/// <param name="Stage">The longest stage of the slowest run.</param>
internal sealed record OutageEffect(PlanVariation Variation, double Seconds, int Runs, double LostShare, string Stage);

/// <summary>The sensitivity analysis of a plan: its answer with failed sites and with changed assumptions.</summary>
/// <param name="deadline">The delay target that represents the operator's deadline.</param>
/// <param name="chosen">The recommended candidate, or else the one that came closest.</param>
/// <param name="runs">Enumerates the runs of a changed candidate from replication 0 until the plan stops.</param>
internal sealed class PlanSensitivity(
    ResolvedScenario scenario, PlanTarget deadline, PlanCandidate chosen,
    Func<PlanCandidate, PlanVariation, IEnumerable<PlanSample>> runs)
{
    private const int OutageRuns = 40;
    private const int PairedRuns = 2;

    private readonly double _seconds = deadline.Measure(chosen.Samples);

    /// <summary>Estimates the number of runs that the analysis takes.</summary>
    public static int ExpectedRuns(ResolvedScenario scenario) => !OperatorQuestion.IsAsked(scenario) ? 0
        : (scenario.Settings.Plan.Outages > 0 ? OutageRuns : 0)
            + (2 * PairedRuns * PlanVariation.OfAssumptions(scenario, true).Count());

    /// <summary>Simulates the outages. Returns null if the question allows none or no run is left.</summary>
    public OutageEffect? Outage()
    {
        var variation = PlanVariation.Outage(scenario);
        PlanSample[] samples = scenario.Settings.Plan.Outages > 0 ? [.. runs(chosen, variation).Take(OutageRuns)] : [];
        var pairs = PairWithBaseline(samples);
        if (pairs.Length == 0)
        {
            return null;
        }

        var lostShare = 1 - (pairs.Sum(pair => pair.Changed.Updates) / pairs.Sum(pair => pair.Baseline.Updates));
        var slowest = samples.MaxBy(run => deadline.Measure([run]))!;
        var longestStage = slowest.Stages.MaxBy(stage => stage.Seconds).Stage.ToLowerInvariant();
        return new OutageEffect(variation, deadline.Measure(samples), samples.Length, lostShare, longestStage);
    }

    /// <summary>
    /// Tries the assumptions. Lists first those that change the answer, then by their effect on delay.
    /// </summary>
    /// <param name="candidates">The candidates that have runs, the cheapest first.</param>
    public ImmutableArray<AssumptionEffect> Assumptions(IReadOnlyList<PlanCandidate> candidates)
    {
        var isMet = _seconds <= deadline.LimitSeconds;
        var effects = new List<AssumptionEffect>();
        foreach (var variation in PlanVariation.OfAssumptions(scenario, areWorse: isMet))
        {
            var own = Estimate(chosen, variation);

            // Worse conditions cannot help a cheaper candidate. Better ones that do not help the closest help none.
            var contenders = isMet ? candidates.SkipWhile(one => one != chosen) : candidates;
            var others = isMet || own <= deadline.LimitSeconds ? contenders : [];
            var (choice, seconds) =
                others.Select(one => (One: one, Seconds: one == chosen ? own : Estimate(one, variation)))
                    .FirstOrDefault(tried => !(tried.Seconds > deadline.LimitSeconds));
            if (!double.IsNaN(own + seconds))
            {
                effects.Add(new(variation, own, choice));
            }
        }

        return
        [
            .. effects.OrderBy(one => one.Choice == (isMet ? chosen : null))
                .ThenByDescending(one => Math.Abs(one.Seconds - _seconds)),
        ];
    }

    /// <summary>Estimates a candidate's delay quantile after a change; NaN if no run is left.</summary>
    /// <remarks>
    /// A few runs cannot give a quantile, so the known quantile is scaled by the ratio of delays in paired
    /// replications.
    /// </remarks>
    private double Estimate(PlanCandidate candidate, PlanVariation variation)
    {
        var pairs = PairWithBaseline(runs(candidate, variation).Take(PairedRuns));
        return _seconds * pairs.Sum(pair => deadline.Measure([pair.Changed])) / pairs.Sum(
            pair => deadline.Measure([pair.Baseline]));
    }

    private (PlanSample Changed, PlanSample Baseline)[] PairWithBaseline(IEnumerable<PlanSample> changed) =>
        [.. changed.Join(chosen.Samples, run => run.Replication, run => run.Replication, (one, other) => (one, other))];
}
