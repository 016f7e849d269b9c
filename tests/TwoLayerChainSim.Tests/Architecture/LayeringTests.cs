using System.Text.RegularExpressions;
using QuikGraph;
using QuikGraph.Algorithms;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>Dependencies point one way: between projects, and between the folders of a project.</summary>
public class LayeringTests
{
    /// <summary>The folder whose uses <see cref="CommandFolderTests"/> checks, with a list of exceptions.</summary>
    private const string Commands = "Experiments.Commands";

    private static readonly Dictionary<string, string[]> References = new()
    {
        ["Engine"] = [],
        ["Engine.SimSharp"] = ["Engine"],
        ["Model"] = ["Engine"],
        ["Experiments"] = ["Model"],
        ["Swarm"] = ["Experiments"],
        ["Papers"] = ["Experiments"],
        ["Cli"] = ["Engine.SimSharp", "Experiments", "Papers", "Swarm"],
        ["Library"] = ["Cli"],
    };

    private static readonly Dictionary<string, string[]> MayUse = new()
    {
        ["Model.Tables"] = [],
        ["Model.World"] = ["Model.Tables"],
        ["Model.Ledger"] = [],
        ["Model.Learning"] = [],
        ["Model.Consensus"] = ["Model.World", "Model.Ledger"],
        ["Model.Incentives"] = ["Model.Ledger", "Model.Learning"],
        ["Model.Schemes"] =
            ["Model.Tables", "Model.World", "Model.Ledger", "Model.Learning", "Model.Consensus", "Model.Incentives"],
        ["Experiments.Scenario"] = InExperiments(),
        ["Experiments.Measurements"] = InExperiments("Scenario"),
        ["Experiments.Studies"] = InExperiments("Scenario", "Measurements"),
        ["Experiments.Reports"] = InExperiments("Scenario", "Measurements", "Studies"),
        ["Experiments.Commands"] = InExperiments("Scenario", "Measurements", "Studies", "Reports"),
        ["Experiments.Compatibility"] = InExperiments("Scenario", "Reports"),
    };

    /// <summary>
    /// The shared folders of Schemes, lowest layer first. They have one namespace, so they are checked in compiled
    /// code.
    /// </summary>
    private static readonly string[] SharedFolders = ["Learning", "World", "Episodes", "Chains", ""];

    private static readonly Lazy<Dictionary<string, HashSet<string>>> SharedReferences = new(() => FileReferences.Of(
        typeof(IScheme).Assembly.Location,
        SourceTree.CSharpFiles("src/TwoLayerChainSim.Model/Schemes").Where(file => GetSharedLayer(file.Path) >= 0)));

