using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>
/// The outcome for one candidate in the search for the cheapest configuration that meets all targets.
/// </summary>
internal enum PlanVerdict
{
    /// <summary>The candidate meets all targets, and no cheaper candidate is known to meet them.</summary>
    Answer,

    /// <summary>The candidate misses a target.</summary>
    Refused,

    /// <summary>The runs are inconclusive.</summary>
    Open,

    /// <summary>
    /// The candidate is more expensive than the answer. plan.csv shows this verdict as <c>dearer</c>.
    /// </summary>
    Dearer,

    /// <summary>The candidate was excluded from the search, for example because its chains are unsafe.</summary>
    LeftOut,
}

/// <summary>One configuration that the command <c>plan</c> considers, with the results of its runs.</summary>
/// <param name="Key">The key of its first run, which holds the values of the varied settings.</param>
/// <param name="Price">The cost according to <c>plan.prices</c>.</param>
/// <param name="Asked">The throughput, in episodes per second, that the targets require; 0 for none.</param>
internal sealed record PlanCandidate(RunKey Key, double Price, double Asked)
{
    /// <summary>
    /// The utilisation from which a station (a shared resource, such as a chain) counts as saturated.
    /// </summary>
    private const double SaturatedShare = 0.9;

    public required PlanVerdict Verdict { get; init; }

    /// <summary>The strictest delay limit of the targets in seconds; infinite if no target limits the delay.</summary>
    public double LimitSeconds { get; init; } = double.PositiveInfinity;

    public PlanReason Reason { get; init; }

    /// <summary>True if the candidate could run, but its chains tolerate too few faults.</summary>
    public bool IsUnsafe =>
        Reason is PlanReason.TooRisky or PlanReason.CommitteeTooSmall or PlanReason.StoppedByOutages;

    /// <summary>The numbers that show an overload before any run; otherwise empty.</summary>
    public string Overload { get; init; } = string.Empty;

    /// <summary>The single background transactions of its chains; null for none.</summary>
    public CandidateLoad? Load { get; init; }

    /// <summary>True if its chains cannot keep up with those transactions.</summary>
    public bool IsOverloaded => Load is { IsTooHigh: true } || Samples.Any(run => run.IsOverloaded);

    /// <summary>True if a run counts with the worse of two assumptions, of which the other meets the targets.</summary>
    public bool HasOpenDoubt => Samples.Any(run => run.Doubt == ExclusionDoubt.Open);

    /// <summary>The value of <c>gmuc.shards</c>.</summary>
    public int Shards { get; init; }

    public int Sites { get; init; }

    /// <summary>The most devices of all tasks at a site, before any change of <see cref="Size"/>.</summary>
    public int DevicesPerSite { get; init; }

    /// <summary>True if the candidate comes from a <see cref="SiteAxis"/>.</summary>
    public bool IsOfSiteSearch { get; init; }

    /// <summary>True if its runs are too few to quote, as a <see cref="SiteScan"/> tested a faster one.</summary>
    public bool IsOutranked { get; init; }

    /// <summary>The fault tolerance of the chains; null if MEC nodes do not vote.</summary>
    public ChainSafety? Safety { get; init; }

    /// <summary>The name of the design if it leaves an operator nothing to choose, as FLchain does.</summary>
    public string? SoleDesign { get; init; }

    /// <summary>The estimated processor seconds of one run. They do not depend on the machine.</summary>
    public double Work { get; init; }

    /// <summary>The change to another number of devices than the question has; null for none.</summary>
    public PlanVariation? Size { get; init; }

    /// <summary>True if the sites that are down differ between the <see cref="Samples"/>.</summary>
    public bool HasRandomOutage { get; init; }

    /// <summary>A few runs without the question's outage. Only the candidate that an answer is about has any.</summary>
    public ImmutableArray<PlanSample> AllSitesUp { get; init; } = [];

    /// <summary>The runs that describe the deployment itself, such as the loads of its links.</summary>
    public IReadOnlyCollection<PlanSample> UsualRuns => AllSitesUp.IsEmpty ? Samples : AllSitesUp;

    /// <summary>True if a long test has neither confirmed nor refuted the candidate.</summary>
    public bool IsCloseCall =>
        Verdict == PlanVerdict.Open && !HasFailed
        && Trial is { Runs: >= PlanSearch.MinRunsOfCloseCall, HasMissed: true };

    /// <summary>Whether the runs so far meet every target on average.</summary>
    public bool LooksGood { get; init; }

    /// <summary>Whether a run of the candidate failed.</summary>
    public bool HasFailed { get; init; }

    /// <summary>The results of the finished runs.</summary>
    public IReadOnlyCollection<PlanSample> Samples { get; init; } = [];

