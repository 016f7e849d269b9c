using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Latencies;
using TwoLayerChainSim.Scenarios.Files.Networks;
using TwoLayerChainSim.Scenarios.Files.Positions;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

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
            graph = world.Backbone.HasPlaces
                ? LoadLatencyTable(scenario)
                : ChooseRoutes(Import(scenario)!.Graph, world);
            ValidateSites(scenario, graph);
        }
        else
        {
            graph = BackboneGraph.FullMesh(world.MecNodes, world.Backbone);
        }

        CreateNameCheck(scenario, graph).CheckOtherNames();
        graph = LinkChanges.Apply(scenario, graph);
        var hasLinksOfFile = world.BackboneFile is not null && !graph.IsMeshOfSites;
        return hasLinksOfFile && scenario.Settings.Delays == CountedDelays.Stated
            ? StatedDelays.RemoveRateLimits(graph)
            : graph;
    }

    /// <summary>Loads the backbone, with routes that suit the traffic of the scenario's design.</summary>
    /// <exception cref="InputException">A file is invalid, or lacks nodes that the scenario needs.</exception>
    public static BackboneGraph LoadForRuns(ResolvedScenario scenario)
    {
        var (world, graph) = (scenario.Settings.World, Load(scenario));
        if (graph.RoutedBits == 0 || world.Sites.Rule == SiteRule.Random)
        {
            return graph;
        }

        var hosts = world.Sites.In(graph, world.MecNodes, new RandomStreams(scenario.Seed, 0));
        int[] receivers =
            scenario.Settings.HasServer ? [hosts[FaultTargets.FindServer(world.Sites, graph, hosts)]] : [.. hosts];
        return new BackboneGraph(graph.Nodes, graph.Links)
        {
            RoutedBits = graph.RoutedBits,
            RoutedTraffic = new RoutedTraffic([.. hosts], receivers),
            Original = graph.Original,
        };
    }

    /// <summary>Loads the backbone, with the backbone node of each MEC node in the first replication.</summary>
    public static (BackboneGraph Graph, ImmutableArray<int> Hosts) LoadSites(ResolvedScenario scenario)
    {
        var (world, graph) = (scenario.Settings.World, Load(scenario));
        return (graph, world.Sites.In(graph, world.MecNodes, new RandomStreams(scenario.Seed, 0)));
    }

    /// <summary>Returns the faults with the numbers that their named sites have in the first replication.</summary>
    public static IEnumerable<FaultSpec> ListFaults(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        if (world.Faults.Faults.All(fault => fault.Select.Names.IsEmpty))
        {
            return world.Faults.Faults;
        }

        var (graph, hosts) = LoadSites(scenario);
        return world.Faults.Faults.Select(fault => FaultTargets.Resolve(fault, graph, hosts));
    }

    /// <summary>Returns the names of the nodes in a network file; none if it cannot be read.</summary>
    public static IEnumerable<string> ListNames(string path)
    {
        try
        {
            var nodes = NetworkFile.Read(path).ListNodes();
            return nodes.Places.Select(node => nodes.Names[node]);
        }
        catch (Exception exception) when (PositionFiles.IsFileError(exception))
        {
            return [];
        }
    }

    /// <summary>Returns the list of sites in <c>backbone.file</c>; null if that is a network or is not set.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static SiteList? FindSiteList(ResolvedScenario scenario) => Read(scenario)?.Sites;

    /// <summary>Counts the nodes of <c>backbone.file</c> that can host a MEC node.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static int CountSites(ResolvedScenario scenario) =>
        (FindSiteList(scenario)?.Unlinked ?? Import(scenario)?.Graph ?? Load(scenario)).Places.Count();

    /// <summary>Returns true if <c>backbone.file</c> is a network of links whose nodes lack positions.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static bool LacksPositions(ResolvedScenario scenario) =>
        Import(scenario) is { } import && !SiteLayout.HasPositions(import.Graph);

    /// <summary>Counts the links that the file gives no rate; null unless it is a network with links.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static int? CountUnratedLinks(ResolvedScenario scenario) => Import(scenario)?.Notes.DefaultedRates;

    /// <summary>Counts the links for which the file gives no delay, length or positions.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static int CountLinksWithoutDelay(ResolvedScenario scenario) => Import(scenario)?.Notes.DefaultedDelays ?? 0;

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

        if (FindRoundTripReport(scenario) is { } report)
        {
            return ReadDiagnostics.List(scenario, "backbone.round-trips", report, HeadingHint.RoundTrips);
        }

        if (Import(scenario) is not { } import)
        {
            return [];
        }

        var ofNetwork = import.Report.AddWarning(WarnOfAssumedDelays(scenario, import));
        return ReadDiagnostics.List(
            scenario, Key, ofNetwork, HeadingHint.ListForNetwork(import.Notes), KnownAttributes);
    }

    /// <summary>Returns what the reader of the sites, round trips or links reports; null without a file.</summary>
    public static ReadReport? FindReport(ResolvedScenario scenario) =>
        FindSiteList(scenario)?.Report ?? FindRoundTripReport(scenario) ?? Import(scenario)?.Report;

    private static ReadReport? FindRoundTripReport(ResolvedScenario scenario)
    {
        if (scenario.Settings.World.Backbone.RoundTripsFile is not { } path)
        {
            return null;
        }

        var report = ReadLatencyMatrix(scenario).Report;
        return report with
        {
            Location = $"{path}:{report.Location}",
            Warnings = [.. report.Warnings.Select(warning => $"{path}:{warning}")],
            Notes = [.. report.Notes.Select(note => $"{path}:{note}")],
        };
    }

    /// <summary>Returns a warning if links get a delay that the user did not choose; else null.</summary>
    private static string? WarnOfAssumedDelays(ResolvedScenario scenario, BackboneImport import)
    {
        var assumed = import.Notes.DefaultedDelays;
        if (assumed == 0 || scenario.IsSet("backbone.delay-mean"))
        {
            return null;
        }

        var milliseconds = scenario["backbone.delay-mean"].Value.Number * 1000;
        var advice = Read(scenario)!.Graph!.IsTable
            ? "give them a column 'delay (ms)', or give all links a 'length (km)'"
            : "give them an attribute latency_ms, or give all links a length_km";
        return FormattableString.Invariant(
            $"{import.Report.Location}: {assumed} of {import.Graph.Links.Length} links have no delay, and get ")
            + FormattableString.Invariant($"backbone.delay-mean, {milliseconds:0.###} ms; {advice}");
    }

    public static NamedNodes CreateNameCheck(ResolvedScenario scenario, BackboneGraph graph) =>
        new(scenario, graph, () => Read(scenario)?.ListNodes() ?? graph);

    /// <remarks>Compression is ignored, so that all designs of a comparison route the same size.</remarks>
    private static BackboneGraph ChooseRoutes(BackboneGraph graph, WorldOptions world)
    {
        if (world.Backbone.Routes == RouteChoice.LowestDelay)
        {
            return graph;
        }

        var parameters = world.Load.Parameters.DefaultIfEmpty(ScenarioWork.Parameters(world.Learning)).Max();
        return new BackboneGraph(graph.Nodes, graph.Links) { RoutedBits = ChainOptions.ModelBits(parameters) };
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

        CreateNameCheck(scenario, graph).CheckSiteNames();
    }

    /// <summary>Builds the backbone from the user's table of round-trip times, or from the built-in AWS one.</summary>
    private static BackboneGraph LoadLatencyTable(ResolvedScenario scenario)
    {
        const int MaximumPlacesShown = 25;
        var world = scenario.Settings.World;
        var path = world.Backbone.RoundTripsFile;
        var matrix = ReadLatencyMatrix(scenario);
        ImmutableArray<string> regions =
            [.. world.Backbone.Regions.Select(region => UnicodeForms.SpellAsIn(matrix.Places, region))];
        var unknown = regions.Except(matrix.Places).ToArray();
        if (unknown.Length > 0)
        {
            var known = string.Join(", ", matrix.Places.Take(MaximumPlacesShown).Select(UserText.Quote));
            var more = matrix.Places.Length > MaximumPlacesShown ? ", ..." : "";
            throw CreateError(
                scenario,
                "backbone.regions",
                $"found '{string.Join("', '", unknown)}', expected places of {path ?? "AWS"}: {known}{more}");
        }

        var places = matrix.ListByRegion(regions, world.MecNodes);
        return matrix.Between(places, world.MecNodes, world.Backbone.RateBitsPerSecond);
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