    [Fact]
    public void A_project_references_only_the_projects_below_it()
    {
        var wrong =
            from path in Directory.EnumerateFiles(
                Path.Combine(SourceTree.Root, "src"), "*.csproj", SearchOption.AllDirectories)
            let project = Path.GetFileNameWithoutExtension(path)["TwoLayerChainSim.".Length..]
            from Match reference in Regex.Matches(File.ReadAllText(path), @"TwoLayerChainSim\.([\w.]+)\.csproj")
            where !References[project].Contains(reference.Groups[1].Value)
            select $"{project} must not reference {reference.Groups[1].Value}";
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    [Fact]
    public void A_folder_uses_only_the_folders_below_it()
    {
        var wrong = SourceTree.CSharpFiles("src/TwoLayerChainSim.Model", "src/TwoLayerChainSim.Experiments")
            .SelectMany(file => Violations(file.Path, file.Text));
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    /// <summary>Catches uses that need no <c>using</c>, which the search of the source text cannot see.</summary>
    [Theory]
    [InlineData("src/TwoLayerChainSim.Model", typeof(IScheme))]
    [InlineData("src/TwoLayerChainSim.Experiments", typeof(TwoLayerChainSim.Experiments.StudyPipeline))]
    public void The_compiled_code_of_a_folder_uses_only_the_folders_below_it(string project, Type anyType)
    {
        var wrong = FindCompiledViolations(anyType, SourceTree.CSharpFiles(project));
        Assert.True(wrong.Length == 0, string.Join('\n', wrong));
    }

    [Fact]
    public void A_file_in_the_wrong_folder_is_noticed_in_the_compiled_code()
    {
        const string Misplaced = "src/TwoLayerChainSim.Model/Learning/LearningAttacks.cs";
        var files = SourceTree.CSharpFiles("src/TwoLayerChainSim.Model").Select(
            file => (Path.GetFileName(file.Path) == "LearningAttacks.cs" ? Misplaced : file.Path, file.Text));

        Assert.Contains(
            $"{Misplaced}: Model.Learning must not use Model.Consensus",
            FindCompiledViolations(typeof(IScheme), files));
    }

    [Theory]
    [InlineData("src/TwoLayerChainSim.Model/Learning/X.cs", "using TwoLayerChainSim.Model.Consensus;")]
    [InlineData("src/TwoLayerChainSim.Model/Ledger/X.cs", "var x = new TwoLayerChainSim.Model.World.Topology();")]
    [InlineData("src/TwoLayerChainSim.Model/World/X.cs", "Model.Ledger.Block b;")]
    [InlineData("src/TwoLayerChainSim.Model/Elsewhere/X.cs", "")]
    [InlineData("src/TwoLayerChainSim.Experiments/Studies/X.cs", "using TwoLayerChainSim.Experiments.Reports.Figures;")]
    public void A_forbidden_reference_is_noticed(string path, string text) => Assert.NotEmpty(Violations(path, text));

    [Fact]
    public void A_shared_folder_of_the_schemes_uses_only_the_folders_below_it()
    {
        Assert.All(
            SharedFolders,
            folder => Assert.Contains(
                SharedReferences.Value.Keys, path => GetSharedLayer(path) == Array.IndexOf(SharedFolders, folder)));
        var wrong =
            from file in SharedReferences.Value
            from used in file.Value
            where GetSharedLayer(used) > GetSharedLayer(file.Key)
            select $"{file.Key} must not use {used}";
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    [Fact]
    public void The_files_of_the_schemes_have_no_dependency_cycle()
    {
        var all = FileReferences.Of(
            typeof(IScheme).Assembly.Location, SourceTree.CSharpFiles("src/TwoLayerChainSim.Model/Schemes"));
        var graph = new AdjacencyGraph<string, Edge<string>>();
        graph.AddVertexRange(all.Keys);
        graph.AddEdgeRange(all.SelectMany(file => file.Value.Select(used => new Edge<string>(file.Key, used))));
        var componentOf = new Dictionary<string, int>();
        graph.StronglyConnectedComponents(componentOf);

        var cycles = componentOf.GroupBy(file => file.Value, file => file.Key).Where(cycle => cycle.Count() > 1);

        Assert.True(!cycles.Any(), string.Join('\n', cycles.Select(cycle => string.Join(" <-> ", cycle))));
        Assert.InRange(all.Keys.Count(path => GetSharedLayer(path) == SharedFolders.Length - 1), 1, 10);
    }

    /// <summary>
    /// Returns the index in <see cref="SharedFolders"/> of a file's folder; -1 for the folder of a single scheme.
    /// </summary>
    private static int GetSharedLayer(string path) => Array.IndexOf(SharedFolders, Path.GetRelativePath(
        "src/TwoLayerChainSim.Model/Schemes", Path.GetDirectoryName(path)!).Replace(".", "", StringComparison.Ordinal));

    /// <summary>Every layer may ask Compatibility what an older release did.</summary>
    private static string[] InExperiments(params string[] folders) =>
        [.. folders.Append("Compatibility").Select(folder => $"Experiments.{folder}")];

    /// <summary>Returns a file's layer, such as <c>Model.World</c>; null in the root of its project.</summary>
    private static string? GetLayer(string path) =>
        path.Split('/', '\\') is [_, var project, var folder, _, ..]
            ? $"{project["TwoLayerChainSim.".Length..]}.{folder}"
            : null;

    private static string[] FindCompiledViolations(Type anyType, IEnumerable<(string Path, string Text)> files) =>
    [
        .. from file in FileReferences.Of(anyType.Assembly.Location, files.Where(file => GetLayer(file.Path) != null))
        let own = GetLayer(file.Key)!
        from used in file.Value.Select(path => GetLayer(path)!).Distinct()
        where used != own && !MayUse[own].Contains(used)
        where used != Commands
        select $"{file.Key}: {own} must not use {used}",
    ];

    private static IEnumerable<string> Violations(string path, string text)
    {
        if (GetLayer(path) is not { } own)
        {
            yield break;
        }

        if (!MayUse.TryGetValue(own, out var allowed))
        {
            yield return $"{path}: folder {own} is not in the table of layers";
            yield break;
        }

        // A moved file keeps the namespace of its public types. The compiled check sees what it uses from there.
        text = Regex.Replace(text, "^namespace .*;", "", RegexOptions.Multiline);
        foreach (Match match in Regex.Matches(text, $@"{own.Split('.')[0]}\.[A-Z]\w+"))
        {
            if (match.Value != own && match.Value != Commands
                && MayUse.ContainsKey(match.Value) && !allowed.Contains(match.Value))
            {
                yield return $"{path}: {own} must not use {match.Value}";
            }
        }
    }
}
