using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>
/// The notice that names a scenario's learning programs before they start: running a scenario runs its author's code.
/// </summary>
internal static class ProgramNotice
{
    /// <summary>Writes a line to standard error for each program that is about to start.</summary>
    public static void Write(params IEnumerable<ResolvedScenario> scenarios)
    {
        foreach (var program in Describe(scenarios))
        {
            Console.Error.WriteLine($"note: starts {program}");
        }
    }

    /// <summary>Returns the command, the folder and the place in the scenario of each distinct program.</summary>
    public static IEnumerable<string> Describe(IEnumerable<ResolvedScenario> scenarios)
    {
        var withProgram = scenarios.Where(scenario => !scenario.Settings.World.Learning.Program.IsNone);
        var described = new HashSet<ProgramCommand>();
        foreach (var scenario in withProgram.DistinctBy(scenario => scenario.Settings.World.Learning.Program))
        {
            var command = ProgramLocator.Locate(scenario);
            var origin = scenario[ProgramRecord.ProgramKey].Origin;
            if (described.Add(command))
            {
                yield return $"'{command}' in {command.Folder} ({origin}: {ProgramRecord.ProgramKey})";
            }
        }
    }
}
