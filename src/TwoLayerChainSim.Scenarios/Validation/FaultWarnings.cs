using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>
/// Warnings about injected faults that have no effect on a scheme, or that exceed its protocol's fault model.
/// </summary>
/// <remarks>
/// They are not part of the validation of a scenario, because only the command knows which schemes will run.
/// </remarks>
internal static class FaultWarnings
{
    /// <summary>Returns the warnings for all faults of a scenario.</summary>
    /// <param name="schemes">The names of the schemes that are run.</param>
    public static IEnumerable<ScenarioDiagnostic> Collect(ResolvedScenario scenario, IEnumerable<string> schemes)
    {
        // An ideal baseline runs without attacks by design, so it gets no warning.
        SchemeEntry[] attackedSchemes =
            [.. schemes.Distinct().Select(SchemeCatalog.Find).Where(scheme => !scheme.IgnoresAttacks)];
        foreach (var fault in scenario.Settings.Faults)
        {
            string[] unaffected =
            [
                .. attackedSchemes.Where(scheme => !HasEffect(scenario, fault.Spec, scheme))
                    .Select(scheme => scheme.Name),
            ];
            if (unaffected.Length > 0)
            {
                var schemeNames = string.Join(", ", unaffected);
                var victims = FaultKeys.Word(fault.Spec.On); // The group that the fault targets, such as "devices".
                yield return Warning(
                    fault,
                    $"'{fault.Spec.Name}' has no effect on {schemeNames}, where no such {victims} are in a committee");
            }

            // A protocol that tolerates only crashes cannot handle a fault that lies, that is, sends false messages.
            // A committee's Consensus is the scenario key that selects its protocol.
            var committees =
                attackedSchemes.SelectMany(scheme => scheme.Committees).DistinctBy(committee => committee.Consensus);
            foreach (var committee in committees)
            {
                var protocolKey = committee.Consensus;
                var protocol = ConsensusCatalog.Find(scenario[protocolKey].Value.Yaml);
                var affectsCommittee = fault.Spec.Layers.HasFlag(committee.Layer);
                if (affectsCommittee && fault.Spec.Kind.Lies && protocol.FaultModel == FaultModel.Crash)
                {
                    yield return Warning(
                        fault, $"'{fault.Spec.Name}' makes validators lie, and {protocolKey}: {protocol.Name} "
                            + "tolerates only crashes");
                }
            }
        }
    }

    private static ScenarioDiagnostic Warning(ScenarioFault fault, string problem) =>
        new(Severity.Warning, fault.GetOrigin("kind"), fault.Path, problem);

    /// <summary>Returns whether a scheme contains any node or link that a fault targets.</summary>
    private static bool HasEffect(ResolvedScenario scenario, FaultSpec fault, SchemeEntry scheme)
    {
        // These faults do not act through a committee, so they affect every scheme.
        if (fault.Kind.LastsEpisodes || fault.PartitionsSites || fault.PartitionsDevices)
        {
            return true;
        }

        // The population is the group from which the victims are drawn, such as all devices.
        // Every committee has validators and links, whereas only some consist of devices or of MEC nodes.
        var population = FaultRules.GetPopulation(fault.On);
        var isInEveryCommittee = population is FaultTarget.Validators or FaultTarget.Links;
        return scheme.Committees.Any(committee =>
            fault.Layers.HasFlag(committee.Layer)
            && (isInEveryCommittee || committee.Members.Contains(population))
            && !IsProofOfWork(protocolKey: committee.Consensus));

        // Proof of work runs no committee protocol, so the fault has nothing to act on.
        bool IsProofOfWork(string protocolKey) =>
            ConsensusCatalog.Find(scenario[protocolKey].Value.Yaml).Committee is null;
    }
}
