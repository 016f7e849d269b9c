using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Grids.Forecasts;

/// <summary>A rough estimate of a run's cost, made before it starts. A test compares it with real runs.</summary>
/// <param name="Events">The number of simulation events.</param>
/// <param name="TrainedSamples">The number of samples processed in training, over all epochs.</param>
/// <param name="MemoryBytes">The peak memory for images and models.</param>
internal readonly record struct WorkEstimate(double Events, double TrainedSamples = 0, double MemoryBytes = 0)
{
    /// <summary>The words of a dry run in place of a time that is not known.</summary>
    public const string UnknownTime = "whose time depends on learning.program; a dry run does not start it";

    // Typical speeds of one processor core. An event of a chain includes its share of the work on links and ledgers,
    // which a plain event does not have. The receivers of a relayed multicast share one transfer.
    private const double EventsPerSecond = 7.5e5;
    private const double PlainEventsPerSecond = 2e6;
    private const double MulticastEventsPerSecond = 3e6;
    private const double SamplesPerSecond = 3.5e5;

    /// <summary>The usual episodes of a small model during the measurement of a total load.</summary>
    private const int EpisodesBesideLoad = 6;

    /// <summary>The time for the coherence blocks of one device's transfers in an episode.</summary>
    private const double FadingSecondsPerDevice = 3e-5;

    // The costs of a local chain, fitted to runs with 200 to 500 devices in a cell.
    private const double SecondsPerMessageAndHearer = 2e-8;
    private const double BytesPerDevicePair = 300;
    private const double BytesPerLocalMessage = 400;

    // Simulation events per consensus message: on a global chain, on a local chain, and if MEC nodes relay it, as one
    // copy per cell or per receiver.
    private const double EventsPerMessage = 2;
    private const double EventsPerLocalMessage = 3.5;
    private const double EventsPerMulticastMessage = 3;
    private const double EventsPerRelayedMessage = 7;

    /// <summary>The part of <see cref="Events"/> for consensus trials and devices' training and transfers.</summary>
    private double PlainEvents { get; init; }

    /// <summary>The part of <see cref="Events"/> for votes that MEC nodes relay as one copy per cell.</summary>
    public double MulticastEvents { get; init; }

    /// <summary>The processor time for block fading, which takes few events.</summary>
    private double FadingSeconds { get; init; }

    /// <summary>
    /// The extra processor time if several learning tasks share the MEC nodes (<c>load.tasks</c> above 0). Such a run
    /// simulates more episodes than the scenario states, and all its cells are active at once.
    /// </summary>
    private double SharingSeconds { get; init; }

    /// <summary>
    /// The processor time for drawing the fading and the delay of each D2D message at each device that hears it. It
    /// grows with the cube of the devices in a cell, and dominates above about 300.
    /// </summary>
    private double HearingSeconds { get; init; }

    /// <summary>The peak memory for the D2D links and queued messages of the local chains, in bytes.</summary>
    public double LocalChainBytes { get; private init; }

    /// <summary>The approximate time on one core, used for progress and to start long runs first.</summary>
    public double Seconds => SharingSeconds + HearingSeconds + FadingSeconds
        + ((Events - PlainEvents - MulticastEvents) / EventsPerSecond) + (PlainEvents / PlainEventsPerSecond)
        + (MulticastEvents / MulticastEventsPerSecond) + (TrainedSamples / SamplesPerSecond);

    /// <summary>True if a user's program trains, so that <see cref="Seconds"/> can only order the runs.</summary>
    public bool IsTimeUnknown { get; private init; }

    /// <summary>Formats the time of a command: that of its runs, its start and its report.</summary>
    public static string FormatTime(double seconds, int runs)
    {
        const double StartAndReport = 4;

        // The first runs are slower, until their code is compiled and optimised.
        var warmUp = Math.Min(0.025 * runs, 12);
        return FormattableString.Invariant($"{seconds + StartAndReport + warmUp:0} s on one core");
    }

    /// <summary>Estimates one run of the scenario's scheme.</summary>
    public static WorkEstimate EstimateRun(ResolvedScenario scenario)
    {
        var scheme = SchemeCatalog.Find(scenario.Settings.Scheme);
        var world = scenario.Settings.World;
        var plan = new EpisodePlan(
            scheme.IgnoresAttacks ? world with { Attacks = AttackOptions.None } : world,
            scenario.Settings.Schemes,
            ScenarioWork.Parameters(world.Learning),
            world.Learning.SamplesPerDevice);
        var episodes = EstimateEpisodes(scenario.Settings);

        CommitteeGroup[] committeeGroups =
            [.. scheme.Committees.SelectMany(kind => CommitteeGroup.List(scenario, plan, kind))];
        var consensusEvents = committeeGroups.Sum(group => EstimateCommitteeEvents(scenario, group));
        var events = episodes * (scheme.Cost(plan) + BroadcastWork.EstimateEvents(scheme, plan) + consensusEvents);
        events += EstimateTransactionEvents(scenario, committeeGroups);

        // Each scorer classifies its samples once per update, which takes a third of the time of training on them.
        var scoringEpochs = (scheme.Majorities(world, plan.Schemes)?.Scorers ?? 0) / 3.0;
        WorkEstimate estimate = scenario.Trains
            ? new WorkEstimate(
                events,
                episodes * plan.Devices * plan.SamplesPerDevice * (world.Learning.Training.LocalEpochs + scoringEpochs),
                ScenarioWork.MemoryBytes(scenario.Settings.World, plan.Devices))
            : new WorkEstimate(events);

        // Only local chains that are not relayed by base stations have the extra costs of direct links.
        foreach (var group in committeeGroups.Where(group => group.Kind.Layer != ChainLayers.Global))
        {
            estimate = group.Kind.IsRelayed ? estimate : estimate.AddLocalChains(scenario, group);
        }

        // An upload that has the whole band to itself lasts only a few coherence blocks.
        var hasManyBlocks = world.Radio.Fading == FadingMode.Block && world.Radio.Contention != Contention.Fifo;
        var multicasts =
            committeeGroups.Where(group => group.Kind.IsRelayed && world.Chain.Relay != RelayedCopies.Each);
        estimate = estimate with
        {
            IsTimeUnknown = scenario.Trains && !world.Learning.Program.IsNone,
            PlainEvents = Math.Min(events, episodes * EpisodeCost.Transfers(plan)),
            MulticastEvents = episodes * multicasts.Sum(group => EstimateCommitteeEvents(scenario, group)),
            FadingSeconds = hasManyBlocks ? FadingSecondsPerDevice * episodes * plan.Devices : 0,
        };

        // Shared MEC nodes cost an extra 20 microseconds per device and episode, and 400 per local chain. Both numbers
        // are fitted to plans for 72 to 3,000 devices.
        var localChains = committeeGroups.Where(one => one.Kind.Layer != ChainLayers.Global).Sum(one => one.Count);
        return plan.World.Load.Tasks == 0
            ? estimate
            : estimate with { SharingSeconds = episodes * ((20e-6 * plan.Devices) + (400e-6 * localChains)) };
    }

    /// <summary>Estimates all consensus trials of a point of the command <c>stress</c>.</summary>
    public static WorkEstimate EstimateTrials(ResolvedScenario scenario, TrialPoint point)
    {
        var world = scenario.Settings.World;
        var twoLayer = scenario.Settings.Schemes.TwoLayer;
        var gmuc = twoLayer.Gmuc;
        var messages = point.Committee switch
        {
            TrialCommittees.Gmuc =>
                CountMessages(gmuc.Consensus, point.Members ?? gmuc.CountValidators(world.MecNodes)),
            TrialCommittees.Shard => CountMessages(gmuc.Consensus, gmuc.CountValidators(world.ShardSize)),

            // A whole episode: the shard, and the local chain of each of its cells (the devices and their MEC node).
            _ => CountMessages(gmuc.Consensus, gmuc.CountValidators(world.ShardSize))
                + (world.ShardSize * CountMessages(twoLayer.LocalConsensus, world.DevicesPerMec + 1)),
        };

        // The 1 keeps the estimate above 0.
        var events = EventsPerMessage * point.Trials * (1 + messages);
        return new WorkEstimate(events) { PlainEvents = events };
    }

    /// <summary>Returns the mean episodes of a task. One with a smaller model runs more, up to a bound.</summary>
    private static double EstimateEpisodes(ScenarioSettings settings)
    {
        var (load, episodes) = (settings.World.Load, settings.Episodes);
        double Estimate(double speedUp) =>
            Math.Min(
                episodes * speedUp, episodes + Math.Min(TaskWindow.EnoughEpisodes + speedUp, TaskWindow.MaxEpisodes));

        if (settings.World.Transactions.Total > 0)
        {
            return Math.Max(episodes, EpisodesBesideLoad);
        }

        // Fixed costs make an episode shrink less than its model.
        return load.HasUnequalTasks
            ? load.Parameters.Average(size => Estimate(Math.Pow((double)load.Parameters.Max() / size, 0.8)))
            : episodes;
    }

    /// <summary>Estimates the events of a total load during its shortest measurement.</summary>
    private static double EstimateTransactionEvents(ResolvedScenario scenario, CommitteeGroup[] committees)
    {
        const double EventsPerArrival = 3, BlocksPerSecond = 8;
        var world = scenario.Settings.World;
        var perBlock = committees.Where(group => group.Kind.Layer == ChainLayers.Global)
            .Sum(group => EstimateCommitteeEvents(scenario, group));
        var mostBlocks = Math.Min(BlocksPerSecond, 1 / world.Chain.BlockPeriod.TotalSeconds);
        var blocks = Math.Min(mostBlocks, world.Transactions.Total / world.Shards);
        return TransactionMeter.ComputeLengthSeconds(world)
            * ((EventsPerArrival * world.Transactions.Total) + (blocks * perBlock));
    }

    /// <summary>Adds the time and memory that grow faster than the events as the cells get larger.</summary>
    private WorkEstimate AddLocalChains(ResolvedScenario scenario, CommitteeGroup chains)
    {
        var messages = chains.Count * CountMessages(scenario[chains.Kind.Consensus].Value.Text, chains.Members);
        var d2d = scenario.Settings.World.D2d;
        var selected = d2d.Relays == D2dRelays.All ? null : scenario.Settings.Schemes.TwoLayer.SelectedDevices;
        double hearers = d2d.Enabled ? Math.Min(chains.CellDevices, selected ?? int.MaxValue) : 0;
        var devicePairs = chains.Count * hearers * hearers;
        return this with
        {
            HearingSeconds =
                HearingSeconds + (SecondsPerMessageAndHearer * scenario.Settings.Episodes * messages * hearers),
            LocalChainBytes = LocalChainBytes + (BytesPerDevicePair * devicePairs) + (BytesPerLocalMessage * messages),
        };
    }

    private static double EstimateCommitteeEvents(ResolvedScenario scenario, CommitteeGroup group)
    {
        var committee = group.Kind;
        var world = scenario.Settings.World;

        var perRelayed = world.Chain.Relay == RelayedCopies.Each ? EventsPerRelayedMessage : EventsPerMulticastMessage;
        var perDirect = committee.Layer == ChainLayers.Global ? EventsPerMessage : EventsPerLocalMessage;
        var perMessage = committee.IsRelayed ? perRelayed : perDirect;

        return group.Count * perMessage * CountMessages(scenario[committee.Consensus].Value.Text, group.Members);
    }

    /// <summary>Returns the number of messages for one decision without faults; 0 for mining.</summary>
    private static double CountMessages(string protocol, int members) =>
        ConsensusCatalog.Find(protocol).Committee?.Messages(members) ?? 0;
}

