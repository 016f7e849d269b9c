using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict of a comparison with a city: from which size on a design is the fastest, and why.</summary>
/// <remarks>It ranks designs of equal trust. Its table has all designs, at the largest size.</remarks>
internal sealed class CityAnswer
{
    private static readonly Metric Backbone = MetricCatalog.Find("bytes_backbone");
    private static readonly Metric Downlink = MetricCatalog.Find("bytes_downlink");
    private static readonly Metric Selected = MetricCatalog.Find("devices_selected");
    private static readonly Metric Exchange = MetricCatalog.Find("delay_cross_chain");

    private readonly Legend _legend;
    private readonly ILookup<int, MetricRow> _rowsBySites;

    /// <summary>One run of each design that has a result at the largest size, by id.</summary>
    private readonly Dictionary<string, PlannedRun> _designs;

    /// <summary>The ranking of the designs of equal trust at each size, in ascending order.</summary>
    private readonly (int Sites, Ranking Ranking)[] _sizes;

    private CityAnswer(ILookup<int, MetricRow> rowsBySites, IEnumerable<PlannedRun> runs, Legend legend)
    {
        (_rowsBySites, _legend) = (rowsBySites, legend);
        int[] sizes = [.. rowsBySites.Select(size => size.Key).Where(sites => Measure(sites).Length > 0).Order()];
        var measured = Measure(sizes[^1]).Select(design => design.Id).ToHashSet();
        _designs = runs.Where(run => CountSites(run) == sizes[^1] && measured.Contains(run.Key.Scheme))
            .DistinctBy(run => run.Key.Scheme)
            .ToDictionary(run => run.Key.Scheme);
        var rivals = CityStudy.SelectEqualTrust(_designs.Values);
        _sizes =
        [
            .. from sites in sizes
               let designs = Measure(sites).IntersectBy(rivals, design => design.Id).ToArray()
               where designs.Length == rivals.Length // An interrupted study may lack some.
               select (sites, new Ranking(designs, RankingScale.Delay)),
        ];
    }

    /// <summary>The runs that the table describes, one of each design.</summary>
    public IReadOnlyCollection<PlannedRun> TableRuns => _designs.Values;

    public Ranking AtLargest => _sizes[^1].Ranking;

    private int Sites => _sizes[^1].Sites;

    /// <summary>Returns the answer about the city; null if the study has none, or none of its runs finished.</summary>
    public static CityAnswer? Create(MetricTable table, IReadOnlyList<PlannedRun> runs, Legend legend)
    {
        var cityRuns = runs.Where(run => run.Purpose == RunPurpose.City).ToDictionary(run => run.Key);
        var rows = table.Rows.Where(row => cityRuns.ContainsKey(row.Run)).ToArray();
        return rows.Any(row => row.Measurement.Metric == Metrics.Delay)
            ? new CityAnswer(rows.ToLookup(row => CountSites(cityRuns[row.Run])), cityRuns.Values, legend)
            : null;
    }

    public string DescribeVerdict()
    {
        var best = AtLargest.Designs[0];
        var place = $"with {Phrases.Count([Sites], "site")}";
        if (AtLargest.Designs is not [_, var next, ..])
        {
            return $"An episode of {Label(best.Id)} takes {FormatDelay(best)} {place}.";
        }

        var among = AtLargest.Designs.Length < _designs.Count ? "Among designs that trust no single node, " : "";
        if (AtLargest.Winner is null)
        {
            var outcome = AtLargest.AreSame(AtLargest.Tiers[0])
                ? $"none is faster by more than {Ranking.DefaultMargin} %"
                : Phrases.DescribeDoubt(AtLargest.Replications, "the fastest");
            return $"{among}{Label(best.Id)} takes {FormatDelay(best)} per episode {place} and {Label(next.Id)} "
                + $"{FormatDelay(next)}; {outcome}.";
        }

        // The range is confirmed at each of its sizes. A crossover between two close curves would depend on the seed.
        var first = Array.FindLastIndex(_sizes, size => size.Ranking.Winner != best.Id) + 1;
        var range = first == _sizes.Length - 1 ? place
            : first == 0 ? $"from {_sizes[0].Sites} to {Sites} sites"
            : $"from {_sizes[first].Sites} sites on";
        var numbersPlace = range == place ? "" : $" {place}";
        return $"{among}{Label(best.Id)} is the fastest {range}, because {DescribeCause(best.Id, next.Id)}: "
            + $"{FormatDelay(best)} per episode{numbersPlace}, against {FormatDelay(next)} for {Label(next.Id)}."
            + DescribeSmallerSizes(_sizes[..first], best.Id);
    }

    /// <summary>Returns a caveat if the fastest design aggregates no updates, or far fewer than the next.</summary>
    public string DescribeLessWork()
    {
        double[] updates = [.. AtLargest.Designs.Select(design => MeasureLastEpisode(design.Id, Metrics.Aggregated))];
        var best = Label(AtLargest.Designs[0].Id);
        return updates switch
        {
            [0, ..] => $"{best} aggregates no updates.",
            [var own, var next, ..] when own < AssumptionAnswer.MinUpdateShare * next =>
                FormattableString.Invariant($"{best} aggregates only {own:0} updates instead of {next:0}."),
            _ => string.Empty,
        };
    }

