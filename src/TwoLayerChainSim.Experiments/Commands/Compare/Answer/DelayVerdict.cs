using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict on delay: which design is the fastest and, for several sizes, from which size on.</summary>
internal sealed class DelayVerdict
{
    private static readonly Metric Exchange = MetricCatalog.Find("delay_cross_chain");

    private readonly ComparisonResult _results;
    private readonly StudyKind _kind;

    /// <summary>The number of rivals, including those that are not ranked.</summary>
    private readonly int _rivals;

    /// <summary>The ranking of the rivals at each size, in ascending order.</summary>
    private readonly (int Size, Ranking Ranking)[] _sizes;

    /// <param name="points">At least one point of a study of that kind, the smallest first.</param>
    public DelayVerdict(ComparisonResult results, StudyKind kind, params PointResult[] points)
    {
        (_results, _kind, Point) = (results, kind, points[^1]);
        var rivals = IsCity ? CityStudy.SelectRivals(Point.Designs) : results.SelectRivals(Point);
        _rivals = rivals.Length;
        rivals = Point.Rank(Metrics.Delay, rivals).Contenders is [_, ..] working
            ? [.. working.Select(design => design.Id)]
            : rivals;
        _sizes =
        [
            .. from point in points
               where rivals.All(point.Has) // An interrupted study may lack some.
               let world = point.Settings.World
               let devices = results.Settings.HasDesigns ? world.DeviceCount : world.DevicesPerMec
               let size = IsCity ? world.MecNodes : devices
               select (size, point.Rank(Metrics.Delay, rivals)),
        ];
    }

    /// <summary>The largest deployment.</summary>
    public PointResult Point { get; }

    /// <summary>The ranking of the rivals at <see cref="Point"/>.</summary>
    public Ranking Ranking => _sizes[^1].Ranking;

    /// <summary>True if the deployment grows by sites.</summary>
    public bool IsCity => _kind == StudyKind.City;

    private bool HasReferences => _rivals < Point.Designs.Length - Point.Baselines.Length;

    /// <summary>A phrase such as " with 100 sites"; empty for the scenario's own deployment.</summary>
    public string Place => _kind == StudyKind.Deployment ? string.Empty : $" with {DescribeSizes([_sizes[^1].Size])}";

    public string Describe()
    {
        var best = Ranking.Designs[0];
        if (best.Status.HasFailed())
        {
            var advice = Point.GetSettings(best.Id) is { World.Attacks.MaliciousMecNodes: > 0, SurvivesBadSite: false }
                && Ranking.Designs.Any(design => design.Status == DesignStatus.LearnedNothing)
                ? " Against compromised sites, try --designs two-layer-robust,flchain-robust."
                : string.Empty;
            return $"No {(HasReferences ? "blockchain" : "design")} worked{Place}, so none is ranked."
                + advice;
        }

        if (Ranking.Designs is not [_, var next, ..])
        {
            return $"An episode of {Label(best.Id)} takes {Format(best)}{Place}.";
        }

        if (!IsCity && DescribeOnlyChain() is { } sentence)
        {
            return sentence;
        }

        var among = HasReferences && IsCity ? "Among blockchains that record every update, " : "";
        var fastest = HasReferences && !IsCity ? "the fastest blockchain" : "the fastest";
        fastest += Ranking.Designs.Length < _rivals ? " of the rest" : "";
        if (DescribeTiedShards(fastest) is { } tie)
        {
            return among + tie;
        }

        if (Ranking.Winner is null)
        {
            // The sentence names at most three designs; the table has all.
            var others = Ranking.Tiers[0].Skip(1).Prepend(next).Distinct().Take(2)
                .Select(design => $"{Label(design.Id)} {Format(design)}");
            var times = Phrases.Join([$"{Label(best.Id)} takes {Format(best)} per episode{Place}", .. others]);
            var outcome = Ranking.AreSame(Ranking.Tiers[0])
                ? $"none is faster by more than {Ranking.DefaultMargin} %"
                : Phrases.DescribeDoubt(Ranking.Replications, fastest);
            return $"{among}{times}; {outcome}.";
        }

        // The range is confirmed at each of its sizes. A crossover between two close curves would depend on the seed.
        var first = Array.FindLastIndex(_sizes, size => size.Ranking.Winner != best.Id) + 1;
        var range = first == _sizes.Length - 1 ? Place
            : first == 0 ? $" from {DescribeSizes(_sizes.Select(size => size.Size))}"
            : $" from {DescribeSizes([_sizes[first].Size])} on";
        var cause = IsCity ? $", because {DescribeCause(best.Id, next.Id)}" : "";
        return $"{among}{Label(best.Id)} is {fastest}{range}{cause}: {Format(best)} per episode"
            + $"{(range == Place ? "" : Place)}, against {Format(next)} for {Label(next.Id)}."
            + DescribeSmallerSizes(_sizes[..first], best.Id);
    }

