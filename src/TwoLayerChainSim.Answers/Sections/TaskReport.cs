using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Sections;

/// <summary>The results per task in <c>run</c> and <c>compare</c>, if tasks differ or follow each other.</summary>
internal sealed class TaskReport(ImmutableArray<ObservedPoint> points, IEnumerable<ReplicationResult> results)
{
    public const string PartialWindow = "A fast task reached its limit of episodes before the slowest had finished "
        + "one, so its time misses that task's later bursts.";

    /// <summary>Stands for the verdict where a headline has no room for it.</summary>
    public const string Scope = "The headline is about the largest model.";

    /// <summary>One point of each design: the first, which has the scenario's own deployment.</summary>
    private readonly ObservedPoint[] _points = [.. points.DistinctBy(point => point.Label)];
    private readonly ILookup<string, ReplicationResult> _runs =
        results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);

    public static string DescribeCoverage(IEnumerable<(int Parameters, double Episodes)> sizes) =>
        "Episodes per run that were timed while all tasks were active: "
        + Phrases.Join(sizes.Select(one => $"{one.Episodes:0} of {ScenarioWork.FormatModelSize(one.Parameters)}"))
        + ".";

    /// <summary>Builds the table by task. The verdict only names the task that the other verdicts are about.</summary>
    public StudyAnswer Build() => _points switch
    {
        [_, ..] when _points.All(point => point.Settings.World.Load.HasUnequalTasks) => BuildSizes(),
        _ when _points.Any(point => CountTurns(point) > 1) => BuildTurns(),
        _ => StudyAnswer.None,
    };

    private static int CountTurns(ObservedPoint point) => point.Settings.World.Load.CountTurns(point.Settings.Episodes);

    private static string FormatSeconds(double? seconds) => seconds is { } s ? EstimateText.WithUnit(s, "s") : "";

    /// <summary>Returns the values of a metric for some tasks in each run.</summary>
    private IEnumerable<Measurement[]> Read(ObservedPoint point, IEnumerable<int> tasks, string metric)
    {
        var names = tasks.Select(task => $"{task}").ToHashSet();
        return _runs[point.Run.Key.Point].Select(run =>
            run.Measurements.Where(one => one.Metric.Name == metric && names.Contains(one.Task)).ToArray());
    }

    private double? Average(ObservedPoint point, IEnumerable<int> tasks, Metric metric) =>
        Read(point, tasks, metric.Name).Average(run => Measurement.GetFinal(run, metric));

    private StudyAnswer BuildSizes()
    {
        var first = _points[0];
        var load = first.Settings.World.Load;
        var sizes = load.GroupTasksBySize();
        if (_points.Any(point => !point.Settings.World.Load.Parameters.SequenceEqual(load.Parameters)))
        {
            return StudyAnswer.None;
        }

        string Format(ObservedPoint point, IEnumerable<int> tasks) =>
            FormatSeconds(Average(point, tasks, Metrics.Delay));
        var table = ResultTable.Of(
            "answer", "Mean episode by the size of the task's model",
            [
                new("Design", point => point.Label),
                .. sizes.Select(tasks => new Column<ObservedPoint>(
                    ScenarioWork.FormatModelSize(tasks.Key), point => Format(point, tasks))),
            ],
            _points);
        var isCovered = _points.SelectMany(point => _runs[point.Run.Key.Point]).SelectMany(run => run.Measurements)
            .All(one => one.Metric != TaskMetrics.TimedEpisodes || one.Value > 0);
        var coverage = sizes.Select(tasks => (tasks.Key, Average(first, tasks, TaskMetrics.TimedEpisodes) ?? 0));
        var scope = AskedMetrics.List(first.Run.Scenario).Any(AmountText.IsAmount) ? AmountText.OfUnequalTasks : "";
        return new StudyAnswer($"For the largest model ({ScenarioWork.FormatModelSize(sizes[^1].Key)}):", table).With(
        [
            .. Caveat.From(CaveatKind.TaskWindow, isCovered ? "" : PartialWindow),
            new("task-window", Importance.Setup, $"{DescribeCoverage(coverage)} {scope}".TrimEnd()) { Brief = scope },
        ]);
    }

    private StudyAnswer BuildTurns()
    {
        var score = LearningScore.Choose(_points.Select(point => point.Run.Scenario));
        var target = AccuracyTarget.Create(position: 1, score);
        double[] CountLost(ObservedPoint point, int task) =>
            [.. Read(point, [task], FaultTimeline.Lost.Name).Select(run => run.Sum(one => one.Value) ?? 0)];
        string FormatTime(ObservedPoint point, int task) => Average(point, [task], target.Censored) switch
        {
            0 => FormatSeconds(Average(point, [task], target.Time)),
            1 => "never",
            var share => $"never in {100 * share:0} %",
        };
        Column<(ObservedPoint Point, int Task)>[] learning = !_points[0].Run.ReportsScores ? [] :
        [
            new($"To {_points[0].Settings.Compare.TargetAccuracy[0]}", row => FormatTime(row.Point, row.Task)),
            new(score.Heading, row => $"{Average(row.Point, [row.Task], score.Metric):0.000}"),
        ];
        var table = ResultTable.Of<(ObservedPoint Point, int Task)>(
            "answer", "Tasks one after another; stalls are votes without a block, per task",
            [
                new("Design", row => row.Point.Label),
                new("Task", row => row.Task),
                new("Stalls", row => $"{CountLost(row.Point, row.Task).Average():0.#}"),
                new("Episode", row => FormatSeconds(Average(row.Point, [row.Task], Metrics.Delay))),
                .. learning,
            ],
            _points.SelectMany(point => Enumerable.Range(0, CountTurns(point)), (point, task) => (point, task)));
        var byRecord = _points.ToLookup(point => point.Scheme.KeepsReputations, point => point.Label);
        string[] memory =
        [
            byRecord.Contains(true) ? "Two-layer starts a later task with the reputations on its global chain." : "",
            byRecord.Contains(false) ? $"Each task starts afresh in {Phrases.JoinFirst(byRecord[false])}." : "",
        ];
        return new StudyAnswer("", table) { Explanation = [string.Join(' ', memory).Trim()] };
    }
}
