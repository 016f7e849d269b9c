using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Run.Answer;

/// <summary>The sentences of <c>run</c> on whom reputations keep out, and from when.</summary>
/// <remarks>A count that differs between the replications is given as a range.</remarks>
internal sealed class ExclusionText(ObservedPoint point)
{
    private readonly ExclusionReport[] _runs =
        [.. point.Counts.Where(run => run.MaliciousDevices > 0).Select(run => run.Exclusion).OfType<ExclusionReport>()];

    private bool IsCounted => _runs.Length > 0 && _runs.Length == point.Counts.Length;

    /// <summary>The keys of the thresholds that can keep a device out, with their values.</summary>
    private (string Key, string Value)[] Thresholds =>
    [
        .. from key in IncentiveAxes.ListActiveThresholds(point.Run.Scenario)
           where IsCounted
           select (key, point.Run.Scenario[key].Value.Text),
    ];

    /// <summary>Returns the sentences; empty without attackers, or if nobody would expect reputations.</summary>
    public string Describe()
    {
        if (!IsCounted)
        {
            var hasContract = IncentiveCatalog.HasContract(point.Settings.Incentive)
                && point.Counts.Any(run => run is { MaliciousDevices: > 0, Pay.Hired: > 0 });
            return hasContract && !point.Scheme.KeepsReputations
                ? $"{point.Label} has no reputations, so the contract keeps no attacker out."
                : string.Empty;
        }

        GroupExclusion[] attackers = [.. _runs.Select(run => run.Attackers)];
        GroupExclusion[] honest = [.. _runs.Select(run => run.Honest)];
        var attacker = point.Attacks.SybilIdentities > 1 ? "sybil" : "attacker";
        var scope = _runs.Length > 1 ? ", in each run" : "";
        var atEnd = $"Reputations keep out {DescribeGroup(attackers, attacker)}, and "
            + $"{DescribeGroup(honest, "honest device")}{scope}.";
        if (attackers.Any(run => run.Idle > 0))
        {
            var idle = attackers.All(run => run.KeptOut + run.Idle == run.Devices)
                ? $"All other {attacker}s"
                : Phrases.Count(attackers.Select(run => run.Idle), $"more {attacker}");
            atEnd += $" {idle} never trained.";
        }

        if (_runs.Any(run => run.Renamed > 0))
        {
            atEnd += $" {Phrases.Count(_runs.Select(run => run.Renamed), attacker)} came back under a new identity.";
        }

        string[] returned = [.. CountReturned(attackers, attacker), .. CountReturned(honest, "honest device")];
        return returned.Length == 0 ? atEnd : $"{atEnd} Out only for a while: {Phrases.Join(returned)}.";
    }

    /// <summary>Names the settings with which reputations keep nobody out; empty if they are in use.</summary>
    public string DescribeSwitch() => Thresholds.Length == 0
        ? string.Empty
        : $"{point.Label} selects by reputation even without an incentive; turn that off with "
            + $"{string.Join(' ', Thresholds.Select(one => $"--set {one.Key}=0"))}.";

    /// <summary>Offers the comparison without reputations, if the user chose attackers or an incentive.</summary>
    public IEnumerable<FollowUp> ListFollowUps()
    {
        string Join(Func<(string Key, string Value), string> select) => string.Join('+', Thresholds.Select(select));
        var scenario = point.Run.Scenario;
        if (Thresholds.Length > 0 && (scenario.IsChosen(Flag.Attackers.Key) || scenario.IsChosen("incentive")))
        {
            var axis = $"{Join(one => one.Key)}={Join(one => one.Value)},{Join(_ => "0")}";
            yield return FollowUp.CreateSweep(scenario, "with and without reputations", axis);
        }
    }

    private static string DescribeGroup(GroupExclusion[] runs, string noun)
    {
        var all = Phrases.Count(runs.Select(run => run.Devices), noun);
        var count = $"{Phrases.FormatRange(runs.Select(run => (double)run.KeptOut))} of {all}";
        if (runs.Select(run => run.Since).Aggregate(Extremes.Join) is not { } since)
        {
            return count;
        }

        return since.Low == since.High
            ? $"{count} from episode {since.Low} on"
            : $"{count} (the first from episode {since.Low} on, the last from {since.High})";
    }

    private static IEnumerable<string> CountReturned(GroupExclusion[] runs, string noun) =>
        runs.Any(run => run.Returned > 0) ? [Phrases.Count(runs.Select(run => run.Returned), noun)] : [];
}
