using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The changes, each tried in a run, for a candidate that cannot check its transactions fast enough.</summary>
/// <param name="CheckMilliseconds">The last time per check that was tried.</param>
/// <param name="Outcome">The result with that time. Another limit may still overload the chains.</param>
/// <param name="CrossPercent">A cross-shard share that is carried without faster checks; null for none.</param>
internal sealed record CheaperLoad(double CheckMilliseconds, TransactionReport Outcome, double? CrossPercent)
{
    /// <summary>The most values that are tried for each of the two changes.</summary>
    public const int MaxAttempts = 6;

    /// <summary>The share of the capacity that a change leaves unused, for the entries of the tasks.</summary>
    private const double Reserve = 0.05;

    /// <param name="run">Simulates the candidate with a change; returns null if that is not possible.</param>
    public static CheaperLoad? Find(
        WorldOptions world, double offered, double bound, Func<ScenarioOverride, TransactionReport?> run)
    {
        var (cost, outcome) = Lower(
            1e3 * CheckingBound.GetSecondsPerCheck(world), (time, factor) => RoundDown(time * factor),
            LoadAssumptions.CostKey, unit: "ms");
        var (percent, withFewerRelays) = Lower(
            100 * world.Transactions.GetCrossShare(world.Shards),
            (share, factor) => Math.Floor((factor * (100 + share)) - 100), LoadAssumptions.CrossShardKey, unit: "%");
        return outcome is null ? null : new(cost, outcome, withFewerRelays is { IsOverloaded: false } ? percent : null);

        // Checking is only a part of a block's time, so the value that the bound suggests may not suffice.
        (double Value, TransactionReport? Outcome) Lower(
            double value, Func<double, double, double> scale, string key, string unit)
        {
            TransactionReport? report = null;
            for (var attempt = 0; attempt < MaxAttempts; attempt++)
            {
                value = scale(value, (1 - Reserve) * (report?.Committed ?? Math.Min(bound, offered)) / offered);
                report = value < 0 ? null : run(new(key, NumberText.FormatShortest(value) + unit));
                if (report?.Bottleneck != ChainLimit.Checking)
                {
                    break;
                }
            }

            return (value, report);
        }
    }

    /// <summary>Keeps two significant digits.</summary>
    private static double RoundDown(double value)
    {
        var scale = Math.Pow(10, 1 - Math.Floor(Math.Log10(value)));
        return Math.Floor(value * scale) / scale;
    }
}
