using System.Collections.Concurrent;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The results of all studies of a <see cref="Comparison"/>.</summary>
internal sealed record ComparisonResult(
    Comparison Plan, ImmutableArray<StudyResult> Studies, IEnumerable<LedgerRow> Ledgers, Legend Legend)
{
    private readonly ConcurrentDictionary<StudyResult, CurveRanking[]> _rankings = [];

    /// <summary>Returns what the finished runs among some planned ones did.</summary>
    public required Func<IEnumerable<PlannedRun>, Legend, ImmutableArray<ObservedPoint>> Observe { get; init; }

    /// <summary>The ids of the designs whose runs kept a ledger.</summary>
    public IReadOnlySet<string> Blockchains { get; } = Ledgers.Select(row => row.Run.Scheme).ToHashSet();

    /// <summary>The time that each trained design needs to reach an accuracy.</summary>
    public IReadOnlyList<SchemeScore> Scores => field ??= SchemeScores.Compute(Find(StudyKind.Accuracy)!.Table, Legend);

    public LearningScore Score => Studies[0].Table.Score;

    public CompareSettings Settings => Plan.Scenario.Settings.Compare;

    /// <summary>The training runs in the scenario's own deployment; null if none finished.</summary>
    public PointResult? Trained => Find(StudyKind.Accuracy)?.Points.FirstOrDefault();

    /// <summary>The training runs by their share of malicious devices; empty unless there are several shares.</summary>
    public (string Percent, StudyResult Result)[] Shares => Find(StudyKind.OtherShare) is null ? [] :
    [
        .. from result in List(StudyKind.Accuracy, StudyKind.OtherShare)
           where result.Points.Length > 0
           let share = result.Points[0].Settings.World.Attacks.MaliciousFraction
           orderby share
           select ($"{100 * share:0.#} %", result),
    ];

    public ComparisonGrids Grids => field ??= new(this);

    public bool ListsShards => Settings.Variants.Any(variant => variant.Family != variant.Name);

    /// <summary>The ranking by delay in the own deployment or the largest city; null without a result.</summary>
    public RankedPoint? Verdict => Grids.Delays?.Points[^1];

    /// <summary>True if the verdict on delay is about another deployment than the training runs.</summary>
    public bool IsTrainedApart => Trained is not null && Verdict?.Point.Designs[0].ReportsScores == false;

    public bool HasUnequalData => Studies[0].Runs.Any(run => run.Scenario.Settings.HasUnequalData);

    public StudyResult? Find(StudyKind kind) => List(kind).FirstOrDefault();

    public IEnumerable<StudyResult> List(params StudyKind[] kinds) =>
        kinds.SelectMany(kind => Studies.Where(result => result.Study.Kind == kind));

    /// <summary>Lists the studies that should have the user's settings, unlike what-ifs and added attacks.</summary>
    public IEnumerable<ObservedStudy> ObserveStudies() =>
        from result in Studies
        let name = NameStudy(result.Study)
        where name is not null
        select new ObservedStudy(name, result.Study.Grid.Base, Observe(result.Runs, Legend));

    /// <inheritdoc cref="GridDecision.SelectRivals"/>
    public string[] SelectRivals(PointResult point) => GridDecision.SelectRivals(Grids.Create([point]), point);

    /// <summary>Finds a gap that still closes: to learning alone, among the designs, or among incentives.</summary>
    public UnsettledTraining? FindUnsettled()
    {
        List<LearningCurve[]> contests = [];
        UnsettledTraining? earlyWin = null;
        if (Trained is { } trained && BaselineDecision.Create(trained, Score) is { } baselines)
        {
            var curves = Find(StudyKind.Accuracy)!.Curves;
            var pair = trained.Only([baselines.Best, baselines.Alone]).Designs;
            contests.AddRange(curves.Read(pair), curves.Read(pair, baselines.GetOwnScore()));
            earlyWin = baselines.FindEarlyWin(curves);
        }

        contests.AddRange(List(StudyKind.Accuracy, StudyKind.OtherShare).Select(one => one.Curves.Read(one.Runs)));
        contests.AddRange(
            from study in List(StudyKind.Incentives)
            from design in study.Runs.GroupBy(run => run.Key.Scheme)
            select study.Curves.Read(design));
        return UnsettledTraining.Find([.. contests]) ?? earlyWin;
    }

    /// <summary>Ranks the designs of each task in some studies: by devices at the own size, else at the end.</summary>
    public CurveRanking[] RankTasks(params StudyKind[] kinds) =>
        [.. List(kinds).SelectMany(result => _rankings.GetOrAdd(result, RankTasks))];

    private static string? NameStudy(NamedStudy study) => study.Kind switch
    {
        StudyKind.Accuracy or StudyKind.Incentives => "the study of accuracy",
        StudyKind.Deployment => "the timed deployment",
        StudyKind.Delay => "the study of delay",
        StudyKind.StatedDelay => "the study of the paper's delays",
        StudyKind.PaperAccuracy => "the study of the paper's accuracy",
        StudyKind.City => "the city",
        StudyKind.Listed or StudyKind.TradeOff => $"'{study.Name}'",
        _ => null,
    };

    private CurveRanking[] RankTasks(StudyResult result)
    {
        var labels = ComparisonFigures.FindLabels(result.Study, Score)!;
        var hasFocus = labels.XKey == ComparisonFigures.DevicesPerMec && Plan.VerdictKind == StudyKind.Deployment;
        double? focus = hasFocus ? Plan.Scenario.Settings.World.DevicesPerMec : null;
        return [.. CurveRanking.RankTasks(labels, result.Table, result.Summary, Legend, focus)];
    }
}
