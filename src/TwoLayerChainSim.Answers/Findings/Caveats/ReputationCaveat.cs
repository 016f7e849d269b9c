using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Model.Schemes.Episodes.Tallies;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The statements that reputations kept honest devices out, or let attackers back in.</summary>
/// <remarks>Devices leave and return all the time in a long run, so its last episode alone would hide both.</remarks>
internal static class ReputationCaveat
{
    /// <summary>The percentage of the honest devices that must be out of one episode for a warning.</summary>
    private const double WarningPercentage = 10;

    /// <summary>The characters that the names of two designs may take.</summary>
    private const int MaxNamesLength = 50;

    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points)
    {
        // A check that rejects most honest updates has a graver caveat, which names the cause.
        ObservedPoint[] excluding =
            [.. points.Where(point => FindPeak(point) >= WarningPercentage && !RejectionCaveat.AppliesTo(point))];
        var (honest, attackers) = (DescribeHonest(excluding, points), DescribeAttackers(points));

        // The caveats on safety name the cause of forged verdicts, so they go first.
        var isForged = attackers.Length == 0 && excluding.All(MayHaveForgedVerdicts);
        var kind = isForged ? CaveatKind.ForgedReputations : CaveatKind.Reputations;

        // A crowded answer shows only one caveat.
        var joined = $"{honest} {attackers}".Trim();
        return Caveat.From(kind, joined.Length <= Caveat.MaxLength ? [joined] : [honest, attackers]);
    }

    private static bool MayHaveForgedVerdicts(ObservedPoint point) =>
        point.Attacks.MaliciousMecNodes > 0
        || point.MalfunctioningNodes > 0
        || point.Counts.SelectMany(run => run.Votes ?? []).Any(votes => votes.Captured > 0);

    private static string DescribeHonest(ObservedPoint[] affected, ImmutableArray<ObservedPoint> points)
    {
        if (affected.Length == 0)
        {
            return string.Empty;
        }

        var atEnd = affected.SelectMany(ListRuns).Select(run => ToPercentage(run.Honest.KeptOut, run));
        var text = $"Reputations kept out up to {affected.Max(FindPeak):0} % of the honest devices"
            + $"{Locate(affected, points)}, and {Phrases.FormatRange(atEnd, format: "0")} % at the end.";
        var advised = $"{text} {SuggestSwitch(affected)}".TrimEnd();
        return advised.Length <= Caveat.MaxLength ? advised : text;
    }

    /// <summary>Names the options that admit all devices; empty if they would admit attackers too.</summary>
    private static string SuggestSwitch(ObservedPoint[] affected)
    {
        string[] keys =
            [.. affected.SelectMany(point => IncentiveAxes.ListActiveThresholds(point.Run.Scenario)).Distinct()];
        if (keys.Length == 0 || affected.SelectMany(ListRuns).Any(run => run.Attackers.Devices > 0))
        {
            return string.Empty;
        }

        var changes = keys.Select(key => KeyAdvice.Format(key, 0, affected.Select(point => point.Run.Scenario)));
        return $"To admit all, use {string.Join(' ', changes)}.";
    }

    private static string DescribeAttackers(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] affected = [.. points.Where(point => ListRuns(point).Any(run => run.Readmission is not null))];
        if (affected.Length == 0)
        {
            return string.Empty;
        }

        Readmission?[] runs = [.. affected.SelectMany(ListRuns).Select(run => run.Readmission)];
        static string Count(IEnumerable<int> counts, string noun) =>
            counts.Contains(0) ? $"up to {Phrases.Count([counts.Max()], noun)}" : Phrases.Count(counts, noun);

        var attackers = Count(runs.Select(run => run?.Attackers ?? 0), "excluded attacker");
        var updates = Count(runs.Select(run => run?.Updates ?? 0), "update");
        return $"From episode {runs.Min(run => run?.FirstEpisode)} on, {attackers} came back"
            + $"{Locate(affected, points)} and got {updates} into the model.";
    }

    /// <summary>Returns a phrase such as " in Two-layer"; empty if all points are affected.</summary>
    private static string Locate(ObservedPoint[] affected, ImmutableArray<ObservedPoint> all)
    {
        if (affected.Length == all.Length)
        {
            return string.Empty;
        }

        string[] designs =
            [.. affected.GroupBy(point => point.Label).Select(design => PlaceText.NameDesign([.. design], all))];
        var names = Phrases.JoinFirst(designs, limit: 2);
        return $" in {(names.Length <= MaxNamesLength ? names : Phrases.JoinFirst(designs, limit: 1))}";
    }

    /// <summary>Returns the highest percentage of honest devices that were out of an episode of any run.</summary>
    private static double FindPeak(ObservedPoint point) =>
        ListRuns(point).Select(run => ToPercentage(run.MostHonestOut, run)).DefaultIfEmpty().Max();

    private static double ToPercentage(int honest, ExclusionReport run) =>
        100.0 * honest / Math.Max(1, run.Honest.Devices);

    private static IEnumerable<ExclusionReport> ListRuns(ObservedPoint point) =>
        point.Counts.Select(run => run.Exclusion).OfType<ExclusionReport>();
}
