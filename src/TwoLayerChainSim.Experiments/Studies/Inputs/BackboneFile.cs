using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// The network between MEC nodes that a scenario names: a GraphML file, or places with given round trips.
/// </summary>
internal static class BackboneFile
{
    /// <summary>Loads the network.</summary>
    /// <returns>The full mesh where it names none.</returns>
    /// <exception cref="InputException">
    /// A file cannot be used, or the network does not have the nodes that the scenario needs.
    /// </exception>
    public static BackboneGraph Load(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var graph = world.Backbone.HasPlaces ? AtPlaces(scenario)
            : Import(scenario)?.Graph ?? BackboneGraph.FullMesh(world.MecNodes, world.Backbone);
        var client = world.Chain.Client;
        if (client.Length > 0 && graph.Find(client) is null)
        {
            throw At(scenario, "consensus.client", $"found '{client}', but no backbone node has that name");
        }

        if (world.Chain.LeaderNode is { } leader
            && (graph.Find(leader) is not { } node
                || (world.Sites.Rule == SiteRule.First && !graph.Places.Take(world.MecNodes).Contains(node))))
        {
            throw At(
                scenario, "consensus.leader",
                $"found '{leader}'; allowed: turns, first, or a backbone node that has a MEC node");
        }

        if (graph.IsFullMesh)
        {
            return graph;
        }

        var (nodes, mecNodes) = (graph.Places.Count(), world.MecNodes);
        var unknown = world.Sites.Names.Where(name => graph.Find(name) is null).ToArray();
        var problem = world.Sites.Rule == SiteRule.All && nodes > mecNodes
            ? $"backbone.sites is all and the network has {nodes} nodes: network.mec-nodes must be at least {nodes}, "
                + $"found {mecNodes}"
            : unknown.Length > 0
                ? $"backbone.site-names: '{string.Join("', '", unknown)}' is neither the id nor the label of one node"
            : null;
        return problem is null
            ? graph
            : throw new InputException($"{world.BackboneFile ?? "backbone.regions"}: {problem}");
    }

    /// <summary>What becomes of keys in whose place the network of a scenario says something.</summary>
    /// <returns>A remark for each such key; none for the full mesh.</returns>
    /// <exception cref="InputException">The file cannot be used.</exception>
    public static IReadOnlyDictionary<string, string> Precedence(ResolvedScenario scenario)
    {
        var hasPlaces = scenario.Settings.World.Backbone.HasPlaces;
        var delays = $"not used: {(hasPlaces ? "backbone.round-trips" : "backbone.file")} gives the delays";
        var remarks = new Dictionary<string, string>
        {
            ["backbone.delay-mean"] = delays,
            ["backbone.delay-deviation"] = delays,
        };
        if (hasPlaces)
        {
            return remarks;
        }

        if (Import(scenario) is not { } import)
        {
            return new Dictionary<string, string>();
        }

        var (links, without, unplaced) =
            (import.Graph.Links.Length, import.Notes.DefaultedRates, import.Notes.DefaultedDelays);
        if (unplaced > 0)
        {
            remarks["backbone.delay-mean"] = remarks["backbone.delay-deviation"] =
                $"used for the {unplaced} of {links} links without positions in backbone.file";
        }

        remarks["backbone.rate"] = without == 0
            ? $"not used: backbone.file gives the speeds of all {links} links"
            : $"used for the {without} of {links} links without a speed in backbone.file";
        return remarks;
    }

    private static BackboneGraph AtPlaces(ResolvedScenario scenario)
    {
        const int MaximumPlacesShown = 25;
        var world = scenario.Settings.World;
        var path = world.Backbone.RoundTripsFile;
        var regions = world.Backbone.Regions;
        LatencyMatrix matrix;
        try
        {
            matrix = path is null ? LatencyMatrix.Aws : LatencyMatrix.Parse(InputFile.ReadText(path), regions);
        }
        catch (FormatException exception)
        {
            // The message begins with the line.
            throw At(scenario, "backbone.round-trips", $"{path}:{exception.Message}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw At(scenario, "backbone.round-trips", $"{path}: {exception.Message}");
        }

        var unknown = regions.Except(matrix.Places).ToArray();
        if (unknown.Length > 0)
        {
            var known = string.Join(", ", matrix.Places.Take(MaximumPlacesShown).Select(LatencyError.Echo));
            var more = matrix.Places.Length > MaximumPlacesShown ? ", ..." : "";
            throw At(
                scenario,
                "backbone.regions",
                $"found '{string.Join("', '", unknown)}', expected places of {path ?? "AWS"}: {known}{more}");
        }

        return matrix.Between(
            regions.IsEmpty ? matrix.Places : regions, world.MecNodes, world.Backbone.RateBitsPerSecond);
    }

    private static InputException At(ResolvedScenario scenario, string key, string problem) =>
        new([new ScenarioDiagnostic(Severity.Error, scenario[key].Origin, key, problem)]);

    private static BackboneImport? Import(ResolvedScenario scenario)
    {
        if (scenario.Settings.World.BackboneFile is not { } path)
        {
            return null;
        }

        try
        {
            return BackboneImport.From(GraphMlReader.ReadFile(path), scenario.Settings.World.Import with
            {
                DefaultRateBitsPerSecond = scenario.Settings.World.Backbone.RateBitsPerSecond,
                DefaultDelay = scenario.Settings.World.Backbone.Delay,
            });
        }
        catch (GraphMlException exception)
        {
            throw new InputException(exception.Message, exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new InputException($"{path} cannot be read: {exception.Message}", exception);
        }
    }
}
