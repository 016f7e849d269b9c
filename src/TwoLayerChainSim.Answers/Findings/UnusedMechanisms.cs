using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes.Baselines;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>Warnings about attacks, faults and defences that a scenario configures but that never acted.</summary>
/// <remarks>A mechanism is unused at a point if its count is 0 in all runs of that point.</remarks>
internal static class UnusedMechanisms
{
    private const string LateFaultRemedy = "to see what it does to the accuracy, add episodes or start it earlier";

    private static readonly string DefaultRule = new AggregationOptions().Rule;

    private static readonly (string Key, string Name)[] DroppedByBaselines =
    [
        ("privacy.group", "secure aggregation"), ("privacy.probe", "privacy probe"),
        ("aggregation.rule", "aggregation rule"), ("aggregation.cell-rule", "sites' aggregation rule"),
    ];

    /// <summary>
    /// Returns one warning for each inactive setting and cause. Points whose runs stored no counts are skipped.
    /// </summary>
    /// <param name="omitsIgnoredAttacks">True if the answer itself names the designs that ignore attackers.</param>
    public static IEnumerable<StudyFinding> ListWarnings(
        ImmutableArray<ObservedPoint> points, bool omitsIgnoredAttacks = false)
    {
        var hasAttackedScheme = points.Any(point => !point.Scheme.IgnoresAttacks);
        return
            from point in points
            where !point.Counts.IsEmpty

            // Beside attacked designs, the ideal server is there to show the result without attacks.
            let isReference = hasAttackedScheme && !point.Scheme.IsBaseline
            from inactive in FindInactive(point, omitsIgnoredAttacks || isReference)
            group point by inactive into affected
            let finding = affected.Key.Describe(ListNames([.. affected], points))

            // Beside other designs, a baseline lacks these on purpose, and the command may have added it itself.
            let isByDesign = hasAttackedScheme && affected.All(point => point.Scheme.IsBaseline)
            select isByDesign ? StudyFinding.FromSetting("baseline", finding.Text).First() : finding;
    }

    /// <summary>Warns of the inputs that act in the user's own deployment, but not in a further study.</summary>
    /// <param name="own">The points of that deployment.</param>
    public static IEnumerable<StudyFinding> ListWarnings(
        ResolvedScenario scenario, ImmutableArray<ObservedPoint> own, IReadOnlyList<ObservedStudy> studies)
    {
        var reported = own.SelectMany(FindMissedFaults).Select(fault => fault.Setting).ToHashSet();
        var missed =
            from study in studies
            let attacked = study.Points.Where(point => point.Faults.Any()).ToArray()
            from fault in attacked.SelectMany(FindMissedFaults).GroupBy(one => one.Setting)
            where fault.Count() == attacked.Length && !reported.Contains(fault.Key)
            group study.Name by fault.First() into affected
            select affected.Key.Describe(Phrases.JoinFirst(affected));
        return ReplacedValues.ListOfStudies(scenario, studies).Concat(missed);
    }

    private static IEnumerable<Inactive> FindInactive(ObservedPoint point, bool omitsIgnoredAttacks)
    {
        var protections = FindDroppedSettings(point).Concat(FindInactiveDefences(point));
        if (!point.Scheme.IgnoresAttacks)
        {
            return [.. FindMissedFaults(point), .. FindInactiveAttacks(point), .. protections];
        }

        return omitsIgnoredAttacks ? protections : [.. protections, .. FindIgnoredAttacks(point)];
    }

    private static IEnumerable<Inactive> FindMissedFaults(ObservedPoint point) =>
        from fault in point.Faults
        where point.IsMissedBy(fault)
        select FaultTimeline.ActsOnlyLater(point, fault)
            ? new Inactive($"fault {fault.Name}", LateFaultRemedy) { IsLate = true }
            : new Inactive($"fault {fault.Name}", FaultTimeline.ExplainMiss(point, fault));

    private static IEnumerable<Inactive> FindIgnoredAttacks(ObservedPoint point)
    {
        var hasAttacks = point.HasLabelAttack || point.HasUpdateAttack || point.HasTimedAttack
            || point.HasMalfunction || point.Attacks.MaliciousMecNodes > 0;
        var hasFaults = point.Settings.World.Faults.Faults.Any(fault => !fault.IsNothing);
        var ignored = (hasAttacks, hasFaults) switch
        {
            (true, true) => "attacks and faults",
            (true, false) => "attacks",
            (false, true) => "faults",
            _ => null,
        };
        return ignored is null ? [] : [new($"configured {ignored}", $"a baseline ignores {ignored}")];
    }

    private static IEnumerable<Inactive> FindDroppedSettings(ObservedPoint point)
    {
        if (point.LacksAskedNoise)
        {
            yield return new($"privacy noise ({point.AskedNoise})", ExplainMissingNoise(point));
        }

        // The settings of a baseline drop these keys, but its scenario keeps their values.
        var scenario = point.Run.Scenario;
        string[] dropped =
        [
            .. from one in DroppedByBaselines
               where point.Scheme.IsBaseline && scenario.IsSet(one.Key) && !scenario.HasDefault(one.Key)
               select one.Name,
        ];
        if (dropped.Length > 0)
        {
            yield return new(Phrases.Join(dropped), "a baseline only trains and averages");
        }

        if (point.Scheme == PooledData.Entry && scenario.IsSet(Flag.Traces.Key))
        {
            yield return new("devices' traces", "the data are at the server already");
        }
    }

    private static string ExplainMissingNoise(ObservedPoint point)
    {
        if (point.Scheme == SitesAlone.Entry)
        {
            return "a site shares nothing, so it needs none";
        }

        return point.Scheme == PooledData.Entry
            ? "only dp-sgd with a built-in model can make it private"
            : "no device trained an update";
    }

    private static IEnumerable<Inactive> FindInactiveAttacks(ObservedPoint point)
    {
        var attacks = point.Attacks;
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

        var check = point.Settings.Check;
        if (check != QualityCheck.None && point.Counts.All(run => run.Checks.Count == 0))
        {
            var hint = point.Settings.IsBuiltIn ? "" : " (a design of your own must call episode.Aggregate)";
            yield return new($"update check ({KeyChoice.Word(check.ToString())})", $"no update was validated{hint}");
        }

        var world = point.Settings.World;
        if (!point.Run.ReportsScores || world.HasOwnGlobalRule)
        {
            yield break;
        }

        if (world.Aggregation.Rule != DefaultRule && point.Counts.All(run => run.Aggregations == 0))
        {
            yield return new Inactive($"aggregation rule ({world.Aggregation.Rule})", "no update was aggregated");
        }

        if (world.HasOwnSiteRule && !point.CombinesAtSites)
        {
            yield return new Inactive("aggregation rule of your program", "the sites do not combine their updates");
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
    private sealed record Inactive(string Setting, string Cause)
    {
        /// <summary>True for a fault that acts in the long operation, but in none of the user's episodes.</summary>
        public bool IsLate { get; init; }

        public Caveat Describe(string place) => new(
            CaveatKind.InactiveSetting,
            IsLate
                ? $"The {Setting} begins after the last episode of {place}, so only the long operation has it; {Cause}."
                : $"The {Setting} never acted in {place}: {Cause}.");
    }
}
