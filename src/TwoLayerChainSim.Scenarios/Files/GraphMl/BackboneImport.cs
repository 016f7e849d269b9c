using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>Counts of the assumptions made where a network file lacks data.</summary>
/// <param name="DefaultedRates">Links that got the default rate.</param>
/// <param name="EstimatedPositions">Nodes that got their position from their neighbours.</param>
/// <param name="FlooredLatencies">
/// Links whose latency, computed from their length, was raised to the option <c>MinimumLatency</c>.
/// </param>
/// <param name="DroppedNodes">Nodes that were left out because they are outside the largest component.</param>
internal sealed record BackboneImportNotes(
    int DefaultedRates, int EstimatedPositions, int FlooredLatencies, int DroppedNodes)
{
    /// <summary>Links that got the default delay because an end has no position.</summary>
    public int DefaultedDelays { get; init; }
}

/// <summary>A backbone imported from a GraphML file, with the assumptions made.</summary>
/// <remarks>
/// Node ids become names. Nodes are sorted by id (numbers by value) and links by their ends, so the order in the file
/// does not matter. Parallel links are kept.
/// </remarks>
internal sealed record BackboneImport(BackboneGraph Graph, BackboneImportNotes Notes)
{
    /// <summary>The attributes that were ignored, and the contradictions in the file.</summary>
    internal ReadReport Report { get; private init; } = new("graph");

    /// <summary>Builds the backbone from a parsed file.</summary>
    /// <param name="options">Defaults and rules for missing data.</param>
    /// <exception cref="GraphMlException">The file does not describe a usable network.</exception>
    public static BackboneImport From(GraphMlDocument document, BackboneImportOptions options)
    {
        var errors = new GraphMlErrors(document.FileName);
        if (document.Nodes.IsEmpty)
        {
            errors.Add(document.Line, $"the graph has no node");
            errors.ThrowIfAny();
        }

        // Number the nodes of the connected network and read its links. Two opposite directed edges become one link.
        var connected = KeepLargestComponent(document, options, errors);
        errors.ThrowIfAny();
        var nodes = connected.Nodes.Sort((a, b) => CompareIds(a.Id, b.Id));
        var numberOf = NumberNodes(nodes);
        var attributes = new GraphMlAttributes(connected, errors);
        var lengths = new LinkLengths(connected, attributes);
        FileLink[] unmerged =
        [
            .. connected.Edges.Select(edge => ReadLink(edge, numberOf, attributes, lengths.FindSeconds(edge, options))),
        ];
        FileLink[] edges = [.. DirectedEdges.MergeOpposites(unmerged)];

        var locations = nodes.Select(node => lengths.ReplacePositions ? null : attributes.ReadLocation(node)).ToArray();
        var estimatedPositions = options.MissingPosition == MissingPosition.MedianOfNeighbours
            ? NeighbourPositions.Fill(locations, [.. edges.Select(edge => (edge.From, edge.To))])
            : 0;
        if (options.MissingPosition != MissingPosition.DelayMean)
        {
            RejectMissingPositions(connected, nodes, locations, edges, errors);
        }

        errors.ThrowIfAny();

        // Build the graph and count the assumptions.
        var latencies = edges.Select(edge => LatencySeconds(edge, locations, options)).ToArray();
        var graph = new BackboneGraph(
            [.. nodes.Select((node, number) => new BackboneNode(node.Id, locations[number])
            {
                Label = attributes.ReadLabel(node),
                IsSharedLine = attributes.IsSharedLine(node),
            })],
            CreateLinks(edges, locations, latencies, options));

        // LatencySeconds returns exactly the minimum for a computed latency that it has raised.
        var flooredLatencies = edges
            .Where((edge, i) => edge.Latency is null && latencies[i] == options.MinimumLatency.TotalSeconds)
            .Count();
        var notes = new BackboneImportNotes(
            DefaultedRates: edges.Count(edge => edge.Rate is null),
            EstimatedPositions: estimatedPositions,
            FlooredLatencies: flooredLatencies,
            DroppedNodes: document.Nodes.Length - nodes.Length)
        {
            DefaultedDelays = latencies.Count(latency => latency is null),
        };
        return new BackboneImport(graph, notes) { Report = attributes.CreateReport().AddWarning(lengths.Warning) };
    }

    private static Dictionary<string, int> NumberNodes(ImmutableArray<GraphMlNode> nodes) =>
        nodes.Index().ToDictionary(pair => pair.Item.Id, pair => pair.Index);

    /// <summary>Returns the largest component. Adds an error if there are others and they may not be dropped.</summary>
    private static GraphMlDocument KeepLargestComponent(
        GraphMlDocument document, BackboneImportOptions options, GraphMlErrors errors)
    {
        var numberOf = NumberNodes(document.Nodes);

        // Only connectivity matters here, so rates and delays are placeholders.
        var links = document.Edges.Select(edge => new BackboneLink(
            numberOf[edge.Source], numberOf[edge.Target], RateBitsPerSecond: 1, DelayDistribution.None));
        var graph = new BackboneGraph([.. document.Nodes.Select(node => new BackboneNode(node.Id))], [.. links]);
        var components = graph.Components();
        if (components.Length > 1 && !options.LargestComponent)
        {
            var sizes = components.Take(10).Select(members => members.Length.ToString(CultureInfo.InvariantCulture));
            var summary =
                $"{components.Length} components, largest {components[0].Length} (sizes {string.Join(", ", sizes)}"
                    + (components.Length > 10 ? ", ...)" : ")");
            const string Help = "connect them, or set backbone.largest-component to true";
            var outside = document.Nodes[components[1][0]]; // The first node of the second largest component.
            errors.Add(
                outside.Line,
                $"the network is disconnected: {summary}, node {outside.Id} is outside the largest; {Help}");
        }

        var kept = components[0].Select(number => document.Nodes[number].Id).ToHashSet();
        return document with
        {
            Nodes = [.. document.Nodes.Where(node => kept.Contains(node.Id))],
            Edges = [.. document.Edges.Where(edge => kept.Contains(edge.Source))],
        };
    }

