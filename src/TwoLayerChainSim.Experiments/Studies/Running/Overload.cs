using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// A load that the links cannot carry: its queues would grow without end. Where a study goes beyond this point, its other points are run,
/// since finding it is what planners do; a study that is wholly beyond it is refused.
/// </summary>
internal static class Overload
{
    public const string Key = "transactions.rate";

    private const string Beginning = "overloaded: ";

    /// <summary>What the links carry at most, when that is less than they are to carry; else null.</summary>
    /// <param name="run">A run of the point before it begins.</param>
    public static string? Of(SchemeRun run)
    {
        double Most(double load) => Math.Floor(Math.Round(run.World.Options.Transactions.Rate / load, 6));
        var (share, link) = run.World.Backbone.BusiestWithLastingTraffic;
        if (run.World.LastingCheckerShare is > 1 and var checking && checking > share)
        {
            var most = Most(checking);
            return string.Create(
                CultureInfo.InvariantCulture,
                $"{Beginning}a chain checks at most {most:N0} transactions/s (consensus.entry-processing, consensus.workers)");
        }

        return share <= 1 ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"{Beginning}the links carry at most {Most(share):N0} transactions/s; the slowest is {link}");
    }

    /// <summary>A warning where the links carry the load but have less than half of their rate left; else null.</summary>
    public static string? NearlyOf(SchemeRun run)
    {
        var (share, link) = run.World.Backbone.BusiestWithLastingTraffic;
        var rate = run.World.Options.Transactions.Rate;
        return share is <= 0.5 or > 1 ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"{rate:N0} transactions/s fill {share:P0} of the link {link}, which carries at most {rate / share:N0}. Blocks and votes queue "
                + $"behind them, so a chain can time out and make no progress; lower {Key} or use faster links.");
    }

    /// <summary>Whether a run has no numbers because of an overload, which is a finding and no failure.</summary>
    public static bool IsReason(string reason) => reason.StartsWith(Beginning, StringComparison.Ordinal);

    /// <summary>The overloaded points of a study, a sentence for each reason.</summary>
    public static IEnumerable<string> Findings(IEnumerable<ReplicationResult> results) =>
        from result in results
        where result.CensoredBecause is { } reason && IsReason(reason)
        group result.Run by result.CensoredBecause![Beginning.Length..] into alike
        let points = alike.Select(run => string.Join(", ", run.Swept.Select(swept => $"{swept}").Prepend(run.Scheme))).Distinct()
        select $"Overloaded and not run: {string.Join("; ", points)}. There {alike.Key}.";

    /// <summary>The refusal of a study in which nothing can be run.</summary>
    public static InputException Refusal(ResolvedScenario point, string reason) => new(
    [
        new ScenarioDiagnostic(
            Severity.Error, point[Key].Origin, Key, $"found {point[Key].Value.Yaml}, but {reason[Beginning.Length..]}"),
    ]);
}
