using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Sources;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>
/// The notice that names the external training programs of scenarios before they start. The user should know about
/// them, because running such a scenario executes code that the scenario's author chose.
/// </summary>
internal static class ProgramNotice
{
    /// <summary>Writes a line to standard error for each program that is about to start.</summary>
    public static void Write(params IEnumerable<ResolvedScenario> scenarios)
    {
        foreach (var program in Describe(scenarios))
        {
            Log.Note($"starts {program}");
        }
    }

    /// <summary>
    /// Describes each distinct program: its command line, its working folder, and where the key that names it was set.
    /// </summary>
    public static IEnumerable<string> Describe(IEnumerable<ResolvedScenario> scenarios)
    {
        var withProgram = scenarios.Where(scenario => !scenario.Settings.World.Learning.Program.IsNone);
        var described = new HashSet<ProgramCommand>();
        foreach (var scenario in withProgram.DistinctBy(scenario => scenario.Settings.World.Learning.Program))
        {
            // Different settings can resolve to the same command and folder, so DistinctBy does not remove all
            // duplicates. The set "described" removes the rest.
            var command = ProgramLocator.Locate(scenario);
            var origin = scenario[ProgramRecord.ProgramKey].Origin;
            if (described.Add(command))
            {
                yield return $"'{command}' in {command.Folder} ({origin}: {ProgramRecord.ProgramKey})";
            }
        }
    }
}
