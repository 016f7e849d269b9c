using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Inputs;

/// <summary>Sites and links that a scenario gives by name, and their names in answers.</summary>
public sealed class NamedNodesTests : IDisposable
{
    /// <summary>A line of five nodes. The last two have the same label.</summary>
    private const string Line = """"
        from id,from name,to id,to name,delay (ms)
        10,Graz,20,"St. Pölten, ""Nord""",1
        20,"St. Pölten, ""Nord""",30,=Cell <b>,1
        30,=Cell <b>,40,Twin,1
        40,Twin,50,Twin,1
        """";

    private const string Sites = "name,lat,lon\nGraz,47.07,15.44\nLinz,48.31,14.29\nWels,48.16,14.02";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    private string Network => Path.Combine(_folder.FullName, "network.csv");

    private string Output => Path.Combine(_folder.FullName, "out");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("kind: mec-down, nodes: [Graz, 2]", 5, "0 2")]
    [InlineData("kind: mec-down, nodes: st polten nord", 5, "1")]
    [InlineData("kind: crash, nodes: [node 40, 'Twin #50']", 5, "3 4")]
    [InlineData("kind: mec-down, nodes: ['=Cell <b>']", 10, "4 5")]
    public void A_name_stands_for_all_sites_at_its_place(string fault, int sites, string expected)
    {
        var scenario = Read(Line, $"faults=[{{{fault}}}]", $"network.mec-nodes={sites}");

        Assert.Equal(expected, string.Join(' ', ListVictims(scenario, replication: 0)));
    }

    [Fact]
    public void A_region_stands_for_all_its_sites()
    {
        var scenario = SchemeRuns.Scenario(
            "backbone.regions=[eu-west-1, us-east-1]", "network.mec-nodes=4",
            "faults=[{kind: mec-down, nodes: [us-east-1]}]");

        Assert.Equal([2, 3], ListVictims(scenario, replication: 0));
    }

    [Fact]
    public void A_name_follows_its_place_through_random_layouts()
    {
        var scenario =
            Read(Line, "faults=[{kind: mec-down, nodes: [Graz]}]", "network.mec-nodes=5", "backbone.sites=random");
        var numbers = new HashSet<int>();
        for (var replication = 0; replication < 6; replication++)
        {
            var topology = CreateWorld(scenario, replication).Topology;
            var site = Assert.Single(ListVictims(scenario, replication));
            Assert.Equal("10", topology.Backbone.Nodes[topology.Cells[site].BackboneNode].Name);
            numbers.Add(site);
        }

        Assert.True(numbers.Count > 1);
    }

    [Theory]
    [InlineData(Line, "nodes: [Gratz]", "no backbone node has that name; the nearest names are 'Graz'")]
    [InlineData(Line, "nodes: [Twin]", "which 2 nodes share; write one of 'Twin #40', 'Twin #50'")]
    [InlineData(Line, "nodes: [node 50]", "which hosts no MEC node; the 2 sites are at 'Graz', 'St.")]
    [InlineData(Sites, "nodes: [Wels]", "found 'Wels', which hosts no MEC node")]
    [InlineData(Line, "nodes: [Graz]", "hosts no MEC node in some replications", "backbone.sites=random")]
    [InlineData(Line, "between: [0, node 50]", "'Graz' is linked to 'St. Pölten, \"Nord\"'; 'Twin #50' is linked")]
    [InlineData(Line, "between: [0, graz]", "at the same place")]
    [InlineData(Line, "between: [0, 1]", "use names", "backbone.sites=random")]
    public void A_place_that_the_network_lacks_is_an_error(
        string network, string field, string message, string rule = "backbone.sites=first")
    {
        var kind = field.StartsWith("nodes", StringComparison.Ordinal) ? "mec-down" : "link-down";
        var scenario = Read(network, $"faults=[{{kind: {kind}, {field}}}]", "network.mec-nodes=2", rule);

        var error = Assert.Throws<InputException>(() => BackboneFile.Load(scenario));

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kind: link-down, between: [0]", "between: found [0]")]
    [InlineData("kind: link-down, between: [Graz, Graz]", "two different ends")]
    [InlineData("kind: link-down, between: [0, 4]", "between: found 4, which does not exist")]
    [InlineData("kind: link-down, between: [0, 1], count: 1", "count: link-down does not take it")]
    [InlineData("kind: link-down", "link-down needs between")]
    [InlineData("kind: mec-down, count: 1, between: [0, 1]", "between: mec-down does not take it")]
    [InlineData("kind: crash, on: devices, nodes: [Graz]", "devices have no names")]
    public void A_fault_with_the_wrong_fields_is_an_error(string fault, string message)
    {
        var (_, diagnostics) = ScenarioReader.ReadText($"faults: [{{{fault}}}]", "study.yaml");

        Assert.Contains(message, Assert.Single(diagnostics).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Names_are_distinct_printable_lines()
    {
        var graph = new BackboneGraph(
            [new("1") { Label = "Red\u001B[31m\nHill" }, new("a\tb"), new("a b"), new("7") { Label = "12" }], []);

        string[] names = [.. graph.Places.Select(node => graph.Names[node])];

        Assert.Equal(["Red [31m Hill", "a b (node 2 of 4)", "a b (node 3 of 4)", "node #7"], names);
        Assert.Equal([0, 1, 2, 3], names.Select(name => graph.Names.Find(name)!.Value));
    }

    [Theory]
    [InlineData("kind: mec-down, nodes: ['St. Pölten, \"Nord\"']", "outage at St. Pölten, \"Nord\" in episode 2")]
    [InlineData("kind: mec-down, nodes: [2]", "outage at =Cell <b> in episode 2")]
    [InlineData("kind: mec-down, count: 1", "outage at sites that differ between runs (")]
    [InlineData("kind: link-down, between: [3, node 50]", "cut link between Twin #40 and Twin #50 in episode 2")]
    public void An_answer_names_what_a_fault_hit_and_so_does_its_stored_scenario(string fault, string expected)
    {
        var faults = $"faults=[{{{fault}, from-episode: 2}}]";
        var answer = Ask("run", "--set", faults, "--replications", "4", "--output", Output);
        var again = InProcessCli.RunAsTyped("run", Path.Combine(Output, "config.yaml"), "--output", $"{Output}2");

        Assert.Contains(expected, answer.Out.Replace('\n', ' '), StringComparison.Ordinal);
        Assert.Contains(expected, again.Out.Replace('\n', ' '), StringComparison.Ordinal);
        var page = File.ReadAllText(Path.Combine(Output, "report.html"));
        Assert.DoesNotContain("Cell <b>", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("plan")]
    public void The_numbered_ends_of_a_link_are_the_same_sites_in_each_command(string command)
    {
        File.WriteAllText(Network, "from,to,delay (ms)\nA,C,1\nC,B,1\nB,D,1");

        var result = InProcessCli.RunAsTyped(
            command, "--network", Network, "--devices", "8", "--dry-run",
            "--set", "faults=[{kind: link-down, between: [0, 3]}]");

        Assert.Contains("site 0 ('D') and site 3 ('A')", result.Error.Replace('\n', ' '), StringComparison.Ordinal);
    }

    [Fact]
    public void Why_traces_a_site_by_its_name()
    {
        var path = Path.Combine(_folder.FullName, "trace.json");
        string Trace(string node)
        {
            Ask("why", "--trace", path, "--trace-node", node);
            return File.ReadAllText(path);
        }

        var byName = Trace("Graz");
        var misspelt = Ask("why", "--trace", path, "--trace-node", "Gratz");

        Assert.Contains("MEC node 0 (Graz)", byName, StringComparison.Ordinal);
        Assert.Equal(Trace("site 0"), byName);
        Assert.Contains("names are 'Graz'", misspelt.Error, StringComparison.Ordinal);
    }

    private static SimulatedWorld CreateWorld(ResolvedScenario scenario, int replication) =>
        new(RunFactory.LoadWorld(scenario), new Simulator(), new RandomStreams(scenario.Seed, replication));

    private static int[] ListVictims(ResolvedScenario scenario, int replication) =>
        [.. CreateWorld(scenario, replication).Faults.ListVictims(fault: 0)];

    private CliResult Ask(params string[] arguments)
    {
        File.WriteAllText(Network, Line);
        return InProcessCli.RunAsTyped(
        [
            .. arguments, "--network", Network, "--devices", "10", "--episodes", "2", "--environment", "cross-silo",
            "--set", "learning.mode=timing-only",
        ]);
    }

    private ResolvedScenario Read(string network, params string[] settings)
    {
        File.WriteAllText(Network, network);
        return SchemeRuns.Scenario([$"backbone.file={Network}", .. settings]);
    }
}
