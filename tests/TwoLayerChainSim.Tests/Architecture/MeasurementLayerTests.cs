using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>The subfolders of Experiments/Measurements depend on each other in one direction.</summary>
public class MeasurementLayerTests
{
    private static readonly string[] Layers = ["Statistics", "Tables", "Metrics", "Storage"];

    [Fact]
    public void A_subfolder_uses_only_the_subfolders_before_it()
    {
        var references = FileReferences.Of(
            typeof(ResultTable).Assembly.Location,
            SourceTree.CSharpFiles("src/TwoLayerChainSim.Experiments/Measurements"));
        var backward =
            from file in references
            from used in file.Value
            where FindLayer(used) > FindLayer(file.Key)
            select $"{file.Key} must not use {used}";

        Assert.Equal([0, 1, 2, 3], references.Keys.Select(FindLayer).Distinct().Order());
        Assert.Empty(backward);
    }

    private static int FindLayer(string path) => Array.IndexOf(Layers, path.Split('/', '\\')[3]);
}
