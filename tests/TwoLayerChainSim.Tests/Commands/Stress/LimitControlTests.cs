using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The control of the search for limits: attackers whose attack has no strength break no model.</summary>
[Trait("Category", "Soak")]
public class LimitControlTests
{
    private static readonly string[] Designs = ["two-layer-robust", "flchain", "flchain-robust", "two-layer"];

    /// <summary>TLC_DEPLOYMENTS=20 checks more deployments.</summary>
    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(1, int.Parse(Environment.GetEnvironmentVariable("TLC_DEPLOYMENTS") ?? "6"))];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Category", "LongSearch")]
    public void Attacks_without_strength_break_no_model(int seed)
    {
        var (runs, text) = LimitRuns.Draw(seed, Designs[seed % Designs.Length]);
        var question = runs.Plan.Questions.Single(one => one.Kind == LimitKind.DevicesModel);
        question = question with { Attacks = [.. question.Attacks.Select(Disarm)] };

        var limit = runs.Search(question);

        Assert.False(limit.IsUnknown, text);
        Assert.Contains(limit.Samples, sample => sample.Trial.IsLong && sample.Trial.Count == limit.MostTried);
        Assert.Empty(limit.Samples.Where(sample => sample.Broken is [_, ..])
            .Select(sample => $"{text} {sample.Trial.Count} x {sample.Attack.Name}: {sample.Typical.Outcome}"));
    }

    /// <remarks>Further identities and samples change the weights of the data, which is an attack too.</remarks>
    private static LimitAttack Disarm(LimitAttack attack)
    {
        string[] harmless =
        [
            "attacks.update-strength=0", "attacks.backdoor-share=0", "attacks.sybil-identities=1",
            "attacks.overstated-samples=1",
            attack.Definition.PlantsBackdoor ? AttackSuite.PlantBackdoor : $"{AttackSuite.LabelKey}=none",
        ];
        var definition = attack.Definition with { Settings = [.. attack.Definition.Settings, .. harmless] };
        return attack with { Definition = definition };
    }
}
