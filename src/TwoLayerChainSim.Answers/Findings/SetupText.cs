using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using static TwoLayerChainSim.Answers.Formatting.Phrases;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences of an answer that say what was simulated, and what the command added to it.</summary>
/// <remarks>A number that varies between runs is given as a range.</remarks>
internal static class SetupText
{
    private const string NoAttackers = "no attackers";
    private const string AssumedExclusions = "exclusions assumed (attacks.detected)";

    /// <summary>Describes the deployment of at least one point, in the same words for every command.</summary>
    public static StudyFinding Describe(ImmutableArray<ObservedPoint> points, string opening = "Simulated") =>
        new(StudyAnswer.SetupId, Importance.Setup, $"{opening}: {string.Join("; ", ListClauses(points))}.")
        {
            Brief = $"{opening}: {string.Join(", ", ListBriefClauses(points))}.",
        };

    /// <summary>Says that runs beside the described points drew the verdicts of their check; else empty.</summary>
    public static string DescribeUntrainedRuns(
        IEnumerable<StudyFinding> said, ImmutableArray<ObservedPoint> points, IEnumerable<PlannedRun> runs)
    {
        var all = runs.Where(run => run.Trials is null).Select(run => run.Scenario).Distinct();
        ResolvedScenario[] assuming = [.. all.Where(TrainingNeed.AssumesExclusions)];
        var isUnsaid = !points.IsEmpty && !points.Any(point => TrainingNeed.AssumesExclusions(point.Run.Scenario))
            && !said.Any(finding => finding.Text.Contains(AssumedExclusions, StringComparison.Ordinal));
        return isUnsaid && assuming.Length > 0
            ? $"Timing only with {SizeText.Describe(assuming)}: {AssumedExclusions}."
            : string.Empty;
    }

    /// <summary>Names only the size and the attackers, for a study beside the main one.</summary>
    public static string DescribeBriefly(ImmutableArray<ObservedPoint> points, string opening) =>
        points.IsEmpty ? string.Empty : $"{opening}: {DescribeSizeAndAttackers(points)}.";

    public static string DescribeSizeAndAttackers(ImmutableArray<ObservedPoint> points)
    {
        var size = SizeText.Describe([.. points.Select(point => point.Run.Scenario)]);
        return $"{size}, {string.Join(", ", AttackerClauses.List(points).DefaultIfEmpty(NoAttackers))}";
    }

    /// <summary>Names the incentive that all points share, unless a finding has done so.</summary>
    public static IEnumerable<StudyFinding> ListIncentive(
        IEnumerable<ObservedPoint> points, IEnumerable<StudyFinding> said)
    {
        var name = FindCommon(points.Select(point => NameIncentive(point) ?? string.Empty));
        var isUnsaid = name is { Length: > 0 } && !said.Any(one => one.Text.Contains(name, StringComparison.Ordinal));
        return DescribePay(isUnsaid ? [name!] : []);
    }

    /// <summary>Names the incentives of a study as alternatives; empty if there is none.</summary>
    public static IEnumerable<StudyFinding> DescribePay(string[] incentives) => StudyFinding.FromSetting(
        "incentive", incentives is [] ? string.Empty : $"Pay follows {Phrases.Join(incentives, "or")}.");

    /// <summary>Names the built-in incentive that makes offers; null for any other.</summary>
    public static string? NameIncentive(ObservedPoint point)
    {
        var incentive = point.Settings.Incentive;
        return (IncentiveCatalog.HasGame(incentive), IncentiveCatalog.HasContract(incentive)) switch
        {
            (true, true) => "the Stackelberg game and the reputation contract",
            (true, false) => "the Stackelberg game",
            (false, true) => "the reputation contract",
            _ => null,
        };
    }

    private static IEnumerable<string> ListClauses(ImmutableArray<ObservedPoint> points)
    {
        ResolvedScenario[] scenarios = [.. points.Select(point => point.Run.Scenario)];
        string?[] clauses =
        [
            DescribeTraining(points),
            $"{NameEnvironments(scenarios)} with {SizeText.Describe(scenarios)}",
            DescribeVoters(points),
            DescribeMovement(points),
            FindCommon(points.Select(point => DescribeModel(point.Settings))) ?? DescribeModels(points),
            DescribeTaskLength(points),
            DescribeMasking(points.RemoveAll(point => point.Settings.IsBaseline)),
            DescribeLinks(scenarios),
            DescribeServer(scenarios) is { } server ? $"{server} ({ServerSite.Key})" : null,
            LinkText.DescribeServices(points),
            SiteDistances.DescribeDelays(scenarios),
            FormatAbsence(points) is { } share ? $"{share} of the devices absent per episode (movement.churn)" : null,
            .. AttackerClauses.List(points).DefaultIfEmpty(NoAttackers),
        ];
        return clauses.OfType<string>();
    }

