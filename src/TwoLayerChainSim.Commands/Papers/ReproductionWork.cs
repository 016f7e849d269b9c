using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>The expected work of one figure, for <c>reproduce --dry-run</c>.</summary>
/// <param name="Runs">Null if the figure does not plan its runs.</param>
internal sealed record ReproductionWork(string Id, int? Runs, double Seconds)
{
    /// <summary>The order of magnitude of a figure without planned runs that simulates scenarios.</summary>
    private const double ScenarioSeconds = 60;

    /// <summary>The same for one that evaluates formulas or games.</summary>
    private const double FormulaSeconds = 1;

    /// <exception cref="InputException">The images of the settings cannot be used.</exception>
    public static ResultTable Tabulate(IEnumerable<Reproduction> figures, ReproductionSettings settings)
    {
        var rows = figures.Select(figure => Estimate(figure, settings)).ToList();
        var time = WorkEstimate.FormatTime(rows.Sum(row => row.Seconds), rows.Sum(row => row.Runs ?? 0));
        var remark = rows.Any(row => row.Runs is null) ? "; without runs, only the order of magnitude" : "";
        return ResultTable.Of(
            "runs", $"About {time}{remark}",
            [new("figure", row => row.Id), new("runs", row => row.Runs), new("core_seconds", row => row.Seconds)],
            rows);
    }

    private static ReproductionWork Estimate(Reproduction figure, ReproductionSettings settings)
    {
        var runs = figure.PlanRuns(settings).ToList();
        return runs.Count > 0
            ? new(figure.Id, runs.Count, runs.Sum(Experiment.CreateTimeEstimator(runs)))
            : new(figure.Id, Runs: null, figure.RunsScenarios ? ScenarioSeconds : FormulaSeconds);
    }
}
