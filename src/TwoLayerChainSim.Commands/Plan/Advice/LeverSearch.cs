using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The search for the first step of a <see cref="PlanLever"/> that meets an operator's deadline.</summary>
/// <remarks>
/// The steps are ordered from slow to fast episodes. The search first estimates the step with a few screening runs.
/// They repeat the replications that were the slowest without any change: equal replications share their random draws,
/// so these are likely to be slow again. The estimate is then confirmed on new replications, which makes the
/// confirmation independent of it.
/// </remarks>
/// <param name="targets">The targets of the plan.</param>
/// <param name="baseline">The runs without any change.</param>
/// <param name="runs">
/// Enumerates the runs of a step from a given replication on. The sequence ends when a run fails or the plan must stop,
/// and is empty if the step is invalid.
/// </param>
internal sealed class LeverSearch(
    ImmutableArray<PlanTarget> targets,
    IReadOnlyCollection<PlanSample> baseline,
    Func<PlanVariation, int, IEnumerable<PlanSample>> runs)
{
    public const int ScreeningRuns = 8;

    /// <summary>The factor by which an estimate leaves room for slower runs than those that it has seen.</summary>
    private const double Margin = 1.03;

    /// <summary>The further room that an estimate leaves, in standard deviations of its runs.</summary>
    private const double SpreadMargin = 1.5;

    /// <summary>The factor above the 95th percentile from which a run is an outlier.</summary>
    private const double OutlierFactor = 3;

    private const int MaxConfirmationRuns = 150;

    /// <summary>The same for a promising step of a limit, which two unlucky runs could otherwise halve.</summary>
    private const int MaxRunsAtLimit = 400;

    /// <summary>The stake with which a test of a 95th percentile takes 78 runs, and survives two late ones.</summary>
    private const double TolerantStake = 0.75;

    /// <summary>
    /// The attempts to confirm an estimate: the number of steps beyond it, the permitted probability of a false
    /// confirmation, and the stake. The probabilities add up to 5 %. One late run ends an attempt with the full stake,
    /// so the estimate gets a second, longer one.
    /// </summary>
    private static readonly (int ExtraSteps, double Error, double Stake)[] Attempts =
        [(0, 0.04, 1), (0, 0.005, TolerantStake), (1, 0.003, 1), (2, 0.001, 1), (4, 0.001, 1)];

    /// <summary>
    /// True if a device's outage can make a rare run arbitrarily slow. A 95th percentile tolerates such a run, but
    /// screening with it would reject every step.
    /// </summary>
    public bool SkipsOutliers { get; init; }

    /// <summary>
    /// True if the baseline has many runs with sites down. The spread of the slowest is then no noise, and the very
    /// slowest lie beyond the 95th percentile.
    /// </summary>
    public bool HasManyOutages { get; init; }

    private static double TotalError => Attempts.Sum(attempt => attempt.Error);

    private int FirstNewReplication => baseline.Max(run => run.Replication) + 1;

    private int[] SlowestReplications => field ??= ChooseScreeningReplications();

    /// <summary>Estimates the first step that meets the deadline; null if the lever could not be simulated.</summary>
    public LeverResult? Estimate(PlanLever lever)
    {
        // One run of the fastest step shows whether the lever addresses the cause of the delay at all.
        var last = lever.Steps.Length - 1;
        if (last < 0 || Screen(lever.Steps[last]).FirstOrDefault() is not { } fastestRun)
        {
            return null;
        }

        if (last == 0)
        {
            return EstimateLastStep(lever);
        }

        if (!IsInTime(fastestRun))
        {
            return new LeverResult(lever, last, LeverStatus.Insufficient, [fastestRun]);
        }

        // Bisect with one run per step, then move on from there until all screening runs leave enough room.
        bool IsFirstRunInTime(int step) => Screen(lever.Steps[step]).Take(1).Any(IsInTime);
        var guess = BoundarySearch.Bisect(failing: -1, passing: last, IsFirstRunInTime);
        var found = BoundarySearch.Gallop(guess, lever.Steps.Length, step => HasRoom(lever.Steps[step]));

        var index = Math.Min(found, last);
        ImmutableArray<PlanSample> samples = [.. Screen(lever.Steps[index])];
        var status = found <= last && IsUseful(lever, samples) ? LeverStatus.Estimated : LeverStatus.Insufficient;
        return samples.Length == SlowestReplications.Length ? new LeverResult(lever, index, status, samples) : null;
    }

    /// <summary>Estimates a lever, and tells a last step that is in time without room from one that is late.</summary>
    public LeverResult? EstimateWithCloseCall(PlanLever lever)
    {
        var estimate = Estimate(lever);
        if (estimate is null || HasRoom(estimate.Step))
        {
            return estimate;
        }

        var last = EstimateLastStep(lever);
        return last?.Status == LeverStatus.Estimated ? last with { IsCloseCall = true } : estimate;
    }

    /// <summary>Confirms an estimated step, or a slightly faster one if the estimate was too optimistic.</summary>
    /// <returns>The estimate itself if the runs ended before they could decide.</returns>
    public LeverResult Confirm(LeverResult estimate)
    {
        var lever = estimate.Lever;
        var result = estimate;
        var last = lever.Steps.Length - 1;
        var attempts =
            from attempt in Attempts
            select (Index: Math.Min(estimate.StepIndex + attempt.ExtraSteps, last), attempt.Error, attempt.Stake);
        foreach (var (index, error, stake) in attempts.DistinctBy(attempt => (attempt.Index, attempt.Stake)))
        {
            var (meetsTargets, samples) = Test(lever.Steps[index], error, stake);
            if (meetsTargets is null)
            {
                break;
            }

            result = CreateResult(lever, index, meetsTargets.Value, samples);
            if (meetsTargets.Value)
            {
                break;
            }
        }

        return result;
    }

    /// <summary>Finds the mildest step that passes the test, starting from an estimate.</summary>
    /// <returns>The estimate itself if the runs ended before they could judge it.</returns>
    public LeverResult ConfirmMildest(LeverResult estimate)
    {
        var (lever, first) = (estimate.Lever, estimate.StepIndex);
        LeverResult? Judge(int index) =>
            Test(lever.Steps[index], TotalError, TolerantStake) is ({ } isMet, var samples)
                ? CreateResult(lever, index, isMet, samples)
                : null;
        bool Passes(int index) => Judge(index)?.Status == LeverStatus.Confirmed;

        var found = Passes(first)
            ? BoundarySearch.GallopBack(first, Passes)
            : BoundarySearch.Gallop(first + 1, lever.Steps.Length, Passes);
        return Judge(found < lever.Steps.Length ? found : first) ?? estimate;
    }

    private LeverResult CreateResult(PlanLever lever, int index, bool isMet, ImmutableArray<PlanSample> samples)
    {
        var status = isMet && IsUseful(lever, samples) ? LeverStatus.Confirmed : LeverStatus.Insufficient;
        return new LeverResult(lever, index, status, samples);
    }

    /// <summary>Tests a step against all targets on new replications.</summary>
    /// <remarks>
    /// For each target, the evidence is the product of the runs' scores, each divided by the required mean score. If
    /// the true mean is too low, this product ever reaches 1 / error with a probability of at most error (Ville's
    /// inequality). For a 95th percentile and an error of 4 %, that takes 63 runs without a late episode.
    /// </remarks>
    /// <param name="stake">The share of the evidence that each run puts at risk.</param>
    /// <returns>The outcome, which is null if the runs ended too early, and the runs that were used.</returns>
    private (bool? MeetsTargets, ImmutableArray<PlanSample> Samples) Test(
        PlanVariation step, double error, double stake)
    {
        // Beyond the usual number of runs, the evidence must favour the step.
        var maxRuns = stake < 1 ? MaxRunsAtLimit : MaxConfirmationRuns;
        var evidence = targets.Select(_ => 1.0).ToArray();
        var samples = new List<PlanSample>();
        foreach (var run in runs(step, FirstNewReplication))
        {
            samples.Add(run);
            foreach (var (index, target) in targets.Index())
            {
                evidence[index] *= 1 - stake + (stake * Math.Max(0, target.Score(run)) / target.Least);
            }

            var weakest = evidence.Min();
            var isMet = weakest >= 1 / error;

            var leastEvidence = samples.Count < MaxConfirmationRuns ? error : 1;
            if (isMet || weakest < leastEvidence || samples.Count == maxRuns)
            {
                return (isMet, [.. samples]);
            }
        }

        return (null, [.. samples]);
    }

    /// <summary>Estimates the fastest step of a lever, without a margin.</summary>
    private LeverResult? EstimateLastStep(PlanLever lever)
    {
        var last = lever.Steps.Length - 1;
        var samples = new List<PlanSample>();
        foreach (var run in Screen(lever.Steps[last]))
        {
            samples.Add(run);
            if (ComputeShare(run) > 1 || run.HasFailed)
            {
                return new LeverResult(lever, last, LeverStatus.Insufficient, [.. samples]);
            }
        }

        var status = IsUseful(lever, [.. samples]) ? LeverStatus.Estimated : LeverStatus.Insufficient;
        return samples.Count == SlowestReplications.Length ? new(lever, last, status, [.. samples]) : null;
    }

    private int[] ChooseScreeningReplications()
    {
        PlanSample[] slowestFirst = [.. baseline.OrderByDescending(ComputeShare)];
        bool IsOutlier(PlanSample run) =>
            SkipsOutliers && ComputeShare(run) > OutlierFactor * ComputeShare(slowestFirst[slowestFirst.Length / 20]);
        var usual = slowestFirst.Skip(HasManyOutages ? slowestFirst.Length / 40 : 0).SkipWhile(IsOutlier);
        return [.. usual.Take(ScreeningRuns).Select(run => run.Replication)];
    }

    private IEnumerable<PlanSample> Screen(PlanVariation step) =>
        SlowestReplications.SelectMany(replication => runs(step, replication).Take(1));

    private double ComputeShare(PlanSample run) => PlanTarget.ComputeShareOfLimit(targets, run);

    private bool IsInTime(PlanSample run) => Margin * ComputeShare(run) <= 1 && !run.IsOverloaded;

    /// <summary>Returns whether all screening runs of a step stay below the deadline by both margins.</summary>
    private bool HasRoom(PlanVariation step)
    {
        double[] shares = [.. Screen(step).TakeWhile(IsInTime).Select(ComputeShare)];
        if (shares.Length < SlowestReplications.Length)
        {
            return false;
        }

        var mean = shares.Average();
        var sumOfSquares = shares.Sum(share => (share - mean) * (share - mean));
        var deviation = HasManyOutages ? 0 : Math.Sqrt(sumOfSquares / Math.Max(1, shares.Length - 1));
        return (Margin * shares.Max()) + (SpreadMargin * deviation) <= 1;
    }

    /// <summary>Returns whether the runs still produce models. An episode that fails can be very short.</summary>
    private bool IsUseful(PlanLever lever, ImmutableArray<PlanSample> samples)
    {
        var minUpdates = lever.MinUpdateShare * baseline.Average(run => run.Updates);
        var isNewLedgerProblem = samples.Any(run => run.HasLedgerProblem) && !baseline.Any(run => run.HasLedgerProblem);
        return !isNewLedgerProblem
            && samples.All(run => run.Updates > 0)
            && samples.Sum(run => run.Updates) >= minUpdates * samples.Length;
    }
}
