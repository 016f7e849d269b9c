using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Papers.Feng2022;

/// <summary>Task sharding: delay and safety by the number of shards, where many tasks share the MEC nodes.</summary>
internal sealed class Shards() : FengFigure("shards", "Delay of an episode by the number of shards", "task sharding")
{
    private const string Count = "gmuc.shards", Chains = "gmuc.chains", Nodes = "network.mec-nodes";

    /// <summary>Members of a task's chain, the least that tolerate a Byzantine one; there is a task for so many MEC nodes.</summary>
    private const int Members = 4;

    /// <summary>From the knee on, no number of shards is faster by more than this factor.</summary>
    private const double MostGain = 1.1;

    /// <summary>Numbers of MEC nodes. Default 8, 16 and 64.</summary>
    public ImmutableArray<int> MecNodes { get; init; } = [8, 16, 64];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var scenario = Scenario(
            "topologies/shared-chains.yaml", settings, $"replications={Timings(settings)}", "episodes=2",
            "network.devices-per-mec=4", "gmuc.block-content=updates");
        var table = RunBatch.Measure(scenario, [.. MecNodes.SelectMany(nodes => new Study(
            scenario,
            [
                new("delays", [.. ComparisonFigures.DelayReadings.Select(reading => reading.Word)]),
                new($"{Nodes}+load.tasks", [$"{nodes}+{nodes / Members}"]) { Column = new(Nodes, [$"{nodes}"]) },
                new($"{Chains}+{Count}", [.. Divisions(nodes).Select(shards => $"area+{shards}"), "task+1"]),
            ],
            scenario.Settings.Replications).Runs())], settings.Threads);
        var delay = MetricCatalog.Find("load_delay");
        var panels = FigureRows.Panels(Summary.Of(table), delay, Count);
        return new(
            [
                .. from reading in ComparisonFigures.DelayReadings
                   select CurveChart.Of(
                       $"feng2022-shards{reading.Ending}", $"{Title}, {reading.Name}",
                       "Mean delay of an episode against the number of shards into which the MEC nodes are divided, for several "
                           + $"numbers of MEC nodes. {reading.Explanation} Bands are 95 % intervals of the mean over replications.",
                       new("shards", "Shards", "1", IsLogarithmic: true),
                       FigureAxis.Of(delay, "Delay of an episode") with { IsLogarithmic = true },
                       MecNodes.Select((nodes, i) => CurveChart.Curve(
                           $"{nodes} MEC nodes", i, CurveLine.Solid,
                           Delays(reading, nodes, "area").Curve.Points.Select(point => (point.X, point.Estimate))))),
            ],
            [
                new(
                    "Sharding", "Task-specific chains are more efficient than one chain of all MEC nodes",
                    "delay on one chain minus that with a chain for each task, in s, paired, with 95 % interval",
                    [.. ComparisonFigures.DelayReadings.SelectMany(reading => MecNodes.Select(nodes => Gain(reading, nodes)))]),
                new(
                    "Sharding", "Sharding gives both security and efficiency",
                    $"probability that some shard of {Members} has too many Byzantine members where one chain just holds",
                    [.. MecNodes.Select(Capture)]),
            ],
            $"{Timings(settings)} replications of an episode of each task after the first. Tasks share the MEC nodes: there is one for "
                + $"{Members} of them, with devices in 3 cells. A block repeats the updates, as the paper says.",
            "The figure divides the MEC nodes by area. From the knee on, no number of shards gains more than a tenth of the delay.");

        (FigureRows Rows, Curve Curve) Delays(DelayReading reading, int nodes, string chains) => panels
            .Where(panel => panel.Rows.Panel == $"delays = {reading.Word}, {Nodes} = {nodes}, {Chains} = {chains}")
            .Select(panel => (panel.Rows, panel.Curves.Single())).Single();

        Finding Gain(DelayReading reading, int nodes)
        {
            var (areas, tasks) = (Delays(reading, nodes, "area"), Delays(reading, nodes, "task"));
            var points = areas.Curve.Points;
            var gain = PairedComparison.Of(OnFirst(areas), OnFirst(tasks)).Difference;
            var found = Judge.Positive(
                $"{reading.Name}, {nodes} MEC nodes", gain,
                $"{Judge.Text(points[0].Y, 3)} minus {Judge.Text(tasks.Curve.Points[0].Y, 3)}:");
            var knee = points.First(point => point.Y <= MostGain * points.Min(other => other.Y));
            return found with { Found = $"{found.Found}; knee at {knee.X} shards" };
        }

        Dictionary<(ulong Seed, int Replication), double> OnFirst((FigureRows Rows, Curve Curve) of) =>
            SchemeComparisons.Values(table, of.Rows, of.Curve.Points[0].X, of.Curve.Scheme);
    }

    /// <summary>Numbers of shards, down to two members each.</summary>
    private static IEnumerable<int> Divisions(int nodes) => new[] { 1, 2, 4, 8, 16, 32 }.Where(shards => 2 * shards <= nodes);

    private static Finding Capture(int nodes)
    {
        const double secure = 0.05;
        var byzantine = BftQuorum.Faults(nodes);
        var probability = HypergeometricLaw.SomeHasMore(
            nodes, byzantine, Enumerable.Repeat((Members, BftQuorum.Faults(Members)), nodes / Members));
        return Judge.That($"{byzantine} of {nodes} MEC nodes are Byzantine", probability < secure, Judge.Text(probability, 2));
    }
}
