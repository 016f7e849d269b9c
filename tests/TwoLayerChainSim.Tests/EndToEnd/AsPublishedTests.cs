namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>As published, the sites of two-layer exchange every update. Otherwise they exchange means.</summary>
[Trait("Category", "EndToEnd")]
public class AsPublishedTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--sites 4 --devices 40 --model-size 1MB --episodes 1 --replications 1 "
        + "--set learning.mode=timing-only --set movement.churn=0";

    /// <summary>Each of 4 sites sends to 3 others. Votes and headers add less than a megabyte.</summary>
    [Theory]
    [InlineData("", 10)]
    [InlineData(" --designs two-layer-averaged", 1)]
    [InlineData($" --as-published {OptionSets.Averaging}", 1)]
    public void A_site_sends_every_update_unless_it_is_asked_to_average(string options, int modelsPerSite) =>
        Assert.InRange(MeasureMegabytes(Ask($"run {Timed}{options}")) - (4 * 3 * modelsPerSite), 0, 1);

    [Fact]
    public void The_robust_and_tuned_forms_keep_their_results_and_no_design_is_warned()
    {
        const string Designs = "--designs two-layer-robust,two-layer-tuned,two-layer-hardened,flchain";
        string[] ListValues(CommandReply reply) => [.. reply.ReadRows("metrics.csv").Select(row => row["value"])];

        var published = Ask($"compare {Timed} {Designs} --as-published");

        Assert.Equal(ListValues(Ask($"compare {Timed} {Designs} --set compare.defence=own")), ListValues(published));
        Assert.DoesNotContain("cross-chain", Ask($"run {Timed} --designs flchain --as-published").Result.Error);
    }

    [Fact]
    public void The_scenario_of_a_plan_keeps_what_the_sites_send()
    {
        var plan = Ask("plan --sites 4 --devices 40 --model-size 1MB --as-published --set movement.churn=0 --quick");

        var repeated = Ask("run --replications 1", plan.GetPath("recommended.yaml"));

        Assert.InRange(MeasureMegabytes(repeated), 120, 121);
    }

    [Fact]
    public void The_studies_of_the_paper_send_updates_unless_the_user_chose_means()
    {
        const string Command = "compare --set compare.paper-episodes=1 --set compare.delay-replications=0 "
            + "--set compare.accuracy-schemes=[two-layer] --set environment=metro-5g";
        double MeasureStated(CommandReply reply) => reply.ReadRows("metrics.csv")
            .Where(row => row["metric"] == "bytes_backbone" && row["study"] == "if-feng2022.fig5a")
            .Average(row => double.Parse(row["value"]));

        var updates = Ask(Command, scratch.Scenario);
        var means = Ask($"{Command} --set two-layer.cross-chain=aggregate", scratch.Scenario);

        Assert.True(MeasureStated(updates) > 1.5 * MeasureStated(means));
        Assert.Equal(MeasureStated(means), MeasureStated(Ask("compare", means.GetPath("config.yaml"))));
    }

    private static double MeasureMegabytes(CommandReply reply) => reply.Measure("bytes_backbone") / 1e6;

    private CommandReply Ask(string command, params string[] file) =>
        CommandReply.Ask(command, scratch.NewFolder(), file);
}
