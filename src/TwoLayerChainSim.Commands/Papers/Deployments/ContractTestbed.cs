using System.Text;
using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A comparison of the scheme smart-contract with a contract on an Ethereum node that uses IPFS.</summary>
internal sealed class ContractTestbed() : Reproduction(
    "real/smart-contract", "Round time and gas of a contract on an Ethereum node with IPFS",
    "own measurements with anvil 1.7.1 and kubo 0.40.1")
{
    private const string ScenarioFile = "examples/smart-contract/testbed.yaml";
    private const string MeasurementsFile = "examples/smart-contract/measured.csv";
    private const int MaxReplications = 30;

    private static readonly Quantity RoundTime = new("round time", Column: "round_s", Metric: "delay");
    private static readonly Quantity Gas = new("gas", Column: "gas", Metric: "gas");

    private static readonly Quantity[] Quantities =
    [
        RoundTime, Gas, new("transaction latency", Column: "tx_latency_s", Metric: "transaction_latency"),
        new("blocks used", Column: "blocks_used", Metric: "blocks_used"),
    ];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var scenario = settings.ReadScenario(BuiltInFile.Read(ScenarioFile), ScenarioFile);
        Outcome[] outcomes = [.. ReadRows().Select(row => Simulate(scenario, row, settings))];
        return new ReproductionResult(
            [DrawFigure(outcomes)],
            [.. outcomes.Select(CreateClaim)],
            $"Median and largest errors: {string.Join("; ", Quantities.Select(DescribeErrors))}.",
            "Training and scoring were sleeps, divided by speeds evenly spaced from 1 to 3, and all links were "
                + "loopback. The rows test the contract, the chain and the store, not a network or learning.",
            "The defaults of `smart-contract.store-request` and `smart-contract.store-rate` were fitted to the rows "
                + "marked as fitted. The host had two shared cores, so calibrate them for another store.",
            $"Each row is {ScenarioFile} with the settings of {MeasurementsFile}, after one episode of warm-up.");

        string DescribeErrors(Quantity quantity)
        {
            double[] errors = [.. outcomes.Select(outcome => outcome.GetErrorPercent(quantity))];
            return FormattableString.Invariant(
                $"{quantity.Name} {errors.Select(Math.Abs).Median():0.0} % and {FormatError(errors.MaxBy(Math.Abs))}");
        }
    }

    private static IEnumerable<Row> ReadRows()
    {
        using var text = new MemoryStream(Encoding.UTF8.GetBytes(BuiltInFile.Read(MeasurementsFile)));
        string[][] lines = [.. Csv.Read(text)];
        return lines.Skip(1).Select(cells => new Row(lines[0].Zip(cells).ToDictionary()));
    }

    private static Outcome Simulate(ResolvedScenario scenario, Row row, ReproductionSettings settings)
    {
        var point = scenario.Changed(
            new ScenarioOverride("episodes", CsvNumbers.Text(row.GetNumber("rounds") + 1)),
            new ScenarioOverride("network.mec-nodes", row["servers"]),
            new ScenarioOverride("learning.parameters", CsvNumbers.Text(row.GetNumber("update_bytes") / 4)),
            new ScenarioOverride("consensus.confirmations", row["confirmations"]),
            new ScenarioOverride("smart-contract.block-period", $"{row["block_period_s"]} s"),
            new ScenarioOverride("smart-contract.gas-limit", row["block_gas_limit"]),
            new ScenarioOverride("smart-contract.poll", $"{row["poll_s"]} s"),
            new ScenarioOverride("smart-contract.payload", row["payload"]),
            new ScenarioOverride("smart-contract.scorers", row["scorers"]));
        var factory = new RunFactory(point, data: null);
        var topology = CreateTopology(point.Settings.World, clients: (int)row.GetNumber("clients"));
        var reports = settings.Replicate(RunEpisodes, MaxReplications)
            .SelectMany(ofRun => ofRun.Skip(1))
            .ToArray();
        return new Outcome(row, Quantities.ToDictionary(
            quantity => quantity,
            quantity => reports.Average(((Metric<EpisodeReport>)MetricCatalog.Find(quantity.Metric)).Of)!.Value));

        EpisodeReport[] RunEpisodes(RandomStreams streams) =>
            factory.Create(streams.Replication, topology: topology).RunEpisodes();
    }

    /// <summary>Spreads any number of clients over the servers, with evenly spaced speeds.</summary>
    private static Topology CreateTopology(WorldOptions world, int clients)
    {
        int[] clientsByCell =
            [.. Enumerable.Range(0, world.MecNodes).Select(cell => (clients + cell) / world.MecNodes)];
        var placed = Topology.OnHexagonalGrid(
            world.Placement, clientsByCell, BackboneGraph.FullMesh(world.MecNodes, world.Backbone),
            new RandomStreams(seed: 0, replication: 0));
        var devices = placed.Devices.Select(device => device with
        {
            Listed = new ListedDevice(
                Line: 0, Location: default, world.Devices.FrequencyHz(device.Id / (clients - 1.0)),
                MetresPerSecond: null),
        });
        return new Topology(placed.Cells, [.. devices], placed.Backbone);
    }

    private static Claim CreateClaim(Outcome outcome)
    {
        const double MaxTimeErrorPercent = 10, MaxGasErrorPercent = 6;
        var row = outcome.Row;
        var (timeError, gasError) = (outcome.GetErrorPercent(RoundTime), outcome.GetErrorPercent(Gas));
        return new Claim(
            Source: row["id"],
            Says: $"A round takes {row[RoundTime.Column]} s and {Judge.Text(row.GetNumber(Gas.Column) / 1e6)} "
                + "million gas",
            Statistic: "simulated time within 10 %, and gas within 6 %",
            Judge.That(
                row["fit"] == "yes" ? "fitted" : "predicted",
                Math.Abs(timeError) <= MaxTimeErrorPercent && Math.Abs(gasError) <= MaxGasErrorPercent,
                $"{Judge.Text(outcome.Simulated[RoundTime], digits: 3)} s, {FormatError(timeError)}; "
                    + $"gas {FormatError(gasError)}"));
    }

    private static string FormatError(double percent) =>
        $"{percent.ToString("+0.0;\u22120.0;0.0", CultureInfo.InvariantCulture)} %";

    private static Figure DrawFigure(Outcome[] outcomes) => CurveChart.WithBars(CurveChart.Create(
        "real-smart-contract", "Measured and simulated round times",
        "Each pair of bars is one configuration of the chain, the store and the participants.",
        new FigureAxis("configuration", "", Unit: "1") { Names = [.. outcomes.Select(outcome => outcome.Row["id"])] },
        new FigureAxis("round_time", "Round time", "s") { Lowest = 0 },
        [
            CurveChart.Curve(
                "measured", color: 4, CurveLine.Solid,
                outcomes.Select((outcome, i) => (i + 1.0, outcome.Row.GetNumber(RoundTime.Column)))),
            CurveChart.Curve(
                "simulated", color: 0, CurveLine.Solid,
                outcomes.Select((outcome, i) => (i + 1.0, outcome.Simulated[RoundTime]))),
        ]));

    /// <summary>A measured quantity, with its column in the measurements and its metric in the simulator.</summary>
    private sealed record Quantity(string Name, string Column, string Metric);

    private sealed record Row(Dictionary<string, string> Cells)
    {
        public string this[string column] => Cells[column];

        public double GetNumber(string column) => CsvNumbers.TryParse(Cells[column])!.Value;
    }

    private sealed record Outcome(Row Row, Dictionary<Quantity, double> Simulated)
    {
        public double GetErrorPercent(Quantity quantity) =>
            100 * ((Simulated[quantity] / Row.GetNumber(quantity.Column)) - 1);
    }
}
