using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>An amount per episode in the user's terms: per participating device, or per day.</summary>
/// <param name="Metric">The amount that is divided.</param>
/// <param name="Per">"device" or "day".</param>
internal sealed record AmountRate(Metric Metric, string Per)
{
    private const string Day = "day";
    private const string Device = "device";
    private const int MaxListed = 3;

    private static readonly Metric Selected = MetricCatalog.Find("devices_selected");

    public string Heading => $"{Swept.Title(Metric)} per {Per}";

    /// <summary>True if it is not a device's own amount, as traffic between sites and multicasts are not.</summary>
    public bool IsShareOfTotal => Per == Device && Metric != Metrics.Energy && Metric != TrafficMetrics.Uplink;

    private string Noun => Metric == Metrics.Energy
        ? "its own energy"
        : (IsShareOfTotal ? "its share of all " : string.Empty) + PlainNames.NameMetric(Metric);

    /// <summary>Returns null for a metric without such a form.</summary>
    public static AmountRate? Find(Metric metric)
    {
        if (AskedMetrics.NeedsLedger(metric))
        {
            return new(metric, Day);
        }

        // The energy of the sites drains no device's battery.
        if (metric == Metrics.Energy || metric == Metrics.TotalEnergy)
        {
            return new(Metrics.Energy, Device);
        }

        var isTraffic = metric == Metrics.BytesTotal || metric == Metrics.BytesBetweenSites
            || TrafficMetrics.WithinSites.Contains(metric);
        return isTraffic ? new(metric, Device) : null;
    }

    /// <summary>Gives the rates of some metrics at one point, in a sentence per kind.</summary>
    /// <param name="place">A phrase such as " with 100 sites"; may be empty.</param>
    public static IEnumerable<string> Describe(
        IEnumerable<Metric> metrics, PointResult point, Func<string, string> name, string place)
    {
        AmountRate[] rates = [.. metrics.Select(Find).OfType<AmountRate>().Distinct()];
        var kinds =
            from rate in rates
            let values = rate.ListValues(point, name, limit: rates.Length == 1 ? MaxListed : 1)
            where values.Length > 0
            group $"{rate.Noun} is {values}" by rate.Per;
        var sentences = kinds.Select(clauses => clauses.Key == Day
            ? $"Per day of continuous episodes{place}, {Phrases.Join(clauses)}."
            : $"Per participating device and episode{place}, {Phrases.Join(clauses)}; {DescribeAbsent(point)}.");
        return sentences.Concat(DescribeScope(rates, point));
    }

    /// <summary>Formats a design's rate; null if it failed or has none.</summary>
    public string? Format(PointResult point, string design) =>
        Measure(point, design) is { } value ? ReadableUnit.Choose(Metric.Unit, value).Format(value) : null;

    /// <summary>Says what the amounts cover where that is not one episode of everything.</summary>
    private static IEnumerable<string> DescribeScope(AmountRate[] rates, PointResult point)
    {
        if (rates.Length > 0 && point.Worlds.Any(world => world.Load.HasUnequalTasks))
        {
            yield return AmountText.OfUnequalTasks;
        }

        var hasStorage = rates.Any(rate => rate.Metric == Metrics.Storage);
        if (hasStorage && point.Worlds.Any(world => world.HasSingleTransactions))
        {
            yield return "Storage leaves out the load of transactions.";
        }
    }

    private static double? MeasureEpisode(PointResult point, string design) =>
        point.GetSettings(design).World.Tasks > 1
            ? point.MeasureCommonEpisode(design)
            : point.FindMean(design, Metrics.Delay);

    private static string DescribeAbsent(PointResult point)
    {
        var designs = (
            from design in point.Measure(Selected)
            where HasWorked(design)
            let world = point.GetSettings(design.Id).World
            let present = CountParticipants(point, design.Id)
            select (Total: world.DeviceCount, Absent: Math.Max(0, world.DeviceCount - present))).ToArray();
        var devices = Phrases.Count(designs.Select(design => design.Total), Device);
        var absent = Phrases.FormatRange(designs.Select(design => design.Absent));
        return $"on average, {absent} of {devices} were absent (offline or not selected)";
    }

    private static double CountParticipants(PointResult point, string design) =>
        (point.FindMean(design, Selected) ?? 0) + (point.FindMean(design, Metrics.StillBusy) ?? 0);

    private static bool HasWorked(DesignResult design) =>
        design.Status.HasTrained() || design.Status == DesignStatus.Untrained;

    private double? Measure(PointResult point, string design)
    {
        // Tasks with different models have no common episode.
        var lacksEpisode = Per == Day && point.GetSettings(design).World.Load.HasUnequalTasks;
        if (point.Find(design, Metric) is not { } amount || !HasWorked(amount) || !point.CanHave(design, Metric)
            || lacksEpisode)
        {
            return null;
        }

        var divisor = Per == Day
            ? MeasureEpisode(point, design) / TimeSpan.SecondsPerDay
            : CountParticipants(point, design);
        return divisor > 0 ? amount.Mean / divisor : null;
    }

    /// <summary>Lists the different values with their designs, or gives the range of more than a limit.</summary>
    private string ListValues(PointResult point, Func<string, string> name, int limit)
    {
        var values = (
            from design in point.Designs.Select(point.GetId)
            let value = Measure(point, design)
            where value is not null
            orderby value
            group name(design) by Format(point, design)).ToArray();
        if (values.Length > limit)
        {
            return $"{values[0].Key} to {values[^1].Key}";
        }

        return values.Length == 1
            ? values[0].Key
            : string.Join(", ", values.Select(same => $"{same.Key} for {Phrases.JoinFirst(same)}"));
    }
}
