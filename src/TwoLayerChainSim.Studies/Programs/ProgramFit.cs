using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Scenarios.Files.Images;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Programs.Sources;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>The fit between a scenario and its program: defaults that follow from the program, and conflicts.</summary>
internal static class ProgramFit
{
    public const string RulePlaceKey = "aggregation.program-rule";

    private const string ProgramKey = ProgramRecord.ProgramKey;
    private const string RuleKey = "aggregation.rule";
    private const string DataKey = "learning.data";
    private const string PartitionKey = "learning.partition";

    /// <summary>Adapts the keys that the user left unset to a program's own data and attack.</summary>
    public static ResolvedScenario AdaptDefaults(ResolvedScenario scenario, ProgramFacts facts)
    {
        List<ScenarioOverride> changes = [];
        if (facts.Data is { Owners.IsEmpty: false } && !scenario.IsSet(PartitionKey))
        {
            changes.Add(new(PartitionKey, "natural"));
        }

        if (facts.Attacks && !scenario.IsSet(AttackSuite.UpdateKey))
        {
            changes.Add(new(AttackSuite.UpdateKey, InformedAttacks.OfProgram.Name, ProgramKey));
        }

        var chosen = changes.Select(change => change with { Overlay = Overlay.Chosen });
        return changes.Count == 0 ? scenario : scenario.Changed(chosen);
    }

    /// <summary>Checks that the scenario agrees with the program on aggregation and the source of the data.</summary>
    public static void Validate(ResolvedScenario scenario, ProgramFacts facts)
    {
        ValidateAggregation(scenario, facts);
        if (scenario.Settings.World.Learning.Table is not null && !facts.HasOnlyRules)
        {
            throw CreateError(
                scenario, DataFiles.LabelKey, $"only the built-in model learns a table, not '{facts.Command}'",
                allowed: $"none; {ImageLimits.ProgramAdvice}");
        }

        if (scenario.Settings.IsBaseline && facts.KeepsState)
        {
            throw CreateError(
                scenario, DesignNames.Key, $"'{facts.Command}' keeps one federation, so it has no baselines",
                allowed: "a design other than local and pooled");
        }

        var expectsOwnData = scenario.Settings.World.Learning.Data == ImageOrigin.Program;
        if (expectsOwnData && facts.Data is null)
        {
            var problem = $"found program, but '{facts.Command}' has no data of its own";
            throw CreateError(scenario, DataKey, problem, allowed: "generated, idx");
        }

        if (!expectsOwnData && facts.Data is not null)
        {
            throw CreateError(scenario, DataKey, $"'{facts.Command}' has data of its own", allowed: "program");
        }
    }

    /// <summary>Checks that a scenario which asks for a program's attack has one, as far as that is known.</summary>
    public static void ValidateAttack(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var hasNone = world.Learning.Program.IsNone || world.Learning.ProgramFacts is { Attacks: false };
        if (world.Attacks.AsksProgram && hasNone)
        {
            throw CreateError(
                scenario, AttackSuite.UpdateKey, $"found program, but {ProgramKey} has no attack",
                allowed: "another attack, or a program that calls serve(attack=...); see new --from my-attack");
        }
    }

    private static void ValidateAggregation(ResolvedScenario scenario, ProgramFacts facts)
    {
        var options = scenario.Settings.World.Aggregation;
        var rule = scenario[RuleKey];
        var replacesMedians = facts.AggregatesAtSites && options.HasTwoMedians;
        if (facts.Aggregates && options.ProgramRule == ProgramRulePlace.Auto && !replacesMedians
            && rule.Value.Text != rule.Key.Default)
        {
            throw CreateError(
                scenario, RuleKey, $"found {rule.Value.Yaml}, but {ProgramKey} aggregates too",
                allowed: $"{rule.Key.Default}, or a program without aggregate; to replace {rule.Value.Yaml}, "
                    + $"set {RulePlaceKey}=over-sites");
        }

        var obstacle = options.ProgramRule switch
        {
            ProgramRulePlace.Auto => null,
            ProgramRulePlace.None => facts.KeepsState ? "keeps one federation, and so must aggregate" : null,
            _ when !facts.Aggregates => "has no aggregation rule",
            ProgramRulePlace.OverSites => null,
            _ => facts.AggregatesAtSites ? null : "can only compute the global model",
        };
        if (obstacle is not null)
        {
            var problem = $"found {scenario[RulePlaceKey].Value.Yaml}, but '{facts.Command}' {obstacle}";
            throw CreateError(
                scenario, RulePlaceKey, problem,
                allowed: facts.Aggregates ? "auto, over-sites" : "auto, or a program that calls serve(aggregate=...)");
        }
    }

    /// <summary>Creates an error about a key. If the key was not written, the error points to the program.</summary>
    private static InputException CreateError(ResolvedScenario scenario, string key, string problem, string allowed)
    {
        var origin = scenario.FindOrigin([key, ProgramKey]);
        return new InputException([new ScenarioDiagnostic(Severity.Error, origin, key, problem, allowed)]);
    }
}
