using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>What a changed assumption does.</summary>
/// <param name="Seconds">Estimated delay of the recommended candidate.</param>
/// <param name="Choice">The cheapest candidate that then keeps the deadline; null for none.</param>
internal sealed record AssumptionEffect(PlanVariation Variation, double Seconds, PlanCandidate? Choice);

/// <summary>What failed sites do to the recommended candidate.</summary>
/// <param name="LostShare">Share of the updates that no longer reach the global model.</param>
/// <param name="Stage">The longest stage of the slowest run.</param>
internal sealed record OutageEffect(PlanVariation Variation, double Seconds, int Runs, double LostShare, string Stage);

/// <summary>Tries the answer to an operator's question with failed sites and with other assumptions.</summary>
/// <param name="deadline">The target that the deadline stands for.</param>
/// <param name="chosen">The recommended candidate, or else the one that came nearest.</param>
/// <param name="runs">The runs of a changed candidate from replication 0 on; they end early when the plan stops.</param>
internal sealed class PlanSensitivity(
    ResolvedScenario scenario, PlanTarget deadline, PlanCandidate chosen, Func<PlanCandidate, PlanVariation, IEnumerable<PlanSample>> runs)
{
    private const int OutageRuns = 40;
    private const int PairedRuns = 2;

    private readonly double _seconds = deadline.Measure(chosen.Samples);

    /// <summary>About how many runs all this takes.</summary>
    public static int ExpectedRuns(ResolvedScenario scenario) => !OperatorQuestion.IsAsked(scenario) ? 0
        : (scenario.Settings.Plan.Outages > 0 ? OutageRuns : 0) + (2 * PairedRuns * PlanVariation.OfAssumptions(scenario, true).Count());

    /// <summary>Null where no site may fail, or no run is left.</summary>
    public OutageEffect? Outage()
    {
        var variation = PlanVariation.Outage(scenario);
        PlanSample[] samples = scenario.Settings.Plan.Outages > 0 ? [.. runs(chosen, variation).Take(OutageRuns)] : [];
        var pairs = Paired(samples);
        return pairs.Length == 0 ? null : new(
            variation, deadline.Measure(samples), samples.Length,
            1 - (pairs.Sum(pair => pair.Changed.Updates) / pairs.Sum(pair => pair.Asked.Updates)),
            samples.MaxBy(run => deadline.Measure([run]))!.Stages.MaxBy(stage => stage.Seconds).Stage.ToLowerInvariant());
    }

    /// <summary>Those that change the answer come first, then those that change the delay most.</summary>
    /// <param name="candidates">Those that ran, the cheapest first.</param>
    public ImmutableArray<AssumptionEffect> Assumptions(IReadOnlyList<PlanCandidate> candidates)
    {
        var isMet = _seconds <= deadline.LimitSeconds;
        var effects = new List<AssumptionEffect>();
        foreach (var variation in PlanVariation.OfAssumptions(scenario, areWorse: isMet))
        {
            var own = Estimate(chosen, variation);

            // Worse conditions save no cheaper candidate, and better ones that fail the nearest candidate save none.
            var others = isMet ? candidates.SkipWhile(one => one != chosen) : own <= deadline.LimitSeconds ? candidates : [];
            var (choice, seconds) = others.Select(one => (One: one, Seconds: one == chosen ? own : Estimate(one, variation)))
                .FirstOrDefault(tried => !(tried.Seconds > deadline.LimitSeconds));
            if (!double.IsNaN(own + seconds))
            {
                effects.Add(new(variation, own, choice));
            }
        }

        return [.. effects.OrderBy(one => one.Choice == (isMet ? chosen : null)).ThenByDescending(one => Math.Abs(one.Seconds - _seconds))];
    }

    /// <summary>A few runs show no quantile, so the known one is scaled by what the change does to the same replications.</summary>
    private double Estimate(PlanCandidate candidate, PlanVariation variation)
    {
        var pairs = Paired(runs(candidate, variation).Take(PairedRuns));
        return _seconds * pairs.Sum(pair => deadline.Measure([pair.Changed])) / pairs.Sum(pair => deadline.Measure([pair.Asked]));
    }

    private (PlanSample Changed, PlanSample Asked)[] Paired(IEnumerable<PlanSample> changed) =>
        [.. changed.Join(chosen.Samples, run => run.Replication, run => run.Replication, (one, other) => (one, other))];
}
