using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;
using static System.FormattableString;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The sentences that list the assumptions of an <see cref="OperatorQuestion"/>.</summary>
/// <remarks>The question must have been expanded: its scenario already holds the assumed values.</remarks>
internal static class OperatorSetup
{
    private const string CommitteeKey = "two-layer.lmuc-committee";

    /// <summary>Describes all main assumptions, and says how to change them.</summary>
    public static string Describe(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var parts = JoinFixed(scenario,
        [
            .. ListSize(world),
            .. ListMain(scenario),
            .. DescribeCells(scenario).Select(cells => (cells, (string[])["backbone.file"])),
            .. DescribeValidators(scenario).Select(validators => (validators, (string[])[CommitteeKey])),
            .. DescribeD2d(world).Select(d2d => (d2d, (string[])["d2d.enabled"])),
        ]);
        return $"Assumed: {parts}. config.yaml lists every value, and --set changes any.";
    }

    /// <summary>Describes the assumptions that matter most, in two or three lines.</summary>
    public static string DescribeBriefly(ResolvedScenario scenario) =>
        $"Assumed: {JoinFixed(scenario, ListMain(scenario))}.";

    /// <summary>Describes the design, its size and the assumptions that matter most.</summary>
    public static string DescribeWithSize(ResolvedScenario scenario) => $"Assumed: {new PlanDesign(scenario).Name}; "
        + $"{JoinFixed(scenario, [.. ListSize(scenario.Settings.World), .. ListMain(scenario)])}.";

    /// <summary>Returns whether the plan chooses the value of a key, which is then no assumption.</summary>
    public static bool IsVaried(ResolvedScenario scenario, string key) =>
        PlanStudy.ParseAxes(scenario).Any(axis => axis.Keys.Contains(key));

    private static (string Text, string[] Keys)[] ListSize(WorldOptions world)
    {
        var tasks = world.Tasks == 1 ? "one task" : $"{world.Tasks} tasks";
        var model = OperatorQuestion.FormatModelSize(ScenarioWork.Parameters(world.Learning));
        var devices = Invariant($"{world.DeviceCount:N0} devices on {world.MecNodes} sites in {tasks}");
        return
        [
            (devices, ["network.mec-nodes", "network.devices-per-mec", "load.tasks"]),
            ($"a model of {model}", ["learning.parameters"]),
        ];
    }

    private static (string Text, string[] Keys)[] ListMain(ResolvedScenario scenario) =>
    [
        (DescribeAccess(scenario), ["environment", "network.wired-rate", "radio.downlink"]),
        (DescribeLinks(scenario), ["environment", "backbone.file", "backbone.delay-mean", "backbone.rate"]),
        .. DescribeChain(scenario),
        (DescribeAttackers(scenario), ["attacks.malicious-fraction", "attacks.malfunctioning-mec-nodes"]),
    ];

    private static string DescribeAccess(ResolvedScenario scenario) => scenario.Settings.World.IsWired
        ? $"processors of {GetText(scenario, "environment")} on cables of {GetText(scenario, "network.wired-rate")}"
        : $"radio and phones of {GetText(scenario, "environment")}"
            + (scenario.Settings.World.Radio.Downlink == DownlinkMode.Multicast ? ", with multicast" : "");

    private static IEnumerable<(string Text, string[] Keys)> DescribeChain(ResolvedScenario scenario)
    {
        const string ShardsKey = "gmuc.shards";
        var design = new PlanDesign(scenario);
        if (design.ConsensusKey is { } key)
        {
            yield return ($"{GetText(scenario, key)} among the sites", [key]);
        }

        if (design.HasShards)
        {
            var shards = scenario.Settings.World.Shards;
            yield return (shards == 1 ? "1 shard" : $"{shards} shards", [ShardsKey]);
        }
    }

    private static IEnumerable<string> DescribeD2d(WorldOptions world) =>
        world.IsWired ? [] : [world.D2d.Enabled ? "D2D links" : "no D2D links"];

    private static IEnumerable<string> DescribeValidators(ResolvedScenario scenario) =>
        scenario.Settings.Scheme == TwoLayerScheme.Entry.Name
            ? [$"{GetText(scenario, CommitteeKey)} devices validate in each cell"]
            : [];

    /// <summary>Joins the phrases none of whose keys the plan varies.</summary>
    private static string JoinFixed(ResolvedScenario scenario, (string Text, string[] Keys)[] phrases) => string.Join(
        "; ", phrases.Where(phrase => !phrase.Keys.Any(key => IsVaried(scenario, key))).Select(phrase => phrase.Text));

    private static string GetText(ResolvedScenario scenario, string key) => scenario[key].Value.Yaml;

    private static string DescribeAttackers(ResolvedScenario scenario) =>
        scenario.Settings.World.Attacks is { MaliciousFraction: 0, MalfunctioningMecNodes: 0, MaliciousMecNodes: 0 }
            ? scenario.Settings.Plan.Targets.Any(PlanTarget.IsCaptureLimit)
                ? "delays without an attack"
                : "no attackers"
            : "the scenario's attackers";

    /// <summary>Says where the cells of a network file with links lie; nothing for other scenarios.</summary>
    private static IEnumerable<string> DescribeCells(ResolvedScenario scenario)
    {
        if (BackboneFile.CountUnratedLinks(scenario) is not null)
        {
            yield return RunFactory.LoadWorld(scenario).HasCellsAtSites ? "cells at their sites" : "cells on a grid";
        }
    }

    private static string DescribeLinks(ResolvedScenario scenario)
    {
        var rate = GetText(scenario, "backbone.rate");
        var uniformLinks = $"links of {GetText(scenario, "backbone.delay-mean")} and {rate}";
        var world = scenario.Settings.World;
        if (world.BackboneFile is null)
        {
            return world.HasNetwork ? $"links between regions at {rate}" : uniformLinks;
        }

        var file = Path.GetFileName(world.BackboneFile);

        if (BackboneFile.CountUnratedLinks(scenario) is { } unratedLinks)
        {
            return DescribeNetwork(scenario, file, unratedLinks);
        }

        return SiteDistances.DescribeDelays(scenario) is { } delays
            ? $"links of {rate} between the sites of {file}, with {delays}"
            : $"{uniformLinks} between the sites of {file}";
    }

    /// <summary>Describes a network file, and tells the rates in the file apart from the assumed one.</summary>
    private static string DescribeNetwork(ResolvedScenario scenario, string file, int unratedLinks)
    {
        var graph = BackboneFile.Load(scenario);
        var network = Invariant($"the {graph.Places.Count()} connected nodes of {file}");
        var assumedRate = GetText(scenario, "backbone.rate");

        // In the graph, an unrated link has the scenario's rate. Removing these leaves the rates of the file.
        var rates = graph.Links.Select(link => link.RateBitsPerSecond).ToList();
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
}