    /// <summary>Lists what a reader needs to quote the answer: size, network, attackers, model and data.</summary>
    private static IEnumerable<string> ListBriefClauses(ImmutableArray<ObservedPoint> points)
    {
        ResolvedScenario[] scenarios = [.. points.Select(point => point.Run.Scenario)];
        var absent = FormatAbsence(points) is { } share ? $" ({share} absent)" : string.Empty;

        // Without a file, the rate of the links is the user's or that of the named environment.
        var namesLinks = scenarios.All(scenario => scenario.Settings.Delays == CountedDelays.Stated)
            || scenarios.Any(scenario => scenario.Settings.World.BackboneFile is not null);
        var data = points.Where(point => point.Run.Trains).Select(DescribeData).Distinct()
            .Select(name => name.StartsWith("IID ", StringComparison.Ordinal) ? name["IID ".Length..] : name);
        string?[] clauses =
        [
            $"{SizeText.Describe(scenarios)}{absent} in {NameEnvironments(scenarios)}",
            namesLinks ? DescribeLinks(scenarios) : null,
            DescribeServer(scenarios),
            scenarios.Any(scenario => scenario.FewerVoters is not null) ? DescribeVoters(points) : null,
            DescribeMovement(points),
            .. AttackerClauses.List(points, noun: "attackers"),
            DescribeModelSizes(points),
            data.Any() ? Join(data, "or") : DescribeTraining(points),
            DescribeRuns(points),
        ];
        return clauses.OfType<string>();
    }

    private static string NameEnvironments(ResolvedScenario[] scenarios) =>
        Join(scenarios.Select(scenario => scenario.Settings.Environment).Distinct());

    /// <summary>Returns the share of the devices that miss an episode; null if none do.</summary>
    private static string? FormatAbsence(ImmutableArray<ObservedPoint> points)
    {
        double[] percentages = [.. points.Select(point => 100 * point.Settings.World.Movement.Churn)];
        return percentages.Max() > 0 ? $"{FormatRange(percentages)} %" : null;
    }

    private static string DescribeModelSizes(ImmutableArray<ObservedPoint> points)
    {
        var sizes = points.Select(point => point.Settings.World)
            .SelectMany(world => world.Load.HasUnequalTasks
                ? world.Load.GroupTasksBySize().Select(tasks => tasks.Key)
                : [world.Learning.SizeOfModel().ParameterCount])
            .Order().Select(size => ScenarioWork.FormatModelSize(size)).Distinct().ToArray();
        var kind = points.All(point => DescribeModelKind(point.Settings) == "dense ") ? "dense " : string.Empty;
        return sizes.Length == 1 ? $"{sizes[0]} {kind}model" : $"{kind}models of {sizes[0]} to {sizes[^1]}";
    }

    private static string? DescribeRuns(ImmutableArray<ObservedPoint> points)
    {
        var runs = Count(points.Select(point => point.Counts.Length), "run");
        var episodes = Count(points.Select(point => point.Settings.Episodes - point.Run.WarmUpEpisodes), "episode");
        return points.All(point => !point.Counts.IsEmpty) ? $"{runs} of {episodes}" : null;
    }

    private static string DescribeTraining(ImmutableArray<ObservedPoint> points)
    {
        var data = points.Where(point => point.Run.Trains).Select(DescribeData).Distinct().ToArray();
        var training = data.Length == 0 ? "timing only" : $"training on {string.Join(" or ", data)}";
        var isAssumed = points.Any(point => TrainingNeed.AssumesExclusions(point.Run.Scenario));
        return isAssumed ? $"{training}, {AssumedExclusions}" : training;
    }

    private static string? DescribeLinks(ResolvedScenario[] scenarios)
    {
        // The stated delays are modelled as immense rates and speeds, which are no facts about the deployment.
        if (scenarios.All(scenario => scenario.Settings.Delays == CountedDelays.Stated))
        {
            return "only the delays that Feng et al. state";
        }

        var backbones = scenarios.DistinctBy(one => (
            one[Flag.Network.Key].Value.Text, one[Flag.Backhaul.Key].Value.Number, one["backbone.port"].Value.Text,
            one[LinkChanges.DelayKey].Value.Number));
        return FindCommon(backbones.Select(LinkText.Describe));
    }

