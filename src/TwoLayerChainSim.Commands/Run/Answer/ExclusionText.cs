using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.Episodes.Tallies;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The sentences of <c>run</c> on whom reputations keep out, and from when.</summary>
/// <remarks>A count that differs between the replications is given as a range.</remarks>
internal sealed class ExclusionText(ObservedPoint point)
{
    public const string Heading = "Shut out";

    private readonly ExclusionReport[] _runs =
        [.. point.Counts.Where(run => run.MaliciousDevices > 0).Select(run => run.Exclusion).OfType<ExclusionReport>()];

    public bool IsCounted => _runs.Length > 0 && _runs.Length == point.Counts.Length;

    private string Attacker => point.Attacks.SybilIdentities > 1 ? "sybil" : "attacker";

    /// <summary>The keys of the thresholds that can keep a device out, with their values.</summary>
    private (string Key, string Value)[] Thresholds =>
    [
        .. from key in IncentiveAxes.ListActiveThresholds(point.Run.Scenario)
           where IsCounted
           select (key, point.Run.Scenario[key].Value.Text),
    ];

    /// <summary>Returns "3 of 8", with a range for a count that differs between the runs.</summary>
    public static string FormatCounts((int ShutOut, int Devices)[] runs) =>
        $"{Phrases.FormatRange(runs.Select(run => (double)run.ShutOut))} of "
        + Phrases.FormatRange(runs.Select(run => (double)run.Devices));

    /// <summary>Returns one sentence that holds for every run; empty if nobody would expect reputations.</summary>
    public string Summarise()
    {
        if (!IsCounted)
        {
            var hasContract = IncentiveCatalog.HasContract(point.Settings.Incentive)
                && point.Counts.Any(run => run is { MaliciousDevices: > 0, Pay.Hired: > 0 });
            return hasContract && !point.Scheme.KeepsReputations
                ? $"{point.Label} has no reputations, so the contract keeps no attacker out."
                : string.Empty;
        }

        if (_runs.Any(run => run.Renamed > 0))
        {
            return $"{Phrases.Count(_runs.Select(run => run.Renamed), Attacker)} came back under a new identity.";
        }

        var attackers = List(isMalicious: true);
        var honest = _runs.Any(run => run.Honest.KeptOut > 0)
            ? Phrases.Count(_runs.Select(run => run.Honest.KeptOut), "honest device")
            : null;
        if (attackers.All(run => run.KeptOut == 0))
        {
            var subject = $"No {Attacker} is shut out";
            return honest is null ? $"{subject}." : $"{subject}, but reputations shut out {honest}.";
        }

        var harm = honest is null ? string.Empty : $", but also {honest}";
        return attackers.All(run => run.KeptOut == run.Devices)
            ? $"All {Attacker}s are shut out by episode {FindSince(attackers)!.Value.High}{harm}."
            : $"Reputations shut out {Count(attackers, Attacker)}{harm}.";
    }

    /// <summary>Lists the columns of a table whose rows say whether their devices are malicious.</summary>
    public Column<bool>[] ListColumns() =>
    [
        new(Heading, isMalicious => FormatCounts([.. List(isMalicious).Select(run => (run.KeptOut, run.Devices))])),
        new("From episode", isMalicious => FormatSince(List(isMalicious)) ?? CurveTable.Missing),
    ];

    /// <summary>Returns the details; empty without attackers, or if nobody would expect reputations.</summary>
    public string Describe()
    {
        if (!IsCounted)
        {
            return Summarise();
        }

        var (attackers, honest) = (List(isMalicious: true), List(isMalicious: false));
        var atEnd = $"Reputations keep out {Count(attackers, Attacker)}, and {Count(honest, "honest device")}."
            + DescribeStart(attackers, Attacker) + DescribeStart(honest, "honest device");
        if (attackers.Any(run => run.Idle > 0))
        {
            var idle = attackers.All(run => run.KeptOut + run.Idle == run.Devices)
                ? $"All other {Attacker}s"
                : Phrases.Count(attackers.Select(run => run.Idle), $"more {Attacker}");
            atEnd += $" {idle} never trained.";
        }

        if (_runs.Any(run => run.Renamed > 0))
        {
            atEnd += $" {Summarise()}";
        }

        string[] returned = [.. CountReturned(attackers, Attacker), .. CountReturned(honest, "honest device")];
        return returned.Length == 0 ? atEnd : $"{atEnd} Out only for a while: {Phrases.Join(returned)}.";
    }

    /// <summary>Names the settings with which reputations keep nobody out; empty if they are in use.</summary>
    public string DescribeSwitch()
    {
        var changes = Thresholds.Select(threshold => KeyAdvice.Format(threshold.Key, 0, point.Run.Scenario));
        return Thresholds.Length == 0
            ? string.Empty
            : $"{point.Label} selects by reputation even without an incentive; turn that off with "
                + $"{string.Join(' ', changes)}.";
    }

    /// <summary>Offers the comparison without reputations, if the user chose attackers or an incentive.</summary>
    public IEnumerable<FollowUp> ListFollowUps()
    {
        string Join(Func<(string Key, string Value), string> select) => string.Join('+', Thresholds.Select(select));
        var scenario = point.Run.Scenario;
        if (Thresholds.Length > 0 && (scenario.IsSet(Flag.Attackers.Key) || scenario.IsSet("incentive")))
        {
            var axis = $"{Join(one => one.Key)}={Join(one => one.Value)},{Join(_ => "0")}";
            yield return FollowUp.CreateSweep(scenario, "with and without reputations", axis);
        }
    }

    private static string Count(GroupExclusion[] runs, string noun) =>
        $"{Phrases.FormatRange(runs.Select(run => (double)run.KeptOut))} of "
        + Phrases.Count(runs.Select(run => run.Devices), noun);

    private static Extremes? FindSince(GroupExclusion[] runs) => runs.Select(run => run.Since).Aggregate(Extremes.Join);

    private static string? FormatSince(GroupExclusion[] runs) =>
        FindSince(runs) is { } since ? Phrases.FormatRange([since.Low, since.High]) : null;

    private static string DescribeStart(GroupExclusion[] runs, string noun) =>
        FormatSince(runs) is { } episodes ? $" The exclusions of {noun}s begin in episode {episodes}." : string.Empty;

    private GroupExclusion[] List(bool isMalicious) =>
        [.. _runs.Select(run => isMalicious ? run.Attackers : run.Honest)];

    private static IEnumerable<string> CountReturned(GroupExclusion[] runs, string noun) =>
        runs.Any(run => run.Returned > 0) ? [Phrases.Count(runs.Select(run => run.Returned), noun)] : [];
}
