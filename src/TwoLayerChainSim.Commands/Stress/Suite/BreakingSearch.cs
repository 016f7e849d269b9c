using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <summary>
/// The result of the search in one series. It describes one run: the first in which the design is not known to hold, or
/// the last run if the design holds in all of them.
/// </summary>
/// <param name="Percent">The share of attackers in that run; 0 if it is the baseline.</param>
/// <param name="HeldPercent">The largest share up to which the design held; null if not even the baseline did.</param>
internal sealed record SeriesResult(AttackSeries Series, AttackOutcome Outcome, int Percent, int? HeldPercent)
{
    /// <summary>The measurements of that run; null if it failed or is missing.</summary>
    public RunHealth? Health { get; init; }

    /// <summary>The measurements of the run without attackers; null if it failed or is missing.</summary>
    public RunHealth? Baseline { get; init; }

    /// <summary>The run that the search needs next; null if the search has ended.</summary>
    public PlannedRun? NextRun { get; init; }

    public bool IsBroken => Outcome is not (AttackOutcome.Holds or AttackOutcome.Unknown);
}

/// <summary>The judge of one replication, which follows its shares of attackers up to the first break.</summary>
/// <param name="findResult">Returns the result of a run; null if the run has not been executed.</param>
/// <param name="measure">Replaces <see cref="RunHealth.Measure"/>, to look for only some kinds of harm.</param>
internal sealed class BreakingSearch(
    StressSettings thresholds, Func<RunKey, ReplicationResult?> findResult,
    Func<ReplicationResult, RunHealth>? measure = null)
{
    /// <summary>A cache, because a result may have to read its measurements from the disk.</summary>
    private readonly Dictionary<RunKey, RunHealth> _healthByRun = [];

    /// <summary>Follows a series as far as its runs have been executed.</summary>
    public SeriesResult Evaluate(AttackSeries series)
    {
        RunHealth? baseline = null;
        SeriesResult? lastHeld = null;

        // The baseline is the first step, because a design can stall or diverge even without attackers.
        foreach (var (percent, run) in series.Steps.Prepend(new AttackStep(Percent: 0, series.Baseline)))
        {
            var state = new SeriesResult(series, AttackOutcome.Unknown, percent, lastHeld?.Percent)
            {
                Baseline = baseline,
            };
            if (findResult(run.Key) is not { } result)
            {
                return state with { NextRun = run };
            }

            if (!result.IsFinished)
            {
                return state;
            }

            var health = GetHealth(result);
            baseline ??= health;
            state =
                state with { Outcome = health.Classify(baseline, thresholds), Health = health, Baseline = baseline };
            if (state.IsBroken)
            {
                return state;
            }

            lastHeld = state with { HeldPercent = percent };
        }

        return lastHeld!;
    }

    private RunHealth GetHealth(ReplicationResult result)
    {
        if (!_healthByRun.TryGetValue(result.Run, out var health))
        {
            health = (measure ?? RunHealth.Measure)(result);
            _healthByRun.Add(result.Run, health);
        }

        return health;
    }
}
