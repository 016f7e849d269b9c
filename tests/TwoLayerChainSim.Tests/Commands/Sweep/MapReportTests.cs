using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Commands.Sweep.Answer;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Commands.Sweep;

/// <summary>Winners that are planted in the numbers are those of the map.</summary>
public class MapReportTests
{
    [Fact]
    public void A_significantly_lower_delay_wins_and_the_differing_stage_is_named()
    {
        // two-layer wins up to 3 devices, flchain from 4 on; with 4 MEC nodes and 4 devices chance decides.
        var content = Report("delay", (run, devices, nodes) =>
        {
            var noise = (devices, nodes) == (4, 4) && run.Replication % 2 == 0 ? -3 : 0;
            return run.Scheme == "two-layer" ? devices + (0.02 * run.Replication) + noise : 3.5;
        });

        Assert.Equal(
            [
                "Two-layer is fastest where devices-per-mec is at most 3, by 0.39 to "
                    + "1.4 s, because FLchain, the next best, "
                    + "is 1.4 s slower in the stage Global chain.",
                "FLchain is fastest where devices-per-mec is 4 and mec-nodes is 3, by 0.61 s, because Two-layer, the "
                    + "next best, "
                    + "is 1.6 s slower in the stage Local chains.",
                "At 1 of 6 points no winner is certain (95 %, all points together) and ahead by more than 1 %; they "
                    + "are blank.",
            ],
            content.Answer.Sentences);
        var table = content.Figures[0].ToTable().ToCsv().Split('\n');
        Assert.StartsWith("network.devices-per-mec,network.mec-nodes,best,lead,", table[0], StringComparison.Ordinal);
        Assert.Equal(6, table.Count(line => line.Length > 0));
        Assert.Contains(table, line => line.StartsWith("4,3,flchain,0.6", StringComparison.Ordinal));
    }

    [Fact]
    public void More_accuracy_and_less_energy_are_better()
    {
        static double Value(RunKey run, int devices, int nodes) =>
            run.Scheme == "flchain" ? 0.8 : 0.7 + (0.001 * run.Replication);
        Assert.StartsWith(
            "FLchain is most accurate everywhere", Report("accuracy", Value).Answer.Verdict, StringComparison.Ordinal);
        Assert.StartsWith(
            "Two-layer needs the least energy", Report("energy", Value).Answer.Verdict, StringComparison.Ordinal);
    }

    /// <summary>
    /// A report of 12 replications whose numbers follow from a formula; two fifths are in a stage of its own.
    /// </summary>
    private static ReportContent Report(string goal, Func<RunKey, int, int, double> value)
    {
        var scenario = SchemeRuns.Scenario(
            "map.x=network.devices-per-mec=2,3,4", "map.y=network.mec-nodes=3,4",
            "map.between=scheme=two-layer,flchain",
            $"map.by={goal}", "replications=12");
        var study = new MapStudy(scenario);
        var rows =
            from run in study.Runs
            let world = run.Scenario.Settings.World
            let number = value(run.Key, world.DevicesPerMec, world.MecNodes)
            let stage = run.Key.Scheme == "two-layer" ? "delay_lmuc" : "delay_gmuc"
            from measurement in new Measurement[]
            {
                new(MetricCatalog.Find(goal), number, Task: "0"),
                new(MetricCatalog.Find(stage), 0.4 * number, Task: "0"),
            }
            select new MetricRow(run.Key, measurement);
        var table = new MetricTable(["network.devices-per-mec", "network.mec-nodes"], rows);
        return new MapReport(table, study, scenario.Settings.Map.By).Content;
    }
}
