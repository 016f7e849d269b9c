using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The runs that repeat an attacked design without the update check that a comparison adds.</summary>
internal static class AddedCheck
{
    /// <summary>The end of these runs' ids in the column <c>scheme</c>.</summary>
    public const string Suffix = "-without-added-check";

    /// <summary>Returns the study of these runs; null if no attacked design has an added check.</summary>
    /// <param name="compared">A study whose designs have the added check.</param>
    /// <param name="own">The scenario of that study before the check was added.</param>
    public static Study? CreateControl(Study compared, ResolvedScenario own)
    {
        if (own.Settings is not { Compare: { HasDesigns: true, TradeOff.IsEmpty: true }, HasOwnCode: false })
        {
            return null;
        }

        var control = compared with { Base = own, ControlSuffix = Suffix };
        var withCheck = (compared with { Replications = 1 }).PlanRuns();
        if (!withCheck.Any(IsAttacked))
        {
            return null;
        }

        var withoutCheck = (control with { Replications = 1 }).PlanRuns();
        var points = withCheck.Zip(withoutCheck)
            .Where(pair => IsAttacked(pair.First) && HasCheck(pair.First) && !HasCheck(pair.Second))
            .Select(pair => pair.Second.Key.Point)
            .Except(withCheck.Select(run => run.Key.Point)) // A user's variant may have such an id.
            .ToHashSet();
        return points.Count == 0 ? null : control with { IsNeeded = run => points.Contains(run.Key.Point) };
    }

    private static bool HasCheck(PlannedRun run) => run.Scenario.Settings.Check != QualityCheck.None;

    /// <remarks>A compromised site lets its own device pass with any check.</remarks>
    private static bool IsAttacked(PlannedRun run) => run.ReportsScores
        && run.Scenario.Settings.World.Attacks is { MaliciousFraction: > 0, MaliciousMecNodes: 0 }
        && !SchemeCatalog.Find(run.Scenario.Settings.Scheme).IgnoresAttacks;
}
