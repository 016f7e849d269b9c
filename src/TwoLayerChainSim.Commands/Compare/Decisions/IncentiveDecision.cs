using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>A design under an incentive, with its rows of summary.csv.</summary>
/// <param name="Incentive">Empty unless several incentives are compared.</param>
internal sealed record IncentiveOption(string Design, string Incentive, SummaryRow[] Rows) : IOption
{
    public DesignStatus Status => Rows[0].Status;

    /// <summary>Returns a metric's estimate for the whole run, or else for the last episode; null for none.</summary>
    public Estimate? Find(Metric metric)
    {
        var last = Rows.Where(row => row.Metric == metric && row.Estimate.Mean is not null)
            .MaxBy(row => row.Episode ?? int.MaxValue);
        var isUnpaid = last is null && metric == DeviceMetrics.PaymentRatio && FindMean(Metrics.Payment) == 0;
        return isUnpaid ? Find(Metrics.Payment) : last?.Estimate;
    }

    public double? FindMean(Metric metric) => Find(metric)?.Mean;
}

/// <summary>The options that are worth their delay, accuracy, energy and payment.</summary>
internal sealed class IncentiveDecision
{
    public const string Key = "incentive";

    private IncentiveDecision(IncentiveOption[] options)
    {
        // Tokens count only in a market of data, which has no cost of work and one currency.
        var hasRatios = options.SelectMany(option => option.Rows).Any(row => row.Metric == DeviceMetrics.PaymentRatio);
        var pay = hasRatios ? DeviceMetrics.PaymentRatio : Metrics.Payment;
        Options = new(options);
        Objectives = [.. new Metric[] { Metrics.Delay, Score.Metric, Metrics.Energy, pay }.Where(IsMeasured)];
        Rivals = Options.Eligible.RemoveAll(option => IsReference(option.Design));
        Front = [.. ParetoFront.Select(Rivals, option => Objectives.Select(metric => GetCost(option, metric)))];
    }

    public Contest<IncentiveOption> Options { get; }

    public LearningScore Score => Options.All[0].Rows[0].Score;

    public Metric[] Objectives { get; }

    /// <summary>The options that worked, except those of an ideal design.</summary>
    public ImmutableArray<IncentiveOption> Rivals { get; }

    /// <summary>The Pareto front of the rivals, by their means.</summary>
    public IncentiveOption[] Front { get; }

    /// <summary>The paid option of the first design that needs the least energy; null if none worked.</summary>
    public IncentiveOption? MostFrugal => Paid.MinBy(option => option.FindMean(Metrics.Energy));

    /// <summary>The first design with a plain deadline, which drops late devices and pays nothing.</summary>
    public IncentiveOption? Deadline => OfFirstDesign.FirstOrDefault(one => one.Incentive == PlainDeadline.Entry.Name);

    public IncentiveOption? Unpaid => OfFirstDesign.FirstOrDefault(one => one.Incentive == NoIncentive.Entry.Name);

    private IEnumerable<IncentiveOption> Paid =>
        OfFirstDesign.Where(option => option.FindMean(DeviceMetrics.PaymentRatio) > 0);

    private IEnumerable<IncentiveOption> OfFirstDesign =>
        Options.Eligible.Where(option => option.Design == Rivals.Concat(Options.Eligible).First().Design);

    /// <summary>Decides for the deployment; null if no device was paid and no incentives are compared.</summary>
    /// <param name="summary">The rows, in the order in which their options are to be listed.</param>
    /// <param name="table">The runs behind the rows.</param>
    public static IncentiveDecision? Create(IEnumerable<SummaryRow> summary, MetricTable table)
    {
        var rows = summary.Where(row => row.Swept.All(value => value.Key is Key or RunPurpose.Column)).ToArray();
        if (!rows.Any(row => row.Metric == Metrics.Payment && (row.Estimate.Mean > 0 || row.GetSweptValue(Key) != "")))
        {
            return null;
        }

        IncentiveOption[] options =
        [
            .. from row in rows
               group row by (row.Scheme, Incentive: row.GetSweptValue(Key)) into same
               let joined = same.GroupBy(row => row.Metric).SelectMany(ofMetric => JoinTasks([.. ofMetric], table))
               let option = new IncentiveOption(same.Key.Scheme, same.Key.Incentive, [.. joined])
               where option.Find(Metrics.Payment) is not null
               select option,
        ];
        var decision = options.Length == 0 ? null : new IncentiveDecision(options);
        return decision?.Objectives.Length > 1 ? decision : null;
    }

    /// <summary>Returns whether a design ignores all attacks to show the best possible result.</summary>
    public static bool IsReference(string design) =>
        SchemeCatalog.Entries.Any(entry => entry.Name == design && entry.IgnoresAttacks);

    public bool IsMeasured(Metric metric) => Options.All.All(option => option.Find(metric) is not null);

    /// <summary>Replaces the rows of several tasks by one for the deployment.</summary>
    /// <param name="rows">The rows of one metric of one option.</param>
    private static SummaryRow[] JoinTasks(SummaryRow[] rows, MetricTable table)
    {
        var first = rows[0];
        if (rows.All(row => row.Task == first.Task))
        {
            return rows;
        }

        var runs = table.GetRows(first.Metric)
            .Where(row => row.Run.Scheme == first.Scheme && row.Run.Swept.SequenceEqual(first.Swept));
        var values = MetricRanking.Collect(runs, first.Metric).SelectMany(design => design.Values.Values);
        var estimate = Estimate.OfMean([.. values]).ClipToRange(first.Metric);
        return [first with { Task = "", Episode = null, Estimate = estimate }];
    }

    private static double GetCost(IncentiveOption option, Metric metric) =>
        option.FindMean(metric)!.Value * (MetricRanking.GetScale(metric).IsLessBetter ? 1 : -1);
}