    /// <param name="secondsOfLength">The latency of a link for which the file gives none; may be null.</param>
    private static FileLink ReadLink(
        GraphMlEdge edge, Dictionary<string, int> numberOf, GraphMlAttributes attributes, double? secondsOfLength)
    {
        var source = numberOf[edge.Source];
        var target = numberOf[edge.Target];

        // A link lists its lower node first. The direction is 1 from lower to higher, -1 the other way, 0 for both.
        var direction = edge.IsDirected ? Math.Sign(target - source) : 0;
        return new FileLink(Math.Min(source, target), Math.Max(source, target), direction, edge.Line)
        {
            Rate = attributes.ReadRate(edge),
            Latency = attributes.ReadLatency(edge) ?? secondsOfLength,
            Loss = attributes.ReadLoss(edge),
        };
    }

    /// <summary>Adds an error for each node without a position at the end of a link without a latency.</summary>
    private static void RejectMissingPositions(
        GraphMlDocument document, ImmutableArray<GraphMlNode> nodes, GeoLocation?[] locations, FileLink[] edges,
        GraphMlErrors errors)
    {
        if (document.IsTable)
        {
            RejectLinksWithoutDelay(locations, edges, errors);
            return;
        }

        var missing = edges.Where(edge => edge.Latency is null)
            .SelectMany(edge => (int[])[edge.From, edge.To])
            .Distinct()
            .Where(number => locations[number] is null)
            .Order()
            .ToArray();
        const string Attributes = "the attributes Latitude and Longitude, or lat and lon";
        if (missing.Length > 0 && locations.All(place => place is null))
        {
            const string Advice = "set backbone.missing-position to delay-mean for links with backbone.delay-mean";
            errors.Add(document.Line, $"no node has a position ({Attributes}); {Advice}");
            return;
        }

        const string Help = "give one, or set backbone.missing-position to median-of-neighbours";
        foreach (var number in missing)
        {
            errors.Add(nodes[number].Line, $"node {nodes[number].Id} has no position ({Attributes}); {Help}");
        }
    }

    private static void RejectLinksWithoutDelay(GeoLocation?[] locations, FileLink[] edges, GraphMlErrors errors)
    {
        const string Advice = "give them a column 'delay (ms)', give all links a 'length (km)', or set "
            + "backbone.missing-position to delay-mean for links with backbone.delay-mean";
        var unknown = Array.FindAll(
            edges, edge => edge.Latency is null && (locations[edge.From] is null || locations[edge.To] is null));
        if (unknown.Length > 0)
        {
            errors.Add(unknown[0].Line, $"{unknown.Length} of {edges.Length} links have no delay; {Advice}");
        }
    }

    /// <summary>Returns the file's latency, or else one from the link's length; null if neither is known.</summary>
    private static double? LatencySeconds(FileLink edge, GeoLocation?[] locations, BackboneImportOptions options)
    {
        if (edge.Latency is not null || locations[edge.From] is null || locations[edge.To] is null)
        {
            return edge.Latency;
        }

        var seconds = options.RouteFactor * LengthMetres(edge, locations) / options.PropagationMetresPerSecond;
        return Math.Max(options.MinimumLatency.TotalSeconds, seconds);
    }

    private static double LengthMetres(FileLink edge, GeoLocation?[] locations) =>
        locations[edge.From] is { } from && locations[edge.To] is { } to ? from.DistanceMetres(to) : 0;

    /// <summary>Creates the links in a canonical order and numbers parallel ones.</summary>
    private static ImmutableArray<BackboneLink> CreateLinks(
        FileLink[] edges, GeoLocation?[] locations, double?[] latencies, BackboneImportOptions options)
    {
        var second = SimDuration.FromSeconds(1);
        var links = edges
            .Select((edge, i) => new BackboneLink(
                edge.From,
                edge.To,
                edge.Rate ?? options.DefaultRateBitsPerSecond,
                latencies[i] is { } latency
                    ? new(new NormalDistribution(mu: latency, sigma: 0), Unit: second)
                    : options.DefaultDelay)
            {
                BackwardRateBitsPerSecond = edge.BackwardRate,
                LengthMetres = LengthMetres(edge, locations),
                LossProbability = edge.Loss ?? 0,
            })
            .OrderBy(link => link.From)
            .ThenBy(link => link.To)
            .ThenBy(link => link.Delay.MeanSeconds)
            .ThenByDescending(link => link.RateBitsPerSecond)
            .ThenByDescending(link => link.GetRate(link.To))
            .ThenBy(link => link.LossProbability)
            .ToArray();
        for (var i = 1; i < links.Length; i++)
        {
            var isParallel = links[i].From == links[i - 1].From && links[i].To == links[i - 1].To;
            links[i] = links[i] with { Parallel = isParallel ? links[i - 1].Parallel + 1 : 0 };
        }

        return [.. links];
    }

    /// <summary>Orders shorter ids first, so that numeric ids sort by value.</summary>
    private static int CompareIds(string a, string b) =>
        a.Length != b.Length ? a.Length.CompareTo(b.Length) : string.CompareOrdinal(a, b);
}
