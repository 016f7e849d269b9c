using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>
/// The validation of the list <c>faults</c> against the rest of a scenario: the nodes and episodes that a fault names
/// must exist.
/// </summary>
/// <param name="failed">The keys whose values are invalid. Checks that depend on them are skipped.</param>
internal sealed class FaultRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    /// <summary>
    /// Reports faults that name nodes that do not exist, and warns of faults that begin after the last episode.
    /// </summary>
    public override void Check()
    {
        foreach (var fault in Settings.Faults)
        {
            // The shards matter because they determine how many cells, and so how many devices, take part.
            if (!HaveFailed("network.mec-nodes", "network.devices-per-mec", "gmuc.shards", "gmuc.shard-mec-nodes"))
            {
                CheckCandidates(fault);
            }

            CheckEpisodes(fault);
        }
    }

    /// <summary>Checks the count and the node numbers of a fault against the nodes that could be its victims.</summary>
    private void CheckCandidates(ScenarioFault fault)
    {
        var (candidates, population) = CountCandidates(fault.Spec.On);
        var selection = fault.Spec.Select;

        if (selection.Count > candidates)
        {
            Diagnostics.Error(
                fault.GetOrigin("count"), $"{fault.Path}.count",
                FormattableString.Invariant($"found {selection.Count} of {candidates} {population}"),
                FormattableString.Invariant($"a whole number from 0 to {candidates}"));
        }

        var ends = fault.Spec.Between.Where(NodeNames.IsNumber);
        CheckNumbers(fault, "nodes", selection.Nodes, fault.Spec.On);
        CheckNumbers(
            fault, "between", ends.Select(end => int.Parse(end, CultureInfo.InvariantCulture)), FaultTarget.MecNodes);
    }

    private void CheckNumbers(ScenarioFault fault, string field, IEnumerable<int> numbers, FaultTarget target)
    {
        var (candidates, population) = CountCandidates(target);
        foreach (var node in numbers.Where(node => node >= candidates))
        {
            var mayBeId = target == FaultTarget.MecNodes && Settings.World.BackboneFile is not null;
            var hint = mayBeId ? $", or a name; write 'node {node}' for the file's id {node}" : "";
            Diagnostics.Error(
                fault.GetOrigin(field), $"{fault.Path}.{field}",
                FormattableString.Invariant($"found {node}, which does not exist"),
                FormattableString.Invariant($"0 to {candidates - 1} ({population}){hint}"));
        }
    }

    /// <summary>
    /// Returns the number of nodes that a fault could hit, and their name for messages. Validators are the members of a
    /// committee, so their number is the size of the largest committee of any scheme.
    /// </summary>
    /// <param name="target">The group from which the fault's victims are chosen.</param>
    private (int Count, string Population) CountCandidates(FaultTarget target)
    {
        var world = Settings.World;
        var devices = world.DeviceCount;

        // A committee consists of MEC nodes, of one cell's devices and their MEC node, or of all devices.
        var largestCommittee = Math.Max(Math.Max(world.MecNodes, world.DevicesPerMec + 1), devices);
        return GetPopulation(target) switch
        {
            FaultTarget.MecNodes => (world.MecNodes, "MEC nodes"),
            FaultTarget.Devices => (devices, "devices"),
            FaultTarget.Validators => (largestCommittee, "members of the largest committee"),
            _ => (int.MaxValue, "links"), // Links are not counted here, so any number passes.
        };
    }

    private void CheckEpisodes(ScenarioFault fault)
    {
        // The command compare measures delays in runs with their own number of episodes.
        var episodes = Math.Max(Settings.Episodes, Settings.Compare.DelayEpisodes);

        // A load adds episodes, so only the answer can say that a fault came too late.
        if (fault.Spec.FirstEpisode > episodes && Settings.World.Transactions.Total == 0)
        {
            Warn(
                $"{fault.Path}.from-episode", FormattableString.Invariant(
                    $"'{fault.Spec.Name}' begins after the last episode, {episodes}"),
                fault.GetOrigin("from-episode"));
        }
    }

    /// <summary>
    /// Returns the population to which a fault's target belongs. For example, malicious devices belong to the devices,
    /// and leaders to the validators.
    /// </summary>
    internal static FaultTarget GetPopulation(FaultTarget target) => target switch
    {
        FaultTarget.MaliciousDevices => FaultTarget.Devices,
        FaultTarget.MalfunctioningMecNodes => FaultTarget.MecNodes,
        FaultTarget.BestReputed or FaultTarget.Leaders => FaultTarget.Validators,
        _ => target,
    };
}
