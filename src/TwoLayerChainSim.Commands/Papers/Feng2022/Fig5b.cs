using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Papers.Feng2022;

/// <summary>
/// The reproduction of Fig. 5b of Feng et al. 2022: episode delay by the number of devices per MEC node.
/// </summary>
/// <remarks>
/// Some readings count all delays, and others only the delays that the paper states. Readings also differ in the
/// overrides of <see cref="ListConditions"/>.
/// </remarks>
internal sealed class Fig5b() : FengFigure("fig5b", "Episode delay by devices per MEC node", "Fig. 5b")
{
    /// <summary>
    /// Maximum growth factor of the delay, from the fewest to the most devices, that still counts as flat.
    /// </summary>
    private const double MaxFlatGrowth = 1.5;

    /// <summary>
    /// The schemes with which BlockFL is compared. In a claim's text, the "closer competitor" is the rival against
    /// which the claimed difference is smaller.
    /// </summary>
    private static readonly string[] Rivals = [Schemes.TwoLayer, Schemes.FlChain];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var conditions = ListConditions(settings);
        var (asInPaper, figures) = Measure(conditions.AsInPaper, settings);
        var devices = figures[0].Positions;
        var (few, many) = (devices[0], devices[^1]);
        var (instant, _) = Measure(conditions.Instant, settings);
        var (withoutRedundancy, _) = Measure(conditions.WithoutRedundancy, settings);
        SchemeResults[] readings = [.. asInPaper, .. instant, .. withoutRedundancy];
        var byMecNodes = conditions.ByMecNodes.SelectMany(condition => Measure(condition, settings).Readings);
        var fewer = IsQuick(settings) ? $", but {QuickRuns} where no verdict is close" : "";
        return new ReproductionResult(
            [.. figures.Select(figure => figure with { Id = $"feng2022-{figure.Id}" })],
            [
                ClaimAgainstRivals(
                    readings, "One chain of all devices (BlockFL) has an advantage when they are few",
                    $"delay in s with {few} devices of the closer competitor minus BlockFL's",
                    (reading, rival) => reading.Difference(rival, Schemes.OneChain, few, comparisons: Rivals.Length)),
                ClaimAgainstRivals(
                    readings, "The delay of BlockFL grows most with the number of devices",
                    $"growth of the delay in s from {few} to {many} devices of BlockFL minus the closer competitor's",
                    (reading, rival) =>
                        reading.ExtraGrowth(Schemes.OneChain, rival, few, many, comparisons: Rivals.Length)),
                new Claim(
                    "Fig. 5b", "The two-layer scheme is not sensitive to the number of devices",
                    FormattableString.Invariant(
                        $"delay with {many} devices over that with {few}, at most {MaxFlatGrowth}"),
                    [.. readings.Select(reading => CheckFlatness(reading, few, many))]),
                new Claim(
                    "Fig. 5b", "The two-layer scheme is faster than FLchain",
                    "delay of FLchain minus that of the two-layer scheme for each number of devices, paired, with "
                        + "simultaneous 95 % intervals",
                    [
                        .. asInPaper.Select(reading => CheckFasterThanFlChain(reading, Schemes.TwoLayer, devices)),
                        .. asInPaper.Select(reading => CheckFasterThanFlChain(
                            reading with { Name = $"{reading.Name}, at most 10 devices of a cell decide" },
                            Schemes.Capped, devices)),
                        .. byMecNodes.Select(reading => CheckFasterThanFlChain(reading, Schemes.TwoLayer, devices)),
                        .. withoutRedundancy.Select(
                            reading => CheckFasterThanFlChain(reading, Schemes.TwoLayer, devices)),
                    ]),
            ],
            $"{CountTimingRuns(settings)} replications{fewer}. A task uses 3 of 12 MEC nodes unless stated otherwise; "
                + "the paper gives no number.",
            "As the paper counts, FLchain sends the decided model once more to all MEC nodes, and BlockFL a copy of "
                + "each vote to every device. Where nothing is sent twice, MEC nodes compute the model from its block, "
                + "and a vote crosses each link once.",
            "The paper gives powers and Shannon's formula, but no bandwidth: where only its delays count, it "
                + "is unlimited.");
    }

    internal override IEnumerable<PlannedRun> PlanRuns(ReproductionSettings settings)
    {
        var (asInPaper, instant, withoutRedundancy, byMecNodes) = ListConditions(settings);
        return new[] { asInPaper, instant, withoutRedundancy }.Concat(byMecNodes)
            .SelectMany(condition => PlanRuns(condition, settings));
    }

    private static Conditions ListConditions(ReproductionSettings settings)
    {
        const string AllSchemes = "compare.delay-schemes=[two-layer, two-layer-capped, flchain, blockfl-bft]";
        Condition Create(string suffix, params string[] changes) => new(suffix, ReadScenario(
            "topologies/feng2022.yaml", settings,
            [
                $"compare.delay-replications={CountTimingRuns(settings)}", "compare.delay-episodes=3",
                "compare.warm-up=0", // The paper times a task from its first episode.
                .. changes,
            ]));
        var asInPaper = Create(suffix: "", [.. PaperOverrides, AllSchemes]);
        var devices = asInPaper.Scenario.Settings.Compare.DelayDevices;

        // With almost no radio noise, transfers take almost no time; only propagation and storage remain.
        var instant = Create(
            ", sending takes no time",
            [
                .. PaperOverrides, "compare.delay-schemes=[two-layer, flchain, blockfl-bft]",
                $"compare.delay-devices=[{devices.Min()}, {devices.Max()}]",
                // Run only with the paper's delays, instead of once with those and once with all delays.
                "compare.stated-delays=false", "delays=stated",
                "radio.noise-density=-250 dBm/Hz",
            ]);

        // The paper gives no number of MEC nodes, so also try a small and a large network.
        var byMecNodes = new[] { 3, 30 }.Select(nodes => Create(
            $", {nodes} MEC nodes",
            [.. PaperOverrides, "compare.delay-schemes=[two-layer, flchain]", $"compare.delay-mec-nodes={nodes}"]));
        return new(
            asInPaper, instant, Create(", nothing sent twice", [.. NoRedundancyOverrides, AllSchemes]),
            [.. byMecNodes]);
    }

    private static IReadOnlyList<PlannedRun> PlanRuns(Condition condition, ReproductionSettings settings)
    {
        var sizes = condition.Scenario.Settings.Compare.DelayDevices;

        // With all delays, only the fewest devices are close. BlockFL is judged only with the fewest and the most.
        bool IsCloseCall(ScenarioSettings run) => run.World.DevicesPerMec == sizes.Min()
            || (run.Delays == CountedDelays.Stated
                && (run.Scheme != Schemes.OneChain || run.World.DevicesPerMec == sizes.Max()));
        return
        [
            .. TimingStudies.CreateDelayStudy(condition.Scenario).PlanRuns().Where(run =>
                !IsQuick(settings) || run.Key.Replication < QuickRuns || IsCloseCall(run.Scenario.Settings)),
        ];
    }

    /// <summary>Runs the delay comparison, and returns the values and the figure of each reading.</summary>
    private static (SchemeResults[] Readings, Figure[] Figures) Measure(
        Condition condition, ReproductionSettings settings)
    {
        var (suffix, scenario) = condition;
        var table = StudyRunner.Measure(scenario, PlanRuns(condition, settings), settings.Threads);
        Figure[] figures = [.. ComparisonFigures.DrawDelayModels(Summary.Compute(table))];
        return (
            [.. figures.Zip(ComparisonFigures.DelayModels, (figure, reading) =>
                new SchemeResults(reading.Name + suffix, table, figure.Rows!))],
            figures);
    }

    /// <summary>Creates a claim that a difference is positive against every rival; the smallest one decides.</summary>
    private static Claim ClaimAgainstRivals(
        SchemeResults[] readings, string says, string statistic,
        Func<SchemeResults, string, Estimate> compare) => new Claim(
            "Fig. 5b", says, $"{statistic}, paired, with 95 % interval",
            [.. readings.Select(reading =>
            {
                var (rival, difference) = Rivals.Select(rival => (rival, Difference: compare(reading, rival)))
                    .MinBy(pair => pair.Difference.Mean);
                return Judge.Positive(reading.Name, difference, $"against {Schemes.Label(rival)}");
            })]);

    /// <summary>
    /// Checks that the two-layer scheme's delay grows at most by the factor <c>MaxFlatGrowth</c>. If it grows by more,
    /// but by less than BlockFL's delay, the verdict is <c>TrendOnly</c>.
    /// </summary>
    private static Finding CheckFlatness(SchemeResults reading, double few, double many)
    {
        double Growth(string scheme) => reading.Mean(scheme, many) / reading.Mean(scheme, few);
        var twoLayer = Growth(Schemes.TwoLayer);
        var oneChain = Growth(Schemes.OneChain);
        var verdict = twoLayer switch
        {
            <= MaxFlatGrowth => ClaimVerdict.Reproduced,
            _ when twoLayer < oneChain => ClaimVerdict.TrendOnly,
            _ => ClaimVerdict.Contradicted,
        };
        return new Finding(
            reading.Name, verdict,
            FormattableString.Invariant($"{twoLayer:0.00}; one chain of all devices {oneChain:0.00}"));
    }

    /// <summary>Checks at which numbers of devices a scheme is significantly faster than FLchain.</summary>
    private static Finding CheckFasterThanFlChain(SchemeResults reading, string scheme, double[] devices)
    {
        var gains =
            devices.Select(x => (X: x, Gain: reading.Difference(Schemes.FlChain, scheme, x, devices.Length))).ToArray();
        var fasterAt = gains.Where(point => point.Gain.Low > 0).Select(point => Judge.Text(point.X)).ToArray();
        var (verdict, where) = fasterAt.Length switch
        {
            var count when count == gains.Length => (ClaimVerdict.Reproduced, "always"),
            > 0 => (ClaimVerdict.TrendOnly, $"with {string.Join(", ", fasterAt)} devices"),
            _ when gains.Any(point => point.Gain.High < 0) => (ClaimVerdict.Contradicted, "never"),
            _ => (ClaimVerdict.NotReproducible, "never"),
        };
        var (first, last) = (gains[0], gains[^1]);
        return new Finding(
            reading.Name, verdict,
            $"{where}; {Judge.Text(first.Gain)} s with {first.X} devices, {Judge.Text(last.Gain)} s with {last.X}");
    }

    /// <param name="Suffix">Text appended to the names of the readings.</param>
    private sealed record Condition(string Suffix, ResolvedScenario Scenario);

    private sealed record Conditions(
        Condition AsInPaper, Condition Instant, Condition WithoutRedundancy, Condition[] ByMecNodes);
}
