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

/// <summary>The options of one task that are worth their delay, accuracy, energy and payment.</summary>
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

    public string Task => Options.All[0].Rows[0].Task;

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

    /// <summary>Decides for each task; for none if no device was paid and no incentives are compared.</summary>
    /// <param name="summary">The rows, in the order in which their options are to be listed.</param>
    public static IncentiveDecision[] Create(IEnumerable<SummaryRow> summary)
    {
        var rows = summary.Where(row => row.Swept.All(value => value.Key is Key or RunPurpose.Column)).ToArray();
        if (!rows.Any(row => row.Metric == Metrics.Payment && (row.Estimate.Mean > 0 || row.GetSweptValue(Key) != "")))
        {
            return [];
        }

        var decisions =
            from row in rows
            group row by (row.Task, row.Scheme, Incentive: row.GetSweptValue(Key)) into same
            let option = new IncentiveOption(same.Key.Scheme, same.Key.Incentive, [.. same])
            where same.Key.Task.Length > 0 && option.Find(Metrics.Payment) is not null
            group option by same.Key.Task into task
            select new IncentiveDecision([.. task]);
        return [.. decisions.Where(decision => decision.Objectives.Length > 1)];
    }

    /// <summary>Returns whether a design ignores all attacks to show the best possible result.</summary>
    public static bool IsReference(string design) =>
        SchemeCatalog.Entries.Any(entry => entry.Name == design && entry.IgnoresAttacks);

    public bool IsMeasured(Metric metric) => Options.All.All(option => option.Find(metric) is not null);

    private static double GetCost(IncentiveOption option, Metric metric) =>
        option.FindMean(metric)!.Value * (MetricRanking.GetScale(metric).IsLessBetter ? 1 : -1);
}
