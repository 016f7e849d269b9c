using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>A rough size of a run before it starts; a test compares it with what runs do.</summary>
/// <param name="MemoryBytes">Images and models that are held at the same time.</param>
internal readonly record struct WorkEstimate(double Events, double TrainedSamples = 0, double MemoryBytes = 0)
{
    private const double EventsPerSecond = 2e6;
    private const double SamplesPerSecond = 2e5;
    private const double EventsOfMessage = 2;
    private const double EventsOfLocalMessage = 3.5;
    private const double EventsOfRelayedMessage = 7;

    /// <summary>What tasks that share MEC nodes take on top: they run extra episodes, and all cells are at work at once.</summary>
    private double SharingSeconds { get; init; }

    /// <summary>About the time on one core, for progress and for starting long runs first.</summary>
    public double Seconds => SharingSeconds + (Events / EventsPerSecond) + (TrainedSamples / SamplesPerSecond);

    public static WorkEstimate Of(ResolvedScenario scenario)
    {
        var plan = new EpisodePlan(
            scenario.Settings.World,
            scenario.Settings.Schemes,
            ScenarioWork.Parameters(scenario.Settings.World.Learning),
            scenario.Settings.World.Learning.SamplesPerDevice);
        var scheme = SchemeCatalog.Find(scenario.Settings.Scheme);
        double episodes = scenario.Settings.Episodes;
        var decisions = scheme.Committees.Sum(committee => Decisions(scenario, plan, committee));
        var events = episodes * (scheme.Cost(plan) + decisions);
        WorkEstimate size = scenario.Trains
            ? new(
                events,
                episodes * plan.Devices * plan.SamplesPerDevice * scenario.Settings.World.Learning.Training.LocalEpochs,
                ScenarioWork.MemoryBytes(scenario.Settings.World.Learning, plan.Devices))
            : new(events);

        // Fitted to runs of 72 to 8,000 devices.
        return plan.World.Load.Tasks == 0 ? size : size with { SharingSeconds = (1.5e-6 * events) + (35e-6 * episodes * plan.Devices) };
    }

    public static WorkEstimate OfTrials(ResolvedScenario scenario, TrialPoint point)
    {
        var (world, schemes) = (scenario.Settings.World, scenario.Settings.Schemes.TwoLayer);
        var messages = point.Committee switch
        {
            TrialCommittees.Gmuc => Messages(schemes.Gmuc.Consensus, world.MecNodes),
            TrialCommittees.Shard => Messages(schemes.Gmuc.Consensus, world.ShardSize),
            _ => Messages(schemes.Gmuc.Consensus, world.ShardSize)
                + (world.ShardSize * Messages(schemes.LocalConsensus, world.DevicesPerMec + 1)),
        };
        return new(EventsOfMessage * point.Trials * (1 + messages));
    }

    /// <summary>Events of all committees of a kind in an episode.</summary>
    private static double Decisions(ResolvedScenario scenario, EpisodePlan plan, CommitteeOf committee)
    {
        var (committees, members) = committee.Sizes(plan);
        var world = plan.World;

        // Relays that send one copy to a cell have little to do for each receiver.
        var perMessage = committee.IsRelayed && world.Chain.Relay == RelayedCopies.Each ? EventsOfRelayedMessage
            : committee.Layer == ChainLayers.Global ? EventsOfMessage
            : EventsOfLocalMessage;
        return committees * perMessage * Messages(scenario[committee.Consensus].Value.Text, members);
    }

    /// <summary>Messages of a decision without faults; mining has none.</summary>
    private static double Messages(string protocol, int members) =>
        ConsensusCatalog.Find(protocol).Committee?.Messages(members) ?? 0;
}

/// <summary>Refuses work that would take days or fill the machine, so that a slip of the pen does not.</summary>
internal static class WorkLimits
{
    /// <summary>Some hours of simulation on one core.</summary>
    private const double Events = 5e10;

    /// <summary>Some days of training on one core.</summary>
    private const double TrainedSamples = 1e11;

    private const double MemoryBytes = 16e9;

    /// <summary>Compares the estimate of the runs of a verb with the limits.</summary>
    /// <exception cref="InputException">A limit is exceeded.</exception>
    public static void Check(ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs)
    {
        var ofSchemes = runs.Where(run => run.Trials is null);
        ReadOnlySpan<(double Estimate, double Limit, string What)> sizes =
        [
            (Most(ofSchemes, size => size.Events), new RunLimits().Events, "events in one run"),
            (runs.Sum(run => run.Size.Events), Events, "events"),
            (runs.Sum(run => run.Size.TrainedSamples), TrainedSamples, "training steps of one sample"),
            (Most(runs, size => size.MemoryBytes), MemoryBytes, "bytes of memory"),
        ];
        foreach (var (estimate, limit, what) in sizes)
        {
            if (estimate > limit)
            {
                throw new InputException([new ScenarioDiagnostic(
                    Severity.Error,
                    scenario.Values.FirstOrDefault(IsSize)?.Origin ?? ValueOrigin.Default,
                    "",
                    string.Create(CultureInfo.InvariantCulture, $"the study would need about {estimate:0.0e0} {what}"),
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"at most {limit:0.0e0}; reduce nodes, devices, samples, episodes, trials or replications"))]);
            }
        }
    }

    private static double Most(IEnumerable<PlannedRun> runs, Func<WorkEstimate, double> what) =>
        runs.Select(run => what(run.Size)).DefaultIfEmpty().Max();

    private static bool IsSize(ResolvedValue value) =>
        value.Origin != ValueOrigin.Default && value.Key.Kind is KeyKind.Whole or KeyKind.WholeList;
}