    /// <summary>Names the site of a server or a store on the user's network; null if there is none.</summary>
    private static string? DescribeServer(ResolvedScenario[] scenarios)
    {
        ResolvedScenario[] served = [.. scenarios.Where(scenario => scenario.Settings.HasServer)];
        var sites = JoinFirst(served
            .DistinctBy(one => (one.Settings.World.BackboneFile, one.Settings.World.Sites, one.Settings.World.Backbone))
            .Select(ServerSite.FindName).OfType<string>());
        if (sites.Length == 0)
        {
            return null;
        }

        return $"the {StatusText.NameServer(served[0].Settings)} at {sites}";
    }

    private static string? DescribeVoters(ImmutableArray<ObservedPoint> points)
    {
        var twoLayer = points.Where(point => point.Settings.Scheme == TwoLayerScheme.Entry.Name);
        int?[] voters = [.. twoLayer.Select(point => point.Run.Scenario.FewerVoters).Distinct()];
        return voters switch
        {
            [] => null,
            [null] => "all devices vote",
            [1] => "1 voter per site",
            _ => $"{Join(voters.Select(count => count is null ? "all" : $"{count}"), "or")} voters per site",
        };
    }

    private static string? DescribeTaskLength(ImmutableArray<ObservedPoint> points)
    {
        var episodes = points.Max(point => point.Settings.World.Load.TaskEpisodes);
        return episodes > 0 ? $"a new task after {Count([episodes], "episode")}" : null;
    }

    private static string? DescribeMasking(ImmutableArray<ObservedPoint> points)
    {
        var groups = points.Select(point => point.Settings.World.Privacy.Group).Distinct().Order().ToArray();
        var sizes = groups.Where(size => size > 0).Select(size => $"{size}").ToArray();
        if (sizes.Length == 0)
        {
            return null;
        }

        var clause = $"secure aggregation (masks reveal only the sum of each group of {Join(sizes, "or")} devices)";
        return groups.Contains(0) ? $"with and without {clause}" : clause;
    }

    /// <summary>Says how the devices move; null if they stand still.</summary>
    /// <remarks>The limit of handovers is stated here, because graver caveats could displace a caveat.</remarks>
    private static string? DescribeMovement(ImmutableArray<ObservedPoint> points)
    {
        var moving = points.RemoveAll(point => !point.Settings.World.Movement.Moves);
        if (moving.IsEmpty)
        {
            return null;
        }

        var ways = moving.GroupBy(
            point => point.Settings.World.Movement.Model == MovementModel.Trace,
            (isTraced, group) => isTraced ? "along a trace" : $"at {DescribeSpeeds([.. group])}");
        var verb = moving.Length < points.Length ? "stand or move" : "move";
        return $"devices {verb} {string.Join(" or ", ways)}, and handovers take no time";
    }

    /// <summary>Returns the range of the mean speeds, in the units in which the user wrote them.</summary>
    private static string DescribeSpeeds(ObservedPoint[] points)
    {
        var lists = points.Select(point => point.Settings.World.DeviceList).OfType<DeviceList>();
        if (lists.Any(list => list.Devices.Any(device => device.MetresPerSecond is not null)))
        {
            return "their listed speeds";
        }

        var speeds = points.OrderBy(point => point.Settings.World.Movement.SpeedMetresPerSecond)
            .Select(point => point.Run.Scenario["movement.speed"].Value.Yaml).ToArray();
        return speeds[0] == speeds[^1] ? speeds[0] : $"{speeds[0]} to {speeds[^1]}";
    }

    /// <summary>Says what the built-in variants that ran stand for.</summary>
    public static IEnumerable<string> DescribeVariants(ImmutableArray<ObservedPoint> points) => points
        .DistinctBy(point => point.Label)
        .Select(point => DesignNames.Identify(point.Run.Scenario) switch
        {
            var id when BuiltInVariants.IsTuned(id) => BuiltInVariants.TunedText,
            var id when BuiltInVariants.IsRobust(id) && points.All(one => one.Settings.World.HasOwnAggregation) =>
                DescribeLostCheck(point) ?? "Robust designs check updates and send them in 8 bits.",
            var id when BuiltInVariants.IsRobust(id) => DescribeLostCheck(point) ?? BuiltInVariants.RobustText,
            _ => string.Concat(point.Settings.Compare.Variants.Where(variant => variant.Name == point.Label)
                .Select(BuiltInVariants.Describe)),
        })
        .Distinct();