    /// <summary>Returns a caveat if the fastest design aggregates far fewer updates than the next.</summary>
    public string DescribeLessWork()
    {
        double[] updates = [.. Ranking.Contenders.Select(one => Point.FindMean(one.Id, Metrics.Aggregated) ?? 0)];
        var best = Label(Ranking.Designs[0].Id);
        return updates switch
        {
            [var own, var next, ..] when own < AssumptionAnswer.MinUpdateShare * next =>
                $"{best} aggregates only {Phrases.Count([Rounding.Nearest(own)], "update")} instead of {next:0}.",
            _ => string.Empty,
        };
    }

    /// <summary>Returns a caveat if the fastest design must trust a single node and a rival need not.</summary>
    public string DescribeUnequalTrust()
    {
        var best = Ranking.Designs[0].Id;
        var settings = Point.GetSettings(best);
        string? FindSafer(Func<ScenarioSettings, bool> isSafer) =>
            Ranking.Contenders.FirstOrDefault(design => isSafer(Point.GetSettings(design.Id)))?.Id;
        if (settings.SurvivesBadSite == false && FindSafer(rival => rival.SurvivesBadSite == true) is { } robust)
        {
            return $"One compromised site can ruin the model of {Label(best)}, but not that of {Label(robust)}.";
        }

        return settings.Trust is { IncludesSingleNode: true } trust
            && FindSafer(rival => rival.Trust is { IncludesSingleNode: false }) is { } chain
            ? $"{Label(best)} must trust {trust.Parties}. {Label(chain)} trusts "
                + $"{Point.GetSettings(chain).Trust!.Parties} for its ledger"
                + (Point.GetSettings(chain).SurvivesBadSite == false ? ", but every site for its model." : ".")
            : string.Empty;
    }

    private static string Format(DesignResult design) => EstimateText.WithUnit(design.Mean, "s");

    /// <remarks>A plain comparison counts all devices, as <c>--devices</c> and its figure do.</remarks>
    private string DescribeSizes(IEnumerable<int> sizes) => IsCity
        ? Phrases.Count(sizes, "site")
        : Phrases.Count(sizes, "device") + (_results.Settings.HasDesigns ? "" : " per site");

    /// <summary>Names the design whose numbers of shards share the lead; null if that is not the case.</summary>
    private string? DescribeTiedShards(string fastest)
    {
        string Name(DesignResult design) => ShardVariants.RemoveShards(Label(design.Id));
        var best = Ranking.Designs[0];
        var slowest = Ranking.Designs.Last(design => Name(design) == Name(best));
        var rival = Ranking.Designs.FirstOrDefault(design => Name(design) != Name(best));
        if (Ranking.Winner is not null || slowest == best || rival is null
            || Ranking.Tiers[0].Contains(rival) || !Ranking.IsBetter(slowest.Id, rival.Id))
        {
            return null;
        }

        return $"{Name(best)} is {fastest}{Place}: {Format(best)} to {Format(slowest)} per episode, depending on its "
            + $"shards, against {Format(rival)} for {Label(rival.Id)}.";
    }

