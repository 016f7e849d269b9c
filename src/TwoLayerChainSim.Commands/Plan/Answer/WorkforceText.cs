using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The words on how many devices work, if an answer counts more than that.</summary>
internal static class WorkforceText
{
    /// <summary>The share of working devices below which any cause is worth a word.</summary>
    /// <remarks>Reputations keep some devices out of most episodes.</remarks>
    private const double UsualShare = 0.5;

    /// <summary>Returns the sentence of a caveat; empty if about all work.</summary>
    public static string Describe(IEnumerable<PlanSample> runs)
    {
        if (Count(runs) is not var (working, all))
        {
            return string.Empty;
        }

        var verb = working == 1 ? "works" : "work";
        return runs.Any(run => run.IsLimitedByBudget)
            ? $"The budget hires only {working:N0} of the {all:N0} devices per episode."
            : $"Only {working:N0} of the {all:N0} devices {verb} in an episode.";
    }

    /// <summary>Returns the clause that follows a number of devices; empty if about all work.</summary>
    public static string Qualify(IEnumerable<PlanSample> runs) =>
        Count(runs) is var (working, _) ? $" ({working:N0} working)" : string.Empty;

    private static (double Working, int All)? Count(IEnumerable<PlanSample> runs)
    {
        // A run that stopped has its own words.
        PlanSample[] counted = [.. runs.Where(run => run.WorkingDevices is not null && !run.HasStopped)];
        if (counted.Length == 0)
        {
            return null;
        }

        var working = Math.Round(counted.Average(run => run.WorkingDevices!.Value));
        var all = counted[0].Devices;

        // No device takes part in a design that trains on a server.
        var areFew = counted.Any(run => run.IsLimitedByBudget || run.IsSampled)
            ? working < all
            : working > 0 && working < UsualShare * all;
        return areFew ? (working, all) : null;
    }
}