/// <summary>
/// Limits that reject a study that would take days or exhaust memory, usually because of a typing error.
/// </summary>
internal static class WorkLimits
{
    /// <summary>The limit on the events of a whole study: several hours of simulation on one core.</summary>
    private const double Events = 5e10;

    /// <summary>The limit on the trained samples of a whole study: several days of training on one core.</summary>
    private const double TrainedSamples = 1e11;

    private const double MemoryBytes = 16e9;

    public static bool FitsMemory(ResolvedScenario point) => WorkEstimate.EstimateRun(point).MemoryBytes <= MemoryBytes;

    /// <summary>Checks the estimates of a command's runs against the limits.</summary>
    /// <exception cref="InputException">A limit is exceeded.</exception>
    public static void Check(ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs)
    {
        // A run with Trials consists of many separate consensus decisions, so the limit on one run does not apply.
        var schemeRuns = runs.Where(run => run.Trials is null);
        ReadOnlySpan<(double Estimate, double Limit, string Quantity)> sizes =
        [
            (FindMaximum(schemeRuns, size => size.Events), new RunLimits().Events, "events in one run"),
            (runs.Sum(run => run.Size.Events), Events, "events"),
            (runs.Sum(run => run.Size.TrainedSamples), TrainedSamples, "training steps of one sample"),
            (FindMaximum(runs, size => size.MemoryBytes), MemoryBytes, "bytes of memory"),
        ];
        foreach (var (estimate, limit, quantity) in sizes)
        {
            if (estimate > limit)
            {
                // No single key is at fault, so point to the first whole number that the user set, as a likely typo.
                throw new InputException([new ScenarioDiagnostic(
                    Severity.Error,
                    scenario.Values.FirstOrDefault(IsWrittenCount)?.Origin ?? ValueOrigin.Default,
                    Key: "",
                    string.Create(
                        CultureInfo.InvariantCulture, $"the study would need about {estimate:0.0e0} {quantity}"),
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"at most {limit:0.0e0}; reduce nodes, devices, samples, episodes, trials or replications"))]);
            }
        }
    }

    private static double FindMaximum(IEnumerable<PlannedRun> runs, Func<WorkEstimate, double> quantity) =>
        runs.Select(run => quantity(run.Size)).DefaultIfEmpty().Max();

    private static bool IsWrittenCount(ResolvedValue value) =>
        value.Stated is not null && value.Key.Kind is KeyKind.Whole or KeyKind.WholeList;
}
