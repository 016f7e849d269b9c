using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Environments;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;
using static TwoLayerChainSim.Experiments.Reports.Phrases;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The sentences of an answer that say what was simulated, and what the command added to it.</summary>
/// <remarks>A number that varies between runs is given as a range.</remarks>
internal static class SetupText
{
    private const string AllVote = "all devices vote";

    /// <summary>Describes the deployment of at least one point, in the same words for every command.</summary>
    /// <param name="table">The answer's table, whose title may already have the size.</param>
    public static StudyFinding Describe(
        ImmutableArray<ObservedPoint> points, string opening = "Simulated", ResultTable? table = null)
    {
        ResolvedScenario[] scenarios = [.. points.Select(point => point.Run.Scenario)];
        var environments = Join(points.Select(point => point.Settings.Environment).Distinct());
        var splits = string.Join(" or ", points.Select(DescribeData).Distinct());
        var backbones = scenarios.DistinctBy(one =>
            (one[Flag.Network.Key].Value.Text, one[Flag.Backhaul.Key].Value.Number, one["backbone.port"].Value.Text));

        // The stated delays are modelled as immense rates and speeds, which are no facts about the deployment.
        var areStated = points.All(point => point.Settings.Delays == CountedDelays.Stated);
        var links =
            areStated ? "only the delays that Feng et al. state" : FindCommon(backbones.Select(LinkText.Describe));
        var (size, voters) = (DescribeSize(scenarios), DescribeVoters(points));
        var distances = SiteDistances.DescribeDelays(scenarios);
        var isSizeShown = table?.Title.Contains(size, StringComparison.Ordinal) == true;

        // Without a file, the rate of the links is the user's or that of the named environment.
        var areLinksKnown = !areStated && points.All(point => point.Settings.World.BackboneFile is null);
        return new(StudyAnswer.SetupId, Importance.Setup, Compose(isBrief: false)) { Brief = Compose(isBrief: true) };

        string Compose(bool isBrief)
        {
            string?[] clauses =
            [
                points[0].Run.Trains ? $"training on {splits}" : "timing only",
                isBrief && isSizeShown ? environments : $"{environments} with {size}",
                isBrief && voters == AllVote ? null : voters,
                DescribeMovement(points),
                FindCommon(points.Select(point => DescribeModel(point.Settings))),
                points.Max(point => point.Settings.World.Load.TaskEpisodes) is > 0 and var length
                    ? $"a new task after {Count([length], "episode")}"
                    : null,
                DescribeMasking(points.RemoveAll(point => point.Settings.IsBaseline)),
                isBrief && areLinksKnown ? null : links,
                DescribeServices(points.Select(point => point.Settings)),
                distances,
                .. DescribeAttackers(points).DefaultIfEmpty(isBrief ? null : "no attackers"),
            ];
            return $"{opening}: {string.Join("; ", clauses.OfType<string>())}.";
        }
    }

    /// <summary>Names only the size and the attackers, for a study beside the main one.</summary>
    public static string DescribeBriefly(ImmutableArray<ObservedPoint> points, string opening) => points.IsEmpty ? ""
        : $"{opening}: {DescribeSize([.. points.Select(point => point.Run.Scenario)])}, "
            + $"{string.Join(", ", DescribeAttackers(points).DefaultIfEmpty("no attackers"))}.";

    /// <summary>Returns null for a property that the study varies.</summary>
    private static string? FindCommon(IEnumerable<string> texts) =>
        texts.Distinct().Take(2).ToArray() is [var only] ? only : null;

    private static string? DescribeVoters(ImmutableArray<ObservedPoint> points)
    {
        string[] voters =
        [
            .. points.Where(point => point.Settings.Scheme == TwoLayerScheme.Entry.Name)
                .Select(point => PlanVariation.FindFewerVoters(point.Run.Scenario) is { } few ? $"{few}" : "all")
                .Distinct(),
        ];
        return voters switch
        {
            [] => null,
            ["all"] => AllVote,
            ["1"] => "1 voter per site",
            _ => $"{Join(voters, "or")} voters per site",
        };
    }

