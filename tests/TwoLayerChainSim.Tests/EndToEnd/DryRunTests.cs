using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

[Trait("Category", "EndToEnd")]
public class DryRunTests
{
    [Fact]
    public void A_large_dry_run_is_short_and_warns_of_a_missing_table()
    {
        var command = "compare --sites 80 --devices 1600 --set device-table=always --dry-run".Split(' ');

        var result = InProcessCli.RunAsTyped(command);

        Assert.InRange(result.Out.Count('\n'), 5, 12);
        Assert.Contains("No devices.csv", result.Error);
        Assert.Equal(1 + 24, InProcessCli.RunAsTyped([.. command, "--format", "csv"]).Out.Count('\n'));
    }

    [Fact]
    public void The_dry_run_of_a_capacity_grows_with_the_devices_that_fit()
    {
        static double Estimate(string deadline)
        {
            var study = new PlanStudy(EarlyAnswerTests.ReadPlan($"plan.deadline={deadline}"), new StudyRunner());
            return new CapacityForecast(study, study.Candidates()[0]).Predict()!.Value.Seconds;
        }

        Assert.InRange(Estimate("10min") / Estimate("50s"), 2, 100);
    }

    [Fact]
    public void The_dry_run_of_a_capacity_has_a_row_for_each_candidate() => Assert.Matches(
        @"^gmuc.shards,runs,core_seconds\n1,.*\n2,.*\n$",
        InProcessCli.RunAsTyped("plan --sites 8 --model-size 2MB --deadline 9s --dry-run --format csv".Split(' ')).Out);

    [Fact]
    public void The_dry_run_of_a_reproduction_counts_its_runs()
    {
        static string Ask(params string[] options) =>
            InProcessCli.RunAsTyped(["reproduce", "feng2022/fig5a", "--dry-run", "--format", "csv", .. options]).Out;

        // Four designs run with and without a malfunction, and with and without a common update check.
        Assert.Contains($"feng2022/fig5a,{4 * 2 * 2 * 5},", Ask());
        Assert.Contains($"feng2022/fig5a,{4 * 2 * 2 * 3},", Ask("--quick"));
    }

    [Fact]
    public void A_dry_run_generates_no_large_data()
    {
        var scenario = ScenarioReader.ReadText("network: {mec-nodes: 80}", "s.yaml").Scenario!;

        Assert.Empty(Preparation.Create(scenario, Study.FromScenario(scenario).PlanRuns(), isDryRun: true).Data);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("compare")]
    [InlineData("plan", "--set", "plan.vary=[gmuc.shards=1]", "--set", "plan.targets=[accuracy >= 0.5]")]
    public void A_dry_run_gives_no_time_for_a_learning_program(params string[] command)
    {
        string[] builtIn = [.. command, SampleStudy.Resolve("samples/trained.yaml"), "--dry-run"];
        string[] own = [.. builtIn, "--set", "learning.program=[my-trainer]"];

        Assert.Matches("runs, .* s on one core", InProcessCli.RunAsTyped(builtIn).Out);
        Assert.Matches("runs, whose time depends on learning.program", InProcessCli.RunAsTyped(own).Out);
        Assert.Matches("\"core_seconds\": null", InProcessCli.RunAsTyped([.. own, "--format", "json"]).Out);
    }
}
