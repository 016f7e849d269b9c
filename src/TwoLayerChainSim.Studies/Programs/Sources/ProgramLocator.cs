using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Programs.Sources;

/// <summary>A search for the folder in which a scenario's learning program runs.</summary>
/// <remarks>
/// A program normally runs in the folder of its scenario file. The config.yaml in a result folder is an exception: it
/// is stored apart from the program and holds only the program's hash, not its path. The program is then looked for in
/// the folders above the result, and in and below the current folder. <c>learning.program-directory</c> replaces
/// the search.
/// </remarks>
internal static class ProgramLocator
{
    /// <summary>Every result folder holds one of these files.</summary>
    private static readonly string[] ResultMarkers = [Manifest.FileName, ReplicationJournal.FileName];

    /// <summary>Returns the scenario's command with the folder that holds its files.</summary>
    /// <returns>The unchanged command if no other folder fits better than the scenario's own.</returns>
    public static ProgramCommand Locate(ResolvedScenario scenario)
    {
        var command = scenario.Settings.World.Learning.Program;
        if (scenario.Settings.World.Learning.ProgramDirectory is { } directory)
        {
            // An option or a variant may name another program, whose files are not in that folder.
            var moved = command with { Folder = directory };
            return CountFiles(moved) >= CountFiles(command) ? moved : command;
        }

        var found = Search(scenario, command);

        // A script with an absolute path is found from the result folder too, but the data that it reads are not.
        var script = command.Words.Skip(1).FirstOrDefault(word => Path.IsPathRooted(word) && File.Exists(word));
        if (found == command && script is not null && IsFromResultFolder(scenario))
        {
            var beside = command with { Folder = Path.GetDirectoryName(script)! };
            return CountFiles(beside) == CountFiles(command) ? beside : command;
        }

        return found;
    }

    private static ProgramCommand Search(ResolvedScenario scenario, ProgramCommand command)
    {
        var expectedHash = ProgramRecord.FindExpectedHash(scenario);
        var isOwnFolderRight = expectedHash is null ? !IsFromResultFolder(scenario) : HasHash(command, expectedHash);
        if (isOwnFolderRight)
        {
            return command;
        }

        // Another folder is a candidate only if it holds more of the program's files than the scenario's folder.
        var ownCount = CountFiles(command);
        var nearby = ListCandidates(SourceFolders.ListAncestors(command.Folder).Append(Environment.CurrentDirectory));
        if (expectedHash is null)
        {
            return nearby.FirstOrDefault() ?? command;
        }

        var below = ListCandidates(SourceFolders.ListTree(Environment.CurrentDirectory));
        var match = nearby.Concat(below).FirstOrDefault(candidate => HasHash(candidate, expectedHash));

        // Without a match, return the nearest candidate. The caller's hash check then fails, and its error names the
        // folder in which the program has probably been changed.
        return match ?? nearby.FirstOrDefault() ?? command;

        IEnumerable<ProgramCommand> ListCandidates(IEnumerable<string> folders) =>
            folders.Select(folder => command with { Folder = folder })
                .Where(candidate => CountFiles(candidate) > ownCount);
    }

    /// <summary>Returns whether the program's command was read from a scenario that a study wrote.</summary>
    private static bool IsFromResultFolder(ResolvedScenario scenario)
    {
        var folder = scenario.Settings.World.Learning.Program.Folder;
        var scenarioFile = scenario[ProgramRecord.ProgramKey].Origin.Source;
        return ResultMarkers.Any(name => File.Exists(Path.Combine(folder, name)))
            && Path.GetFileName(scenarioFile)
                is ResultFolder.ConfigName or "recommended.yaml" or "upgraded.yaml" or "worst-link.yaml"
                    or "worst-site.yaml" or "calibrated.yaml";
    }

    private static int CountFiles(ProgramCommand command) => Inspect(command, files => files.Count);

    private static bool HasHash(ProgramCommand command, string hash) => Inspect(command, files => files.HasHash(hash));

    /// <summary>Applies a function to a command's files; returns the default value if one is unreadable.</summary>
    private static T? Inspect<T>(ProgramCommand command, Func<ProgramFiles, T> function)
    {
        try
        {
            return function(ProgramFiles.Find(command));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return default;
        }
    }
}
