using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The site of a scenario's central server or store, before any run has been built.</summary>
internal static class ServerSite
{
    public const string Key = "backbone.server-site";

    /// <summary>Returns the site's name; null if the sites have no names of the user, or are drawn.</summary>
    /// <remarks>It is also null if tasks have different sites, because each then has its own server.</remarks>
    public static string? FindName(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        if (!world.HasNetwork || world.Sites.Rule == SiteRule.Random || world.CellsPerTask < world.MecNodes)
        {
            return null;
        }

        var (graph, hosts) = BackboneFile.LoadSites(scenario);
        return graph.Names[hosts[FaultTargets.FindServer(world.Sites, graph, hosts)]];
    }

    /// <summary>Lists some sites in YAML: the server's, then any few validators, then others of its shard.</summary>
    public static string ListSitesFrom(ResolvedScenario scenario, int count)
    {
        var (settings, world) = (scenario.Settings, scenario.Settings.World);
        var server = 0;
        if (world.Sites.ServerSite.Length > 0)
        {
            var (graph, hosts) = BackboneFile.LoadSites(scenario);
            server = FaultTargets.FindServer(world.Sites, graph, hosts);
        }

        // All designs of a study lose the same sites, also those without validators.
        var validators = ShardLayout.OrderFewValidators(world with { Gmuc = settings.Schemes.TwoLayer.Gmuc }, server);
        var following = ShardLayout.OrderSites(world, server).Take(count);
        var sites = validators.IsEmpty ? following : validators.Prepend(server).Union(following).Take(count);
        return $"[{string.Join(", ", sites.Order())}]";
    }
}