    /// <summary>Says what the only blockchain adds to the fastest design; null if that is not the case.</summary>
    private string? DescribeOnlyChain()
    {
        var plain = Ranking.Designs[0];
        if (Ranking.Designs.Where(design => _results.Blockchains.Contains(design.Id)).ToArray() is not [var chain]
            || chain == plain || !Ranking.IsBetter(plain.Id, chain.Id))
        {
            return null;
        }

        var bytes = Point.FindMean(chain.Id, Metrics.BytesTotal) - Point.FindMean(plain.Id, Metrics.BytesTotal) ?? 0;
        return bytes <= 0 ? null
            : $"{Label(chain.Id)} adds {EstimateText.WithUnit(chain.Mean - plain.Mean, "s", digits: 2)} and "
                + $"{ReadableUnit.Choose("B", bytes).Format(bytes)} of traffic to each episode{Place}: it takes "
                + $"{Format(chain)}, against {Format(plain)} with {Label(plain.Id)}.";
    }

    /// <summary>Returns the sentence on the sizes at which the winner of the largest one does not win.</summary>
    private string DescribeSmallerSizes((int Size, Ranking Ranking)[] sizes, string winner)
    {
        var failed = sizes.Where(size => size.Ranking.Find(winner).Status.HasFailed()).Select(size => size.Size);
        if (failed.Any())
        {
            return $" With {DescribeSizes(failed)}, it fails.";
        }

        var lost = sizes.Where(size => size.Ranking.Leader is { } leader && leader != winner).ToArray();
        if (lost.Length == 0)
        {
            return sizes.Length == 0
                ? string.Empty
                : $" At smaller sizes, {Phrases.DescribeDoubt(Ranking.Replications, "a winner")}.";
        }

        var widest = lost.MinBy(size => size.Ranking.ComputeLead(winner)).Ranking;
        var rival = widest.Leader!;
        lost = [.. lost.Where(size => size.Ranking.Leader == rival)];
        var lead = EstimateText.Significant(widest.ComputeLead(rival, winner), digits: 1);
        var doubt = lost.Any(size => size.Ranking.IsBetter(rival, winner))
            ? string.Empty
            : $"; {Phrases.DescribeDoubt(widest.Replications, "that")}";
        return $" With {DescribeSizes(lost.Select(size => size.Size))}, {Label(rival)} is "
            + $"{(lost.Length > 1 ? "up to " : "")}{lead} % faster{doubt}.";
    }

    /// <summary>Returns the clause after "because": the stage in which the winner gains the most time.</summary>
    private string DescribeCause(string winner, string rival)
    {
        double MeasureSaving(DelayStage stage) =>
            stage.Measure(metric => Point.FindMean(rival, metric) - Point.FindMean(winner, metric));
        var stage = DelayStage.All.MaxBy(MeasureSaving)!;
        var savesTraffic = 2 * Point.MeasureLastEpisode(winner, ComparisonTable.Backbone)
            < Point.MeasureLastEpisode(rival, ComparisonTable.Backbone);
        return stage.Metric == Exchange && savesTraffic && SendsCertifiedMeans(winner) && !SendsCertifiedMeans(rival)
            ? "each site sends one certified mean"
            : $"it saves {EstimateText.WithUnit(MeasureSaving(stage), "s", digits: 2)} in the stage '{stage.Label}'";
    }

    private bool SendsCertifiedMeans(string id)
    {
        var settings = Point.GetSettings(id);
        return (settings.Scheme == TwoLayerScheme.Entry.Name || settings.Scheme == TwoLayerScheme.Capped.Name)
            && settings.Schemes.TwoLayer.CertificateCheck
            && settings.Schemes.TwoLayer.SendsMeans(settings.World);
    }

    private string Label(string id) => _results.Legend.Label(id);
}