    /// <summary>Says if another key switches off the update check of a robust design; otherwise null.</summary>
    private static string? DescribeLostCheck(ObservedPoint point) =>
        point.Settings.Check == QualityCheck.None ? $"{point.Label} runs without its update check." : null;

    /// <summary>Says if a built-in variant of two-layer ran with its own number of voters.</summary>
    public static IEnumerable<StudyFinding> ListOwnVoters(ImmutableArray<ObservedPoint> points)
    {
        const string Text = "In two-layer, 3 devices per site vote.";
        var hasThree = points.Select(point => point.Run.Scenario).Any(scenario =>
            scenario[Flag.Voters.Key].Value.Text == "3"
            && DesignNames.Identify(scenario) is BuiltInVariants.TwoLayerRobustId or BuiltInVariants.TwoLayerTunedId);
        return hasThree ? [new("variant", Importance.Setup, Text)] : [];
    }

    /// <summary>Names the model for which the times are, and its training time on the slowest processor.</summary>
    private static string DescribeModel(ScenarioSettings settings)
    {
        var world = settings.World;
        var kind = DescribeModelKind(settings);
        if (world.Load.HasUnequalTasks)
        {
            var sizes = world.Load.GroupTasksBySize().Select(tasks => ScenarioWork.FormatModelSize(tasks.Key));
            return $"{kind}models of {Join(sizes)} (a time without a size is the largest's)";
        }

        var size = ScenarioWork.FormatModelSize(world.Learning.SizeOfModel().ParameterCount);
        var model = $"times for a {kind}model of {size}";
        var seconds = ScenarioWork.TrainingCycles(world) / ProcessorSpeeds.GetSlowestHz(world);
        if (settings.HasUnequalData || seconds == 0 || settings.Delays == CountedDelays.Stated)
        {
            return model;
        }

        return $"{model}, trained in up to {EstimateText.WithUnit(seconds, "s", digits: 2)}";
    }

    /// <summary>Names the kind of several dense models; null for any other models.</summary>
    private static string? DescribeModels(ImmutableArray<ObservedPoint> points)
    {
        var sizes = points.DistinctBy(point => point.Settings.World.Learning.SizeOfModel().ParameterCount);
        var kind = FindCommon(points.Select(point => DescribeModelKind(point.Settings)));
        return sizes.Count() > 1 && kind == "dense "
            ? "times for dense models, which train far faster than convolutional ones"
            : null;
    }

    /// <summary>Returns the adjective before "model", with a trailing space; empty if the kind is unknown.</summary>
    private static string DescribeModelKind(ScenarioSettings settings)
    {
        var learning = settings.World.Learning;
        var model = learning.SizeOfModel();
        var isOfProgram = learning.Parameters == 0 && learning.ProgramModel is not null;
        var isDense = learning.Operations == 0 && !isOfProgram && model.OperationCount <= model.ParameterCount;
        return isDense ? "dense " : string.Empty;
    }

    /// <summary>Returns false for a scheme that has a check of its own.</summary>
    public static bool HasCommonCheck(ObservedPoint point)
    {
        var (world, schemes) = (point.Settings.World, point.Settings.Schemes);
        var without = world with { Aggregation = world.Aggregation with { Check = QualityCheck.None } };
        return point.Scheme.Check(world, schemes) != point.Scheme.Check(without, schemes);
    }

    public static string DescribeData(ObservedPoint point)
    {
        var (data, learning) = (NameData(point), point.Settings.World.Learning);
        if (point.ProgramLoadsOwnData || learning.Table is { DeviceCount: > 0 } or { Sites.IsEmpty: false })
        {
            return data;
        }

        return learning.Partition == PartitionKind.Iid ? $"IID {data}" : $"non-IID {data}";
    }

    public static string NameData(ObservedPoint point) => point.Settings.World.Learning switch
    {
        _ when point.ProgramLoadsOwnData => "the program's own data",
        { Data: ImageOrigin.Generated } => "generated digits",
        { Data: ImageOrigin.Idx, DataDirectory: { } path } =>
            $"data from {DataSource.ChooseName(point.Run.Scenario, path)}",
        _ => "data",
    };
}
