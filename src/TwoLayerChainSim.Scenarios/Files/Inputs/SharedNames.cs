using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>
/// The names that a training table, a network, a list of devices, traces and a movement trace have in common. Things
/// with the same name are the same thing, so names that match only in part are an error.
/// </summary>
internal static class SharedNames
{
    /// <summary>Returns the world with the files' names joined. It must have its table, devices and traces.</summary>
    /// <param name="network">The value of <c>backbone.file</c>.</param>
    public static WorldOptions Join(WorldOptions world, ScenarioValue network)
    {
        // A list or several tasks may put two of a table's devices at one site, so that they cannot stand for sites.
        var followsTable = world.HasSitesOfTable || world is { DeviceList: null, HasOneTaskPerSite: true };
        var places = followsTable && world.Learning.Table is { } table ? TableOwners.ListPlaces(table) : [];
        if (places.Length == world.MecNodes)
        {
            world = world with { Sites = world.Sites with { TableNames = places } };
        }

        world = world with
        {
            ListsDevicesOfTable = MatchListedDevices(world)?.IsComplete == true,
            MovementOwners = FindOwners(world, ListMovementIds(world), network),
        };
        return world with { TraceOwners = FindOwners(world, ListTraceIds(world), network) };
    }

    /// <summary>Returns the number of places that a table names in a network; null if it names none there.</summary>
    public static int? CountPlaces(WorldOptions world, Func<BackboneGraph> listNodes)
    {
        if (world.Learning.Table is not { } table || TableOwners.ListPlaces(table) is not { IsEmpty: false } places)
        {
            return null;
        }

        var match = MatchPlaces(world, places, listNodes());
        return match.IsComplete || match.SharesWords ? places.Length : null;
    }

    /// <param name="world">The scenario's world, with its backbone loaded.</param>
    /// <exception cref="InputException">Two files mean the same things, but one lacks some of them.</exception>
    public static void Validate(ResolvedScenario scenario, WorldOptions world)
    {
        // Listed devices have positions, so they cannot follow arbitrary paths.
        var needsOwnPaths = world.DeviceList is not null || world.MovementOwners != TraceOwners.None;
        var needsOwnRows = scenario.Trains && world.HasSitesOfTable;
        (string Key, NameMatch? Match, bool IsNeeded)[] pairs =
        [
            (GetNetworkKey(world), MatchPlaces(scenario, world), false),
            (PositionFiles.DeviceKey, MatchListedDevices(world), needsOwnRows),
            (PositionFiles.MovementKey, MatchMovement(scenario, world), needsOwnPaths),
            (Flag.Traces.Key, MatchTraces(scenario, world), world.TraceOwners != TraceOwners.None),
        ];
        foreach (var (key, match, isNeeded) in pairs)
        {
            if (match is { IsComplete: false } && (isNeeded || match.SharesWords))
            {
                throw CreateError(scenario, key, $"{match.Describe()}; {match.DescribeRepair()}");
            }
        }

        if (world.Sites.Rule == SiteRule.ByName && MatchPlaces(scenario, world) is { IsComplete: true })
        {
            const string Key = "backbone.site-names";
            var hosts = ListHosts(scenario, world);
            var table = new NameList(GetTableFile(world), world.Sites.TableNames);
            var match = new NameMatch(table, new(Key, NameNodes(world.BackboneGraph!, hosts)), FindHost);
            if (!match.IsComplete)
            {
                throw CreateError(scenario, Key, $"{match.Describe()}; list the table's sites, or leave the key out");
            }

            int? FindHost(string name) =>
                world.BackboneGraph!.Names.Find(name) is { } node && hosts.Contains(node) ? hosts.IndexOf(node) : null;
        }
    }

