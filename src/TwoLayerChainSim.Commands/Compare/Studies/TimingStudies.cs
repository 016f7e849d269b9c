using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using static TwoLayerChainSim.Commands.Compare.Studies.ComparisonTerms;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The studies of a comparison that only time episodes, and the limit on their cost.</summary>
internal static class TimingStudies
{
    /// <summary>The most events per device and episode for an added size, as in PBFT among 250 devices.</summary>
    private const double MaxEventsPerDevice = 1500;

    /// <summary>The further events per pair of MEC nodes, so that no chain of MEC nodes is too costly.</summary>
    private const double MaxEventsPerNodePair = 100;

    /// <summary>The episodes of all runs of a point that may train even if the verdict has fewer.</summary>
    private const int CheapEpisodes = 60;

    /// <summary>Creates a study of times, with the length and warm-up of the section compare.</summary>
    public static Study CreateTimingStudy(
        ResolvedScenario scenario, ImmutableArray<Axis> axes, params IEnumerable<ScenarioOverride> changes)
    {
        var compare = scenario.Settings.Compare;
        var episodes = $"{compare.WarmUp + compare.DelayEpisodes}";

        // The paper's curves have too many runs and devices to train, and a file's own may have too.
        var work = (long)compare.DelayReplications * (compare.WarmUp + compare.DelayEpisodes);
        var ofVerdict = (long)scenario.Settings.Replications * scenario.Settings.Episodes;
        var isAffordable = compare.HasDesigns || (!compare.RepeatsPaper && work <= Math.Max(CheapEpisodes, ofVerdict));
        var mode = isAffordable ? TrainingNeed.Defer(scenario) : TrainingNeed.Off;
        var timed = scenario.Changed([mode, new("episodes", episodes), .. changes]);
        return new Study(timed, axes, compare.DelayReplications) { WarmUpEpisodes = compare.WarmUp };
    }

    /// <summary>Returns the designs of the studies of delay. The training runs time the control.</summary>
    public static Axis ListTimedDesigns(ResolvedScenario scenario)
    {
        var designs = Axis.FromDesigns(scenario, "compare.delay-schemes");
        return designs.Only(designs.Values.Where(design => !AccuracyControl.Is(scenario, design)));
    }

    /// <summary>Creates the study of delay by devices per MEC node.</summary>
    public static Study CreateDelayStudy(ResolvedScenario scenario)
    {
        var (compare, world) = (scenario.Settings.Compare, scenario.Settings.World);
        List<ScenarioOverride> changes = [];
        var followsVerdict = compare.HasDesigns || scenario[DelayEpisodesKey].Overlay == Overlay.Chosen;
        if (!followsVerdict)
        {
            changes.Add(new(ScenarioSettings.MalfunctionsKey, "0"));
        }

        if (compare.CanAddMecNodes(world))
        {
            changes.Add(new(DevicesKey, $"{world.DevicesPerMec}", CompareSettings.DelayNodesKey));
            changes.Add(new("network.mec-nodes", $"{compare.DelayMecNodes}", CompareSettings.DelayNodesKey));
            changes.Add(new("gmuc.shard-mec-nodes", $"{world.ShardSize}", CompareSettings.DelayNodesKey));
        }

        ImmutableArray<Axis> axes =
        [
            ListTimedDesigns(scenario).WithoutFlag(Flag.Devices),
            Axis.FromList(DevicesKey, scenario, SizesKey) with
            {
                Fixed = compare.DelayAttackers > 0 ? [$"{Flag.Attackers.Name}={compare.DelayAttackers}"] : [],
            },
        ];
        if (compare.StatedDelays)
        {
            axes = axes.Add(new Axis("delays", ["stated", "all"]));
        }

        return CreateTimingStudy(scenario, axes, changes) with { Purpose = RunPurpose.Delay };
    }

    /// <summary>Creates the delay study for one value of the setting <c>delays</c>, if it varies that.</summary>
    public static Study SelectDelays(ResolvedScenario scenario, string delays)
    {
        var study = CreateDelayStudy(scenario);
        return study with { Axes = [.. study.Axes.Select(axis => axis.Key == "delays" ? axis.Only([delays]) : axis)] };
    }

    /// <summary>Repeats the ends of a list of devices in the public network; null without such a list.</summary>
    public static NamedStudy? CreatePublicSizes(Study delays)
    {
        var settings = delays.Base.Settings;
        if (!ListsSizes(delays.Base) || PublicNetwork.Repeat(delays) is not { } repeated)
        {
            return null;
        }

        int[] ends = [settings.Compare.DelayDevices.Min(), settings.Compare.DelayDevices.Max()];
        var sizes = delays.Axes[1].Only(ends.Except([settings.World.DevicesPerMec]).Select(size => $"{size}"));
        return CreateTimed(StudyKind.PublicSizes, repeated with { Axes = delays.Axes.SetItem(1, sizes) });
    }

    /// <summary>Returns whether the user listed the sizes of a plain comparison.</summary>
    public static bool ListsSizes(ResolvedScenario scenario) =>
        scenario.Settings.Compare is { HasDesigns: true, DelayDevices.IsEmpty: false } && scenario.IsSet(SizesKey);

    public static NamedStudy CreateTimed(StudyKind kind, Study grid) => new(kind, Metrics.Delay, grid, IsTooCostly);

    /// <summary>Returns whether a run takes too long for a size that the user did not list for its design.</summary>
    public static bool IsTooCostly(PlannedRun run)
    {
        var (compare, world) = (run.Scenario.Settings.Compare, run.Scenario.Settings.World);
        var areSizesDerived = !run.Scenario.IsSet(SizesKey);
        var listed = areSizesDerived ? new CompareSettings().DelayDevices : compare.DelayDevices;
        if (world.DevicesPerMec <= listed.Max() && run.Purpose != RunPurpose.City)
        {
            return false;
        }

        var limit = (MaxEventsPerDevice * world.DeviceCount) + (MaxEventsPerNodePair * Math.Pow(world.MecNodes, 2));
        return run.Size.Events > limit * run.Scenario.Settings.Episodes;
    }
}
