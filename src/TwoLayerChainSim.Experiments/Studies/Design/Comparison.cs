using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The studies of the verb compare.</summary>
internal static class Comparison
{
    /// <summary>The purpose of the runs that show what malfunctions of MEC nodes cost in time.</summary>
    public const string Malfunctions = "malfunctions";

    /// <summary>The key that these runs vary.</summary>
    public const string MalfunctioningNodes = "attacks.malfunctioning-mec-nodes";

    /// <summary>How the purpose of the runs of a what-if begins; its id follows.</summary>
    public const string If = "if-";

    private const string Environment = "environment", Paper = "feng2022";

    /// <summary>Enough to see whether a winner holds; a what-if can ask for more.</summary>
    private const int WhatIfReplications = 3;

    /// <summary>The runs behind both figures, or those of several incentives.</summary>
    public static IReadOnlyList<PlannedRun> Runs(ResolvedScenario scenario)
    {
        var (compare, schemes) = (scenario.Settings.Compare, Axis.OfCurves(scenario, "compare.accuracy-schemes"));
        if (compare.Incentives.Length > 1)
        {
            var incentives = Axis.Of("incentive", scenario, "compare.incentives");
            return new Study(Defended(scenario), [schemes, incentives], scenario.Settings.Replications).Runs();
        }

        var edge = AtEdge(scenario);
        var defended = Defended(edge);
        ImmutableArray<PlannedRun> delays = compare is { HasEdge: true, StatedDelays: true }
            ? [.. Panel(AsInThePaper(scenario), "stated"), .. Panel(defended, "all")]
            : Delay(defended).Runs();
        return
        [
            .. scenario.Trains ? Accuracy(defended, schemes).Runs() : [], .. delays,
            .. scenario.Trains ? CostOfMalfunctions(defended, schemes) : [], .. compare.WhatIf.SelectMany(change => WhatIf(edge, change)),
        ];
    }

    /// <summary>The scenario in the environment of <c>compare.edge</c>. Incentives keep theirs: their deadlines are in seconds.</summary>
    public static ResolvedScenario AtEdge(ResolvedScenario scenario) =>
        scenario.Settings is { Compare.HasEdge: true, Incentive: "none" } && scenario[Environment].Value.Text == Paper
            ? scenario.Changed(new ScenarioOverride(Environment, scenario.Settings.Compare.Edge, "compare.edge"))
            : scenario;

    /// <summary>Accuracy by episode.</summary>
    /// <param name="axes">The schemes, and what else varies.</param>
    public static Study Accuracy(ResolvedScenario scenario, params ImmutableArray<Axis> axes) =>
        new(scenario, axes, scenario.Settings.Replications) { Purpose = "accuracy" };

    /// <summary>Delay by devices per MEC node. Malfunctions belong to the figure of accuracy; here there are none.</summary>
    /// <exception cref="InputException">The MEC nodes are too few for the task.</exception>
    public static Study Delay(ResolvedScenario scenario)
    {
        const string Nodes = "compare.delay-mec-nodes";
        var (compare, size) = (scenario.Settings.Compare, scenario.Settings.World.ShardSize);
        ScenarioOverride[] around = compare.DelayMecNodes == 0 ? [] :
        [
            new("network.mec-nodes", scenario[Nodes].Value.Yaml, Nodes),
            new("gmuc.shard-mec-nodes", size.ToString(CultureInfo.InvariantCulture), Nodes),
        ];
        return new(
            Timed(scenario, [new(MalfunctioningNodes, "0"), .. around]),
            [
                Axis.OfCurves(scenario, "compare.delay-schemes"),
                Axis.Of("network.devices-per-mec", scenario, "compare.delay-devices"),
                .. compare.StatedDelays ? [new Axis("delays", ["stated", "all"])] : ReadOnlySpan<Axis>.Empty,
            ],
            compare.DelayReplications)
        {
            Purpose = "delay",
        };
    }

