using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The check that the backbone has the nodes and links that a scenario names.</summary>
/// <param name="listNodesOfFile">Returns all nodes of the file, including those that the backbone leaves out.</param>
internal sealed class NamedNodes(ResolvedScenario scenario, BackboneGraph graph, Func<BackboneGraph> listNodesOfFile)
{
    private const int MaximumNearest = 3;
    private const int MaximumListed = 8;

    private readonly DiagnosticList _errors = new();

    private WorldOptions World => scenario.Settings.World;

    /// <summary>The backbone node of each MEC node, in the first replication.</summary>
    private ImmutableArray<int> Hosts
    {
        get
        {
            field = field.IsDefault ? World.Sites.In(graph, World.MecNodes, new(scenario.Seed, 0)) : field;
            return field;
        }
    }

    /// <summary>Lists the numbers of parallel links with their rates.</summary>
    public static string ListLines(BackboneGraph graph, IEnumerable<int> links) => string.Join(", ", links
        .Take(MaximumListed)
        .Select(index => graph.Links[index])
        .Select(link => FormattableString.Invariant($"{link.Parallel} ({link.RateBitsPerSecond / 1e6:0.###} Mbit/s)")));

    /// <summary>Checks <c>backbone.site-names</c>, which the other checks depend on.</summary>
    /// <exception cref="InputException">A name is unknown or ambiguous.</exception>
    public void CheckSiteNames()
    {
        foreach (var name in World.Sites.Names)
        {
            CheckName(name, LocateKey("backbone.site-names"));
        }

        ThrowIfAny();
    }

    /// <summary>Checks the client and the leader of consensus, the server and the faults.</summary>
    /// <exception cref="InputException">A name is ambiguous, or the backbone lacks a node or link.</exception>
    public void CheckOtherNames()
    {
        if (World.Chain.Client.Length > 0)
        {
            CheckName(World.Chain.Client, LocateKey("consensus.client"));
        }

        if (World.Chain.LeaderNode is { } leader)
        {
            CheckLeader(leader);
        }

        if (World.Sites.ServerSite is not ("" or MecSites.BestConnected))
        {
            CheckServer(World.Sites.ServerSite);
        }

        foreach (var fault in scenario.Settings.Faults)
        {
            foreach (var name in fault.Spec.Select.Names)
            {
                CheckSite(name, LocateField(fault, "nodes"));
            }

            if (!fault.Spec.Between.IsEmpty)
            {
                CheckLink(fault);
            }
        }

        ThrowIfAny();
    }

    /// <summary>Checks the name that an option of a command gives.</summary>
    /// <exception cref="InputException">The name is unknown or ambiguous.</exception>
    public void CheckOption(string option, string name)
    {
        CheckName(name, new Field(Key: "", new ValueOrigin(option)));
        ThrowIfAny();
    }

    private void CheckLeader(string name)
    {
        // Under the other rules, the first member of a committee leads if the named node is no member.
        const string Allowed = "auto, elected, turns, first, or a backbone node that has a MEC node";
        var field = LocateKey("consensus.leader") with { Allowed = Allowed };
        var mustHost = World.Sites.Rule == SiteRule.First;
        if (CheckName(name, field) && mustHost && !Hosts.Contains(graph.Names.Find(name)!.Value))
        {
            ReportNoHost(name, field);
        }
    }

    private void CheckServer(string name)
    {
        var field = LocateKey(ServerSite.Key);
        if (World.Sites.Rule == SiteRule.Random)
        {
            Report(field, "backbone.sites random draws the server's site too; use another rule, such as by-name");
            return;
        }

        CheckSite(name, field);
    }

    private void CheckSite(string name, Field field)
    {
        if (!CheckName(name, field))
        {
            return;
        }

        var places = graph.Places.Count();
        if (World.Sites.Rule == SiteRule.Random && World.MecNodes < places)
        {
            Report(
                field,
                $"found {Quote(name)}, which hosts no MEC node in some replications: backbone.sites random draws "
                + $"{World.MecNodes} of {places} nodes; use backbone.sites by-name, or a site's number");
        }
        else if (FaultTargets.FindSites(name, graph, Hosts).IsEmpty)
        {
            ReportNoHost(name, field);
        }
    }

