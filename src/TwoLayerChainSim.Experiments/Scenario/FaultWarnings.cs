using TwoLayerChainSim.Experiments.Scenario.Keys;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>Where faults mean nothing, or too much, in the schemes that are run: which these are depends on the verb.</summary>
internal static class FaultWarnings
{
    /// <param name="schemes">The names of the schemes that are run.</param>
    public static IEnumerable<ScenarioDiagnostic> Of(ResolvedScenario scenario, IEnumerable<string> schemes)
    {
        SchemeEntry[] run = [.. schemes.Distinct().Select(SchemeCatalog.Find).Where(scheme => !scheme.IgnoresAttacks)];
        foreach (var fault in scenario.Settings.Faults)
        {
            string[] untouched = [.. run.Where(scheme => !Acts(scenario, fault.Spec, scheme)).Select(scheme => scheme.Name)];
            if (untouched.Length > 0)
            {
                yield return Warning(fault, $"'{fault.Spec.Name}' has no effect on {string.Join(", ", untouched)}, where no such "
                    + $"{FaultKeys.Word(fault.Spec.On)} are in a committee");
            }

            foreach (var committee in run.SelectMany(scheme => scheme.Committees).DistinctBy(committee => committee.Consensus))
            {
                var protocol = ConsensusCatalog.Find(scenario[committee.Consensus].Value.Yaml);
                if (fault.Spec.Layers.HasFlag(committee.Layer) && fault.Spec.Kind.Lies && protocol.FaultModel == FaultModel.Crash)
                {
                    yield return Warning(fault, $"'{fault.Spec.Name}' makes validators lie, and {committee.Consensus}: {protocol.Name} "
                        + "tolerates only crashes");
                }
            }
        }
    }

    private static ScenarioDiagnostic Warning(ScenarioFault fault, string problem) =>
        new(Severity.Warning, fault.PlaceOf("kind"), fault.Path, problem);

    /// <summary>True when a scheme has what a fault hits.</summary>
    private static bool Acts(ResolvedScenario scenario, FaultSpec fault, SchemeEntry scheme) =>
        fault.Kind.LastsEpisodes
        || scheme.Committees.Any(committee =>
            fault.Layers.HasFlag(committee.Layer)
            && (FaultRules.Among(fault.On) is FaultTarget.Validators or FaultTarget.Links
                || committee.Members.Contains(FaultRules.Among(fault.On)))
            && ConsensusCatalog.Find(scenario[committee.Consensus].Value.Yaml).Committee is not null);
}
