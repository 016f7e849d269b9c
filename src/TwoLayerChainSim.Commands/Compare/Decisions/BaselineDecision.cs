using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Schemes.Baselines;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>What the runs show about federating in comparison with each site learning alone.</summary>
internal enum FederationOutcome
{
    NoDesignWorked,

    /// <summary>The choice of test rows, which all replications share, can explain the difference.</summary>
    TooFewTestRows,

    FederatingWins,
    AloneWins,
    NoGain,

    /// <summary>The mean is higher, but the replications are too few to confirm it.</summary>
    FederatingLeads,

    /// <inheritdoc cref="FederatingLeads"/>
    AloneLeads,
}

/// <summary>Whether federating is worth it: the best design that worked, against the baselines.</summary>
internal sealed class BaselineDecision
{
    private readonly PointResult _point;
    private readonly LearningScore _score;

    private BaselineDecision(PointResult point, LearningScore score, Contest<DesignResult> federated, string alone)
    {
        _point = point;
        _score = score;
        HasWorked = !federated.Eligible.IsEmpty;
        Best = federated.OrderBy(design => -design.Mean).First().Id;
        Alone = alone;
    }

    /// <summary>True if some design that federates has worked.</summary>
    public bool HasWorked { get; }

    /// <summary>The id of the most accurate design that federates and worked, or of the first if none did.</summary>
    public string Best { get; }

    public WorldOptions Federated => _point.GetSettings(Best).World;

    /// <summary>The id of the baseline in which each site learns alone.</summary>
    public string Alone { get; }

    /// <summary>The id of the baseline with pooled data; null if it did not run.</summary>
    public string? Pooled => FindBaseline(_point, PooledData.Entry);

    public ImmutableArray<TableSite> Sites => _point.Settings.World.Learning.Table?.Sites ?? [];

    /// <summary>Returns null unless the deployment was trained both together and alone.</summary>
    public static BaselineDecision? Create(PointResult point, LearningScore score)
    {
        var federated = new Contest<DesignResult>(point.Measure(score.Metric).ExceptBy(point.Baselines, one => one.Id));
        if (federated.All.IsEmpty || FindBaseline(point, SitesAlone.Entry) is not { } alone)
        {
            return null;
        }

        return new BaselineDecision(point, score, federated, alone);
    }

    /// <summary>Returns the metric of the score on one site's own test rows, or of its mean over the sites.</summary>
    public Metric GetOwnScore(int? site = null) => SiteMetrics.Define(_score.Metric.Name, site);

    /// <summary>Judges by the test rows of all sites.</summary>
    public FederationOutcome Judge() => HasWorked ? Judge(_score.Metric) : FederationOutcome.NoDesignWorked;

    /// <summary>Judges by each site's own test rows; null if they show nothing.</summary>
    /// <remarks>If the sites contradict each other, every common model fails, and learning alone still wins.</remarks>
    public FederationOutcome? JudgeOwnRows()
    {
        if (Compare(GetOwnScore()) is null)
        {
            return null;
        }

        var outcome = Judge(GetOwnScore());
        return HasWorked || outcome == FederationOutcome.AloneWins ? outcome : null;
    }

    /// <summary>Returns a win of learning alone in a run shorter than the default; otherwise null.</summary>
    /// <remarks>Sites that learn alone overfit later, which no trend of their flat curves foretells.</remarks>
    public UnsettledTraining? FindEarlyWin(LearningCurves curves)
    {
        var pair = curves.Read(_point.Only([Best, Alone]).Designs);
        var winsAlone = Judge() == FederationOutcome.AloneWins || JudgeOwnRows() == FederationOutcome.AloneWins;
        return HasWorked && winsAlone && pair.Length == 2 && pair[0].Episodes < BaselineLength.SettledEpisodes
            ? new UnsettledTraining(pair[0], pair[1]) { IsEarlyWin = true }
            : null;
    }

    /// <summary>Lists the sites that are better off alone, although the mean over all sites is not.</summary>
    public IEnumerable<TableSite> ListLosers()
    {
        bool IsWorse(Metric own) =>
            Compare(own, Sites.Length) == Standing.Worse && !IsWithinTestError(own, Sites.Length);
        return ComputeGain(GetOwnScore()) >= 0 ? Sites.Where((_, site) => IsWorse(GetOwnScore(site))) : [];
    }

    /// <summary>Returns the best score of pooled data if it has fallen clearly since; otherwise null.</summary>
    /// <remarks>The episodes that a federation needs can be too many for one model on all rows.</remarks>
    public double? FindPeakOfPooled(LearningCurves curves)
    {
        var curve = curves.Read(_point.Designs.Where(run => run.Key.Scheme == Pooled)).FirstOrDefault();
        return 100 * (curve?.Peak - curve?.Final) > Ranking.DefaultMargin ? curve!.Peak : null;
    }

    private static string? FindBaseline(PointResult point, SchemeEntry baseline) =>
        point.Baselines.FirstOrDefault(id => point.GetSettings(id).Scheme == baseline.Name);

    private FederationOutcome Judge(Metric metric) => Compare(metric) switch
    {
        Standing.Same => FederationOutcome.NoGain,
        _ when IsWithinTestError(metric) => FederationOutcome.TooFewTestRows,
        Standing.Better => FederationOutcome.FederatingWins,
        Standing.Worse => FederationOutcome.AloneWins,
        _ when ComputeGain(metric) > 0 => FederationOutcome.FederatingLeads,
        _ => FederationOutcome.AloneLeads,
    };

    private double? ComputeGain(Metric metric) => _point.FindMean(Best, metric) - _point.FindMean(Alone, metric);

    /// <param name="parts">The number of parts of the test set, of which the metric uses one.</param>
    private bool IsWithinTestError(Metric metric, int parts = 1)
    {
        if (_point.FindMean(Best, metric) is not { } together || _point.FindMean(Alone, metric) is not { } apart)
        {
            return false;
        }

        var error = _score.EstimateTestError((together + apart) / 2, _point.Settings.World.Learning.Profile);
        return Math.Abs(together - apart) < Math.Sqrt(parts) * error;
    }

    /// <summary>Compares the values of the best design with those of learning alone; null if one has none.</summary>
    private Standing? Compare(Metric metric, int comparisons = 1)
    {
        DesignResult[] pair = [.. _point.Measure(metric).Where(design => design.Id == Best || design.Id == Alone)];
        var ranking = new Ranking(pair.Select(design => design.IgnoreStatus()), RankingScale.Accuracy, comparisons);
        return pair.Length < 2 ? null : ranking.Compare(Best, Alone);
    }
}
