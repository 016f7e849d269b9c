using System.Collections.Concurrent;
using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>
/// Runs scenarios as users do. Settings are written <c>key=value</c>, the last one of a key counts; they replace those
/// of a small world in which nobody misbehaves and nothing is trained; <see cref="Training"/> switches training on.
/// </summary>
/// <remarks>That world fixes the choices for which the tests' closed forms hold. The laws test the defaults.</remarks>
internal static class SchemeRuns
{
    private const string SmallWorld = """
        environment: feng2022
        seed: 1
        episodes: 2
        network:
          mec-nodes: 3
          devices-per-mec: 4
        learning:
          mode: timing-only
          model: softmax
          train-samples: 800
          test-samples: 200
          samples-per-device: 40
          validation-samples: 20
          local-epochs: 1
        attacks:
          malicious-fraction: 0
          malicious-votes: false
          malfunctioning-mec-nodes: 0
        radio:
          access-mean: 0 t
          access-deviation: 0 t
        two-layer: {cross-chain: aggregate}
        aggregation: {reference-memory: 0}
        consensus: {leader: turns}
        backbone: {sites: first, server-site: "", largest-component: false, missing-position: refuse}
        """;

    private static readonly ConcurrentDictionary<(int Train, int Test, ulong Seed), Lazy<DigitData>> Generated = new();

    /// <summary>Devices really train.</summary>
    public const string Training = "learning.mode=real";

    /// <summary>Every scheme that federates.</summary>
    public static ImmutableArray<string> AllSchemes { get; } =
        [.. SchemeCatalog.Entries.Where(entry => !entry.IsBaseline).Select(entry => entry.Name)];

    /// <summary>
    /// Settings after which nothing is random but where devices are: constant delays, equal processors, no fading.
    /// </summary>
    public static ImmutableArray<string> Constant { get; } =
    [
        "backbone.delay-deviation=0 t", "d2d.delay-deviation=0 t", "radio.fading=none", "devices.cpu-min=1 GHz",
        "devices.cpu-max=1 GHz",
        "devices.consensus-cpu=1 GHz",
    ];

    /// <summary>Settings with which smart-contract does not round every phase up to whole seconds.</summary>
    public static ImmutableArray<string> PromptContract { get; } =
    [
        "smart-contract.block-period=1 ms", "smart-contract.block-lead=0 s", "smart-contract.poll=1 ms",
        "smart-contract.store-request=0 s", "smart-contract.store-rate=10000 Gbit/s",
    ];

    /// <summary>
    /// The schemes in which all devices begin to train when the episode begins. In crowdsensing the edge servers
    /// train, and in smart-contract each device first polls and fetches the model.
    /// </summary>
    public static TheoryData<string> SchemesThatTrainAtOnce =>
        [.. AllSchemes.Except(["crowdsensing", "smart-contract"])];

    /// <summary>All schemes as theory data.</summary>
    public static TheoryData<string> Schemes => [.. AllSchemes];

    /// <summary>Parses the small test scenario with the given settings.</summary>
    public static ScenarioReadResult Read(params IEnumerable<string> settings) => ScenarioReader.ReadText(
        SmallWorld,
        "small-world.yaml",
        settings.Select(setting => setting.Split('=', 2))
            .GroupBy(pair => pair[0], pair => pair[1])
            .Select(key => new ScenarioOverride(key.Key, key.Last())));

    /// <summary>Returns the small test scenario with the given settings, which must be valid.</summary>
    public static ResolvedScenario Scenario(params IEnumerable<string> settings)
    {
        var (scenario, diagnostics) = Read(settings);
        Assert.True(scenario is not null, string.Join('\n', diagnostics));
        return scenario;
    }

    /// <summary>A run of the small world with settings, not yet executed.</summary>
    public static SchemeRun Create(string scheme, params IEnumerable<string> settings) => Create(scheme, 0, settings);

    /// <summary>A replication of the small world with settings, not yet executed.</summary>
    public static SchemeRun Create(
        string scheme, int replication, IEnumerable<string> settings, int threads = 1, CommonTraining? common = null)
    {
        var scenario = Scenario([.. settings, $"scheme={scheme}"]);
        return new RunFactory(scenario, scenario.Trains ? Images(scenario) : null, common: common)
            .Create(replication, threads);
    }

    /// <summary>Runs the small world with settings.</summary>
    public static FinishedRun Run(string scheme, params IEnumerable<string> settings) =>
        Execute(Create(scheme, settings));

    /// <summary>Executes a run and keeps its reports.</summary>
    public static FinishedRun Execute(SchemeRun run)
    {
        var reports = new List<EpisodeReport>();
        run.EpisodeCompleted += reports.Add;
        var verdicts = run.Execute(CancellationToken.None);
        return new(run, reports, [.. verdicts]);
    }

    /// <summary>An idle world.</summary>
    public static SimulatedWorld World(params IEnumerable<string> settings) => Create("two-layer", settings).World;

    /// <summary>
    /// A run without training on a given calendar, of some tasks and with changed options: what the run factory does
    /// not offer.
    /// </summary>
    public static SchemeRun Compose(
        string scheme,
        IEnumerable<string> settings,
        IEventCalendar? calendar = null,
        Func<WorldOptions, WorldOptions>? change = null,
        Func<FederatedTask, bool>? wanted = null,
        IIncentive? incentive = null)
    {
        var (scenario, entry) = (Scenario(settings), SchemeCatalog.Find(scheme));
        var options = scenario.Settings.World;
        options = entry.IgnoresAttacks ? options with { Attacks = AttackOptions.None } : options;
        options = change is null ? options : change(options);
        var world = new SimulatedWorld(options, new Simulator(calendar), new RandomStreams(scenario.Seed, 0));
        var learning = Create(scheme, settings).Tasks[0].Task.Learning;
        ImmutableArray<FederatedTask> tasks =
        [
            .. FederatedTask.CellsOfTasks(options).Select((cells, index) => new FederatedTask(index, cells, learning)
            {
                Incentive = incentive ?? NoIncentive.Instance,
            }).Where(wanted ?? (_ => true)),
        ];
        return new(
            world, [.. tasks.Zip(entry.Create(new(world, tasks, scenario.Settings.Schemes)))],
            scenario.Settings.Episodes);
    }

    private static DigitData Images(ResolvedScenario scenario) =>
        scenario.Settings.World.Learning.Data == ImageOrigin.Generated
            ? Generated.GetOrAdd(
                (scenario.Settings.World.Learning.TrainSamples, scenario.Settings.World.Learning.TestSamples,
                    scenario.Seed),
                _ => new(() => DataSource.Load(scenario).Images)).Value
            : DataSource.Load(scenario).Images;
}

/// <summary>A finished run and its reports.</summary>
internal sealed record FinishedRun(
    SchemeRun Run, IReadOnlyList<EpisodeReport> Reports, IReadOnlyList<ChainVerdict> Verdicts)
{
    /// <summary>The first episode.</summary>
    public EpisodeReport First => Reports[0];

    /// <summary>The last episode.</summary>
    public EpisodeReport Last => Reports[^1];

    /// <summary>The final model of a task.</summary>
    public GlobalModel Model(int task = 0) => Run.Tasks[task].Scheme.Model;

    /// <summary>Episodes of a task.</summary>
    public IEnumerable<EpisodeReport> Of(int task) => Reports.Where(report => report.Task == task);
}
