using System.Text.Json;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>A trial training that tests a program that keeps state, in place of the self-check.</summary>
/// <remarks>On the request with the letter <c>Q</c>, the program trains on its own and answers in JSON.</remarks>
internal static class SessionTrial
{
    private const string Activity = "trial training";

    /// <summary>Runs the trial and returns a copy of the facts that includes the trial's results.</summary>
    /// <param name="process">A process that no run will use.</param>
    /// <exception cref="ProgramException">The trial fails, or the answer is malformed.</exception>
    public static ProgramFacts Run(ProgramProcess process, ProgramFacts facts)
    {
        process.Send('Q', Activity, bytes: []);
        var answer = process.ReceiveAnswer('Q', Activity);
        try
        {
            using var json = JsonDocument.Parse(answer);
            var root = json.RootElement;
            var examples = root.GetProperty("examples");
            var warnings = root.GetProperty("warnings").EnumerateArray();
            return facts with
            {
                LoadsOwnData = root.GetProperty("loadsOwnData").GetBoolean(),
                ExamplesOfOneDevice = examples.ValueKind == JsonValueKind.Null ? null : examples.GetInt32(),
                Rounds = root.GetProperty("rounds").GetInt32(),
                Warnings = [.. warnings.Select(warning => $"'{facts.Command}': {warning.GetString()}")],
            };
        }
        catch (Exception exception) when (
            exception is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            throw process.CreateFailure(Activity, $"its answer is not the expected JSON: {exception.Message}");
        }
    }

    /// <summary>Returns a warning for each setting of a scenario that does not fit the outcome of the trial.</summary>
    public static IEnumerable<string> FindMismatches(ResolvedScenario scenario, ProgramFacts facts)
    {
        if (!scenario.Trains)
        {
            yield break;
        }

        var world = scenario.Settings.World;
        var attacks = world.Attacks;
        if (facts.LoadsOwnData && attacks.MaliciousFraction > 0 && attacks.LabelAttack != LearningAttack.None.Name)
        {
            yield return $"'{facts.Command}' loads its own data, so the label attack ({attacks.LabelAttack}) does not "
                + "reach it; use attacks.update-attack, or train on task.samples and task.labels";
        }

        // The trial saw only one device, and devices differ in their amounts of data. Warn only if the numbers differ
        // by a factor of 2 or more, which suggests that learning.samples-per-device was not set.
        var samples = world.Learning.SamplesPerDevice;
        if (facts.ExamplesOfOneDevice is { } examples
            && Math.Max(examples, samples) >= 2L * Math.Min(examples, samples))
        {
            yield return $"'{facts.Command}': training time follows from learning.samples-per-device ({samples}), "
                + $"but a device of the app trains on {examples} examples";
        }

        if (facts.Rounds < scenario.Settings.Episodes)
        {
            yield return $"'{facts.Command}': the strategy continues beyond its num_rounds ({facts.Rounds}), because "
                + "episodes is larger; code after the last round never runs";
        }
    }
}
