using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Papers.Feng2022;

/// <summary>
/// The check of the task sharding claims of Feng et al. 2022: episode delay and safety by the number of shards, when
/// many tasks share the MEC nodes.
/// </summary>
/// <remarks>
/// The global chain is split either by area into a given number of shards, or into one chain per task. An area is a
/// group of MEC nodes with consecutive numbers. A "reading" is an interpretation of the paper. There are two: one
/// simulates only the delays that the paper states, and the other simulates all delays.
/// </remarks>
internal sealed class Shards() : FengFigure("shards", "Delay of an episode by the number of shards", "task sharding")
{
    private const string ShardsKey = "gmuc.shards", ChainsKey = "gmuc.chains", NodesKey = "network.mec-nodes";

    /// <summary>
    /// Number of MEC nodes in the committee of a task's own chain: the minimum that tolerates one Byzantine member. The
    /// number of tasks is the number of MEC nodes divided by this.
    /// </summary>
    private const int Members = 4;

    /// <summary>
    /// The factor that defines the knee of a delay curve, beyond which more shards gain little. The knee is the
    /// smallest number of shards whose delay is at most this factor times the lowest delay.
    /// </summary>
    private const double KneeFactor = 1.1;

    /// <summary>Numbers of MEC nodes. Default 8, 16 and 64.</summary>
    public ImmutableArray<int> MecNodes { get; init; } = [8, 16, 64];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // The texts override keys of the file. Each task runs two episodes, of which the first is the warm-up.
        // CountTimingRuns returns the number of replications for a timing-only study.
        var scenario = ReadScenario(
            "topologies/shared-chains.yaml", settings, $"replications={CountTimingRuns(settings)}", "episodes=2",
            "network.devices-per-mec=4", "gmuc.block-content=updates");
        Study CreateStudy(int nodes) => new(
            scenario,
            [
                // The two readings: only the delays that the paper states, and all delays.
                new Axis("delays", [.. ComparisonFigures.DelayModels.Select(reading => reading.Value)]),

                // A key "a+b" with values "x+y" varies two settings together.
                new Axis($"{NodesKey}+load.tasks", [$"{nodes}+{nodes / Members}"])
                {
                    // Result tables show only the number of MEC nodes for this combined axis.
                    Column = new Axis(NodesKey, [$"{nodes}"]),
                },
                // Chains by area with each number of shards. The last value, "task+1", gives each task its own chain
                // and leaves the number of shards at its default of 1.
                new Axis(
                    $"{ChainsKey}+{ShardsKey}",
                    [.. ListShardCounts(nodes).Select(shards => $"area+{shards}"), "task+1"]),
            ],
            scenario.Settings.Replications);
        var table =
            StudyRunner.Measure(
                scenario, [.. MecNodes.SelectMany(nodes => CreateStudy(nodes).PlanRuns())], settings.Threads);

