using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A comparison says what its ranking depends on.</summary>
[Trait("Category", "EndToEnd")]
public class WhatIfTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Fact]
    public void The_answer_separates_changes_that_keep_the_winner_from_those_that_do_not()
    {
        var page = Report(
            "what-if", "--set", "compare.delay-schemes=[two-layer, flchain]", "--set", "consensus.store=10 s",
            "--replications", "4", "--set", "two-layer.cross-chain=aggregate", "--set", "compare.defence=same", "--set",
            "compare.what-if={slow links: {backbone.rate: 10 kbit/s}, fast links: {backbone.rate: 10 Gbit/s}, "
                + "no check: {compare.defence: none, learning.mode: real}}");

        Assert.Matches("FLchain beats two-layer in all 4 replications, and also with fast links", page);
        Assert.Contains("With slow links the order changes: two-layer", page, StringComparison.Ordinal);
        Assert.Contains("Two-layer is the fastest with slow links.", page, StringComparison.Ordinal);
        var table = File.ReadAllLines(Path.Combine(study.PathOf("what-if"), "what-if.csv"));
        Assert.Matches("^baseline,flchain,delay,.*,3$", table[1]); // The comparison itself has 4 replications.
        Assert.Contains("Accuracy with no check: ", page, StringComparison.Ordinal);
        Assert.DoesNotContain("Left out", page, StringComparison.Ordinal);
    }

    [Fact]
    public void A_close_race_is_reported_as_depending_on_the_seed()
    {
        var page = Report(
            "close", "--variant", "A:", "--variant", "B: backbone.delay-mean=2.5 t, backbone.delay-deviation=0 t",
            "--set", "compare.what-if={x: {backbone.rate: 2 Gbit/s}}");

        Assert.Contains("may depend on the seed", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_stated_delays_keep_the_conditions_of_the_paper_also_when_a_result_is_run_again()
    {
        var scenario = ScenarioReader.ReadText(
            "{environment: metro-5g, "
                + "compare: {designs: [], paper-episodes: 1, stated-delays: true, delay-devices: [2]}}",
            "a.yaml").Scenario!;
        var runs = Comparison.Create(scenario).Runs;
        var again = Comparison.Create(ScenarioReader.ReadText(scenario.ToYaml(), "config.yaml").Scenario!).Runs;

        Assert.All(runs.Where(run => !(run.ReportsScores && run.Purpose.IsAside)), run => Assert.Equal(
            run.Key.GetSweptValue("delays") == "stated" ? (0.2, "separate") : (0.00079, "block"),
            (Math.Round(run.Scenario["backbone.delay-mean"].Value.Number, 9),
                run.Scenario["flchain.transfer"].Value.Text)));
        Assert.Equal(runs.Select(run => run.Scenario.ConfigHash), again.Select(run => run.Scenario.ConfigHash));
    }

    private string Report(string name, params string[] more) => File.ReadAllText(Path.Combine(
        study.Compare(
            name,
            ["--set", "attacks.malicious-votes=false", "--set", "compare.delay-replications=4", .. more]),
                "report.html"));
}
