using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Studies.Grids;

/// <summary>
/// The estimate of the work is that of the planned runs, and within a factor of 3 of what they do. Runs alone, because
/// the memory of other tests would be counted.
/// </summary>
[CollectionDefinition(nameof(WorkEstimateTests), DisableParallelization = true)]
[Collection(nameof(WorkEstimateTests))]
public class WorkEstimateTests
{
    private const double Factor = 3;
    private const string TimingOnly = "\nlearning: { mode: timing-only }";

    private static readonly string[] Sizes =
    [
        "network.mec-nodes=3, network.devices-per-mec=10",
        "network.mec-nodes=3, network.devices-per-mec=30",
        "network.mec-nodes=3, network.devices-per-mec=10, consensus.relay=each",
        "network.mec-nodes=20, network.devices-per-mec=3",
        "network.mec-nodes=6, network.devices-per-mec=6, gmuc.shards=2",
        "network.mec-nodes=12, network.devices-per-mec=4, consensus.processing=0 t",
        "network.mec-nodes=8, network.devices-per-mec=4, load.tasks=4, load.task-cells=2",
        "network.devices-per-mec=4, attacks.malicious-fraction=0.5, attacks.label-attack=none, "
            + "attacks.sybil-identities=10",
    ];

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Events_are_estimated(string scheme)
    {
        foreach (var size in Sizes)
        {
            string[] settings = [.. size.Split(", "), "episodes=5", "crowdsensing.sensing-cost=0", $"scheme={scheme}"];
            var estimate = WorkEstimate.EstimateRun(SchemeRuns.Scenario(settings));

            AssertClose(SchemeRuns.Run(scheme, settings).Run.World.Simulator.ExecutedEvents, estimate.Events, size);
            Assert.Equal((0, 0), (estimate.TrainedSamples, estimate.MemoryBytes));
        }
    }

    [Theory]
    [InlineData("flchain")]
    [InlineData("flchain-edge")]
    [InlineData("flchain", "flchain.mode=asynchronous")]
    [InlineData("flchain", "flchain.mode=asynchronous", "aggregation.at-edge=true")]
    [InlineData("blockfl-pow")]
    public void The_messages_of_an_early_broadcast_are_estimated(string scheme, params string[] changes)
    {
        string[] settings =
        [
            "environment=metro-5g", "network.mec-nodes=30", "network.devices-per-mec=20", "episodes=1",
            "learning.parameters=1663370", "learning.operations=150000000", $"scheme={scheme}", .. changes,
        ];

        var estimate = WorkEstimate.EstimateRun(SchemeRuns.Scenario(settings));

        var measured = SchemeRuns.Run(scheme, settings).Run.World.Simulator.ExecutedEvents;
        Assert.InRange(estimate.Events / measured, 0.5, 2);
    }

    /// <remarks>In timed runs with 50 and 100 devices per site, the ratio is 0.45 to 0.65.</remarks>
    [Theory]
    [InlineData(50)]
    [InlineData(100)]
    public void Votes_by_multicast_cost_less_than_local_chains(int devices)
    {
        double Estimate(string scheme) => WorkEstimate.EstimateRun(SchemeRuns.Scenario(
            ["network.mec-nodes=3", $"network.devices-per-mec={devices}", $"scheme={scheme}"])).Seconds;

        Assert.InRange(Estimate("blockfl-bft") / Estimate("two-layer"), 0.35, 0.8);
    }

    [Fact]
    public void Trained_samples_are_estimated()
    {
        string[] settings = [SchemeRuns.Training, "learning.local-epochs=2", "learning.partition=quantity-skew"];
        var estimate = WorkEstimate.EstimateRun(SchemeRuns.Scenario(settings));

        var run = SchemeRuns.Run("two-layer", settings);

        var task = run.Run.Tasks[0].Task;
        var samples = run.Run.World.DevicesOf(task).Sum(task.Learning.SamplesOf);
        AssertClose(run.Reports.Count * 2.0 * samples, estimate.TrainedSamples, "samples");
    }

    [Fact]
    public void The_memory_forecast_counts_the_updates_that_runs_share()
    {
        Axis rates = new("backbone.rate", ["1 Gbit/s", "2 Gbit/s"]);
        var runs = new Study(ResolvedScenario.Default, [rates], Replications: 1).PlanRuns();
        var oneRun = runs[0].Size.MemoryBytes + runs[0].Size.LocalChainBytes;

        Assert.Null(new MemoryForecast(runs.Take(1), threads: 1).FindWarning(oneRun));
        Assert.NotNull(new MemoryForecast(runs, threads: 1).FindWarning(oneRun));
        Assert.Null(new MemoryForecast(runs, threads: 1).FindWarning(1.15 * oneRun));
    }