        // The metric load_delay is the mean duration of an episode over all tasks, after the warm-up.
        var delay = MetricCatalog.Find("load_delay");
        // A panel holds one curve of the episode delay against the number of shards. There is one panel per reading,
        // number of MEC nodes and kind of chains.
        var panels = FigureRows.GroupIntoPanels(Summary.Compute(table), delay, ShardsKey);
        return new ReproductionResult(
            [
                .. from reading in ComparisonFigures.DelayModels
                   select CurveChart.Create(
                       $"feng2022-shards{reading.IdSuffix}", $"{Title}, {reading.Name}",
                       "Mean delay of an episode against the number of shards into which the MEC nodes are divided, "
                           + $"for several numbers of MEC nodes. {reading.Explanation} Bands are 95 % intervals of the "
                           + "mean over replications.",
                       // The unit "1" marks a dimensionless number.
                       new FigureAxis("shards", "Shards", Unit: "1", IsLogarithmic: true),
                       FigureAxis.Of(delay, "Delay of an episode") with { IsLogarithmic = true },
                       MecNodes.Select((nodes, i) => CurveChart.Curve(
                           $"{nodes} MEC nodes", color: i, CurveLine.Solid,
                           FindDelayCurve(reading, nodes, "area").Curve.Points
                               .Select(point => (point.X, point.Estimate))))),
            ],
            [
                new Claim(
                    "Sharding", "Task-specific chains are more efficient than one chain of all MEC nodes",
                    "delay on one chain minus that with a chain for each task, in s, paired, with 95 % interval",
                    [
                        .. ComparisonFigures.DelayModels.SelectMany(
                            reading => MecNodes.Select(nodes => CheckSpeedup(reading, nodes))),
                    ]),
                // Assume as many Byzantine nodes as a single chain of all MEC nodes tolerates ("just holds"). The
                // statistic is the probability that some shard of four contains more than one of them.
                new Claim(
                    "Sharding", "Sharding gives both security and efficiency",
                    $"probability that some shard of {Members} has too many Byzantine members where one "
                        + $"chain just holds",
                    [.. MecNodes.Select(CheckSafety)]),
            ],
            // Notes shown with the results. Only the second of the two episodes is measured. There is one task per four
            // MEC nodes. Each task has devices in 3 cells, as shared-chains.yaml sets. Blocks contain the model updates
            // themselves.
            $"{CountTimingRuns(settings)} replications of an episode of each task after the first. Tasks share the "
                + $"MEC nodes: there is one for {Members} of them, with devices in 3 cells. A block repeats the "
                + "updates, as the paper says.",
            // "Gains more than a tenth": the delay at the knee is at most 10 % above the lowest delay (KneeFactor).
            "The figure divides the MEC nodes by area. From the knee on, no number of shards gains more than a tenth "
                + "of the delay.");

        (FigureRows Rows, Curve Curve) FindDelayCurve(DelayModel reading, int nodes, string chains)
        {
            var panelName = $"delays = {reading.Value}, {NodesKey} = {nodes}, {ChainsKey} = {chains}";
            var found = panels.Single(panel => panel.Rows.Panel == panelName);
            return (found.Rows, found.Curves.Single());
        }

        // Compares one chain of all MEC nodes (the first point of the area curve) with one chain per task.
        Finding CheckSpeedup(DelayModel reading, int nodes)
        {
            var (areas, tasks) = (FindDelayCurve(reading, nodes, "area"), FindDelayCurve(reading, nodes, "task"));
            var points = areas.Curve.Points;
            var saving =
                PairedComparison.Compute(GetValuesAtFirstPoint(areas), GetValuesAtFirstPoint(tasks)).Difference;
            var oneChainDelay = Judge.Text(points[0].Y, digits: 3);
            var taskChainsDelay = Judge.Text(tasks.Curve.Points[0].Y, digits: 3);

            // The claim holds if the whole 95 % interval of the saving is above 0.
            var finding = Judge.Positive(
                $"{reading.Name}, {nodes} MEC nodes", saving, $"{oneChainDelay} minus {taskChainsDelay}:");
            var knee = points.First(point => point.Y <= KneeFactor * points.Min(other => other.Y));
            return finding with { Found = $"{finding.Found}; knee at {knee.X} shards" };
        }

        IReadOnlyDictionary<int, double> GetValuesAtFirstPoint((FigureRows Rows, Curve Curve) panel) =>
            panel.Rows.GetValues(table, panel.Curve.Points[0].X, panel.Curve.Scheme);
    }

    /// <summary>Returns the numbers of shards that leave at least two members per shard.</summary>
    private static IEnumerable<int> ListShardCounts(int nodes) =>
        new[] { 1, 2, 4, 8, 16, 32 }.Where(shards => 2 * shards <= nodes);

    /// <summary>
    /// Checks the probability that a random split gives some shard too many Byzantine members, when there are as many
    /// of them as a single chain tolerates.
    /// </summary>
    private static Finding CheckSafety(int nodes)
    {
        const double maxRisk = 0.05;
        var byzantine = BftQuorum.Faults(nodes);
        // Each of the shards is given as (its size, the number of Byzantine members that it tolerates).
        var probability = HypergeometricLaw.SomeHasMore(
            nodes, byzantine, Enumerable.Repeat((Members, BftQuorum.Faults(Members)), nodes / Members));
        return Judge.That(
            $"{byzantine} of {nodes} MEC nodes are Byzantine", probability < maxRisk,
            Judge.Text(probability, digits: 2));
    }
}
