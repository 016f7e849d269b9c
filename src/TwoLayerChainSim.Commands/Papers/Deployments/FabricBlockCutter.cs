using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Commands.Calibrate;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>
/// A comparison of simulated and measured transaction latencies of Hyperledger Fabric, for several batch timeouts,
/// block sizes and transaction rates.
/// </summary>
/// <remarks>
/// Each measurement is a run of the scenario in examples/fabric. A time per block and a time per transaction are fitted
/// to half of the measurements, by the method of the command <c>calibrate</c>, and predict the other half.
/// </remarks>
internal sealed class FabricBlockCutter() : Reproduction(
    "real/fabric", "Transaction latency of Hyperledger Fabric by batch timeout, block size and load",
    "weids-dev/benchains, clients/layer1/results/Figures (009c8ec)")
{
    private const string ScenarioFile = "examples/fabric/fabric.yaml";
    private const string MeasurementsFile = "examples/fabric/measured.csv";

    /// <summary>The scenario keys of the fitted constants: the time per block and the time per transaction.</summary>
    private static readonly string[] FittedKeys = ["consensus.store", "consensus.entry-processing"];

    /// <summary>The value, in seconds, at which the search for each constant starts.</summary>
    private const double InitialGuessSeconds = 0.001;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var scenario = settings.ReadScenario(BuiltInFile.Read(ScenarioFile), ScenarioFile);
        var rows = ReadRows();
        var constants = FitConstants(scenario, [.. rows.Where(row => row.IsFitted)]);
        Outcome[] outcomes = [.. rows.Select(row => new Outcome(row, SimulateLatencyMs(scenario, row, constants)))];
        double[] heldOutErrors =
            [.. outcomes.Where(outcome => !outcome.Row.IsFitted).Select(outcome => 100 * Math.Abs(outcome.Error))];
        return new ReproductionResult(
            [DrawFigure(outcomes)],
            [.. outcomes.Select(CreateClaim)],
            $"Each row is one run of {ScenarioFile}: Raft over instant links, and evenly spaced transactions for "
                + "about ten seconds. A transaction that arrives exactly at the timeout starts the next block.",
            $"Fitted to every second row: {constants[0].Text} per block (`{FittedKeys[0]}`) and {constants[1].Text} "
                + $"per transaction (`{FittedKeys[1]}`). They include endorsement and the network.",
            $"The {heldOutErrors.Length} predicted rows have a median error of "
                + $"{Judge.Text(heldOutErrors.Median(), digits: 2)} % and a maximum of "
                + $"{Judge.Text(heldOutErrors.Max(), digits: 2)} %.");
    }

    /// <summary>Reads the embedded measurements, whose cells contain no commas or quotes.</summary>
    private static Row[] ReadRows()
    {
        var lines = BuiltInFile.Read(MeasurementsFile).ReplaceLineEndings("\n").TrimEnd().Split('\n');
        var columns = lines[0].Split(',');
        return [.. lines.Skip(1).Select(ParseRow)];

        Row ParseRow(string line)
        {
            var cells = columns.Zip(line.Split(',')).ToDictionary();
            return new Row(
                BatchTime: cells["gmuc.batch-time"],
                BatchCount: cells["gmuc.batch-count"],
                Rate: cells["transactions.rate"],
                MeasuredMs: double.Parse(cells["value"], CultureInfo.InvariantCulture),
                IsFitted: cells["fit"] == "yes");
        }
    }

    /// <summary>Returns the constants that minimise the squared relative errors of the rows.</summary>
    private static ImmutableArray<FitConstant> FitConstants(ResolvedScenario scenario, Row[] rows)
    {
        // The search asks for the same constants repeatedly, so their errors are cached by the constants' text.
        var errorsByConstants = new Dictionary<string, double[]>();
        double[] ComputeErrors(ImmutableArray<FitConstant> constants)
        {
            var text = string.Join(',', constants.Select(constant => constant.Text));
            if (!errorsByConstants.TryGetValue(text, out var errors))
            {
                errors = [.. rows.Select(row => new Outcome(row, SimulateLatencyMs(scenario, row, constants)).Error)];
                errorsByConstants[text] = errors;
            }

            return errors;
        }

        var guesses =
            FittedKeys.Select(key => new FitConstant(scenario[key].Key, InitialGuessSeconds, Minimum: 0, Maximum: 1));

        return new ConstantFit(ComputeErrors).Run([.. guesses], areNamed: true);
    }

    private static double SimulateLatencyMs(ResolvedScenario scenario, Row row, ImmutableArray<FitConstant> constants)
    {
        // The keys in the section gmuc apply to any chain of MEC nodes. Here that chain stands for Fabric.
        var overridden = scenario.With(
        [
            new ScenarioOverride("gmuc.batch-time", row.BatchTime),
            new ScenarioOverride("gmuc.batch-count", row.BatchCount),
            new ScenarioOverride("transactions.rate", row.Rate),
            .. constants.Select(constant => constant.Override),
        ]);
        var run = new RunFactory(overridden.Scenario!, data: null).Create(replication: 0);
        run.Execute(CancellationToken.None);

        return LoadMetrics.TransactionLatency.Of(run.Load!)!.Value * 1e3;
    }

    private static Claim CreateClaim(Outcome outcome)
    {
        var row = outcome.Row;
        var setup = $"Timeout {row.BatchTime}, at most {row.BatchCount} per block, {row.Rate} transactions/s";
        return new Claim(
            Source: "weids-dev/benchains",
            Says: $"{setup}: {Judge.Text(row.MeasuredMs)} ms",
            Statistic: "simulated time, within 5 % of it",
            Judge.Measured(row.IsFitted ? "fitted" : "predicted", outcome.SimulatedMs, row.MeasuredMs));
    }

    private static Figure DrawFigure(Outcome[] outcomes)
    {
        IEnumerable<(double MeasuredMs, double ErrorPercent)> ListPoints(bool isFitted) => outcomes
            .Where(outcome => outcome.Row.IsFitted == isFitted)
            .Select(outcome => (outcome.Row.MeasuredMs, 100 * outcome.Error))
            .Order();

        return CurveChart.Create(
            "real-fabric", "Error of the simulated transaction latency",
            "Each point is one setting of Fabric's block cutter and load. A positive error is a simulated latency "
                + "above the measured one.",
            new FigureAxis("measured_latency", "Measured latency", "ms") { Lowest = 0 },
            new FigureAxis("error", "Error", "%"),
            [
                CurveChart.Curve("fitted", color: 0, CurveLine.Solid, ListPoints(isFitted: true)),
                CurveChart.Curve("predicted", color: 1, CurveLine.Dashed, ListPoints(isFitted: false)),
            ]);
    }

    /// <summary>A measured mean latency. The three settings are in scenario syntax.</summary>
    private sealed record Row(string BatchTime, string BatchCount, string Rate, double MeasuredMs, bool IsFitted);

    /// <summary>A measurement with its simulated latency.</summary>
    private sealed record Outcome(Row Row, double SimulatedMs)
    {
        /// <summary>The relative error, which is positive if the simulated latency is too high.</summary>
        public double Error => (SimulatedMs / Row.MeasuredMs) - 1;
    }
}