    private static string? DescribeMasking(ImmutableArray<ObservedPoint> points)
    {
        var sizes = points.Select(point => point.Settings.World.Privacy.Group).Distinct().Order().ToArray();
        return sizes is [] or [0] ? null
            : (sizes[0] == 0 ? "with and without " : "")
                + $"secure aggregation in groups of {Join(sizes.Except([0]).Select(size => $"{size}"), "or")}";
    }

    /// <summary>Says how the devices move; null if they stand still.</summary>
    /// <remarks>The limit of handovers is stated here, because graver caveats could displace a caveat.</remarks>
    private static string? DescribeMovement(ImmutableArray<ObservedPoint> points)
    {
        var moving = points.RemoveAll(point => !point.Settings.World.Movement.Moves);
        var ways = moving.GroupBy(
            point => point.Settings.World.Movement.Model == MovementModel.Trace,
            (isTraced, group) => isTraced ? "along a trace" : $"at {DescribeSpeeds([.. group])}");
        var verb = moving.Length < points.Length ? "stand or move" : "move";
        return moving.IsEmpty ? null : $"devices {verb} {string.Join(" or ", ways)}, and handovers take no time";
    }

    /// <summary>Returns the range of the mean speeds, in the units in which the user wrote them.</summary>
    private static string DescribeSpeeds(ObservedPoint[] points)
    {
        var lists = points.Select(point => point.Settings.World.DeviceList).OfType<DeviceList>();
        var speeds = points.OrderBy(point => point.Settings.World.Movement.SpeedMetresPerSecond)
            .Select(point => point.Run.Scenario["movement.speed"].Value.Yaml).ToArray();
        return lists.Any(list => list.Devices.Any(device => device.MetresPerSecond is not null)) ? "their listed speeds"
            : speeds[0] == speeds[^1] ? speeds[0]
            : $"{speeds[0]} to {speeds[^1]}";
    }

    /// <summary>Names the services in a measured environment that an ordinary app lacks; null for none.</summary>
    private static string? DescribeServices(IEnumerable<ScenarioSettings> points)
    {
        var mobile = points.Where(one => one.Environment != ComparisonTerms.PaperEnvironment && !one.World.IsWired);
        var hasMulticast = mobile.Any(one => one.World.Radio.Downlink == DownlinkMode.Multicast);
        var hasD2d = mobile.Any(one => one.World.D2d.Enabled && SchemeCatalog.Find(one.Scheme).Reads("d2d.enabled"));
        return (hasMulticast, hasD2d) switch
        {
            (true, true) => "cells with multicast and D2D",
            (true, false) => "cells with multicast",
            (false, true) => "cells with D2D",
            _ => null,
        };
    }

    /// <summary>Lists the values that a command set in place of the scenario's; empty if there are none.</summary>
    public static string DescribeAdditions(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] ListSetBy(string setting, string key) =>
            [.. points.Where(point => point.Run.Scenario[key].Origin == new ValueOrigin(setting))];
        var clauses = new List<string>();
        ObservedPoint[] filtered = [.. ListSetBy("compare.defence", "aggregation.check").Where(HasCommonCheck)];
        if (filtered.Length > 0)
        {
            var isEveryOther = filtered.DistinctBy(point => point.Label).Count() > 2
                && points.All(point => filtered.Contains(point) || point.Settings.UsesValidationSets);
            var designs = isEveryOther ? "all other designs" : JoinFirst(filtered.Select(point => point.Label));
            clauses.Add($"two-layer's update check to {designs} (off with --as-published)");
        }

        if (ListSetBy("compare.partition", "learning.partition").Any(point => point.Run.Trains))
        {
            clauses.Add("non-IID data (off with compare.partition=iid)");
        }

        if (ListSetBy("compare.edge", "environment") is [var moved, ..])
        {
            clauses.Add($"{moved.Settings.Environment} (off with compare.edge=feng2022)");
        }

