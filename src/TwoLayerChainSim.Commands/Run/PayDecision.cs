using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.Episodes.Tallies;

namespace TwoLayerChainSim.Commands.Run;

/// <summary>What the game and the contract decided in all replications of a run.</summary>
internal sealed class PayDecision
{
    /// <summary>The ratio up to which amounts are equal. Sites with fewer voters have a little less to check.</summary>
    public const double EqualRatio = 1.02;

    private readonly PayReport[] _runs;

    private PayDecision(PayReport[] runs) => _runs = runs;

    /// <summary>The incentive's tokens per episode and task.</summary>
    public double Bill => _runs.Sum(run => run.Paid) / _runs.Sum(run => run.Episodes);

    /// <summary>The rest of the metric <c>payment</c>, which the design pays by its own rules.</summary>
    public double DesignBill => _runs.Sum(run => run.PaidByDesign) / _runs.Sum(run => run.Episodes);

    /// <summary>The working devices per episode and task.</summary>
    public double Hired => (double)_runs.Sum(run => run.Hired) / _runs.Sum(run => run.Episodes);

    public double HiredSamples => _runs.Sum(run => run.HiredSamples) / _runs.Sum(run => run.Episodes);

    /// <inheritdoc cref="PayReport.BudgetForAll"/>
    public double? BudgetForAll => _runs.Max(run => run.BudgetForAll);

    public int DeviceCount { get; private init; }

    /// <summary>The devices that worked in the replication of <see cref="Devices"/>.</summary>
    public int WorkerCount => _runs.Where(run => run.Devices.Count > 0).Sum(run => run.Workers);

    public Extremes? TrainingHz => Join(run => run.TrainingHz);

    /// <inheritdoc cref="PayReport.Price"/>
    public Extremes? Price => Join(run => run.Price);

    /// <inheritdoc cref="PayReport.Pay"/>
    public Extremes? Pay => Join(run => run.Pay);

    /// <summary>The reasons why selected devices did not work, with their numbers, the most frequent first.</summary>
    public KeyValuePair<Refusal, long>[] Refusals =>
    [
        .. _runs.SelectMany(run => run.Refusals).AggregateBy(one => one.Key, 0L, (sum, one) => sum + one.Value)
            .OrderByDescending(one => one.Value),
    ];

    /// <summary>The share of the selected and trusted devices that worked.</summary>
    public double HiredShare =>
        (double)_runs.Sum(run => run.Hired) / _runs.Sum(run => run.Hired + run.Refusals.Values.Sum());

    /// <summary>True if the game gave all devices the same price for the same work.</summary>
    public bool HasEqualTerms => AreEqual(Join(run => run.Cycles)) && AreEqual(Price);

    /// <inheritdoc cref="PayReport.Devices"/>
    public DeviceTotals[] Devices => [.. _runs.SelectMany(run => run.Devices)];

    /// <inheritdoc cref="PayReport.Items"/>
    public SignedItem[] Items => [.. _runs.SelectMany(run => run.Items)];

    /// <summary>Returns null if no incentive made offers.</summary>
    public static PayDecision? Create(IReadOnlyList<RunActivity> runs)
    {
        PayReport[] reports = [.. runs.Select(run => run.Pay).OfType<PayReport>()];
        if (reports.Length == 0)
        {
            return null;
        }

        return new(reports) { DeviceCount = runs[0].Devices };
    }

    /// <summary>Returns the worker at a quantile of the pay, from 0 for the lowest to 1 for the highest.</summary>
    public DeviceTotals GetQuantile(double share)
    {
        DeviceTotals[] workers = [.. Devices.Where(device => device.Episodes > 0)];
        return workers[(int)(share * (workers.Length - 1))];
    }

    private static bool AreEqual(Extremes? values) => values is { } known && known.High <= EqualRatio * known.Low;

    private Extremes? Join(Func<PayReport, Extremes?> select) => _runs.Select(select).Aggregate(Extremes.Join);
}
