using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using static System.FormattableString;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The links between the sites of a deployment, in words.</summary>
internal static class LinkText
{
    public static string Describe(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var rate = Swept.FormatQuantity(world.Backbone.RateBitsPerSecond, "bit/s");
        var file = Path.GetFileName(world.BackboneFile);
        var changes = world.Backbone.LinkChanges.Length;
        return BackboneFile.CountUnratedLinks(scenario) is { } unrated
            ? DescribeNetwork(scenario, file!, unrated) + DescribeAssumedDelay(scenario)
                + (changes > 0 ? $"; {Phrases.Count([changes], "change")} of links" : "")
                + (RunFactory.LoadWorld(scenario).HasCellsAtSites ? "; cells at their positions" : "; cells on a grid")
            : $"{rate} per {(world.Backbone.Port == PortSharing.Pair ? "link" : "site")}"
                + (file is null ? "" : $" of {file}");
    }

    private static string DescribeAssumedDelay(ResolvedScenario scenario)
    {
        var links = BackboneFile.CountLinksWithoutDelay(scenario);
        var milliseconds = 1000 * scenario[LinkChanges.DelayKey].Value.Number;
        return links == 0
            ? string.Empty
            : Invariant($"; {milliseconds:0.###} ms assumed for {Phrases.Count([links], "link")} without a delay");
    }

    /// <summary>Describes a network file, and tells the rates in the file apart from the assumed one.</summary>
    private static string DescribeNetwork(ResolvedScenario scenario, string file, int unratedLinks)
    {
        var graph = BackboneFile.Load(scenario);
        var network = Invariant($"the {graph.Places.Count()} connected nodes of {file}");
        var assumedRate = scenario["backbone.rate"].Value.Yaml;

        // In the graph, an unrated link has the scenario's rate. Removing these leaves the rates of the file.
        var rates = graph.Links.Select(link => link.LowerRate).ToList();
        for (var removed = 0; removed < unratedLinks; removed++)
        {
            rates.Remove(scenario.Settings.World.Backbone.RateBitsPerSecond);
        }

        if (rates.Count == 0)
        {
            return $"{network}; {assumedRate} for all links, as the file gives no rates";
        }

        var rated = Invariant($"{network}, whose slowest rated link has {rates.Min() / 1e6:#,0.###} Mbit/s");
        var links = unratedLinks == 1 ? "link" : "links";
        return unratedLinks == 0 ? rated : $"{rated}; {assumedRate} for its {unratedLinks} unrated {links}";
    }

    /// <summary>Names the services in a measured environment that an ordinary app lacks; null for none.</summary>
    public static string? DescribeServices(IEnumerable<ObservedPoint> points)
    {
        var mobile = points.Where(
            point => point.Settings.Environment != EnvironmentCatalog.Feng2022.Name && !point.Settings.World.IsWired);
        List<string> services = [];
        if (mobile.Any(point => point.Settings.World.Radio.Downlink == DownlinkMode.Multicast))
        {
            services.Add("cells with multicast");
        }

        ObservedPoint[] direct =
        [
            .. mobile.Where(point => point.Settings.World.D2d.Enabled && point.Scheme.Reads("d2d.enabled"))
                .Where(point => point.D2dShare is not null),
        ];
        if (direct.Length > 0)
        {
            services.Add(DescribeD2d(direct));
        }

        return services.Count > 0 ? string.Join("; ", services) : null;
    }

    private static string DescribeD2d(ObservedPoint[] points)
    {
        var percentages = points.Select(point => 100 * point.D2dShare!.Value);
        var hadChoice = points.All(point => point.Settings.World.DevicesPerMec > 1
            && point.Run.Scenario["d2d.link-choice"].Value.Text == "faster");
        return percentages.Max() switch
        {
            0 when hadChoice => "D2D unused (base station faster)",
            0 => "D2D unused",
            < 1 => "under 1 % of radio bytes by D2D",
            _ => $"{Phrases.FormatRange(percentages, "0")} % of radio bytes by D2D",
        };
    }
}