    /// <summary>The schemes of accuracy that meet malfunctions, with and without them.</summary>
    private static ImmutableArray<PlannedRun> CostOfMalfunctions(ResolvedScenario scenario, Axis schemes)
    {
        schemes = schemes.Only(Attacked(scenario, schemes).Where(id => schemes.VariantOf(id)?.Sets(MalfunctioningNodes) != true));
        return scenario.Settings.World.Attacks.MalfunctioningMecNodes == 0
            ? []
            : new Study(
                Timed(scenario),
                [schemes, new(MalfunctioningNodes, ["0", scenario[MalfunctioningNodes].Value.Yaml])],
                scenario.Settings.Compare.DelayReplications)
            {
                Purpose = Malfunctions,
            }.Runs();
    }

    /// <summary>What is compared, without the ideal reference.</summary>
    private static IEnumerable<string> Attacked(ResolvedScenario scenario, Axis schemes) => schemes.Values.Where(id =>
        !SchemeCatalog.Find(schemes.VariantOf(id) is { } variant ? scenario.As(variant).Settings.Scheme : id).IgnoresAttacks);

    /// <summary>The runs of one of the two figures of delay.</summary>
    private static ImmutableArray<PlannedRun> Panel(ResolvedScenario scenario, string delays)
    {
        var both = Delay(scenario);
        return (both with { Axes = [.. both.Axes[..^1], both.Axes[^1].Only([delays])] }).Runs();
    }

    /// <summary>Fig. 5b of Feng et al. has no attackers, and their FLchain sends the decided model to every MEC node.</summary>
    private static ResolvedScenario AsInThePaper(ResolvedScenario scenario) =>
        scenario.Changed(new(Environment, Paper), new("attacks.malicious-fraction", "0"), new("flchain.transfer", "separate"));

    /// <summary>The last point of a figure with one thing changed: of accuracy if the change asks for training, else of delay.</summary>
    private static ImmutableArray<PlannedRun> WhatIf(ResolvedScenario scenario, Variant change)
    {
        var trains = change.Sets("learning.mode") && scenario.As(change).Trains;
        var study = trains ? Accuracy(scenario, Axis.OfCurves(scenario, "compare.accuracy-schemes")) : Delay(scenario);
        var last = study.Base.Changed(study.Axes.Skip(1).Select(axis => new ScenarioOverride(axis.Key, axis.Values[^1], axis.Source)));
        var (changed, rivals) = (Defended(last.As(change)), study.Axes[0].Only(Attacked(scenario, study.Axes[0])));
        var replications = change.Sets("replications") ? changed.Settings.Replications : Math.Min(WhatIfReplications, study.Replications);
        return rivals.Values.Length < 2 || (trains && !scenario.Trains)
            ? []
            : new Study(changed, [rivals], replications) { Purpose = If + change.Id }.Runs();
    }

    /// <summary>The scenario with the checks that <c>compare.defence</c> asks for.</summary>
    private static ResolvedScenario Defended(ResolvedScenario scenario)
    {
        const string Key = "compare.defence", OfAll = "aggregation.check", OfTwoLayer = "two-layer.quality-check";
        return scenario.Settings.Compare.Defence switch
        {
            CompareDefence.None => scenario.Changed(new(OfAll, "none", Key), new(OfTwoLayer, "none", Key)),
            CompareDefence.Same when scenario.Settings.World.Aggregation.Check == QualityCheck.None =>
                scenario.Changed(new ScenarioOverride(OfAll, scenario[OfTwoLayer].Value.Yaml, Key)),
            _ => scenario,
        };
    }

    /// <summary>The scenario without training.</summary>
    private static ResolvedScenario Timed(ResolvedScenario scenario, params IEnumerable<ScenarioOverride> changes) => scenario.Changed([
            new("learning.mode", "timing-only"), new("episodes", scenario["compare.delay-episodes"].Value.Yaml), .. changes]);
}
