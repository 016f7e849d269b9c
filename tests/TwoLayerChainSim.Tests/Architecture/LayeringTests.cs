using System.Text.RegularExpressions;
using QuikGraph;
using QuikGraph.Algorithms;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>Dependencies point one way: between projects, and between the folders of a project.</summary>
public class LayeringTests
{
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
        ["Model.World"] = [],
        ["Model.Ledger"] = [],
        ["Model.Learning"] = [],
        ["Model.Consensus"] = ["Model.World", "Model.Ledger"],
        ["Model.Incentives"] = ["Model.Ledger", "Model.Learning"],
        ["Model.Schemes"] = ["Model.World", "Model.Ledger", "Model.Learning", "Model.Consensus", "Model.Incentives"],
        ["Experiments.Scenario"] = [],
        ["Experiments.Measurements"] = ["Experiments.Scenario"],
        ["Experiments.Studies"] = ["Experiments.Scenario", "Experiments.Measurements"],
        ["Experiments.Reports"] = ["Experiments.Scenario", "Experiments.Measurements", "Experiments.Studies"],
    };

    /// <summary>What schemes share, in their order. They have one namespace: the compiled code says which file uses which.</summary>
    private static readonly string[] Rooms = ["Learning", "World", "Episodes", "Chains", ""];

    private static readonly Lazy<Dictionary<string, HashSet<string>>> Shared = new(() => FileReferences.Of(
        typeof(IScheme).Assembly.Location,
        SourceTree.CSharpFiles("src/TwoLayerChainSim.Model/Schemes").Where(file => Room(file.Path) >= 0)));

    [Fact]
    public void A_project_references_only_the_projects_below_it()
    {
        var wrong =
            from path in Directory.EnumerateFiles(Path.Combine(SourceTree.Root, "src"), "*.csproj", SearchOption.AllDirectories)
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

    [Theory]
    [InlineData("src/TwoLayerChainSim.Model/Learning/X.cs", "using TwoLayerChainSim.Model.Consensus;")]
    [InlineData("src/TwoLayerChainSim.Model/Ledger/X.cs", "var x = new TwoLayerChainSim.Model.World.Topology();")]
    [InlineData("src/TwoLayerChainSim.Model/World/X.cs", "Model.Ledger.Block b;")]
    [InlineData("src/TwoLayerChainSim.Model/Elsewhere/X.cs", "")]
    [InlineData("src/TwoLayerChainSim.Experiments/Studies/X.cs", "using TwoLayerChainSim.Experiments.Reports.Figures;")]
    public void A_forbidden_reference_is_noticed(string path, string text) => Assert.NotEmpty(Violations(path, text));

    [Fact]
    public void A_room_of_the_schemes_uses_only_the_rooms_below_it()
    {
        Assert.All(Rooms, room => Assert.Contains(Shared.Value.Keys, path => Room(path) == Array.IndexOf(Rooms, room)));
        var wrong =
            from file in Shared.Value
            from used in file.Value
            where Room(used) > Room(file.Key)
            select $"{file.Key} must not use {used}";
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    [Fact]
    public void No_files_of_the_schemes_use_each_other_in_a_circle()
    {
        var all = FileReferences.Of(typeof(IScheme).Assembly.Location, SourceTree.CSharpFiles("src/TwoLayerChainSim.Model/Schemes"));
        var graph = new AdjacencyGraph<string, Edge<string>>();
        graph.AddVertexRange(all.Keys);
        graph.AddEdgeRange(all.SelectMany(file => file.Value.Select(used => new Edge<string>(file.Key, used))));
        var circleOf = new Dictionary<string, int>();
        graph.StronglyConnectedComponents(circleOf);

        var circles = circleOf.GroupBy(file => file.Value, file => file.Key).Where(circle => circle.Count() > 1);

        Assert.True(!circles.Any(), string.Join('\n', circles.Select(circle => string.Join(" <-> ", circle))));
        Assert.InRange(all.Keys.Count(path => Room(path) == Rooms.Length - 1), 1, 10);
    }

    /// <summary>Place of a file's room in their order; -1 in the folder of a scheme.</summary>
    private static int Room(string path) => Array.IndexOf(Rooms, Path.GetRelativePath(
        "src/TwoLayerChainSim.Model/Schemes", Path.GetDirectoryName(path)!).Replace(".", "", StringComparison.Ordinal));

    private static IEnumerable<string> Violations(string path, string text)
    {
        var parts = path.Split('/', '\\');
        if (parts.Length < 4)
        {
            yield break;
        }

        var own = $"{parts[1]["TwoLayerChainSim.".Length..]}.{parts[2]}";
        if (!MayUse.TryGetValue(own, out var allowed))
        {
            yield return $"{path}: folder {own} is not in the table of layers";
            yield break;
        }

        // What lies in the project below may be used as a whole. The namespace of a file that has moved stays that of its public types.
        text = Regex.Replace(text, "^namespace .*;", "", RegexOptions.Multiline);
        foreach (Match match in Regex.Matches(text, $@"{own.Split('.')[0]}\.[A-Z]\w+"))
        {
            if (match.Value != own && MayUse.ContainsKey(match.Value) && !allowed.Contains(match.Value))
            {
                yield return $"{path}: {own} must not use {match.Value}";
            }
        }
    }
}
