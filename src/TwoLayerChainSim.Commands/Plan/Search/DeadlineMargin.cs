using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Commands.Plan.Questions;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The test that confirms a deadline from the times of a few runs that are far below it.</summary>
/// <remarks>
/// Unlike a <see cref="Trial"/>, it assumes a distribution: the longest episode of a run is log-normal. Faults and
/// measured rates break that assumption, because they cause rare and long waits.
/// </remarks>
internal static class DeadlineMargin
{
    public const int Runs = 5;

    /// <summary>The one-sided normal tolerance factor for five runs, 95 % of all runs and 99 % confidence.</summary>
    private const double ToleranceFactor = 6.578;

    private const double CoveredShare = 0.95;

    /// <summary>The share of the deadline that no episode may exceed, however equal the runs are.</summary>
    private const double MaxShareOfDeadline = 0.5;

    /// <summary>If this many runs are cheap, the trial is preferred, because it assumes nothing.</summary>
    private const int CheapRuns = 60;

    public static bool AppliesTo(PlanStudy study, PlanCandidate candidate) =>
        study.IsOperatorQuestion
        && study.Targets.All(target => target is { IsQuantile: true, Least: <= CoveredShare })
        && CheapRuns * candidate.Work > study.SpareSeconds
        && study.ScenarioOf(candidate) is { Settings: { Plan.Outages: 0, World.Collection.DropOut: 0 } } scenario
        && !PlanAssumptions.HasUntypicalStart(scenario) && scenario.Settings.World.MeasuredRates is null;

    /// <summary>Returns whether the first runs confirm the targets. It stops at a run that rules this out.</summary>
    public static bool IsWide(IReadOnlyList<PlanTarget> targets, IEnumerable<PlanSample> runs)
    {
        double[] logarithms =
        [
            .. runs.Take(Runs).TakeWhile(run => !run.HasFailed && !run.Delays.IsEmpty)
                .Select(run => targets.Max(target => target.ListDelays(run).Max() / target.LimitSeconds))
                .TakeWhile(share => share <= MaxShareOfDeadline).Select(share => Math.Log(share)),
        ];
        return logarithms.Length == Runs && logarithms.Mean() + (ToleranceFactor * logarithms.StandardDeviation()) < 0;
    }
}
