using QuikGraph;
using QuikGraph.Algorithms;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>Dependencies between the folders of a project point one way. The compiler orders the projects.</summary>
public class LayeringTests
{
    private const string Schemes = "Model/Schemes";

    /// <summary>Each list has all subfolders, lowest first. A dot stands for the files of the folder itself.</summary>
    [Theory]
    [InlineData("Model", ". World Ledger Learning Consensus Incentives Schemes")]
    [InlineData(
        "Studies",
        "Statistics Tables Measurements Storage Grids Warnings Results Programs Running Explaining Assumptions")]
    [InlineData("Answers", "Formatting Figures Findings . Verdicts Web Explaining Page Sections")]
    public void A_folder_uses_only_the_folders_before_it(string project, string folders)
    {
        var (order, uses) = (folders.Split(' '), ListUses(project));

        Assert.Equal(
            order.Order(), uses.SelectMany(use => new[] { use.UserFolder, use.UsedFolder }).Distinct().Order());
        Assert.Empty(FindBackwardUses(uses, order));
    }

    [Fact]
    public void A_shared_folder_of_the_schemes_uses_only_the_folders_before_it() =>
        Assert.Empty(FindBackwardUses(ListUses(Schemes), ["Learning", "World", "Episodes", "Chains", "."]));

    [Fact]
    public void A_wrong_order_is_detected()
    {
        Assert.NotEmpty(FindBackwardUses(ListUses("Answers"), ["Sections", "Page"]));
        Assert.NotEmpty(FindBackwardUses(ListUses(Schemes), ["Chains", "Episodes"]));
    }

    [Theory]
    [InlineData("World", "")]
    [InlineData("Ledger", "")]
    [InlineData("Learning", "")]
    [InlineData("Consensus", "Ledger World")]
    [InlineData("Incentives", "Learning Ledger")]
    public void A_part_of_the_model_uses_only_the_parts_that_it_needs(string part, string needed)
    {
        var used = ListUses("Model").Where(use => use.UserFolder == part).Select(use => use.UsedFolder);

        Assert.Equal(needed, string.Join(' ', used.Except([part, "."]).Order()));
    }

    [Fact]
    public void The_files_of_the_schemes_have_no_dependency_cycle()
    {
        var graph = new AdjacencyGraph<string, Edge<string>>();
        graph.AddVerticesAndEdgeRange(ListUses(Schemes).Select(use => new Edge<string>(use.User, use.Used)));
        var componentOf = new Dictionary<string, int>();
        graph.StronglyConnectedComponents(componentOf);

        var cycles = componentOf.GroupBy(file => file.Value, file => file.Key).Where(cycle => cycle.Count() > 1);

        Assert.True(!cycles.Any(), string.Join('\n', cycles.Select(cycle => string.Join(" <-> ", cycle))));
        Assert.InRange(componentOf.Keys.Count(path => GetSubfolder(path) == "."), 1, 10);
    }

    [Theory]
    [InlineData("Scenarios")]
    [InlineData("Studies")]
    [InlineData("Answers")]
    [InlineData("Commands")]
    public void No_folder_has_more_than_25_files(string project)
    {
        var sizes = SourceTree.CSharpFiles($"src/TwoLayerChainSim.{project}")
            .CountBy(file => Path.GetDirectoryName(file.Path)!);

        Assert.DoesNotContain(sizes, folder => folder.Value > 25);
    }

    private static Use[] ListUses(string folder) =>
        [.. FileReferences.Within(folder).Select(pair => new Use(pair.User, pair.Used))];

    /// <summary>Folders that the order does not name are not checked.</summary>
    private static IEnumerable<Use> FindBackwardUses(Use[] uses, string[] order) => uses.Where(use =>
        order.Contains(use.UserFolder) && Array.IndexOf(order, use.UsedFolder) > Array.IndexOf(order, use.UserFolder));

    private static string GetSubfolder(string path) => path.Split('/') is [var folder, _, ..] ? folder : ".";

    private sealed record Use(string User, string Used)
    {
        public string UserFolder => GetSubfolder(User);

        public string UsedFolder => GetSubfolder(Used);
    }
}