        var samples = ListSetBy(SampleShares.Origin, SampleShares.Key) is [var divided, ..]
            ? $" The data suffice for only {divided.Settings.World.Learning.SamplesPerDevice} samples per device."
            : string.Empty;
        return ((clauses.Count == 0 ? "" : $"Added: {string.Join("; ", clauses)}.") + samples).Trim();
    }

    /// <summary>Returns the nodes, devices and tasks that take part, such as "3 sites × 10 devices".</summary>
    public static string DescribeSize(params ResolvedScenario[] scenarios)
    {
        var worlds = scenarios.Select(scenario => scenario.Settings.World).ToArray();
        var nodes = Count(worlds.Select(world => world.MecNodes), "site");
        var devices = Count(worlds.Select(world => world.DevicesPerMec), "device");
        var tasks = Count(worlds.Select(world => world.Tasks), "task");
        var inShards = worlds.Any(world => world is { Shards: > 1, Gmuc.Chains: ChainMembers.Area })
            ? $" in {Count(worlds.Select(world => world.Shards), "shard")}"
            : string.Empty;
        var inTasks = worlds.Any(world => world.Tasks > 1) ? $" in {tasks}" : inShards;
        if (worlds.Any(world => world.TableDevices?.Distinct().Count() > 1))
        {
            return $"{nodes} and {Count(worlds.Select(world => world.DeviceCount), "device")}{inTasks}";
        }

        if (worlds.Any(world => world.DeviceList is not null))
        {
            var total = Count(worlds.Select(world => world.DeviceCount), "device");
            var cellSizes = scenarios.SelectMany(scenario =>
                DeviceFile.CountDevicesByCell(scenario).DefaultIfEmpty(scenario.Settings.World.DevicesPerMec));
            var range = FormatRange(cellSizes.Select(size => (double)size));

            // If each replication draws other sites, the cell sizes vary. They were counted in replication 0 only.
            var scope = worlds.Any(DeviceFile.VariesByReplication) ? " in replication 0" : string.Empty;
            return $"{nodes} and {total} ({range} per site{scope}){inTasks}";
        }

        if (worlds.Any(world => world.Load.Tasks > 1 || (world.Load.Tasks == 1 && world.CellsPerTask < world.MecNodes)))
        {
            var sites = Count(worlds.Select(world => world.CellsPerTask), "site");
            return $"{nodes}{inShards} and {tasks} of {sites} × {devices}";
        }

        var cells = worlds.Select(world => (double)world.Tasks * world.CellsPerTask);
        return worlds.All(world => world.Tasks * world.CellsPerTask == world.MecNodes)
            ? $"{nodes} × {devices}{inTasks}"
            : $"{FormatRange(cells)} of {nodes} × {devices}{inTasks}";
    }

    /// <summary>Says what the built-in variants that ran stand for.</summary>
    public static IEnumerable<string> DescribeVariants(ImmutableArray<ObservedPoint> points) => points
        .DistinctBy(point => point.Label)
        .Select(point => DesignNames.Identify(point.Run.Scenario) switch
        {
            "two-layer-tuned" or "flchain-tuned" =>
                BuiltInVariants.DescribeTuned(HasThreeVoters(points, "two-layer-tuned")),
            var id when BuiltInVariants.IsRobust(id) =>
                BuiltInVariants.DescribeRobust(HasThreeVoters(points, BuiltInVariants.TwoLayerRobustId)),
            _ => string.Concat(point.Settings.Compare.Variants.Where(variant => variant.Name == point.Label)
                .Select(BuiltInVariants.Describe)),
        })
        .Distinct();

    private static bool HasThreeVoters(ImmutableArray<ObservedPoint> points, string design) => points
        .Select(point => point.Run.Scenario)
        .Any(scenario => DesignNames.Identify(scenario) == design && scenario[Flag.Voters.Key].Value.Text == "3");

    /// <summary>Names the model for which the times are, and its training time on the slowest processor.</summary>
    private static string DescribeModel(ScenarioSettings settings)
    {
        var (world, model) = (settings.World, settings.World.Learning.SizeOfModel());
        var isOfEnvironment = EnvironmentCatalog.Find(settings.Environment).Find("learning.operations")?.Value
            == $"{model.OperationCount}";
        var isDense = world.Learning is { Operations: 0 } and ({ Parameters: > 0 } or { ProgramModel: null })
            && model.OperationCount <= model.ParameterCount;
        var kind = isOfEnvironment ? "convolutional " : isDense ? "dense " : "";
        if (world.Load.HasUnequalTasks)
        {
            var sizes = world.Load.GroupTasksBySize().Select(tasks => ScenarioWork.FormatModelSize(tasks.Key));
            return $"{kind}models of {Join(sizes)} (a time without a size is the largest's)";
        }

        var seconds = ScenarioWork.TrainingCycles(world) / ProcessorSpeeds.GetSlowestHz(world);
        return $"times for a {kind}model of {ScenarioWork.FormatModelSize(model.ParameterCount)}"
            + (settings.HasUnequalData || seconds == 0 || settings.Delays == CountedDelays.Stated
                ? ""
                : $", trained in up to {EstimateText.WithUnit(seconds, "s", digits: 2)}");
    }

    /// <summary>Returns false for a scheme that has a check of its own.</summary>
    private static bool HasCommonCheck(ObservedPoint point)
    {
        var (world, schemes) = (point.Settings.World, point.Settings.Schemes);
        var without = world with { Aggregation = world.Aggregation with { Check = QualityCheck.None } };
        return point.Scheme.Check(world, schemes) != point.Scheme.Check(without, schemes);
    }

    public static string DescribeData(ObservedPoint point)
    {
        if (point.ProgramLoadsOwnData)
        {
            return "the program's own data";
        }

        var learning = point.Settings.World.Learning;
        var isAssumed = point.Settings.Compare.HasDesigns && learning.Data == ImageOrigin.Generated;
        var data = isAssumed ? "generated digits"
            : learning is { Data: ImageOrigin.Idx, DataDirectory: { } path }
                ? $"data from {DataSource.ChooseName(point.Run.Scenario, path)}"
            : "data";
        if (learning.Table is { DeviceCount: > 0 } or { Sites.IsEmpty: false })
        {
            return data;
        }

        return learning.Partition == PartitionKind.Iid ? $"IID {data}" : $"non-IID {data}";
    }

    /// <summary>Returns a clause each for malicious devices, malfunctioning MEC nodes and malicious ones.</summary>
    private static IEnumerable<string> DescribeAttackers(ImmutableArray<ObservedPoint> points)
    {
        // A reference scheme that is never attacked would extend every range to zero.
        points = points.RemoveAll(point => point.Scheme.IgnoresAttacks);
        if (points.Any(point => point.HasAttackingDevices))
        {
            string[] scopes = [.. points.Select(point => point.KnownScope).OfType<string>().Distinct()];
            var knowledge = scopes.Length > 0 ? $" that know {string.Join(" or ", scopes)}" : string.Empty;
            var percent = FormatRange(points.SelectMany(point => point.MaliciousPercentages));
            var names = points.Where(point => point.HasUpdateAttack).Select(point => AttackText.Name(point.Attacks));
            var attack = scopes.Length == 0 && FindCommon(names) is { } name ? $" ({name})" : string.Empty;
            var starts = points.Select(point => point.Attacks.FirstEpisode);
            var start = starts.Max() > 1 ? $" from episode {string.Join(" or ", starts.Distinct())}" : string.Empty;
            yield return $"{percent} % malicious devices{knowledge}{attack}{start}";
        }

        if (points.Any(point => point.MalfunctioningNodes > 0))
        {
            yield return Count(points.Select(point => point.MalfunctioningNodes), "malfunctioning site");
        }

        // Nodes that corrupt are already counted among the malfunctioning ones.
        var attacks = points.Select(point => point.Attacks).ToArray();
        if (attacks.Any(attack => attack is { MaliciousMecNodes: > 0, MecAttack: not MecAttack.Corrupt }))
        {
            var kinds = attacks.Where(attack => attack.MaliciousMecNodes > 0).Select(attack => attack.MecAttack);
            yield return $"{Count(attacks.Select(attack => attack.MaliciousMecNodes), "compromised site")} "
                + $"({string.Join(" or ", kinds.Distinct().Select(DescribeAttack))})";
        }
    }

    private static string DescribeAttack(MecAttack attack) => attack switch
    {
        MecAttack.Collude => "colluding",
        MecAttack.Lie => "lying",
        MecAttack.PoisonReference => "poisoning the reference",
        _ => "malfunctioning",
    };
}