    /// <summary>
    /// The statistical test of whether the candidate meets the targets, which is updated after each run; null if the
    /// candidate was left out.
    /// </summary>
    public Trial? Trial { get; init; }

    /// <summary>
    /// The probability that 1, 2, ... Byzantine MEC nodes capture a chain; empty without shared chains.
    /// </summary>
    public ImmutableArray<double> Captures { get; init; } = [];

    /// <summary>The values of the varied settings.</summary>
    public ImmutableArray<string> Values => [.. Key.Swept.Select(swept => swept.Value)];

    /// <summary>The varied keys with their values as the user wrote them, units included.</summary>
    public ImmutableArray<(string Key, string Value)> Choices { get; init; } = [];

    /// <summary>
    /// The kind of station with the highest utilisation, and that utilisation; null without shared stations.
    /// </summary>
    public (StationKind Kind, double Share)? Busiest
    {
        get
        {
            double MeanUtilisation(StationKind kind) => Samples.Average(run => run.Busy[(int)kind]);
            return Samples.Any(run => !run.Busy.IsEmpty)
                ? Enum.GetValues<StationKind>().Select(kind => (Kind: kind, Share: MeanUtilisation(kind)))
                    .MaxBy(station => station.Share)
                : null;
        }
    }

    public DesignStatus Status => PointStatuses.Combine(Samples.Select(run => run.Status));

    public double MeanSeconds => Samples.Average(run => run.MeanSeconds);

    public double EpisodesPerSecond => Samples.Average(run => run.EpisodesPerSecond);

    /// <summary>
    /// The duration of the fastest episode, less the time that it waits for shared chains, in seconds. More chains
    /// cannot make an episode faster than this. It is null if no wait is known.
    /// </summary>
    public double? AloneSeconds => Samples.Where(run => !run.Delays.IsEmpty)
        .Select(run => run.Delays.Min() - run.WaitSeconds).DefaultIfEmpty(0).Min();

    /// <summary>The longest stage of an episode and its mean duration in seconds.</summary>
    public (DelayStage Stage, double Seconds) LongestStage => Stages.MaxBy(stage => stage.Seconds);

    /// <summary>The mean duration of each stage of an episode in seconds.</summary>
    public IEnumerable<(DelayStage Stage, double Seconds)> Stages => Samples.SelectMany(run => run.Stages)
        .GroupBy(stage => stage.Stage, stage => stage.Seconds).Select(stage => (stage.Key, stage.Average()));

    /// <summary>Chooses the few runs that a change is compared with.</summary>
    /// <remarks>The delay depends much on which sites are down, so such runs are spread from fast to slow.</remarks>
    public PlanSample[] ChooseRuns(int count)
    {
        if (!HasRandomOutage || Samples.Count <= count)
        {
            return [.. Samples.Take(count)];
        }

        PlanSample[] sorted = [.. Samples.OrderBy(run => run.MeanSeconds)];
        return [.. Enumerable.Range(0, count).Select(part => sorted[(int)((part + 0.5) * sorted.Length / count)])];
    }

    /// <summary>Returns a copy that is marked as rejected, with the most fundamental reason that applies.</summary>
    /// <param name="missed">The reason of the most clearly missed target, used if no other reason applies.</param>
    public PlanCandidate Reject(PlanReason missed) =>
        this with { Verdict = PlanVerdict.Refused, Reason = FindFundamentalReason() ?? missed };

    /// <summary>Returns a copy that is left out, unless there is no reason.</summary>
    public PlanCandidate LeaveOutFor(PlanReason reason) =>
        reason == PlanReason.None ? this : this with { Verdict = PlanVerdict.LeftOut, Reason = reason };

    public PlanCandidate LeaveOutAsOverloaded(string numbers) =>
        LeaveOutFor(PlanReason.Overloaded) with { Overload = numbers };

    private PlanReason? FindFundamentalReason()
    {
        if (IsOverloaded)
        {
            return PlanReason.Overloaded;
        }

        if (AloneSeconds > LimitSeconds)
        {
            return PlanReason.Impossible;
        }

        // Utilisation grows in proportion to throughput. If scaling it from the measured to the required throughput
        // takes it above 1, the station cannot keep up.
        if (Busiest is { Share: >= SaturatedShare } busy && busy.Share * Asked > EpisodesPerSecond)
        {
            return PlanReason.Overloaded;
        }

        // A mean score of 0 or less is a miss by far: for example, the mean delay is at least twice its limit.
        var isFarFromTarget = Trial!.Bets[Trial.Worst].Mean <= 0;
        return isFarFromTarget ? PlanReason.Impossible : null;
    }
}