    /// <summary>Builds the table of the largest city: the ranked designs first, each group by delay.</summary>
    public ResultTable BuildTable()
    {
        var city = _designs.Values.First().Scenario.Settings;
        var devices = Phrases.Count([city.World.DevicesPerMec], "device");
        return ResultTable.Of<DesignResult>(
            "answer",
            $"{city.Environment}, {Phrases.Count([Sites], "site")} × {devices}; traffic per episode, energy per update",
            [
                new("Design", design => Label(design.Id)),
                new("Episode", design => FormatDelay(design)),
                new("Backbone", design => FormatBytes(MeasureLastEpisode(design.Id, Backbone))),
                new("Downlink", design => FormatBytes(MeasureLastEpisode(design.Id, Downlink))),
                new("Energy", design => FormatEnergy(design.Id)),
                new("Must trust", design => _designs[design.Id].Scenario.Settings.Trust?.Parties ?? "unknown"),
            ],
            Measure(Sites).OrderBy(design => AtLargest.Designs.All(rival => rival.Id != design.Id))
                .ThenBy(design => design.Mean));
    }

    private static int CountSites(PlannedRun run) => run.Scenario.Settings.World.MecNodes;

    private static string FormatDelay(DesignResult design) => EstimateText.WithUnit(design.Mean, "s");

    private static string FormatBytes(double bytes) => bytes switch
    {
        >= 1e9 => EstimateText.WithUnit(bytes / 1e9, "GB", digits: 2),
        >= 1e6 => EstimateText.WithUnit(bytes / 1e6, "MB", digits: 2),
        _ => EstimateText.WithUnit(bytes / 1e3, "kB", digits: 2),
    };

    /// <summary>Returns the sentence on the sizes at which the winner of the largest one does not win.</summary>
    private string DescribeSmallerSizes((int Sites, Ranking Ranking)[] sizes, string winner)
    {
        var lost = sizes.Where(size => size.Ranking.Leader is { } leader && leader != winner).ToArray();
        if (lost.Length == 0)
        {
            return sizes.Length == 0
                ? string.Empty
                : $" With fewer sites, {Phrases.DescribeDoubt(AtLargest.Replications, "a winner")}.";
        }

        var widest = lost.MinBy(size => size.Ranking.ComputeLead(winner)).Ranking;
        var rival = widest.Leader!;
        lost = [.. lost.Where(size => size.Ranking.Leader == rival)];
        var lead = EstimateText.Significant(widest.ComputeLead(rival, winner), digits: 1);
        var doubt = lost.Any(size => size.Ranking.IsBetter(rival, winner))
            ? string.Empty
            : $"; {Phrases.DescribeDoubt(widest.Replications, "that")}";
        return $" With {Phrases.Count(lost.Select(size => size.Sites), "site")}, {Label(rival)} is "
            + $"{(lost.Length > 1 ? "up to " : "")}{lead} % faster{doubt}.";
    }

    /// <summary>Returns the clause after "because": the stage in which the winner gains the most time.</summary>
    private string DescribeCause(string winner, string rival)
    {
        double MeasureSaving(Metric stage) => MeasureMean(rival, stage) - MeasureMean(winner, stage);
        var stage = Metrics.Shown.Where(metric => metric.Stage.Length > 0).MaxBy(MeasureSaving)!;
        var savesTraffic = 2 * MeasureLastEpisode(winner, Backbone) < MeasureLastEpisode(rival, Backbone);
        return stage == Exchange && savesTraffic && SendsCertifiedMeans(winner) && !SendsCertifiedMeans(rival)
            ? "each cell sends one certified mean"
            : $"it saves {EstimateText.WithUnit(MeasureSaving(stage), "s", digits: 2)} in the stage '{stage.Stage}'";
    }

    private bool SendsCertifiedMeans(string id)
    {
        var settings = _designs[id].Scenario.Settings;
        return (settings.Scheme == TwoLayerScheme.Entry.Name || settings.Scheme == TwoLayerScheme.Capped.Name)
            && settings.Schemes.TwoLayer.CertificateCheck
            && settings.Schemes.TwoLayer.SendsMeans(settings.World);
    }

    /// <summary>Returns the devices' energy per trained update, because designs train different numbers.</summary>
    private string FormatEnergy(string id) => MeasureLastEpisode(id, Selected) is > 0 and var updates
        ? EstimateText.WithUnit(MeasureLastEpisode(id, Metrics.Energy) / updates, "J", digits: 2)
        : string.Empty;

    private DesignResult[] Measure(int sites) => MetricRanking.Collect(_rowsBySites[sites], Metrics.Delay);

    private double MeasureMean(string id, Metric metric) =>
        MetricRanking.Collect(_rowsBySites[Sites].Where(row => row.Run.Scheme == id), metric)[0].Mean;

    /// <summary>Returns the mean over the replications of a metric for which runs have no mean of their own.</summary>
    private double MeasureLastEpisode(string id, Metric metric) => MetricRanking.Collect(
        _rowsBySites[Sites].Where(row => row.Run.Scheme == id && row.Measurement.Episode is not null), metric)[0].Mean;

    private string Label(string id) => _legend.Label(id);
}
