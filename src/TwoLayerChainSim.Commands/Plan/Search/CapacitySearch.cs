using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The most devices that meet a deadline.</summary>
/// <param name="Candidate">The candidate that serves them.</param>
/// <param name="Result">The step with their number.</param>
internal sealed record Capacity(PlanCandidate Candidate, LeverResult Result)
{
    /// <summary>The runs with several numbers of devices, the fewest first; empty after a missed deadline.</summary>
    public ImmutableArray<(int Devices, ImmutableArray<PlanSample> Samples)> Curve { get; init; } = [];

    /// <summary>The candidate with twice the devices, to show their limit; null if not run.</summary>
    public PlanCandidate? Doubled { get; init; }

    /// <summary>True if a <see cref="DeadlineMargin"/> confirmed the number.</summary>
    public bool RestsOnMargin { get; init; }

    /// <summary>True if no larger number was tried.</summary>
    public bool IsAtLimit => Result.StepIndex == 0;
}

/// <summary>The search for a <see cref="Capacity"/>.</summary>
/// <param name="most">The most devices that are tried; null for the general limit.</param>
internal sealed class CapacitySearch(PlanStudy study, VariationRuns runs, int? most = null)
{
    /// <summary>The limit on the devices of all tasks at one site.</summary>
    public const int MaxDevicesPerSite = 1000;

    /// <summary>The ratio of delays up to which a cheaper candidate counts as equally fast.</summary>
    private const double SameDelayRatio = 1.01;

    private readonly PlanLever _lever =
        new LeverCatalog(study.Scenario).CreateDevices(most ?? CountMost(study.Scenario), above: 0);

    /// <summary>The runs of a size. Only a few outages hit a leader, and those decide the 95th percentile.</summary>
    private int FirstRuns => study.HasOutages ? OutageRounds.MinRuns : LeverSearch.ScreeningRuns;

    private int Last => _lever.Steps.Length - 1;

    /// <summary>Returns the most devices that a search for the capacity tries.</summary>
    public static int CountMost(ResolvedScenario scenario) =>
        CrowdedSites.LimitTotal(scenario, MaxDevicesPerSite / scenario.Settings.World.Tasks);

    /// <summary>Chooses the cheapest candidate that serves the most devices, and estimates their number.</summary>
    /// <returns>Null if even the fewest devices are late, or if the plan must stop.</returns>
    public Capacity? Estimate(IEnumerable<PlanCandidate> candidates)
    {
        PlanCandidate? best = null;
        var (step, fewest) = (Last, Last);
        foreach (var candidate in candidates.Where(one => one.Verdict != PlanVerdict.LeftOut && Last >= 0).Reverse())
        {
            fewest = best is null ? FindStart(candidate) : fewest;
            var start = best is null ? fewest : step;
            var limit = best is null ? 1 : Math.Clamp(SameDelayRatio * MeasureShare(best, step), 1, SameDelayRatio);
            if (MeasureShare(candidate, start) <= limit)
            {
                best = candidate;
                step = BoundarySearch.GallopBack(start, larger => MeasureShare(candidate, larger) <= 1);
            }
        }

        return best is null ? null : EstimateBetween(best, step, fewest);
    }

    /// <summary>Confirms the largest number near an estimate.</summary>
    /// <returns>Null if no number passes; an estimate if the plan is quick or must stop.</returns>
    public Capacity? Confirm(Capacity? estimate)
    {
        if (estimate is not var (candidate, guess) || study.IsQuick)
        {
            return estimate;
        }

        // At the limit of the search, runs are the most costly, and the deadline can be far away.
        if (estimate.IsAtLimit && DeadlineMargin.AppliesTo(study, Deploy(estimate))
            && DeadlineMargin.IsWide(study.Targets, guess.Samples.OrderBy(run => run.Replication)))
        {
            return new(candidate, guess with { Status = LeverStatus.Confirmed }) { RestsOnMargin = true };
        }

        var result = CreateSearch(candidate, guess.Step).ConfirmMildest(guess);
        return result.Status == LeverStatus.Insufficient ? null : new(candidate, result);
    }

    /// <summary>Returns the candidate of a capacity with its devices and its verdict.</summary>
    public PlanCandidate Deploy(Capacity capacity)
    {
        var (candidate, result) = capacity;
        var sized = Resize(candidate, result.Step) ?? candidate with { Size = result.Step, Samples = result.Samples };
        var verdict = result.Status == LeverStatus.Confirmed ? PlanVerdict.Answer : PlanVerdict.Open;
        return sized with { LooksGood = true, Verdict = verdict };
    }

