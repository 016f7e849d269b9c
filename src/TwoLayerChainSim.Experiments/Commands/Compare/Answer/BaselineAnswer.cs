using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Baselines;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer to whether federating is worth it: the best design against the two baselines.</summary>
/// <param name="best">The id of the most accurate design that federates.</param>
/// <param name="alone">The id of the baseline in which each site learns alone.</param>
internal sealed class BaselineAnswer(ComparisonResult results, PointResult point, string best, string alone)
{
    /// <summary>The factor of replications that at least halves an interval.</summary>
    private const int ConfirmingFactor = 4;

    private readonly LearningScore _score = results.Score;

    private ImmutableArray<TableSite> Sites => point.Settings.World.Learning.Table?.Sites ?? [];

    /// <summary>Returns null unless the verdict's deployment has trained both together and alone.</summary>
    public static BaselineAnswer? Create(ComparisonResult results)
    {
        if (results is not { Trained: { } point, IsTrainedApart: false })
        {
            return null;
        }

        var ranked = point.Rank(results.Score.Metric).Designs.Select(design => design.Id);
        return (ranked.Except(point.Baselines).FirstOrDefault(), Find(point, SitesAlone.Entry)) is ({ } best, { } alone)
            ? new BaselineAnswer(results, point, best, alone)
            : null;
    }

    public string Describe()
    {
        var world = point.GetSettings(best).World;
        var spared = (world.Attacks.MaliciousFraction > 0, world.Privacy.Noise != PrivacyNoise.None) switch
        {
            (true, true) => " without attackers or noise",
            (true, false) => " without attackers",
            (false, true) => " without noise",
            _ => "",
        };
        var pooled = Find(point, PooledData.Entry) is { } id ? $", and {DescribePooled(id, world)}" : "";
        var sentence = $"{Phrases.Capitalise(Judge(_score.Metric))}: {_score.WithArticle} of "
            + $"{Format(best, _score.Metric)} with {results.Legend.Label(best)}, against "
            + $"{Format(alone, _score.Metric)} if each site learns alone{spared}{pooled}.";
        return $"{sentence} {DescribeOwnRows()}".Trim() + SuggestReplications(_score.Metric, GetOwnScore(site: null));
    }

    /// <summary>Says what the fastest blockchain costs beyond a central server; empty unless both worked.</summary>
    public string DescribeCosts()
    {
        var isChain = point.Rank(Metrics.Delay).Contenders.ToLookup(design => results.Blockchains.Contains(design.Id));
        if ((isChain[true].FirstOrDefault(), isChain[false].FirstOrDefault()) is not ({ } chain, { } server))
        {
            return string.Empty;
        }

        var (seconds, joules) = (chain.Mean - server.Mean, point.FindEnergy(chain.Id) - point.FindEnergy(server.Id));
        return seconds > 0 && joules > 0
            ? $"{results.Legend.Label(chain.Id)} needs {ComparisonTable.Format(seconds, "s", digits: 2)} and "
                + $"{ComparisonTable.Format(joules, "J", digits: 2)} more than {results.Legend.Label(server.Id)}."
            : string.Empty;
    }

    /// <summary>Builds the section with the scores of each site on its own rows.</summary>
    public ReportContent BuildSites()
    {
        if (DescribeOwnRows() is not [_, ..] verdict)
        {
            return ReportContent.Empty;
        }

        var designs = point.Baselines.Prepend(best)
            .Select(id => new Column<int>(results.Legend.Label(id), site => Format(id, GetOwnScore(site))));
        Column<int>[] counts =
        [
            new("Test rows", site => Sites[site].Test.Count),
            new("Of its rarest class", site => CountRarest(Sites[site].Test)),
        ];
        var table = ResultTable.Of(
            "sites", $"{_score.Heading} on each site's own test rows",
            [new("Site", site => Sites[site].Name), .. designs, .. counts], Enumerable.Range(0, Sites.Length));
        verdict += SuggestReplications(GetOwnScore(site: null));
        return new ReportContent([], new StudyAnswer(verdict, table)).AsSection("Which sites gain from federating?");
    }

    private static string? Find(PointResult point, SchemeEntry baseline) =>
        point.Baselines.FirstOrDefault(id => point.GetSettings(id).Scheme == baseline.Name);

    private static int CountRarest(LabelledImages rows) =>
        DataProfile.CountClasses(rows.Labels, rows.ClassCount).Where(count => count > 0).DefaultIfEmpty().Min();

    private string DescribePooled(string pooled, WorldOptions federated)
    {
        var text = $"{Format(pooled, _score.Metric)} pooled";
        if (federated.Privacy.Noise == PrivacyNoise.None)
        {
            return text;
        }

        var hasNoise = point.GetSettings(pooled).World.Privacy.Noise != PrivacyNoise.None;
        return hasNoise ? $"{text} with noise" : $"{text} without noise";
    }

    private string SuggestReplications(params Metric[] metrics) =>
        metrics.Any(metric => Compare(metric) == Standing.Unconfirmed && !IsWithinTestError(metric))
            ? $" To test the lead, use --replications {ConfirmingFactor * point.Rank(_score.Metric).Replications}."
            : string.Empty;

    private string DescribeOwnRows()
    {
        var mean = GetOwnScore(site: null);
        if (Compare(mean) is null)
        {
            return string.Empty;
        }

        bool IsWorse(Metric own) =>
            Compare(own, Sites.Length) == Standing.Worse && !IsWithinTestError(own, Sites.Length);
        string[] losers = [.. Sites.Where((_, site) => IsWorse(GetOwnScore(site))).Select(site => site.Name)];
        var exceptions = point.FindMean(best, mean) >= point.FindMean(alone, mean) && losers is not []
            ? $"; alone is better for {TableText.Quote(losers, limit: 3)}"
            : string.Empty;
        return $"On each site's own rows, {Judge(mean)} ({Format(best, mean)} federated, {Format(alone, mean)} alone)"
            + $"{exceptions}.";
    }

    private string Judge(Metric metric) => Compare(metric) switch
    {
        not Standing.Same when IsWithinTestError(metric) => "too few test rows to tell",
        Standing.Better => "federating wins",
        Standing.Worse => "learning alone wins",
        Standing.Same => "federating gains nothing",
        _ when point.FindMean(best, metric) > point.FindMean(alone, metric) => "federating leads, unconfirmed",
        _ => "learning alone leads, unconfirmed",
    };

    /// <summary>Returns whether the choice of test rows, which all replications share, can explain a lead.</summary>
    /// <param name="parts">The number of parts of the test set, of which the metric uses one.</param>
    private bool IsWithinTestError(Metric metric, int parts = 1) =>
        (point.FindMean(best, metric), point.FindMean(alone, metric)) is ({ } together, { } apart)
        && Math.Abs(together - apart) < Math.Sqrt(parts)
            * _score.EstimateTestError((together + apart) / 2, point.Settings.World.Learning.Profile);

    /// <summary>Compares the values of federating with those of learning alone; null if one has none.</summary>
    private Standing? Compare(Metric metric, int comparisons = 1)
    {
        var pair = point.Measure(metric).Where(design => design.Id == best || design.Id == alone)
            .Select(design => design with { Status = DesignStatus.Worked }).ToArray();
        return pair.Length == 2 ? new Ranking(pair, RankingScale.Accuracy, comparisons).Compare(best, alone) : null;
    }

    private Metric GetOwnScore(int? site) => SiteMetrics.Define(_score.Metric.Name, site);

    private string Format(string design, Metric metric) => $"{point.FindMean(design, metric):0.000}";
}