    /// <summary>Returns the warnings about files that names do not join, and about things that stay unused.</summary>
    /// <param name="world">The scenario's world, with its backbone loaded.</param>
    public static IEnumerable<ScenarioDiagnostic> Warnings(ResolvedScenario scenario, WorldOptions world)
    {
        var namesOwnSites = world.HasSitesOfTable && (world.BackboneFile ?? world.Backbone.RoundTripsFile) is not null;
        var sites = namesOwnSites ? MatchPlaces(scenario, world) : null;
        if (sites is { IsComplete: false })
        {
            yield return Warn(
                GetNetworkKey(world), sites,
                "the table's sites take the nodes in order; use the same names to put each at its own");
        }
        else if (sites is { LeavesNamesUnused: true } && world.BackboneGraph!.IsMeshOfSites)
        {
            yield return Warn(GetNetworkKey(world), sites, "the sites without rows are left out");
        }

        var devices = MatchListedDevices(world);
        if (devices is { IsComplete: false })
        {
            yield return Warn(
                PositionFiles.DeviceKey, devices,
                "the listed devices get the rows of arbitrary ones; use the same ids to give each its own");
        }
        else if (devices is { LeavesNamesUnused: true })
        {
            yield return Warn(PositionFiles.DeviceKey, devices, "the devices that are not listed are left out");
        }

        // A single trace is meant for all devices.
        if (world is { TraceOwners: TraceOwners.None, DeviceTraces.All.Length: > 1 }
            && MatchTraces(scenario, world) is { } traces)
        {
            yield return Warn(
                Flag.Traces.Key, traces,
                "all devices draw their traces at random; use the same ids to give each its own");
        }

        if (MatchMovement(scenario, world) is { IsComplete: false } movement)
        {
            yield return Warn(
                PositionFiles.MovementKey, movement,
                "the devices follow the nodes that were recorded longest; use the same ids to give each its own path");
        }

        ScenarioDiagnostic Warn(string key, NameMatch match, string consequence) =>
            new(Severity.Warning, scenario[key].Origin, key, $"{match.Describe()}, so {consequence}");
    }

    /// <summary>Returns the match that joins the movement trace, or comes closest; null if there is none.</summary>
    public static NameMatch? MatchMovement(ResolvedScenario scenario, WorldOptions world) =>
        MatchOwners(scenario, world, ListMovementIds(world), world.MovementOwners);

    private static NameMatch? MatchTraces(ResolvedScenario scenario, WorldOptions world) =>
        MatchOwners(scenario, world, ListTraceIds(world), world.TraceOwners);

    private static TraceIds? ListMovementIds(WorldOptions world) =>
        world.MovingNodes is { } nodes ? new(Path.GetFileName(world.Movement.TraceFile!), nodes) : null;

    private static TraceIds? ListTraceIds(WorldOptions world)
    {
        if (world.DeviceTraces is not { } traces)
        {
            return null;
        }

        var followed = world.MovementOwners == TraceOwners.None && ListMovementIds(world) is { } movement
            ? new NameList(movement.File, [.. movement.Ids.All.Take(world.DeviceCount)])
            : null;
        return new(traces.FileName, traces.Ids, followed);
    }

    private static TraceOwners FindOwners(WorldOptions world, TraceIds? traces, ScenarioValue network)
    {
        if (traces is null)
        {
            return TraceOwners.None;
        }

        foreach (var (owners, match) in ListTraceMatches(world, traces))
        {
            if (match.IsComplete)
            {
                return owners;
            }
        }

        // Only the nodes that host a site need a trace, which is checked when they are known.
        var nodes = PositionFiles.TryListNodes(network);
        var namesNodes = nodes is not null && nodes.Places.Any(node => traces.Ids.Find(nodes.Names[node]) is not null);
        return namesNodes ? TraceOwners.NetworkSites : TraceOwners.None;
    }

    /// <summary>Lists the things after which traces may be named, the likeliest first.</summary>
    private static IEnumerable<(TraceOwners Owners, NameMatch Match)> ListTraceMatches(
        WorldOptions world, TraceIds traces)
    {
        if (ListDevices(world) is { } listed)
        {
            yield return (TraceOwners.ListedDevices, traces.Match(listed));
        }

        if (world.Learning.Table is { DeviceCount: > 0 } table)
        {
            yield return (TraceOwners.TableDevices, traces.Match(new(GetTableFile(world), table.DeviceNames)));
        }

        // The number of a trace is that of a device, not of a site.
        if (world.HasSitesOfTable
            && traces.Match(new(GetTableFile(world), world.Sites.TableNames)) is { SharesWords: true } sites)
        {
            yield return (TraceOwners.TableSites, sites);
        }

        if (traces.Followed is { } followed)
        {
            yield return (TraceOwners.MovingNodes, traces.Match(followed));
        }
    }

