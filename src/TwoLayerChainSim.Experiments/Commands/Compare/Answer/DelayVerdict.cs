using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Commands.Compare.Studies;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The verdict on delay: which design is the fastest and, for several sizes, from which size on.</summary>
internal sealed class DelayVerdict
{
    private readonly ComparisonResult _results;
    private readonly StudyKind _kind;

    /// <summary>The number of rivals, including those that are not ranked.</summary>
    private readonly int _rivals;

    /// <summary>The ranking of the rivals at each size, in ascending order.</summary>
    private readonly (int[] Size, Ranking Ranking)[] _sizes;

    /// <param name="points">At least one point of a study of that kind, the smallest first.</param>
    public DelayVerdict(ComparisonResult results, StudyKind kind, params PointResult[] points)
    {
        (_results, _kind, Point) = (results, kind, points[^1]);
        var rivals = IsCity ? CityStudy.SelectRivals(Point.Designs) : results.SelectRivals(Point);
        _rivals = rivals.Length;
        var working = Point.Rank(Metrics.Delay, rivals).Contenders;
        if (working.Length > 0)
        {
            rivals = [.. working.Select(design => design.Id)];
        }

        // An interrupted study may lack some rivals.
        var complete = points.Where(point => rivals.All(point.Has));
        _sizes = [.. complete.Select(point => (MeasureSize(point), point.Rank(Metrics.Delay, rivals)))];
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
            return DescribeFailure();
        }

        if (Ranking.Designs.Length == 1)
        {
            return $"An episode of {Label(best.Id)} takes {Format(best)}{Place}.";
        }

