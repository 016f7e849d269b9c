using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>Two-layer against the best other blockchain in one deployment.</summary>
/// <param name="Leads">True if two-layer has the better mean, even without a confirmed lead.</param>
internal sealed record PaperDuel(PointResult Point, DesignResult Own, DesignResult Rival, Standing Standing, bool Leads)
{
    public int DevicesPerSite => Point.Settings.World.DevicesPerMec;
}

/// <summary>The results of the <see cref="PaperStudies"/>, and where two-layer wins in them.</summary>
internal sealed class PaperDecision
{
    private readonly ComparisonResult _results;

    public PaperDecision(ComparisonResult results)
    {
        StudyResult[] FindResults(params NamedStudy?[] studies) =>
            [.. results.Studies.Where(result => studies.Contains(result.Study) && result.Points.Length > 0)];
        var paper = new PaperStudies(results.Plan);
        _results = results;
        StandsAlone = paper.StandsAlone;
        Accuracy = FindResults(paper.Accuracy).FirstOrDefault();
        Curves = FindResults(paper.Curves);
        Limits = FindResults(paper.Limits);
        AwaitsDelays = Curves.Length < paper.Curves.Length;
    }

    /// <inheritdoc cref="PaperStudies.StandsAlone"/>
    public bool StandsAlone { get; }

    /// <summary>True if a curve of delay is planned, but has no result yet.</summary>
    public bool AwaitsDelays { get; }

    public StudyResult? Accuracy { get; }

    /// <inheritdoc cref="PaperStudies.Curves"/>
    public StudyResult[] Curves { get; }

    /// <inheritdoc cref="PaperStudies.Limits"/>
    public StudyResult[] Limits { get; }

    /// <summary>The limit with all delays that differs least from the first curve; null for none.</summary>
    public StudyResult? WithAllDelays =>
        Limits.Where(limit => limit.Runs[0].Scenario.HasDefault("delays")).MinBy(CountDifferences);

    /// <summary>The points of the curves with the designs of all studies, the fewest devices first.</summary>
    public PointResult[] Sizes => field ??=
    [
        .. Curves.SelectMany(study => study.Points).GroupBy(point => point.DescribeSize())
            .Select(same => same.Aggregate((point, other) => point.Complete(other)))
            .OrderBy(point => point.Settings.World.DevicesPerMec),
    ];

    /// <summary>The largest size of the first curve, at which the paper's claim on delay is judged.</summary>
    public PointResult? Claimed =>
        Array.Find(Sizes, point => point.DescribeSize() == Curves[0].Points[^1].DescribeSize());

    /// <summary>True if two-layer, and no other trained design, checks updates.</summary>
    public bool IsOnlyTwoLayerChecked => Accuracy?.Points[0].FindOnlyChecked() == TwoLayerScheme.Entry.Name;

    public PaperDuel? JudgeAccuracy() => Accuracy is null ? null : Judge(Accuracy.Points[0], Accuracy.Metric);

    public PaperDuel? JudgeDelay(PointResult? point) => point is null ? null : Judge(point, Metrics.Delay);

    private int CountDifferences(StudyResult limit)
    {
        var curve = Curves[0].Study.Grid.Base;
        return limit.Study.Grid.Base.Values.Count(value => value.Value.Yaml != curve[value.Key.Path].Value.Yaml);
    }

    private PaperDuel? Judge(PointResult point, Metric metric)
    {
        var (own, rivals) = (TwoLayerScheme.Entry.Name, _results.SelectRivals(point));
        if (rivals.Length < 2 || !rivals.Contains(own))
        {
            return null;
        }

        var rival = point.Rank(metric, rivals).FindBestOther(own);
        var ranking = point.Rank(metric, [own, rival.Id]);
        return new(point, ranking.Find(own), rival, ranking.Compare(own, rival.Id), Leads: ranking.Leader == own);
    }
}
