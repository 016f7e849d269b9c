using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using static TwoLayerChainSim.Tests.Scenarios.Files.GraphMl.GraphMlFiles;

namespace TwoLayerChainSim.Tests.Scenarios.Files.GraphMl;

/// <summary>
/// An invented network in the layout of the Internet Topology Zoo. It has parallel links, two nodes in one place, links
/// without a speed, a link across the date line, and three components.
/// </summary>
/// <remarks>The expected lengths are angles between unit vectors, and the expected paths come from networkx.</remarks>
public class ZooLayoutTests
{
    private static readonly GraphMlDocument Document = File("zoo-layout.graphml");
    private static readonly BackboneImport Largest = Import(Document, new() { LargestComponent = true });

    [Fact]
    public void The_reader_finds_every_node_and_link_with_its_place()
    {
        var places = Document.Nodes.ToDictionary(node => node.Id, node => new GeoLocation(
            double.Parse(GraphMlDocument.Value(Document.FindKey("node", "Latitude"), node.Data)!, null),
            double.Parse(GraphMlDocument.Value(Document.FindKey("node", "Longitude"), node.Data)!, null)));

        Assert.Equal((9, 8), (Document.Nodes.Length, Document.Edges.Length));
        AssertKilometres(
            23_546.332, Document.Edges.Sum(edge => places[edge.Source].DistanceMetres(places[edge.Target])));
    }

    [Fact]
    public void A_disconnected_network_is_rejected_or_cut_to_its_largest_component()
    {
        var error = Assert.Throws<GraphMlException>(() => Import(Document));

        Assert.Contains("3 components, largest 6", error.Message, StringComparison.Ordinal);
        Assert.Equal((6, 7), (Largest.Graph.Nodes.Length, Largest.Graph.Links.Length));
        AssertKilometres(23_298.602, Largest.Graph.Links.Sum(link => link.LengthMetres));
    }

    [Fact]
    public void Routes_are_the_shortest_by_hops_or_by_length()
    {
        var routes = new BackboneRoutes(Largest.Graph, RouteMetric.Length);
        var nodes = Enumerable.Range(0, Largest.Graph.Nodes.Length).ToArray();
        var lengths = from a in nodes from b in nodes where a != b select routes.Cost(a, b) / 1000.0;

        Assert.Equal(4, new BackboneRoutes(Largest.Graph, RouteMetric.Hops).Diameter());
        AssertKilometres(10_750.599, lengths.Average());
        AssertKilometres(20_758.220, routes.Diameter() / 1000.0);
    }

    [Theory]
    [InlineData("Birch", "Cedar", 1_111.951)] // Ten degrees of a meridian.
    [InlineData("Alder", "Cedar", 1_359.256)]
    [InlineData("Date", "Elm", 1_510.592)] // Across the date line.
    [InlineData("Cedar II", "Date", 17_888.371)] // Nearly to the antipode.
    public void A_link_is_as_long_as_its_great_circle(string one, string other, double kilometres)
    {
        var graph = Largest.Graph;

        var link = graph.Links.Single(candidate =>
            new[] { graph.Nodes[candidate.From].Label, graph.Nodes[candidate.To].Label }.Order().SequenceEqual(
                new[] { one, other }.Order()));

        AssertKilometres(kilometres, link.LengthMetres);
    }

    [Fact]
    public void Speeds_are_exact_and_the_others_are_defaults()
    {
        var rates = Largest.Graph.Links.Select(link => link.RateBitsPerSecond).ToArray();

        Assert.Equal([45e6, 155e6, 310e6, 2.5e9, 10e9], rates[..5].Order());
        Assert.Equal((2, 1), (Largest.Notes.DefaultedRates, Largest.Notes.FlooredLatencies));
    }

    /// <summary>Equal to 1e-3 km.</summary>
    private static void AssertKilometres(double expected, double metres) =>
        Assert.InRange(metres / 1000, expected - 0.001, expected + 0.001);
}
