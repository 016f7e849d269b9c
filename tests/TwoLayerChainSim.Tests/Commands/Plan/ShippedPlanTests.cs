using System.Collections.Immutable;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes.Load;

namespace TwoLayerChainSim.Tests.Commands.Plan;

/// <summary>The answers of the shipped plans do not depend on block limits, measuring windows or seeds.</summary>
public class ShippedPlanTests
{
    private static readonly string[][] Others =
    [
        ["gmuc.block-limit=1 MB", "gmuc.window=1", "seed=1"], ["gmuc.block-limit=4 MB", "gmuc.window=4", "seed=2"],
        ["gmuc.block-limit=2 MB", "gmuc.window=16", "seed=3"],
    ];

    [Theory]
    [InlineData("plan-shards", 1, true)]
    [InlineData("plan-backhaul", 1, false)]
    [InlineData("plan-backhaul", 2, true)]
    [Trait("Category", "Soak")]
    public void The_answer_holds_for_other_block_limits_windows_and_seeds(string plan, int shards, bool isMet) =>
        Assert.All(Others, other =>
        {
            var scenario = Read(plan, [.. other, $"gmuc.shards={shards}"]);
            var factory = new RunFactory(scenario, data: null);

            AssertVerdict(isMet, scenario, Enumerable.Range(0, 3).Select(replication => factory.Create(replication)));
        });

    /// <summary>
    /// All 5,000 updates cross the real backbone and global chains. The 250 local chains would take a minute to
    /// simulate, so stand-ins take the 2.1 s that they need in full runs: 1.7 s and an upload at 100 Mbit/s.
    /// </summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    [Trait("Category", "Soak")]
    public void The_answer_for_5000_devices_holds_for_other_settings(int shards, bool isMet) =>
        Assert.All(Others[..2], other =>
        {
            var scenario = Read("plan-devices", [.. other, "radio.uplink-bandwidth=100 MHz", $"gmuc.shards={shards}"]);
            var factory = new RunFactory(scenario, data: null);
            var world = factory.CreateWorld(0);
            ImmutableArray<FederatedTask> tasks = [.. factory.Create(0).Tasks.Select(one => one.Task)];
            IEnumerable<IScheme> schemes = TwoLayerScheme.Create(
                new(world, tasks, scenario.Settings.Schemes), scenario.Settings.Schemes.TwoLayer,
                (task, cell) => new StandInCell(world, task, cell, SimDuration.FromSeconds(1.7)));

            AssertVerdict(isMet, scenario, [new(world, [.. tasks.Zip(schemes)], episodes: 3)]);
        });

    [Fact]
    public void A_leader_whose_port_is_full_of_updates_keeps_its_view()
    {
        var run = new RunFactory(
            Read("plan-backhaul", ["backbone.rate=30 Mbit/s", "network.devices-per-mec=2"]), data: null).Create(0);

        Assert.Equal(0, SchemeRuns.Execute(run).Reports.Sum(report => report.Counts.ViewChanges));
    }

    private static void AssertVerdict(bool isMet, ResolvedScenario scenario, IEnumerable<SchemeRun> runs)
    {
        var target =
            PlanTarget.Parse(Assert.Single(scenario.Settings.Plan.Targets), scenario.Settings.TimeUnit.TotalSeconds)!;
        var seconds = target.Measure([.. runs.Select(run => new PlanSample(
            [.. SchemeRuns.Execute(run).Run.Load!.Delays.Select(delay => delay.TotalSeconds)], 0, 0))]);
        Assert.True(isMet == seconds <= target.LimitSeconds, $"{seconds} s against {target.Text}");
    }

    private static ResolvedScenario Read(string plan, string[] settings) => ScenarioReader.ReadFile(
        Path.Combine(SourceTree.Root, "topologies", $"{plan}.yaml"),
        settings.Select(setting => setting.Split('='))
            .Select(pair => new ScenarioOverride(pair[0], pair[1]))).Scenario!;
}
