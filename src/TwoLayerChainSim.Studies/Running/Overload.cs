using TwoLayerChainSim.Scenarios.Files.Inputs;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>
/// The check for a rate of background transactions that exceeds the capacity of a backbone link or of a chain's
/// transaction checks. Under such a load, queues grow without bound.
/// </summary>
/// <remarks>
/// Overloaded points are skipped and reported, because finding the capacity is a normal goal of a study.
/// </remarks>
internal static class Overload
{
    /// <summary>The scenario key of the transaction rate.</summary>
    public const string Key = "transactions.rate";

    /// <summary>
    /// Returns the reason for skipping a run, which states the capacity; null if there is no overload.
    /// </summary>
    /// <param name="run">A run that has not started.</param>
    public static string? FindReason(SchemeRun run)
    {
        var (linkUtilisation, link) = run.World.Backbone.BusiestWithLastingTraffic;

        var checkUtilisation = run.World.LastingCheckerShare;
        if (checkUtilisation > 1 && checkUtilisation > linkUtilisation)
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"a chain checks at most {GetCapacity(checkUtilisation):N0} transactions/s "
                    + $"(consensus.entry-processing, consensus.workers)");
        }

        if (linkUtilisation <= 1)
        {
            return null;
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $"the links carry at most {GetCapacity(linkUtilisation):N0} transactions/s; "
            + $"the slowest is {link}");

        // Rounding to 6 decimals keeps floating-point error from turning 900 into 899.
        double GetCapacity(double utilisation) =>
            Math.Floor(Math.Round(run.World.Options.Transactions.Rate / utilisation, 6));
    }

    /// <summary>
    /// Returns a warning if the load fills more than half of a link without overloading it; else null.
    /// </summary>
    public static string? FindHeavyLoadWarning(SchemeRun run)
    {
        var (utilisation, link) = run.World.Backbone.BusiestWithLastingTraffic;
        var rate = run.World.Options.Transactions.Rate;
        return utilisation is <= 0.5 or > 1 ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"{rate:N0} transactions/s fill {utilisation:P0} of the link {link}, "
                + $"which carries at most {rate / utilisation:N0}. Blocks and votes queue behind them, "
                + $"so a chain can time out and make no progress; lower {Key} or use faster links.");
    }

    /// <summary>Creates the error for a study in which every point is overloaded.</summary>
    public static InputException CreateError(ResolvedScenario point, string reason) => new(
    [
        new ScenarioDiagnostic(
            Severity.Error, point[Key].Origin, Key,
            $"found {point[Key].Value.Yaml}, but {reason}"),
    ]);
}
