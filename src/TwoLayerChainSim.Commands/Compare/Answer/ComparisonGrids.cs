using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The grids of results that the named studies of a comparison fill.</summary>
internal sealed class ComparisonGrids
{
    private readonly ComparisonResult _results;

    public ComparisonGrids(ComparisonResult results)
    {
        _results = results;

        // If no run of the planned deployment finished, the nearest one that has is judged.
        var timed = results.List(results.Plan.VerdictKind, StudyKind.Delay)
            .FirstOrDefault(study => study.Points.Length > 0);
        if (results.Trained is { } trained && (timed is null || results.Plan.UsesTrainedDelays))
        {
            var isComparable = timed?.Study.Kind == StudyKind.Deployment;
            Delays = DecideDelays(StudyKind.Deployment, [isComparable ? trained.Complete(timed!.Points[0]) : trained]);
        }
        else if (timed is not null)
        {
            Delays = DecideDelays(timed.Study.Kind, timed.Points);
            IsCity = timed.Study.Kind == StudyKind.City;
        }
    }

    public static GridAxis Devices { get; } = Count("device", world => world.DeviceCount);

    public static GridAxis DevicesPerSite { get; } = Count("device", world => world.DevicesPerMec, " per site");

    public static GridAxis Attackers { get; } =
        new("attackers", run => $"{100 * GetShare(run):0.##} %", share => $"{share} attackers") { Locate = GetShare };

    /// <summary>The delays of the scenario's own deployment or city; null if no run gave a result.</summary>
    public GridDecision? Delays { get; }

    /// <summary>True if that deployment grows by sites.</summary>
    public bool IsCity { get; }

    public bool HasLists => !IsCity && (Sizes.Length > 0 || _results.Shares.Length > 0);

    /// <summary>The grid of the answer. Lists of devices and of attackers meet only in the own deployment.</summary>
    public ResultGrid Main => field ??= HasLists ? AddLists(Delays!.Points[^1].Point) : Delays!.Grid;

    private PointResult[] Sizes => field ??= FindListedSizes();

    public ResultGrid Create(IEnumerable<PointResult> points, params GridAxis[] conditions) =>
        new(run => _results.Legend.Family(run.Design))
        {
            Points = [.. points],
            Conditions = conditions,
            Choices = _results.ListsShards ? [Count("shard", world => world.Shards)] : [],
            Blockchains = _results.Blockchains,
        };

    /// <summary>Returns the results of a comparison of incentives, with a point for each incentive.</summary>
    public ResultGrid CreateForIncentives(StudyResult study) => Create(
        study.Points, new GridAxis("incentive", run => run.Scenario.Settings.Incentive, name => $"incentive {name}"));

    /// <summary>Names the own deployment among the listed ones; empty without lists.</summary>
    public string LocateOwn() => HasLists ? Main.Locate(Delays!.Points[^1].Point) : string.Empty;

    /// <summary>Lists the points of all studies of a kind, the fewest attackers first.</summary>
    public PointResult[] ListPoints(params StudyKind[] kinds) =>
        [.. _results.List(kinds).SelectMany(study => study.Points).OrderBy(point => GetShare(point.Designs[0]))];

    public GridDecision DecideDelays(StudyKind kind, PointResult[] points) => kind switch
    {
        StudyKind.Deployment => new(Create(points), Metrics.Delay),
        StudyKind.City => new(
            Create(points, Count("site", world => world.MecNodes)), Metrics.Delay,
            point => CityStudy.SelectRivals(point.Designs)),
        _ => new(Create(points, _results.Settings.HasDesigns ? Devices : DevicesPerSite), Metrics.Delay),
    };

    /// <summary>Joins the user's lists and a result of the own deployment, which replaces theirs.</summary>
    public ResultGrid AddLists(PointResult own)
    {
        GridAxis[] ofSizes = Sizes.Length > 0 ? [Devices] : [];
        var grid = Create([], _results.Shares.Length > 0 ? [.. ofSizes, Attackers] : ofSizes);
        var points = _results.Shares.Select(share => share.Result.Points[0]).Concat(Sizes).Prepend(own)
            .GroupBy(point => grid.Identify(point), (_, same) => Merge(same))
            .OrderBy(point => (point.Settings.World.DeviceCount, GetShare(point.Designs[0])));
        return grid with { Points = [.. points] };
    }

    private static double GetShare(PlannedRun run) => run.Scenario.Settings.World.Attacks.MaliciousFraction;

    private static PointResult Merge(IEnumerable<PointResult> same) =>
        same.Aggregate((all, next) => all.Complete(next));

    private static GridAxis Count(string noun, Func<WorldOptions, int> count, string suffix = "") =>
        new($"{noun}s", run => $"{count(run.Scenario.Settings.World)}", value => Phrases.AddNoun(value, noun) + suffix)
        {
            Locate = run => count(run.Scenario.Settings.World),
        };

    private PointResult[] FindListedSizes()
    {
        if (!TimingStudies.ListsSizes(_results.Plan.Scenario))
        {
            return [];
        }

        var (trained, totals) = (MergeByName(StudyKind.OtherSize), MergeByName(StudyKind.ListedTotal));
        var timed = totals.Length > 0 ? totals : _results.Find(StudyKind.Delay)?.Points ?? [];

        // Of two results for the same size, the first counts.
        return trained.Length > 0 || timed.Length > 1 ? [.. trained, .. timed] : [];
    }

    private PointResult[] MergeByName(StudyKind kind) =>
    [
        .. from study in _results.List(kind)
           from point in study.Points
           group point by study.Study.Name into designs
           select Merge(designs),
    ];
}