    private void CheckLink(ScenarioFault fault)
    {
        var field = LocateField(fault, "between");
        var ends = fault.Spec.Between;
        if (ends.Count(end => NodeNames.IsNumber(end) || CheckName(end, field)) < ends.Length)
        {
            return;
        }

        var one = FaultTargets.FindNodes(ends[0], graph, Hosts);
        var other = FaultTargets.FindNodes(ends[1], graph, Hosts);
        var found = $"found {DescribeEnd(ends[0])} and {DescribeEnd(ends[1])}";
        if (one.Intersect(other).Any())
        {
            Report(field, $"{found}, which are at the same place; a link has two different ends");
        }
        else if (World.Sites.Rule == SiteRule.Random && ends.Any(NodeNames.IsNumber) && !LinksAllPairs())
        {
            Report(field, "backbone.sites random gives the numbers to other nodes in each replication; use names");
        }
        else if (graph.FindLinks(one, other).IsEmpty)
        {
            Report(field, $"{found}, which have no direct link; {ListNeighbours(one[0])}; {ListNeighbours(other[0])}");
        }
        else if (FaultTargets.FindLinks(fault.Spec, graph, Hosts).IsEmpty)
        {
            Report(
                LocateField(fault, "parallel") with { Allowed = ListLines(graph, graph.FindLinks(one, other)) },
                $"found {fault.Spec.Parallel}, but no link between these ends has that number");
        }
    }

    /// <summary>Reports a name that does not stand for exactly one node, and returns false then.</summary>
    private bool CheckName(string name, Field field)
    {
        if (graph.Names.Find(name) is not null)
        {
            return true;
        }

        var file = listNodesOfFile();
        var matches = file.Names.FindAll(name);
        if (matches.Length > 1)
        {
            var choices = List(file, matches);
            Report(field, $"found {Quote(name)}, which {matches.Length} nodes share; write one of {choices}");
        }
        else if (matches.Length == 0)
        {
            ReportUnknown(name, field, file);
        }
        else if (graph.IsMeshOfSites)
        {
            ReportNoHost(name, field);
        }
        else
        {
            Report(field, $"found {Quote(name)}, which is left out: it has no route to the largest part");
        }

        return false;
    }

    private void ReportUnknown(string name, Field field, BackboneGraph file)
    {
        var problem = $"found {Quote(name)}, but no backbone node has that name";
        if (!World.HasNetwork)
        {
            Report(field, $"{problem}; without a network (--network), they are called mec0, mec1 and so on");
            return;
        }

        var folded = NodeNames.Fold(TextNode.Printable(name));
        var nearest = Enumerable.Range(0, file.Nodes.Length)
            .Select(node => (Node: node, Distance: file.Names.ListSpellings(node).Min(MeasureDistance)))
            .OrderBy(candidate => candidate.Distance)
            .ThenBy(candidate => file.Names[candidate.Node], StringComparer.Ordinal)
            .Take(MaximumNearest)
            .Select(candidate => candidate.Node);
        Report(field, $"{problem}; the nearest names are {List(file, nearest)}");

        // A part of a long name, such as a town without its district, is as near as one wrong letter.
        int MeasureDistance(string spelling)
        {
            var known = NodeNames.Fold(TextNode.Printable(spelling));
            var isPart = folded.Length >= 3 && known.Contains(folded, StringComparison.Ordinal);
            return isPart ? 1 : Suggestion.Distance(folded, known);
        }
    }

    private void ReportNoHost(string name, Field field) => Report(
        field,
        $"found {Quote(name)}, which hosts no MEC node; the {World.MecNodes} sites are at "
        + $"{List(graph, Hosts.Distinct())} (change that with network.mec-nodes or backbone.sites)");

    private bool LinksAllPairs() => graph.Places.All(node => FindNeighbours(node).Count() == graph.Nodes.Length - 1);

    private IEnumerable<int> FindNeighbours(int node) =>
        graph.Edges.AdjacentEdges(node).Select(edge => graph.Links[edge.Tag].OtherEnd(node)).Distinct();

    private string ListNeighbours(int node) =>
        $"{Quote(graph.Names[node])} is linked to {List(graph, FindNeighbours(node))}";

    private string DescribeEnd(string end) => NodeNames.IsNumber(end)
        ? $"site {end} ({Quote(graph.Names[FaultTargets.FindNodes(end, graph, Hosts)[0]])})"
        : Quote(end);

    private static string List(BackboneGraph graph, IEnumerable<int> nodes)
    {
        string[] names = [.. nodes.Select(node => Quote(graph.Names[node]))];
        var more = names.Length > MaximumListed ? $" and {names.Length - MaximumListed} more" : "";
        return string.Join(", ", names.Take(MaximumListed)) + more;
    }

    private static string Quote(string name) => $"'{UserText.Quote(name)}'";

    private Field LocateKey(string key) => new(key, scenario[key].Origin);

    private static Field LocateField(ScenarioFault fault, string name) =>
        new($"{fault.Path}.{name}", fault.GetOrigin(name));

    private void Report(Field field, string problem) => _errors.Error(field.Origin, field.Key, problem, field.Allowed);

    private void ThrowIfAny()
    {
        if (_errors.HasErrors)
        {
            throw new InputException(_errors.Sorted());
        }
    }

    /// <summary>A key, or a field of a fault, with the place where it is written.</summary>
    private sealed record Field(string Key, ValueOrigin Origin, string? Allowed = null);
}
