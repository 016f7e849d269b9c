using TwoLayerChainSim.Scenarios.Files.Tables;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Validation;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The writer of a scenario into a result folder, with copies of its input files.</summary>
internal static class PortableScenario
{
    private static readonly string[] AlwaysWritten =
        [Flag.Environment.Key, DesignNames.Key, Flag.Sites.Key, Flag.Shards.Key, Flag.Episodes.Key];

    /// <summary>Writes the fewest keys with which <c>run</c> repeats one point of a study.</summary>
    public static void WriteDeployment(ResultFolder folder, string name, string headline, ResolvedScenario point)
    {
        // The sections of commands would change the deployment.
        var hasVoters = SchemeCatalog.Find(point.Settings.Scheme).Reads(Flag.Voters.Key);
        var isNamedByVoters = DesignNames.Identify(point) == BuiltInVariants.TwoLayerRobustId;
        var wanted = KeepProgramDirectory(point).Values
            .Where(one => one.Key.Section is not ("plan" or "compare" or "sweep" or "map" or "stress")
                || one.Key.Path is CompareSettings.DesignsKey or Variant.Key or "compare.defence"
                    or "compare.capped-committee"
                || (isNamedByVoters && one.Key.Path == CompareSettings.OverridesKey))
            .Where(one => hasVoters || one.Key.Path != Flag.Voters.Key)
            .Where(one => point.IsReadByRuns(one.Key))

            // A total implies the devices per site. Stating both would refuse any other number of sites.
            .Where(one => one.Key.Path != Flag.Devices.Key || !point.Settings.World.NeedsTotal)
            .Select(one => one with { Origin = new ValueOrigin(name) });

        // A program's attack would replace the defaults of these keys.
        string[] attackKeys = point.Settings.World.Learning.ProgramFacts is { Attacks: true }
            ? [AttackSuite.LabelKey, AttackSuite.UpdateKey]
            : [];
        var sizeKey = point.Settings.World.NeedsTotal ? Shorthands.Devices : Flag.Devices.Key;

        // Without it, the reduction would first state the samples that only training derives.
        string[] modeKeys = point.Trains ? [] : ["learning.mode"];
        string[] kept =
            [.. AlwaysWritten, sizeKey, .. modeKeys, .. attackKeys, .. TargetedClasses.ListDecidingKeys(point)];
        bool IsKept(string key) => kept.Contains(key) || (isNamedByVoters && key == Flag.Voters.Key);
        var reduced = ScenarioReduction.Reduce(wanted, IsKept);
        var head = $"{headline}\n{StoredConfig.VersionPrefix}{ToolVersion.Text}";
        Write(folder, name, head, reduced.Values, ScenarioTemplate.GetComment);
    }

    public static void Write(
        ResultFolder folder, string name, string headline, IEnumerable<ResolvedValue> values,
        Func<string, string> comment)
    {
        // A scenario may name only files below its own folder.
        var parent = name[..(name.LastIndexOf('/') + 1)];
        string Copy(ScenarioKey key, string path)
        {
            var copy = $"{InputFiles.CopyFolder}/{key.Leaf}/{Path.GetFileName(path)}";
            foreach (var file in InputFolder.ListFiles(path))
            {
                var inner = file == path ? "" : $"/{InputFolder.GetName(path, file)}";
                folder.Write(parent + copy + inner, File.ReadAllBytes(file));
            }

            return copy;
        }

        // The words of a program are relative to the folder in which it runs.
        var scenarioFolder = Path.Combine(folder.Path, parent);
        var programFolder = values.FirstOrDefault(one => one.Key.Path == ProgramRules.DirectoryKey)?.Value.Text;
        string Locate(ScenarioKey key, string path) => key.Kind switch
        {
            KeyKind.File => Copy(key, path),
            KeyKind.Command when Directory.Exists(programFolder) => LocalPaths.Locate(path, programFolder),
            _ => LocalPaths.Locate(path, scenarioFolder),
        };
        folder.Write(name, $"# {headline}\n{ScenarioWriter.Format(values, Locate, comment)}");
    }

    /// <summary>Names the folder of a scenario's program, which would otherwise start in the result folder.</summary>
    /// <remarks>A program cannot be copied like an input file, because only it knows which files it reads.</remarks>
    public static ResolvedScenario KeepProgramDirectory(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        var ofVariants = scenario.Settings.Compare.Variants.SelectMany(variant => variant.Changes)
            .Select(change => change.Value.Folder).FirstOrDefault(folder => folder.Length > 0);
        var directory = learning.Program.IsNone
            ? learning.ProgramDirectory ?? ofVariants
            : ProgramLocator.Locate(scenario).Folder;
        return directory is null ? scenario : scenario.Changed([new(ProgramRules.DirectoryKey, directory)]);
    }
}
