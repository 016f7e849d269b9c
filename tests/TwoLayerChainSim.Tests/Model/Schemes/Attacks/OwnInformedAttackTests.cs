using System.Reflection;
using System.Runtime.Loader;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A user's own attack with <see cref="LearningAttack.InformedUpdate"/>, run through whole schemes.</summary>
public class OwnInformedAttackTests
{
    [Fact]
    public void The_example_of_the_manual_reverses_the_honest_mean() =>
        CallInFreshSimulator(nameof(RegisterAndRun), "reversed-mean");

    [Fact]
    public void Stress_gives_it_a_search_of_its_own() => CallInFreshSimulator(nameof(RegisterAndPlan), "reversed-mean");

    private static void RegisterAndPlan(string name)
    {
        OwnEntries.Add(new LearningAttack(name, "Sends nothing", "docs") { InformedUpdate = _ => null });
        var scenario = QuestionResolver.Resolve(new Question().With(Flag.Designs, "flchain"), CommandTerms.Stress);

        var plan = new LimitPlan(scenario.Scenario!, design => design);

        var own = Assert.Single(plan.Questions, question => question.Parts.Length == 2).OwnPart!;
        var attacks = own.Plan(own.FirstTrial).Scenario.Settings.World.Attacks;
        Assert.Equal(("none", name, false), (attacks.LabelAttack, attacks.UpdateAttack, attacks.AsksProgram));
    }

    private void CallInFreshSimulator(string methodName, string name)
    {
        // Entries must be registered before a catalogue is first read, so the test needs its own copy of the simulator.
        var assembly = new FreshSimulator().LoadFromAssemblyName(GetType().Assembly.GetName());
        var method = assembly.GetType(GetType().FullName!)!
            .GetMethod(methodName, BindingFlags.NonPublic | BindingFlags.Static)!;

        method.CreateDelegate<Action<string>>().Invoke(name);
    }

    private static void RegisterAndRun(string name)
    {
        var calls = new List<AttackerKnowledge>();
        OwnEntries.Add(new LearningAttack(name, "Reverses the honest mean", "docs")
        {
            InformedUpdate = attacker =>
            {
                calls.Add(attacker.Knowledge);
                return [.. attacker.Knowledge.Mean.Select(value => (float)-value)];
            },
        });

        foreach (var scheme in (string[])["two-layer", "flchain"])
        {
            calls.Clear();

            var run = SchemeRuns.Run(
                scheme, SchemeRuns.Training, "episodes=1", "two-layer.quality-check=none", "attacks.label-attack=none",
                "attacks.malicious-fraction=0.25", $"attacks.update-attack={name}");

            // Each of the 3 attackers among 12 devices knows all updates of the task.
            Assert.Equal([(9, 3), (9, 3), (9, 3)], calls.Select(call => (call.Honest.Count, call.Accomplices.Count)));

            // The model moves by (9 - 3) / 12 of the honest mean.
            var known = calls[0];
            Assert.Contains(known.Mean, value => Math.Abs(value) > 1e-3);
            Assert.All(
                run.Model().Parameters!,
                (actual, i) => Assert.Equal(known.GlobalModel[i] + (known.Mean[i] / 2), actual, tolerance: 1e-6));
        }
    }

    /// <summary>A context that loads the project's assemblies again, with new static fields.</summary>
    private sealed class FreshSimulator : AssemblyLoadContext
    {
        protected override Assembly? Load(AssemblyName assemblyName) =>
            assemblyName.Name!.StartsWith("TwoLayerChainSim", StringComparison.Ordinal)
                ? LoadFromAssemblyPath(Path.Combine(AppContext.BaseDirectory, $"{assemblyName.Name}.dll"))
                : null;
    }
}
