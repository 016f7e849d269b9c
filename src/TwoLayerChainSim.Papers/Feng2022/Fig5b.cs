using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Papers.Feng2022;

/// <summary>Fig. 5b: delay of an episode by the devices of a MEC node, with the delays that the paper states and with all.</summary>
internal sealed class Fig5b() : FengFigure("fig5b", "Episode delay by devices per MEC node", "Fig. 5b")
{
    /// <summary>Growth that still counts as nearly none, from the fewest to the most devices.</summary>
    private const double Flat = 1.5;

    private static readonly string[] Rivals = [Schemes.TwoLayer, Schemes.FlChain];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        const string Compared = "compare.delay-schemes=[two-layer, two-layer-capped, flchain, blockfl-bft]";
        var (numbers, figures) = Measure(settings, "", [.. PaperTerms, Compared]);
        var devices = figures[0].Positions;
        var (few, many) = (devices[0], devices[^1]);

        // Without noise a transfer takes next to no time: what is left is propagation and storing.
        var (still, _) = Measure(
            settings, ", sending takes no time",
            [
                .. PaperTerms, "compare.delay-schemes=[two-layer, flchain, blockfl-bft]", $"compare.delay-devices=[{few}, {many}]",
                "compare.stated-delays=false", "delays=stated", "radio.noise-density=-250 dBm/Hz",
            ]);
        var (equal, _) = Measure(settings, ", nothing sent twice", [.. EqualTerms, Compared]);
        SchemeNumbers[] readings = [.. numbers, .. still, .. equal];
        return new(
            [.. figures.Select(figure => figure with { Id = $"feng2022-{figure.Id}" })],
            [
                Lead(
                    readings, "One chain of all devices (BlockFL) has an advantage when they are few",
                    $"delay in s with {few} devices of the closer competitor minus BlockFL's",
                    (reading, rival) => reading.Difference(rival, Schemes.OneChain, few, Rivals.Length)),
                Lead(
                    readings, "The delay of BlockFL grows most with the number of devices",
                    $"growth of the delay in s from {few} to {many} devices of BlockFL minus the closer competitor's",
                    (reading, rival) => reading.ExtraGrowth(Schemes.OneChain, rival, few, many, Rivals.Length)),
                new(
                    "Fig. 5b", "The two-layer scheme is not sensitive to the number of devices",
                    FormattableString.Invariant($"delay with {many} devices over that with {few}, at most {Flat}"),
                    [.. readings.Select(reading => Flatness(reading, few, many))]),
                new(
                    "Fig. 5b", "The two-layer scheme is faster than FLchain",
                    "delay of FLchain minus that of the two-layer scheme for each number of devices, paired, with simultaneous "
                        + "95 % intervals",
                    [
                        .. numbers.Select(reading => Faster(reading, Schemes.TwoLayer, devices)),
                        .. numbers.Select(reading => Faster(
                            reading with { Name = $"{reading.Name}, at most 10 devices of a cell decide" }, Schemes.Capped, devices)),
                        .. new[] { 3, 30 }.SelectMany(nodes => Measure(
                            settings, $", {nodes} MEC nodes",
                            [.. PaperTerms, "compare.delay-schemes=[two-layer, flchain]", $"compare.delay-mec-nodes={nodes}"]).Numbers)
                            .Select(reading => Faster(reading, Schemes.TwoLayer, devices)),
                        .. equal.Select(reading => Faster(reading, Schemes.TwoLayer, devices)),
                    ]),
            ],
            $"{Timings(settings)} replications. A task uses 3 of 12 MEC nodes unless stated otherwise; the paper gives no number.",
            "As the paper counts, FLchain sends the decided model once more to all MEC nodes, and BlockFL a copy of each vote to every "
                + "device. Where nothing is sent twice, MEC nodes compute the model from its block, and a vote crosses each link once.",
            "The paper gives powers and Shannon's formula, but no bandwidth: where only its delays count, it is unlimited.");
    }

    /// <summary>Runs the figure of delay.</summary>
    /// <param name="suffix">What tells its readings from those of other runs.</param>
    private static (SchemeNumbers[] Numbers, Figure[] Figures) Measure(
        ReproductionSettings settings, string suffix, params string[] changes)
    {
        var scenario = Scenario("topologies/feng2022.yaml", settings, [$"compare.delay-replications={Timings(settings)}", .. changes]);
        var table = RunBatch.Measure(scenario, Comparison.Delay(scenario).Runs(), settings.Threads);
        Figure[] figures = [.. ComparisonFigures.Delay(Summary.Of(table))];
        return (
            [.. figures.Zip(ComparisonFigures.DelayReadings, (figure, reading) =>
                new SchemeNumbers(reading.Name + suffix, table, figure.Rows!))],
            figures);
    }

    /// <summary>A claim that something is so against each rival: the smallest difference decides.</summary>
    private static Claim Lead(
        SchemeNumbers[] readings, string says, string statistic, Func<SchemeNumbers, string, Estimate> of) => new(
            "Fig. 5b", says, $"{statistic}, paired, with 95 % interval",
            [.. readings.Select(reading =>
            {
                var (rival, difference) = Rivals.Select(rival => (rival, of(reading, rival))).MinBy(one => one.Item2.Mean);
                return Judge.Positive(reading.Name, difference, $"against {Schemes.Label(rival)}");
            })]);

    private static Finding Flatness(SchemeNumbers reading, double few, double many)
    {
        double Growth(string scheme) => reading.Mean(scheme, many) / reading.Mean(scheme, few);
        var (own, other) = (Growth(Schemes.TwoLayer), Growth(Schemes.OneChain));
        return new(
            reading.Name, own <= Flat ? ClaimVerdict.Reproduced : own < other ? ClaimVerdict.TrendOnly : ClaimVerdict.Contradicted,
            FormattableString.Invariant($"{own:0.00}; one chain of all devices {other:0.00}"));
    }

    private static Finding Faster(SchemeNumbers reading, string scheme, double[] devices)
    {
        var gains = devices.Select(x => (X: x, Gain: reading.Difference(Schemes.FlChain, scheme, x, devices.Length))).ToArray();
        var shown = gains.Where(one => one.Gain.Low > 0).Select(one => Judge.Text(one.X)).ToArray();
        var where = shown.Length == gains.Length ? "always" : shown.Length == 0 ? "never" : $"with {string.Join(", ", shown)} devices";
        var (first, last) = (gains[0], gains[^1]);
        return new(
            reading.Name,
            shown.Length == gains.Length ? ClaimVerdict.Reproduced
                : shown.Length > 0 ? ClaimVerdict.TrendOnly
                : gains.Any(one => one.Gain.High < 0) ? ClaimVerdict.Contradicted : ClaimVerdict.NotReproducible,
            $"{where}; {Judge.Text(first.Gain)} s with {first.X} devices, {Judge.Text(last.Gain)} s with {last.X}");
    }
}
