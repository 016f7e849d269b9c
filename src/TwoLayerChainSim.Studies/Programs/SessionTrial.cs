using System.Text.Json;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>A trial training that tests a program that keeps state, in place of the self-check.</summary>
/// <remarks>On the request with the letter <c>Q</c>, the program trains on its own and answers in JSON.</remarks>
internal static class SessionTrial
{
    private const string Activity = "trial training";

    /// <summary>Runs the trial and returns a copy of the facts that includes the trial's results.</summary>
    /// <exception cref="ProgramException">The trial fails, or the answer is malformed.</exception>
    public static ProgramFacts Run(LearningProgram program, ProgramFacts facts)
    {
        var process = program.StartWorker();
        facts = program.RemoveOnFailure(process, _ => Run(process, facts));
        program.Remove(process);
        return facts;
    }

    private static ProgramFacts Run(ProgramProcess process, ProgramFacts facts)
    {
        process.Send('Q', Activity, bytes: []);
        return process.ReceiveJson('Q', Activity, root =>
        {
            var examples = root.GetProperty("examples");
            var warnings = root.GetProperty("warnings").EnumerateArray();
            return facts with
            {
                LoadsOwnData = root.GetProperty("loadsOwnData").GetBoolean(),
                ExamplesOfOneDevice = examples.ValueKind == JsonValueKind.Null ? null : examples.GetInt32(),
                Rounds = root.GetProperty("rounds").GetInt32(),
                Warnings = [.. warnings.Select(warning => $"'{facts.Command}': {warning.GetString()}")],
            };
        });
    }
}
