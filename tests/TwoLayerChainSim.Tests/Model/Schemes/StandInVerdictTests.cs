namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of the detection of malicious devices in timing-only runs.</summary>
public class StandInVerdictTests
{
    private static readonly string[] Attacked =
        ["attacks.malicious-fraction=0.25", "episodes=2", "attacks.detected=1", "attacks.detected-first=0"];

    [Fact]
    public void A_check_finds_attackers_once_the_model_has_learned()
    {
        var run = SchemeRuns.Run("two-layer", Attacked);
        Assert.Equal([0, 3], run.Reports.Select(report => report.Counts.Rejected));
        Assert.Equal([0, 3], run.Reports.Select(report => report.Counts.RejectedMalicious));
    }

    [Theory]
    [InlineData("attacks.label-attack=none")]
    [InlineData("two-layer.quality-check=none")]
    [InlineData("attacks.detected=0")]
    public void No_update_is_rejected_without_an_attack_or_without_a_check(string setting) => Assert.All(
        SchemeRuns.Run("two-layer", [.. Attacked, setting]).Reports, report => Assert.Equal(0, report.Counts.Rejected));

    [Fact]
    public void An_attacker_missed_at_first_stays_undetected_until_the_model_learns()
    {
        // Nothing is recorded: two of three MEC nodes malfunction, and so nothing is learned.
        var run = SchemeRuns.Run(
            "two-layer",
            [.. Attacked, "attacks.detected-first=0.5", "attacks.malfunctioning-mec-nodes=2", "episodes=4"]);
        Assert.Single(run.Reports.Select(report => report.Counts.RejectedMalicious).Distinct());
    }

    [Theory]
    [InlineData(0.25, true)]
    [InlineData(1, false)]
    public void The_cosine_check_needs_an_honest_majority(double attackers, bool isNoticed)
    {
        var run = SchemeRuns.Run(
            "two-layer", "two-layer.quality-check=cosine", $"attacks.malicious-fraction={attackers}", "episodes=2");
        Assert.Equal(isNoticed, run.Reports.Any(report => report.Counts.RejectedMalicious > 0));
    }

    [Fact]
    public void Honest_updates_are_rejected_at_the_configured_rate()
    {
        var run = SchemeRuns.Run("two-layer", "attacks.suspected=1");
        Assert.Equal(12, run.First.Counts.Rejected);
    }

    [Theory]
    [InlineData("drop", 9)]
    [InlineData("stale", 12)]
    public void An_update_that_an_attacker_drops_is_also_lost_in_timing_only_runs(string attack, int aggregated)
    {
        var run = SchemeRuns.Run(
            "vanilla-plain", "attacks.malicious-fraction=0.25", $"attacks.update-attack={attack}", "episodes=1");
        Assert.Equal(aggregated, run.First.Counts.Aggregated);
    }
}
