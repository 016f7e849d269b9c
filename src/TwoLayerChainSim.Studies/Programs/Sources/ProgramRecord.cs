using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Validation;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Programs.Sources;

/// <summary>
/// Records the hashes of a study's learning programs in its scenario, and rejects a program whose hash has changed.
/// </summary>
/// <remarks>
/// The key <c>learning.program-sha256</c> holds the hash of the scenario's own program. A variant, a what-if or an
/// axis may set another program. That program's hash is recorded in the list <c>input-files</c>. In this class, an
/// <em>item</em> is such an entry of the list. It reads <c>HASH COMMAND (program)</c>.
/// </remarks>
internal sealed class ProgramRecord
{
    /// <summary>The scenario key of the program's command.</summary>
    public const string ProgramKey = "learning.program";

    private const string HashKey = "learning.program-sha256";
    private const string AnyHash = "any";
    private const string ItemSuffix = " (program)";

    /// <summary>An item keeps at most this many characters from the end of the command.</summary>
    private const int MaximumCommandLength = 120;

    /// <summary>Each program is located and hashed once, however many runs use it.</summary>
    private readonly Dictionary<(ProgramCommand, string? Directory, string? Hash), VerifiedProgram> _verified = [];

    /// <summary>Returns the hash that a scenario requires of its program, or null if it accepts any.</summary>
    public static string? FindExpectedHash(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        if (IsRecordedInItem(scenario))
        {
            return FindItem(scenario)?.Split(' ')[0];
        }

        return learning.ProgramSha256 == AnyHash ? null : learning.ProgramSha256;
    }

    /// <summary>Returns the item of <c>input-files</c> for a scenario's program, or null if there is none.</summary>
    public static string? FindItem(ResolvedScenario scenario)
    {
        // A stored item may spell out the home folder.
        var command = scenario.Settings.World.Learning.Program.ToString();
        string[] names = [GetItemName(LocalPaths.Record(command)), GetItemName(command)];
        return scenario.Settings.InputFiles.FirstOrDefault(item => names.Contains(RemoveHash(item)));

        static string RemoveHash(string item) => item.Split(' ', 2)[^1];
    }

    /// <summary>Locates and verifies a scenario's program; returns the scenario with its folder and hash.</summary>
    /// <exception cref="InputException">The program is unreadable or is not the recorded one.</exception>
    public ResolvedScenario VerifyAndRecord(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        var key = (learning.Program, learning.ProgramDirectory, FindExpectedHash(scenario));
        if (!_verified.TryGetValue(key, out var program))
        {
            program = _verified[key] = Verify(scenario);
        }

        var overrides = new List<ScenarioOverride> { new(HashKey, program.Hash) };
        if (scenario.IsVaried(ProgramKey))
        {
            var item = $"{program.Hash} {GetItemName(LocalPaths.Record(program.Command.ToString()))}";
            var items = scenario.Settings.InputFiles.Select(LocalPaths.Record).Union([item]);
            overrides.Add(InputFileRecord.CreateOverride(items));
        }

        // Make the program run in the folder in which its files were found.
        var setting = scenario[ProgramKey];
        var command = setting.Value with { Folder = program.Command.Folder };
        var located = setting with { Value = command, Stated = setting.Stated is null ? null : command };
        var recorded = scenario.WithChanges(changes: [located], overrides);
        return recorded.Scenario ?? throw new InputException(recorded.Diagnostics);
    }

    private static VerifiedProgram Verify(ResolvedScenario scenario)
    {
        var command = ProgramLocator.Locate(scenario);
        try
        {
            var files = ProgramFiles.Find(command);
            if (FindExpectedHash(scenario) is { } expected && !files.HasHash(expected))
            {
                throw CreateMismatchError(scenario, command, files);
            }

            return new VerifiedProgram(command, files.ComputeHash());
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            var problem = $"a file of '{command}' cannot be read: {exception.Message}";
            throw new InputException(
                [new ScenarioDiagnostic(Severity.Error, scenario[ProgramKey].Origin, ProgramKey, problem)]);
        }
    }

    private static InputException CreateMismatchError(
        ResolvedScenario scenario, ProgramCommand command, ProgramFiles files)
    {
        var (key, acceptAny) = IsRecordedInItem(scenario) ? (InputFiles.Key, "[]") : (HashKey, AnyHash);
        var problem = SeemsMissing(command, files)
            ? $"the files of '{command}' are missing or changed: the recorded ones were not found in {command.Folder}, "
                + "above it or below the current folder; run this command from the program's folder, or name it with "
                + $"--set {ProgramRules.DirectoryKey}=PATH"
            : $"'{command}' in {command.Folder} is not the program that produced the results: it or a module that it "
                + $"imports has changed, and its SHA-256 is now {files.ComputeHash()}; "
                + $"restore it, or accept it with --set {key}={acceptAny}";
        return new InputException([new ScenarioDiagnostic(Severity.Error, scenario[key].Origin, key, problem)]);
    }

    /// <summary>Returns whether a wrong hash suggests a wrong folder rather than an edited program.</summary>
    private static bool SeemsMissing(ProgramCommand command, ProgramFiles files)
    {
        if (command.Words.Skip(1).Any(Path.IsPathRooted))
        {
            return false; // A script that is named by its absolute path is found from any folder.
        }

        // A file whose absolute path is written in the command, such as /usr/bin/python3, is found from any folder. If
        // no other file was found, the folder is probably wrong.
        return files.Named.Concat(files.Imported).All(file => command.Words.Contains(file));
    }

    /// <summary>
    /// Returns whether the program's hash belongs in <c>input-files</c>: a variant, a what-if or an axis sets the
    /// program, but does not also set <see cref="HashKey"/>.
    /// </summary>
    private static bool IsRecordedInItem(ResolvedScenario scenario) =>
        scenario.IsVaried(ProgramKey) && !scenario.IsVaried(HashKey);

    private static string GetItemName(string command) =>
        command[Math.Max(0, command.Length - MaximumCommandLength)..] + ItemSuffix;

    /// <summary>A command with the folder that holds its files, and the hash to record for it.</summary>
    private sealed record VerifiedProgram(ProgramCommand Command, string Hash);
}
