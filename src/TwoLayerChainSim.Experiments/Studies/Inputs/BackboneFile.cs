using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// Loads the backbone. A scenario describes it in one of four ways: by a network file, such as GraphML; by a list of
/// sites, which are linked as a full mesh; by geographic places, such as cloud regions, with a table of round-trip
/// times; or not at all, which gives a full mesh.
/// </summary>
internal static class BackboneFile
{
    /// <summary>Loads the backbone of a scenario.</summary>
    /// <exception cref="InputException">A file is invalid, or lacks nodes that the scenario needs.</exception>
    public static BackboneGraph Load(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        BackboneGraph graph;
        if (FindSiteList(scenario) is { } list)
        {
            graph = LinkSites(scenario, list);
        }
        else if (world.HasNetwork)
        {
            graph = world.Backbone.HasPlaces ? LoadLatencyTable(scenario) : Import(scenario)!.Graph;
            ValidateSites(scenario, graph);
        }
        else
        {
            graph = BackboneGraph.FullMesh(world.MecNodes, world.Backbone);
        }

        ValidateConsensusNodes(scenario, graph);
        return LinkChanges.Apply(scenario, graph);
    }

    /// <summary>Returns the list of sites in <c>backbone.file</c>; null if that is a network or is not set.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static SiteList? FindSiteList(ResolvedScenario scenario) => Read(scenario)?.Sites;

    /// <summary>Counts the nodes of <c>backbone.file</c> that can host a MEC node.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static int CountSites(ResolvedScenario scenario) =>
        (FindSiteList(scenario)?.Unlinked ?? Load(scenario)).Places.Count();

    /// <summary>Counts the links that the file gives no rate; null unless it is a network with links.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static int? CountUnratedLinks(ResolvedScenario scenario) => Import(scenario)?.Notes.DefaultedRates;

    /// <summary>
    /// Returns, for each scenario key whose value the network file or the round-trip table replaces, a remark that says
    /// whether the key is still used. The result is empty for a full mesh.
    /// </summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static IReadOnlyDictionary<string, string> DescribeOverriddenKeys(ResolvedScenario scenario)
    {
        var hasLatencyTable = scenario.Settings.World.Backbone.HasPlaces;
        var delayRemark = $"not used: {(hasLatencyTable ? "backbone.round-trips" : "backbone.file")} gives the delays";
        var remarks = new Dictionary<string, string>
        {
            ["backbone.delay-mean"] = delayRemark,
            ["backbone.delay-deviation"] = delayRemark,
        };
        if (hasLatencyTable)
        {
            return remarks;
        }

        if (Import(scenario) is not { } import)
        {
            return new Dictionary<string, string>();
        }

        var links = import.Graph.Links.Length;
        var withoutRate = import.Notes.DefaultedRates;

        // A link's delay follows from the coordinates of its two ends. Without them it has the scenario's delay.
        var withoutPositions = import.Notes.DefaultedDelays;
        if (withoutPositions > 0)
        {
            remarks["backbone.delay-mean"] = remarks["backbone.delay-deviation"] =
                $"used for the {withoutPositions} of {links} links without positions in backbone.file";
        }

        remarks["backbone.rate"] = withoutRate == 0
            ? $"not used: backbone.file gives the speeds of all {links} links"
            : $"used for the {withoutRate} of {links} links without a speed in backbone.file";
        return remarks;
    }

    /// <summary>Returns the warnings and notes about the network, the list of sites or the round trips.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static IEnumerable<ScenarioDiagnostic> Warnings(ResolvedScenario scenario)
    {
        const string Key = "backbone.file";
        const string KnownAttributes = "links may have latency_ms, rtt_ms, bandwidth_mbps, length_km and tlc_loss";
        if (FindSiteList(scenario) is { } list)
        {
            return ReadDiagnostics.List(scenario, Key, list.Report, HeadingHint.Sites);
        }

        if (scenario.Settings.World.Backbone.RoundTripsFile is { } path)
        {
            var report = ReadLatencyMatrix(scenario).Report;
            report = report with
            {
                Location = $"{path}:{report.Location}",
                Warnings = [.. report.Warnings.Select(warning => $"{path}:{warning}")],
            };
            return ReadDiagnostics.List(scenario, "backbone.round-trips", report, HeadingHint.RoundTrips);
        }

        return Import(scenario) is { } import
            ? ReadDiagnostics.List(
                scenario, Key, import.Report, HeadingHint.ListForNetwork(import.Notes), KnownAttributes)
            : [];
    }

    /// <summary>
    /// Checks that the backbone has the nodes that the scenario names as consensus client and leader.
    /// </summary>
    private static void ValidateConsensusNodes(ResolvedScenario scenario, BackboneGraph graph)
    {
        var world = scenario.Settings.World;
        var client = world.Chain.Client;
        if (client.Length > 0 && graph.Find(client) is null)
        {
            throw CreateError(scenario, "consensus.client", $"found '{client}', but no backbone node has that name");
        }

        if (world.Chain.LeaderNode is { } leader && !CanHostMecNode(leader))
        {
            throw CreateError(
                scenario,
                "consensus.leader",
                $"found '{leader}'; allowed: turns, first, or a backbone node that has a MEC node");
        }

        // The site rule "first" takes the first places as hosts, so the named node must be among them. Under any other
        // rule, the named node only has to exist.
        bool CanHostMecNode(string name) => graph.Find(name) is { } node
            && (world.Sites.Rule != SiteRule.First || graph.Places.Take(world.MecNodes).Contains(node));
    }