    /// <summary>Times the other safe candidates with the devices of the deployed one.</summary>
    public SurveyDecision Survey(IEnumerable<PlanCandidate> candidates, PlanCandidate deployed)
    {
        var others = candidates.Where(one => one.Key != deployed.Key)
            .Select(one => one.Verdict == PlanVerdict.LeftOut ? one : Resize(one, deployed.Size!) ?? one);
        return new SurveyDecision(study, others.Append(deployed).OrderBy(one => one.Shards));
    }

    /// <summary>Adds runs with the fewest devices, half the capacity, the next larger step and twice as many.</summary>
    public Capacity AddCurve(Capacity capacity)
    {
        var (candidate, result) = capacity;
        WorldOptions GetWorld(PlanVariation size) => study.Scenario.Changed(size.Changes).Settings.World;
        var world = GetWorld(result.Step);
        var doubled = LeverCatalog.CreateDeviceStep(2 * world.DeviceCount);
        var half = LeverCatalog.CreateDeviceStep(world.CellsOfAllTasks * Math.Ceiling(world.DevicesPerMec / 2.0));
        PlanVariation[] smaller = [_lever.Steps[Last], half];
        PlanVariation[] larger = capacity.IsAtLimit ? [] : [_lever.Steps[result.StepIndex - 1], doubled];
        var curve =
            from size in smaller.Append(result.Step).Concat(larger).DistinctBy(size => size.Name)
            let samples = larger.Contains(size) ? CollectBeyondLimit(candidate, size) : Collect(candidate, size)
            where !samples.IsEmpty
            select (GetWorld(size).DeviceCount, samples);
        capacity = capacity with { Curve = [.. curve] };
        return capacity.IsAtLimit ? capacity : capacity with { Doubled = Resize(candidate, doubled) };
    }

    /// <summary>Returns a candidate with other devices; null if it gets no run.</summary>
    private PlanCandidate? Resize(PlanCandidate candidate, PlanVariation size)
    {
        var samples = runs.Collect(candidate, size, LeverSearch.ScreeningRuns);
        return samples.IsEmpty ? null : candidate with
        {
            Size = size,
            Samples = samples,
            Work = study.EstimateWork(study.PlanVariationRun(candidate, size)),
        };
    }

    /// <summary>Returns all runs with a number of devices, after making the first few.</summary>
    private ImmutableArray<PlanSample> Collect(PlanCandidate candidate, PlanVariation size) =>
        runs.Collect(candidate, size, FirstRuns);

    /// <summary>Adds runs to a number beyond the capacity if none is late, since a few can be lucky.</summary>
    private ImmutableArray<PlanSample> CollectBeyondLimit(PlanCandidate candidate, PlanVariation size)
    {
        var first = Collect(candidate, size);
        var isInTime = first.All(run => PlanTarget.ComputeShareOfLimit(study.Targets, run) <= 1);
        return isInTime && !study.IsQuick ? runs.Collect(candidate, size, PlanSearch.MinRunsOfCloseCall) : first;
    }

    /// <summary>Skips numbers that are late because too few devices share a fixed amount of data.</summary>
    private int FindStart(PlanCandidate candidate)
    {
        var step = Last;
        while (step > 0 && MeasureShare(candidate, step) is > 1 and var share
            && MeasureShare(candidate, step - 1) < share)
        {
            step--;
        }

        return step;
    }

    /// <summary>Estimates the first step that leaves room, or else takes the last if that is in time.</summary>
    private Capacity? EstimateBetween(PlanCandidate candidate, int first, int last)
    {
        var search = CreateSearch(candidate, _lever.Steps[last]);
        return search.Estimate(_lever with { Steps = _lever.Steps[first..(last + 1)] }) is { } found
            && study.Targets.All(target => found.Samples.Average(target.Score) >= target.Least)
                ? new(candidate, new(_lever, first + found.StepIndex, LeverStatus.Estimated, found.Samples))
                : null;
    }

    private LeverSearch CreateSearch(PlanCandidate candidate, PlanVariation baseline) => new(
        study.Targets, Collect(candidate, baseline),
        (size, first) => runs.Enumerate(candidate, size, first))
    {
        HasManyOutages = study.HasOutages,
    };

    /// <summary>Returns the share of the deadline that one run takes; infinite if it is missing or stopped.</summary>
    private double MeasureShare(PlanCandidate candidate, int step) =>
        runs.Collect(candidate, _lever.Steps[step], count: 1)
            is [var run, ..] && !run.HasStopped && !run.IsOverloaded
            ? PlanTarget.ComputeShareOfLimit(study.Targets, run)
            : double.PositiveInfinity;
}
