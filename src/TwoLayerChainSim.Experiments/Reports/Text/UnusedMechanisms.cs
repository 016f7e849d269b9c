using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>Warnings about attacks and defences that a scenario configures but that never took effect.</summary>
/// <remarks>A mechanism is unused at a point if its count is 0 in all runs of that point.</remarks>
internal static class UnusedMechanisms
{
    private static readonly string DefaultRule = new AggregationOptions().Rule;

    /// <summary>
    /// Returns one warning for each inactive setting and cause. Points whose runs stored no counts are skipped.
    /// </summary>
    public static IEnumerable<StudyFinding> ListWarnings(ImmutableArray<ObservedPoint> points)
    {
        // A scheme that ignores attacks needs no warning when it is compared with schemes that are attacked: it is then
        // the attack-free baseline.
        var hasAttackedScheme = points.Any(point => !point.Scheme.IgnoresAttacks);
        return
            from point in points
            where !point.Counts.IsEmpty && !(hasAttackedScheme && point.Scheme.IgnoresAttacks)
            from inactive in FindInactiveAttacks(point).Concat(FindInactiveDefences(point))
            group point by inactive into affected
            let names = ListNames([.. affected], points)
            let text = $"The {affected.Key.Setting} never acted in {names}: {affected.Key.Cause}."
            select new StudyFinding("inactive-setting", Importance.Warning, text);
    }

    private static IEnumerable<Inactive> FindInactiveAttacks(ObservedPoint point)
    {
        var attacks = point.Attacks;
        if (point.Scheme.IgnoresAttacks)
        {
            if (point.HasLabelAttack || point.HasUpdateAttack || point.HasTimedAttack || point.HasMalfunction)
            {
                yield return new Inactive("configured attacks", "this design ignores attacks");
            }

            yield break;
        }

        if (point.HasLabelAttack && point.Counts.All(run => run.LabelTamperers == 0))
        {
            var program = point.Settings.World.Learning.ProgramFacts;
            var cause = point.ProgramLoadsOwnData ? "the program loads its own data"
                : program is { IgnoresLabels: true } ? "the program's updates do not depend on the labels"
                : FindWhyNoDeviceAttacked(point) ?? "it changed no label that was trained on";
            yield return new Inactive($"label attack ({attacks.LabelAttack})", cause);
        }

        if (point.HasUpdateAttack && point.Counts.All(run => run.UpdateFalsifiers == 0))
        {
            var cause = FindWhyNoDeviceAttacked(point) ?? "no malicious device sent an update";
            yield return new Inactive($"update attack ({attacks.UpdateAttack})", cause);
        }

        // A timing-only run has no labels or updates whose changes could be counted.
        if (point.HasTimedAttack && FindWhyNoDeviceAttacked(point) is { } timedCause)
        {
            yield return new Inactive("attack by devices", timedCause);
        }

        if (point.HasMalfunction && point.Counts.All(run => run.MalfunctioningNodes == 0))
        {
            // A user's own scheme may bypass episode.Forwarding, the only place where a malfunction corrupts data.
            yield return new Inactive(
                $"malfunction of sites ({attacks.Malfunction})",
                "nothing passed through a malfunctioning site (a design of your own must use episode.Forwarding)");
        }
    }

    private static IEnumerable<Inactive> FindInactiveDefences(ObservedPoint point)
    {
        // The answer reports the stall, which is the cause.
        if (point.HasStalled)
        {
            yield break;
        }

        var check = point.Scheme.Check(point.Settings.World, point.Settings.Schemes);
        if (check != QualityCheck.None && point.Counts.All(run => run.Checks.Count == 0))
        {
            var hint = point.Settings.IsBuiltIn ? "" : " (a design of your own must call episode.Aggregate)";
            yield return new($"update check ({KeyChoice.Word(check.ToString())})", $"no update was validated{hint}");
        }

        var rule = point.Settings.World.Aggregation.Rule;
        if (point.Run.Trains && rule != DefaultRule && point.Counts.All(run => run.Aggregations == 0))
        {
            yield return new Inactive($"aggregation rule ({rule})", "no update was aggregated");
        }
    }

    /// <summary>Returns why no malicious device attacked in any run of a point; null if one did.</summary>
    private static string? FindWhyNoDeviceAttacked(ObservedPoint point)
    {
        if (point.Counts.All(run => run.MaliciousDevices == 0))
        {
            return FormattableString.Invariant(
                $"attacks.malicious-fraction {point.Attacks.MaliciousFraction} rounds to no device");
        }

        if (point.Counts.Any(run => run.Attackers > 0))
        {
            return null;
        }

        return point.Attacks.StrikeReputation > 0
            ? "no malicious device computed an update after reaching attacks.strike-reputation"
            : "no malicious device computed an update";
    }

    /// <summary>Names a scheme if all of its points are affected, and otherwise each affected point.</summary>
    private static string ListNames(ObservedPoint[] affected, ImmutableArray<ObservedPoint> all)
    {
        var partlyAffected = all.Except(affected).Select(point => point.Label).ToHashSet();
        return Phrases.JoinFirst(affected.Select(point => partlyAffected.Contains(point.Label)
            ? $"{point.Label} ({string.Join(", ", point.Run.Key.Swept)})"
            : point.Label));
    }

    /// <summary>A setting that never acted, and the cause, each as part of a sentence.</summary>
    private sealed record Inactive(string Setting, string Cause);
}
