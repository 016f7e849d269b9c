using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>What became of a candidate.</summary>
internal enum PlanVerdict
{
    /// <summary>It meets all targets, and nothing cheaper is known to.</summary>
    Answer,

    /// <summary>It misses a target.</summary>
    Refused,

    /// <summary>The runs do not tell.</summary>
    Open,

    /// <summary>It is more expensive than the answer; plan.csv has this name.</summary>
    Dearer,

    /// <summary>It cannot be the answer, whatever a run shows.</summary>
    LeftOut,
}

/// <summary>A configuration that might be the answer.</summary>
/// <param name="Key">Its first run, which has the values of what varies.</param>
/// <param name="Asked">Episodes a second that tasks end when they are as fast as the targets ask; 0 where that says nothing.</param>
internal sealed record PlanCandidate(RunKey Key, double Price, double Asked)
{
    /// <summary>A station that is busy for less of the time has room, whatever else is slow.</summary>
    private const double Full = 0.9;

    /// <summary>Reason of a candidate that cannot do the work that the targets ask for.</summary>
    public const string Overloaded = "overloaded";

    /// <summary>Reason of a candidate in which not even one episode is as asked, though it could do the work.</summary>
    public const string Impossible = "impossible";

    public required PlanVerdict Verdict { get; init; }

    /// <summary>The shortest delay that a target allows, in s; infinite where none is about delays.</summary>
    public double LimitSeconds { get; init; } = double.PositiveInfinity;

    /// <summary>Why it is not the answer; empty when that needs no reason.</summary>
    public string Reason { get; init; } = string.Empty;

    /// <summary>
    /// The slowest kind of its chains: how many have how many members, and what one carries at most; null without chains.
    /// </summary>
    public (int Chains, int Members, ChainBound Bound)? Bound { get; init; }

    /// <summary>What its chains withstand; null where MEC nodes do not vote.</summary>
    public ChainSafety? Safety { get; init; }

    /// <summary>Whether its runs so far meet every target on average.</summary>
    public bool LooksGood { get; init; }

    /// <summary>Whether one of its runs failed.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Its runs.</summary>
    public IReadOnlyCollection<PlanSample> Samples { get; init; } = [];

    /// <summary>Its trial; null when it was left out.</summary>
    public Trial? Trial { get; init; }

    /// <summary>How probably 1, 2 and so on Byzantine MEC nodes capture a chain; none where tasks share none.</summary>
    public ImmutableArray<double> Captures { get; init; } = [];

    /// <summary>The values of what varies.</summary>
    public ImmutableArray<string> Values => [.. Key.Swept.Select(swept => swept.Value)];

    /// <summary>The kind of station that is busy most, and its share of the time; null where tasks share none.</summary>
    public (StationKind Kind, double Share)? Busiest => Samples.Any(run => !run.Busy.IsEmpty)
        ? Enum.GetValues<StationKind>().Select(kind => (kind, share: Samples.Average(run => run.Busy[(int)kind])))
            .MaxBy(busy => busy.share)
        : null;

    /// <summary>Seconds of work of chains that an episode takes.</summary>
    public double ChainSeconds => Samples.Average(run => run.ChainsAtWork) / EpisodesPerSecond;

    public double EpisodesPerSecond => Samples.Average(run => run.EpisodesPerSecond);

    /// <summary>What an episode takes at least when it waits for no chain, in s.</summary>
    public double AloneSeconds => Samples.Where(run => !run.Delays.IsEmpty)
        .Select(run => run.Delays.Min() - run.WaitSeconds).DefaultIfEmpty(0).Min();

    /// <summary>The stage that takes most of an episode, and its mean length in s.</summary>
    public (string Stage, double Seconds) LongestStage => Samples.SelectMany(run => run.Stages)
        .GroupBy(stage => stage.Stage, stage => stage.Seconds).Select(stage => (stage.Key, Seconds: stage.Average()))
        .MaxBy(stage => stage.Seconds);

    /// <summary>
    /// The same as refused, because even an episode that waits for nobody is too slow, or a station had to work more than all the
    /// time (bottleneck law), or not one episode was as asked, or else because of the target that it misses most clearly.
    /// </summary>
    /// <param name="missed">The word of that target.</param>
    public PlanCandidate RefusedFor(string missed) => this with
    {
        Verdict = PlanVerdict.Refused,
        Reason = AloneSeconds > LimitSeconds ? Impossible
            : Busiest is { Share: >= Full } busy && busy.Share * Asked > EpisodesPerSecond ? Overloaded
            : Trial!.Bets[Trial.Worst].Mean <= 0 ? Impossible
            : missed,
    };
}