    /// <summary>Checks the settings that select the sites, the backbone nodes that host MEC nodes.</summary>
    private static void ValidateSites(ResolvedScenario scenario, BackboneGraph graph)
    {
        var world = scenario.Settings.World;
        var source = world.BackboneFile ?? "backbone.regions";
        var nodes = graph.Places.Count();
        if (world.Sites.Rule == SiteRule.All && nodes > world.MecNodes)
        {
            throw new InputException(
                $"{source}: backbone.sites is all and the network has {nodes} nodes: "
                + $"network.mec-nodes must be at least {nodes}, found {world.MecNodes}");
        }

        var unknown = world.Sites.Names.Where(name => graph.Find(name) is null).ToArray();
        if (unknown.Length > 0)
        {
            throw new InputException(
                $"{source}: backbone.site-names: '{string.Join("', '", unknown)}' "
                + "is neither the id nor the label of one node");
        }
    }

    /// <summary>Builds the backbone from the user's table of round-trip times, or from the built-in AWS one.</summary>
    private static BackboneGraph LoadLatencyTable(ResolvedScenario scenario)
    {
        const int MaximumPlacesShown = 25;
        var world = scenario.Settings.World;
        var path = world.Backbone.RoundTripsFile;
        var regions = world.Backbone.Regions;
        var matrix = ReadLatencyMatrix(scenario);
        var unknown = regions.Except(matrix.Places).ToArray();
        if (unknown.Length > 0)
        {
            var known = string.Join(", ", matrix.Places.Take(MaximumPlacesShown).Select(InputFile.Quote));
            var more = matrix.Places.Length > MaximumPlacesShown ? ", ..." : "";
            throw CreateError(
                scenario,
                "backbone.regions",
                $"found '{string.Join("', '", unknown)}', expected places of {path ?? "AWS"}: {known}{more}");
        }

        return matrix.Between(
            regions.IsEmpty ? matrix.Places : regions, world.MecNodes, world.Backbone.RateBitsPerSecond);
    }

    private static LatencyMatrix ReadLatencyMatrix(ResolvedScenario scenario)
    {
        var backbone = scenario.Settings.World.Backbone;
        var path = backbone.RoundTripsFile;
        try
        {
            return path is null ? LatencyMatrix.Aws : LatencyMatrix.Parse(InputFile.ReadText(path), backbone.Regions);
        }
        catch (FormatException exception)
        {
            // The message begins with a line number, so the result reads "path:line: problem".
            throw CreateError(scenario, "backbone.round-trips", $"{path}:{exception.Message}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw CreateError(scenario, "backbone.round-trips", $"{path}: {exception.Message}");
        }
    }

    private static InputException CreateError(ResolvedScenario scenario, string key, string problem) =>
        new([new ScenarioDiagnostic(Severity.Error, scenario[key].Origin, key, problem)]);

    private static BackboneGraph LinkSites(ResolvedScenario scenario, SiteList list)
    {
        var world = scenario.Settings.World;
        var sites = list.Unlinked.Nodes.Length;
        ValidateSites(scenario, list.Unlinked);
        if (world.Sites.Rule == SiteRule.Random && sites > SiteList.MaximumLinkedSites)
        {
            throw CreateError(
                scenario,
                "backbone.sites",
                $"random draws from at most {SiteList.MaximumLinkedSites} sites, and {world.BackboneFile} has {sites}; "
                + "use spread, or shorten the list");
        }

        return list.Link(world.Sites, world.MecNodes, world.Backbone);
    }

    /// <summary>Builds the network in <c>backbone.file</c>; null if that is a list of sites or is not set.</summary>
    private static BackboneImport? Import(ResolvedScenario scenario)
    {
        if (Read(scenario)?.Graph is not { } document)
        {
            return null;
        }

        try
        {
            return BackboneImport.From(document, scenario.Settings.World.Import with
            {
                DefaultRateBitsPerSecond = scenario.Settings.World.Backbone.RateBitsPerSecond,
                DefaultDelay = scenario.Settings.World.Backbone.Delay,
            });
        }
        catch (GraphMlException exception)
        {
            throw new InputException(exception.Message, exception);
        }
    }

    /// <summary>Returns the content of <c>backbone.file</c>; null if the key is not set.</summary>
    private static NetworkFile? Read(ResolvedScenario scenario)
    {
        if (scenario.Settings.World.BackboneFile is not { } path)
        {
            return null;
        }

        try
        {
            return PositionFiles.ReadNetwork(scenario["backbone.file"].Value);
        }
        catch (Exception exception) when (exception is GraphMlException or FormatException)
        {
            throw new InputException(exception.Message, exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new InputException($"{path} cannot be read: {exception.Message}", exception);
        }
    }
}