    /// <summary>Returns the match that joins the traces, or comes closest; null if nothing could name them.</summary>
    private static NameMatch? MatchOwners(
        ResolvedScenario scenario, WorldOptions world, TraceIds? traces, TraceOwners owners)
    {
        if (traces is null)
        {
            return null;
        }

        if (owners == TraceOwners.NetworkSites)
        {
            var graph = world.BackboneGraph!;
            var nodes = world.Sites is { Rule: SiteRule.Random, TableNames.IsEmpty: true }
                ? graph.Places
                : ListHosts(scenario, world);
            return traces.Match(new(Path.GetFileName(world.BackboneFile!), NameNodes(graph, nodes)));
        }

        return ListTraceMatches(world, traces).Select(candidate => candidate.Match)
            .OrderByDescending(match => match.IsComplete).ThenByDescending(match => match.SharesWords).FirstOrDefault();
    }

    private static NameMatch? MatchListedDevices(WorldOptions world) =>
        world.Learning.Table is { DeviceCount: > 0 } table && ListDevices(world) is { } listed
            ? new(listed, new(GetTableFile(world), table.DeviceNames), new NodeNames(table.DeviceNames).Find)
            : null;

    private static NameMatch? MatchPlaces(ResolvedScenario scenario, WorldOptions world)
    {
        if (!world.HasNetwork || world.Sites.TableNames.IsEmpty)
        {
            return null;
        }

        // The backbone of a list has only the sites that were selected.
        var nodes = BackboneFile.FindSiteList(scenario)?.Unlinked ?? world.BackboneGraph!;
        return MatchPlaces(world, world.Sites.TableNames, nodes);
    }

    private static NameMatch MatchPlaces(WorldOptions world, ImmutableArray<string> places, BackboneGraph nodes)
    {
        var file = Path.GetFileName(world.BackboneFile ?? world.Backbone.RoundTripsFile) ?? GetNetworkKey(world);
        var names = NameNodes(nodes, Enumerable.Range(0, nodes.Nodes.Length));
        return new(new(GetTableFile(world), places), new(file, names), nodes.Names.Find);
    }

    private static NameList? ListDevices(WorldOptions world) => world.DeviceList is { } list
        ? new(
            Path.GetFileName(world.DeviceFile!),
            [.. list.Devices.Select(device => device.Id ?? $"(line {device.Line} has no device_id)")])
        : null;

    private static ImmutableArray<int> ListHosts(ResolvedScenario scenario, WorldOptions world) =>
        world.Sites.In(world.BackboneGraph!, world.MecNodes, new RandomStreams(scenario.Seed, 0));

    private static string[] NameNodes(BackboneGraph graph, IEnumerable<int> nodes) =>
        [.. nodes.Select(node => graph.Names[node])];

    private static string GetTableFile(WorldOptions world) =>
        Path.GetFileName(Path.TrimEndingDirectorySeparator(world.Learning.DataDirectory!));

    private static string GetNetworkKey(WorldOptions world)
    {
        if (world.BackboneFile is not null)
        {
            return Flag.Network.Key;
        }

        return world.Backbone.RoundTripsFile is null ? "backbone.regions" : "backbone.round-trips";
    }

    private static InputException CreateError(ResolvedScenario scenario, string key, string problem) =>
        new([new ScenarioDiagnostic(Severity.Error, scenario[key].Origin, key, problem)]);

    /// <summary>The ids in a file of measurements or of movement.</summary>
    /// <param name="Followed">The moving nodes that the devices follow, if those may own the traces.</param>
    private sealed record TraceIds(string File, NodeNames Ids, NameList? Followed = null)
    {
        public NameMatch Match(NameList owners) => new(owners, new(File, Ids.All), Ids.Find);
    }
}
