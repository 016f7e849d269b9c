using TwoLayerChainSim.Experiments.Scenario.Keys;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>
/// Warnings about injected faults that have no effect on a scheme, or that exceed its protocol's fault model.
/// </summary>
/// <remarks>These are separate from the scenario's rules, because the command decides which schemes run.</remarks>
internal static class FaultWarnings
{
    /// <summary>Returns the warnings for all faults of a scenario.</summary>
    /// <param name="schemes">The names of the schemes that are run.</param>
    public static IEnumerable<ScenarioDiagnostic> Collect(ResolvedScenario scenario, IEnumerable<string> schemes)
    {
        SchemeEntry[] run = [.. schemes.Distinct().Select(SchemeCatalog.Find).Where(scheme => !scheme.IgnoresAttacks)];
        foreach (var fault in scenario.Settings.Faults)
        {
            string[] unaffected =
                [.. run.Where(scheme => !HasEffect(scenario, fault.Spec, scheme)).Select(scheme => scheme.Name)];
            if (unaffected.Length > 0)
            {
                yield return Warning(
                    fault, $"'{fault.Spec.Name}' has no effect on {string.Join(", ", unaffected)}, where no such "
                        + $"{FaultKeys.Word(fault.Spec.On)} are in a committee");
            }

            foreach (var committee in run.SelectMany(scheme => scheme.Committees)
                .DistinctBy(committee => committee.Consensus))
            {
                var protocol = ConsensusCatalog.Find(scenario[committee.Consensus].Value.Yaml);
                if (fault.Spec.Layers.HasFlag(committee.Layer) && fault.Spec.Kind.Lies
                    && protocol.FaultModel == FaultModel.Crash)
                {
                    yield return Warning(
                        fault, $"'{fault.Spec.Name}' makes validators lie, and {committee.Consensus}: {protocol.Name} "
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
        if (fault.Kind.LastsEpisodes)
        {
            return true;
        }

        var population = FaultRules.GetPopulation(fault.On);
        var isInEveryCommittee = population is FaultTarget.Validators or FaultTarget.Links;
        return scheme.Committees.Any(committee =>
            fault.Layers.HasFlag(committee.Layer)
            && (isInEveryCommittee || committee.Members.Contains(population))
            && ConsensusCatalog.Find(scenario[committee.Consensus].Value.Yaml).Committee is not null);
    }
}
