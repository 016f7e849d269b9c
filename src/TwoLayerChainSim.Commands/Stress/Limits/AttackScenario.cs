using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The scenario with which <c>run</c> repeats the attack that broke a design.</summary>
internal static class AttackScenario
{
    public static string GetPath(Limit limit)
    {
        var question = limit.Question;
        var kind = question.Attacks.All(attack => attack.IsOwn) ? "own-attack" : KeyChoice.Word($"{question.Kind}");
        return $"attacks/{question.Design}-{kind}.yaml";
    }

    public static void Write(ResultFolder folder, Limit limit)
    {
        var sample = limit.Break!;
        var attacked = limit.Question.Plan(sample.Trial).Scenario;
        var point = attacked.Changed(
        [
            new("name", sample.Attack.Name), new("replications", $"{sample.Runs[^1].Key.Replication + 1}"),
            .. NameDesign(attacked, limit.Question.Design),
        ]);
        var broken = string.Join(", ", sample.Broken.Select(run => run.Key.Replication));
        var headline = $"{sample.Attack.Definition.Meaning}.\n"
            + $"# Attackers: {sample.Trial.Count}. Broken replications, counted from 0: {broken}.\n"
            + "# For the runs without attackers, add --attackers 0 --compromised 0.";
        if (limit.Question.CountSimulatedSites(sample.Trial) is not null)
        {
            headline += "\n# The attack stays within local chains, so only their sites and one more are simulated.";
        }

        PortableScenario.WriteDeployment(folder, GetPath(limit), headline, point);
    }

    /// <remarks>A variant keeps only its name. The scenario has its keys, some of which the attack replaces.</remarks>
    private static ScenarioOverride[] NameDesign(ResolvedScenario attacked, string design)
    {
        if (attacked.Settings.Compare.Variants.FirstOrDefault(variant => variant.Id == design) is { IsOwn: true } own)
        {
            var named = Variant.ToValue([own with { Changes = [], Flags = [] }]);
            return [new(Flag.Designs.Key, AutoKeys.Word), new(Variant.Key, named.Yaml)];
        }

        return [new(Flag.Designs.Key, $"[{attacked.Settings.Scheme}]"), new(Variant.Key, "{}")];
    }
}
