using System.Text.Json.Serialization;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes.Tallies;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.Schemes.World.Outages;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>A run's backdoor, compared with the same run without it.</summary>
/// <param name="LargestGain">The most that the backdoor adds to the success in one of the judged episodes.</param>
/// <param name="FinalCleanSuccess">The success after the last episode of the run without the backdoor.</param>
internal sealed record BackdoorEffect(double LargestGain, double FinalCleanSuccess);

/// <summary>Counts of the attacks and defences that acted in one finished run. The journal stores them.</summary>
/// <remarks>
/// A stored journal may lack any member that is not a required parameter, also in the nested reports, so those
/// members must stay optional.
/// </remarks>
/// <param name="Devices">The number of all devices.</param>
/// <param name="MaliciousDevices">The number of devices drawn as malicious, whether or not they acted.</param>
/// <param name="Attackers">
/// The number of malicious devices that took part in an episode while attacking, as opposed to posing as honest.
/// </param>
/// <param name="LabelTamperers">The number of devices whose changed labels were trained on.</param>
/// <param name="UpdateFalsifiers">The number of devices that changed or withheld an update.</param>
/// <param name="MalfunctioningNodes">
/// The number of MEC nodes that malfunction in each episode; 0 if the scheme never relied on such a node.
/// </param>
/// <param name="Checks">The names of the update checks that validated at least one update.</param>
/// <param name="Aggregations">The number of global models that the aggregation rule computed.</param>
internal sealed record RunActivity(
    int Devices,
    int MaliciousDevices,
    int Attackers,
    int LabelTamperers,
    int UpdateFalsifiers,
    int MalfunctioningNodes,
    IReadOnlyList<string> Checks,
    int Aggregations)
{
    /// <summary>The local committees that sat.</summary>
    public IReadOnlyList<LocalVotes>? Votes { get; init; }

    /// <summary>The faulty sites in the votes of global chains; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SiteVotes? SiteVotes { get; init; }

    /// <summary>The shards that stopped while others went on; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PartialStop? PartialStop { get; init; }

    /// <summary>The compromised sites among a few validators; null if all sites validate.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? CompromisedValidators { get; init; }

    /// <summary>The largest share of the attackers whose updates entered one model.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double AttackersUsed { get; init; }

    /// <summary>The effect of a backdoor; null if none came near to succeeding.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BackdoorEffect? Backdoor { get; init; }

    /// <summary>The replacements of leaders; null for none.</summary>
    public LeaderChanges? LeaderChanges { get; init; }

    /// <summary>A decision that failed for lack of time; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ShortTimeout? ShortTimeout { get; init; }

    /// <inheritdoc cref="ActivityCounter.ReachedLimit"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public WaitLimit? ReachedLimit { get; init; }

    /// <summary>The means of single sites that a colluding MEC node computed.</summary>
    public int ForgedMeans { get; init; }

    /// <inheritdoc cref="ActivityCounter.NamesDropped"/>
    public bool NamesDropped { get; init; }

    /// <inheritdoc cref="ActivityCounter.HasRuleScored"/>
    public bool HasRuleScored { get; init; }

    /// <summary>Whether privacy noise was added.</summary>
    public bool? HasAddedNoise { get; init; }

    /// <summary>The honest updates that the check kept out; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HonestRejections? HonestRejections { get; init; }

    /// <summary>True if most devices that took part missed a deadline.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AreMostLate { get; init; }

    /// <summary>What each fault hit; null without faults.</summary>
    public IReadOnlyList<FaultHits>? Faults { get; init; }

    /// <summary>What outages did; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OutageReport? Outages { get; init; }

    /// <summary>The waits that measured devices caused; null without measurements.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TraceWaits? TraceWaits { get; init; }

    /// <summary>What the game or the contract decided; null without them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PayReport? Pay { get; init; }

    /// <summary>The mean number of devices in an episode, summed over the tasks. Only plan records it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? WorkingDevices { get; init; }

    /// <summary>Null unless the score of a plan's run depends on the assumed exclusions.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonConverter(typeof(JsonStringEnumConverter<ExclusionDoubt>))]
    public ExclusionDoubt? Doubt { get; init; }

    /// <summary>What became of the model of a run that reports no scores; null if it was not ruined.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonConverter(typeof(JsonStringEnumConverter<DesignStatus>))]
    public DesignStatus? ModelFailure { get; init; }

    /// <summary>Whom reputations kept out; null without them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ExclusionReport? Exclusion { get; init; }

    /// <summary>The outcome of single background transactions; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TransactionReport? Transactions { get; init; }

    /// <summary>The result of <see cref="EpisodeOutcome.ListAdded"/>. These episodes have no measurements.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<EpisodeOutcome>? AddedEpisodes { get; init; }

    /// <inheritdoc cref="LeaderHistory.EpisodesForAllTurns"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? EpisodesForAllTurns { get; init; }

    /// <summary>How the mean times were taken under lasting faults; null if they are those of all episodes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Recovery? Recovery { get; init; }

    /// <summary>True if the lasting faults stop the design, but only after the episodes of this run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool StopsLater { get; init; }

    /// <summary>The simulated time at which a run with <see cref="Faults"/> ended.</summary>
    public double? EndSeconds { get; init; }

    /// <summary>The training samples of all physical devices.</summary>
    public long Samples { get; init; }

    /// <summary>True if <see cref="LearningScore.Choose"/> gave balanced accuracy for the run's scenario.</summary>
    public bool IsJudgedBalanced { get; init; }

    internal LearningScore Score => IsJudgedBalanced ? LearningScore.Balanced : LearningScore.Plain;

    /// <summary>Combines the counts of all learning tasks of a run that has ended.</summary>
    /// <param name="nameDevices">Returns the user's name of each device; null to list no single devices.</param>
    public static RunActivity Count(
        SchemeRun run, IEnumerable<EpisodeReport> reports, Func<SimulatedWorld, string[]>? nameDevices = null)
    {
        // Both real and timing-only learning tasks count activity. Tasks may share one counter, and Distinct keeps it
        // from being counted twice.
        var learningTasks = run.Tasks.Select(entry => entry.Task.Learning).OfType<ICountsActivity>();
        ActivityCounter[] counters = [.. learningTasks.Select(task => task.Activity).Distinct()];

        // A counter holds sets of device ids. A device that acted in several tasks counts once.
        int CountDevices(Func<ActivityCounter, IEnumerable<int>> select) =>
            counters.SelectMany(select).Distinct().Count();
        var checks = counters.SelectMany(counter => counter.Checks).Distinct().Order();

        var readsLabels = run.World.Options.Learning.ProgramFacts is not { UsesLabels: false };
        var hasFaults = !run.World.Options.Faults.Faults.IsEmpty;
        var lastEpisode = reports.Select(report => report.Episode).DefaultIfEmpty().Max();
        var allEpisodes = reports.Concat(run.Load?.TimedEpisodes ?? []);
        return new RunActivity(
            Devices: run.World.IsMalicious.Length,
            MaliciousDevices: run.World.IsMalicious.Count(isMalicious => isMalicious),
            Attackers: CountDevices(counter => counter.Attackers),
            LabelTamperers: readsLabels ? CountDevices(counter => counter.LabelTamperers) : 0,
            UpdateFalsifiers: CountDevices(counter => counter.UpdateFalsifiers),
            // Each counter holds its largest number in one episode, so the counters are not added up.
            MalfunctioningNodes: counters.Max(counter => counter.MalfunctioningNodes),
            Checks: [.. checks.Select(check => KeyChoice.Word(check.ToString()))],
            Aggregations: counters.Sum(counter => counter.Aggregations))
        {
            Votes = [.. counters.SelectMany(counter => counter.Votes)],
            SiteVotes = SiteVotes.Summarise(run.Tasks.SelectMany(entry => entry.Scheme.Chains)),
            CompromisedValidators = run.World.MaliciousMecNodes.CountAmongFewValidators(),
            AttackersUsed = reports.Max(report => 1 - report.Counts.MaliciousKeptOut) ?? 0,
            LeaderChanges = LeaderChanges.Combine(counters.Select(counter => counter.LeaderChanges)),
            ShortTimeout = FindShortTimeout(counters, allEpisodes),
            ReachedLimit = counters.Min(counter => counter.ReachedLimit),
            ForgedMeans = counters.Sum(counter => counter.ForgedMeans),
            NamesDropped = counters.Any(counter => counter.NamesDropped),
            HasRuleScored = counters.Any(counter => counter.HasRuleScored),
            HasAddedNoise = counters.Any(counter => counter.HasAddedNoise),
            HonestRejections = RejectionTally.Summarise(counters.Select(counter => counter.Rejections), lastEpisode),
            AreMostLate = reports.Sum(report => (2L * report.Incentive.Late) - report.Counts.Selected) > 0,
            Faults = hasFaults
                ? [.. FaultTargets.ListHits(run.World.Options.Faults, run.World.Faults, run.World.Topology)]
                : null,
            Transactions = run.World.TransactionMeter?.CreateReport(),
            EpisodesForAllTurns = run.World.MecChains.OfType<Chain>().Max(chain => chain.Leaders.EpisodesForAllTurns),
            Outages = run.World.Outages.Report,
            TraceWaits = run.World.Measured?.Waits.Report,
            Pay = run.Pay.Summarise(run.World, nameDevices),
            Exclusion = run.Exclusion.Summarise(run.World),
            EndSeconds = hasFaults ? allEpisodes.Max(report => report.EndedAt.TotalSeconds) : null,
            Samples = Enumerable.Range(0, run.World.Topology.PhysicalDeviceCount)
                .Sum(device => (long)run.LargestTask.Learning.SamplesOf(device)),
        };
    }

    private static ShortTimeout? FindShortTimeout(ActivityCounter[] counters, IEnumerable<EpisodeReport> reports)
    {
        var timeout = counters.Select(counter => counter.ShortTimeout).OfType<ShortTimeout>().MinBy(one => one.IsLocal);
        return timeout is null
            ? null
            : timeout with { LongestEpisodeSeconds = reports.Max(report => report.Delay.Total.TotalSeconds) };
    }
}