        var ranking = Ranking.Winner is null ? DescribeTiedShards() ?? DescribeTie() : DescribeWinner();
        return HasReferences && IsCity ? $"Among blockchains that record every update, {ranking}" : ranking;
    }

    /// <summary>Returns a caveat if the fastest design aggregates far fewer updates than the next.</summary>
    public string DescribeLessWork()
    {
        double[] updates = [.. Ranking.Contenders.Select(one => Point.FindMean(one.Id, Metrics.Aggregated) ?? 0)];
        if (updates.Length < 2 || updates[0] >= AssumptionAnswer.MinUpdateShare * updates[1])
        {
            return string.Empty;
        }

        var own = Phrases.Count([Rounding.Nearest(updates[0])], "update");
        return $"{Label(Ranking.Designs[0].Id)} aggregates only {own} instead of {updates[1]:0}.";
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
            return settings.TrustsOnlyServer
                ? $"{Label(best)} must trust the server's own site. No single site can ruin {Label(robust)}."
                : $"One compromised site can ruin the model of {Label(best)}, but not that of {Label(robust)}.";
        }

        var chain = FindSafer(rival => rival.Trust is { IncludesSingleNode: false });
        if (chain is null || settings.Trust is not { IncludesSingleNode: true } trust)
        {
            return string.Empty;
        }

        var ofChain = Point.GetSettings(chain);
        var exception = ofChain.SurvivesBadSite == false ? ", but every site for its model" : string.Empty;
        return $"{Label(best)} must trust {trust.Parties}. "
            + $"{Label(chain)} trusts {ofChain.Trust!.Parties} for its ledger{exception}.";
    }

    private static string Format(DesignResult design) => EstimateText.WithUnit(design.Mean, "s");

    private static string DescribeDoubt(Ranking ranking, string claim) => ranking.IsLeadWithinModelError()
        ? "they are too close to rank"
        : Phrases.DescribeDoubt(ranking.Replications, claim);

    /// <summary>Returns the size of each design at a point.</summary>
    private int[] MeasureSize(PointResult point) => [.. point.Worlds.Select(MeasureSize)];

    /// <remarks>A plain comparison counts all devices, as <c>--devices</c> and its figure do.</remarks>
    private int MeasureSize(WorldOptions world)
    {
        if (IsCity)
        {
            return world.MecNodes;
        }

        return _results.Settings.HasDesigns ? world.DeviceCount : world.DevicesPerMec;
    }

    private string DescribeSizes(IEnumerable<int[]> points)
    {
        var sizes = points.SelectMany(designs => designs);
        if (IsCity)
        {
            return Phrases.Count(sizes, "site");
        }

        var devices = Phrases.Count(sizes, "device");
        return _results.Settings.HasDesigns ? devices : $"{devices} per site";
    }

    /// <summary>Returns a phrase such as "the fastest blockchain of the rest".</summary>
    private string NameFirstPlace()
    {
        var words = "the fastest";
        if (HasReferences && !IsCity)
        {
            words += " blockchain";
        }

        if (Ranking.Designs.Length < _rivals)
        {
            words += " of the rest";
        }

        return words;
    }

    private string DescribeFailure()
    {
        var subject = HasReferences ? "blockchain" : "design";
        var sentence = $"No {subject} worked{Place}, so none is ranked.";
        var settings = Point.GetSettings(Ranking.Designs[0].Id);
        var isExposed = settings.World.Attacks.MaliciousMecNodes > 0 && settings.SurvivesBadSite == false;
        if (isExposed && Ranking.Designs.Any(design => design.Status == DesignStatus.LearnedNothing))
        {
            sentence += " Against compromised sites, try --designs two-layer-robust,flchain-robust.";
        }

        return sentence;
    }

    private string DescribeTie()
    {
        // The sentence names at most three designs; the table has all.
        var best = Ranking.Designs[0];
        var others = Ranking.Tiers[0].Skip(1).Prepend(Ranking.Designs[1]).Distinct().Take(2)
            .Select(design => $"{Label(design.Id)} {Format(design)}");
        var times = Phrases.Join([$"{Label(best.Id)} takes {Format(best)} per episode{Place}", .. others]);
        if (Ranking.AreSame(Ranking.Tiers[0]))
        {
            return $"{times}; none is faster by more than {Ranking.DefaultMargin} %.";
        }

        return $"{times}; {DescribeDoubt(Ranking, NameFirstPlace())}.";
    }

    private string DescribeWinner()
    {
        var (best, next) = (Ranking.Designs[0], Ranking.Designs[1]);
        var claim = $"{Label(best.Id)} is {NameFirstPlace()}";
        var time = $"{Format(best)} per episode";

        // The range is confirmed at each of its sizes. A crossover between two close curves would depend on the seed.
        var firstWon = Array.FindLastIndex(_sizes, size => size.Ranking.Winner != best.Id) + 1;
        if (firstWon == _sizes.Length - 1)
        {
            claim += Place;
        }
        else
        {
            claim += DescribeRange(firstWon);
            time += Place;
        }

        if (IsCity)
        {
            claim += $", because {DescribeCause(best.Id, next.Id)}";
        }

        var smaller = DescribeSmallerSizes(_sizes[..firstWon], best.Id);
        return $"{claim}: {time}, against {Format(next)} for {Label(next.Id)}.{smaller}";
    }

    private string DescribeRange(int firstIndex)
    {
        if (firstIndex == 0)
        {
            return $" from {DescribeSizes(_sizes.Select(size => size.Size))}";
        }

        return $" from {DescribeSizes([_sizes[firstIndex].Size])} on";
    }

    /// <summary>Names the design whose numbers of shards share the lead; null if that is not the case.</summary>
    private string? DescribeTiedShards()
    {
        string Name(DesignResult design) => _results.Legend.Family(design.Id);
        var best = Ranking.Designs[0];
        var slowest = Ranking.Designs.Last(design => Name(design) == Name(best));
        var rival = Ranking.Designs.FirstOrDefault(design => Name(design) != Name(best));
        if (slowest == best || rival is null)
        {
            return null;
        }

        if (Ranking.Tiers[0].Contains(rival) || !Ranking.IsBetter(slowest.Id, rival.Id))
        {
            return null;
        }

        return $"{Name(best)} is {NameFirstPlace()}{Place}: {Format(best)} to {Format(slowest)} per episode, "
            + $"depending on its shards, against {Format(rival)} for {Label(rival.Id)}.";
    }

    /// <summary>Returns the sentence on the sizes at which the winner of the largest one does not win.</summary>
    private string DescribeSmallerSizes((int[] Size, Ranking Ranking)[] sizes, string winner)
    {
        if (sizes.Length == 0)
        {
            return string.Empty;
        }

        var failed = sizes.Where(size => size.Ranking.Find(winner).Status.HasFailed()).Select(size => size.Size);
        if (failed.Any())
        {
            return $" With {DescribeSizes(failed)}, it fails.";
        }

        var lost = sizes.Where(size => size.Ranking.Leader is { } leader && leader != winner).ToArray();
        if (lost.Length == 0)
        {
            return $" At smaller sizes, {DescribeDoubt(sizes[^1].Ranking, "a winner")}.";
        }

        var widest = lost.MinBy(size => size.Ranking.ComputeLead(winner)).Ranking;
        var rival = widest.Leader!;
        lost = [.. lost.Where(size => size.Ranking.Leader == rival)];
        var lead = EstimateText.Significant(widest.ComputeLead(rival, winner), digits: 1);
        if (lost.Length > 1)
        {
            lead = $"up to {lead}";
        }

        var claim = $" With {DescribeSizes(lost.Select(size => size.Size))}, {Label(rival)} is {lead} % faster";
        if (lost.Any(size => size.Ranking.IsBetter(rival, winner)))
        {
            return $"{claim}.";
        }

        return $"{claim}; {DescribeDoubt(widest, "that")}.";
    }

    /// <summary>Returns the clause after "because": the stage in which the winner gains the most time.</summary>
    private string DescribeCause(string winner, string rival)
    {
        double MeasureSaving(DelayStage stage) =>
            stage.Measure(metric => Point.FindMean(rival, metric) - Point.FindMean(winner, metric));
        var stage = DelayStage.All.MaxBy(MeasureSaving)!;
        var savesTraffic = Point.SendsFarLess(winner, rival);
        if (stage == DelayStage.Exchange && savesTraffic && SendsCertifiedMeans(winner) && !SendsCertifiedMeans(rival))
        {
            return "each site sends one certified mean";
        }

        return $"it saves {EstimateText.WithUnit(MeasureSaving(stage), "s", digits: 2)} in the stage '{stage.Label}'";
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