    [Fact]
    public void Large_cells_are_forecast_with_their_time_and_memory()
    {
        var scenario = SchemeRuns.Scenario("network.mec-nodes=3", "network.devices-per-mec=500", "episodes=5");
        var runs = new Study(scenario, Axes: [], Replications: 4).PlanRuns();
        var fourAtOnce = new MemoryForecast(runs, threads: 4);

        // One such run was measured at 0.93 GB.
        AssertClose(0.93e9, runs[0].Size.LocalChainBytes, "bytes");
        Assert.InRange(runs[0].Work, 90, 300);
        Assert.Null(new MemoryForecast(runs, threads: 1).FindWarning(availableBytes: 2.5e9));
        Assert.EndsWith("lower --threads", fourAtOnce.FindWarning(availableBytes: 2.5e9), StringComparison.Ordinal);
        Assert.Contains("devices-per-mec", fourAtOnce.FindWarning(availableBytes: 5e8), StringComparison.Ordinal);
        Assert.Contains("GB of memory", fourAtOnce.TitleSuffix, StringComparison.Ordinal);

        var fewSelected = scenario.Changed(new ScenarioOverride("two-layer.selected-devices", "10"));
        Assert.InRange(WorkEstimate.EstimateRun(fewSelected).LocalChainBytes, 0, 1e6);
    }

    [Fact]
    public void Memory_is_estimated()
    {
        string[] settings =
        [
            SchemeRuns.Training, "learning.model=mlp", "learning.hidden-units=500", "network.devices-per-mec=20",
            "learning.samples-per-device=2", "learning.validation-samples=2",
        ];
        var estimate = WorkEstimate.EstimateRun(SchemeRuns.Scenario([.. settings, "scheme=vanilla-plain"]));
        var before = GC.GetTotalMemory(forceFullCollection: true);

        var run = SchemeRuns.Create("vanilla-plain", settings);
        var most = 0L;
        run.EpisodeCompleted += _ => most = Math.Max(most, GC.GetTotalMemory(forceFullCollection: true) - before);
        run.Execute(CancellationToken.None);

        AssertClose(most, estimate.MemoryBytes, "bytes");
    }

    [Theory]
    [InlineData("run", "scheme: vanilla-ideal\nnetwork: { mec-nodes: 300 }", null)]
    [InlineData("run", "scheme: vanilla-ideal\nnetwork: { mec-nodes: 200, devices-per-mec: 500 }" + TimingOnly, null)]
    [InlineData("run", "scheme: flchain\nnetwork: { mec-nodes: 1000, devices-per-mec: 1000, placement: uniform }"
        + TimingOnly, null)]
    [InlineData("run", "scheme: two-layer-capped\nnetwork: {mec-nodes: 999, devices-per-mec: 999, placement: uniform}"
        + TimingOnly, null)]
    [InlineData("run", "episodes: 30\nnetwork: { mec-nodes: 1000, devices-per-mec: 100 }" + TimingOnly,
        "events in one run")]
    [InlineData("run", "network: { mec-nodes: 300 }\nlearning: { model: mlp, hidden-units: 1000 }", "bytes of memory")]
    [InlineData("run", "compare: { delay-replications: 100000, delay-episodes: 10000 }", null)]
    [InlineData("compare", "episodes: 10000\nreplications: 10000", "events")]
    [InlineData("compare", "compare.designs: []\nnetwork: { mec-nodes: 300, devices-per-mec: 100 }" + TimingOnly,
        "events")]
    [InlineData("compare", "learning: { local-epochs: 100 }\nreplications: 10000", "training steps")]
    [InlineData("stress", "network: { mec-nodes: 100, devices-per-mec: 2 }\nstress: { trials: 1000000 }", "events")]
    [InlineData("stress", "stress: { trials: 100000 }", null)]
    public void Only_what_the_verb_would_do_is_limited(string verb, string yaml, string? tooMuch)
    {
        var scenario = ScenarioReader.ReadText(
            yaml, "study.yaml", new ScenarioOverride("learning.train-samples", "1000000"),
            new ScenarioOverride("learning.validation-samples", "1")).Scenario!;
        var runs = verb switch
        {
            "run" => Study.FromScenario(scenario).PlanRuns(),
            "compare" => Comparison.Create(scenario).Runs,
            _ => new StressPlan(scenario).Runs,
        };

        var refusal = Record.Exception(() => WorkLimits.Check(scenario, runs));

        if (tooMuch is null)
        {
            Assert.Null(refusal);
            return;
        }

        Assert.StartsWith("study.yaml:", Assert.IsType<InputException>(refusal).Message, StringComparison.Ordinal);
        Assert.Contains(tooMuch, refusal.Message, StringComparison.Ordinal);
    }

    private static void AssertClose(double measured, double estimated, string what) => Assert.True(
        estimated <= Factor * measured && measured <= Factor * estimated,
        $"{what}: estimated {estimated}, measured {measured}");
}
