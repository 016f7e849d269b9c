using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answers on who sees an update, and the limits of secure aggregation.</summary>
[Trait("Category", "EndToEnd")]
public class PrivacyAnswerTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 4 --devices 20 --episodes 1 --replications 1 --set movement.churn=0";
    private const string Masked = "--designs flchain-edge --set privacy.group=5";
    private const string Copying = "--attackers 20% --set attacks.update-attack=copy --set learning.model=softmax";

    [Fact]
    public void Compare_says_how_many_parties_see_an_update() => Assert.Matches(
        @"Receivers[^─]* ─+ .*Edge averaging [^A-Z]+ s .*? 1 .*Two-layer .* 5 .*Receivers per update: the other",
        Execute("compare --designs two-layer,flchain-edge --set learning.mode=timing-only", exitCode: 0));

    [Theory]
    [InlineData("--designs vanilla-plain", true)]
    [InlineData("--designs two-layer --voters 3", true)]
    [InlineData("--designs two-layer", false)]
    [InlineData("--designs two-layer --voters 20", false)]
    public void Copying_an_update_that_was_not_received_assumes_overhearing(string design, bool isAssumed) =>
        Assert.Equal(
            isAssumed, Execute($"run {Copying} {design} --verbose", exitCode: 0).Contains("assumed to overhear"));

    [Theory]
    [InlineData("--designs two-layer --set privacy.group=5", "two-layer's voters must judge single updates")]
    [InlineData("--designs flchain --set privacy.group=5", "flchain passes on single updates")]
    [InlineData("--designs vanilla-plain --set privacy.group=2", "or at least 3")]
    [InlineData($"{Masked} --set privacy.threshold=0.5", "privacy.threshold")]
    [InlineData($"{Masked} --set aggregation.check=watermark", "nobody sees the watermark")]
    [InlineData($"{Masked} --set aggregation.rule=foolsgold", "nobody can compare")]
    [InlineData($"{Masked} --set compression.keep=0.1", "masks cover every parameter")]
    [InlineData($"{Masked} --set collection.sample=0.5", "the groups must stay fixed")]
    [InlineData($"{Masked} --incentive contract", "nobody can rate")]
    [InlineData($"{Masked} {Copying}", "cannot be copied")]
    public void What_needs_single_updates_is_refused_with_the_reason(string options, string reason) =>
        Assert.Contains(reason, Execute($"run {options}", exitCode: 2));

    [Theory]
    [InlineData("20%", true)]
    [InlineData("10%", false)]
    public void A_median_over_mostly_attacked_groups_gets_a_warning(string attackers, bool warns) => Assert.Equal(
        warns,
        Execute($"run {Masked} --attackers {attackers} --set aggregation.rule=median --dry-run", exitCode: 0)
            .Contains("of the groups of 5 have none"));

    [Fact]
    public void A_group_counts_as_no_larger_than_its_site() => Assert.Contains(
        "only 33 % of the groups of 5 have none",
        Execute(
            "run --designs flchain-edge --set privacy.group=1000 --attackers 20% --set aggregation.rule=median "
                + "--dry-run",
            exitCode: 0));

    [Fact]
    public void The_answer_names_the_groups_and_says_if_sites_are_too_small_for_one()
    {
        var text = Execute($"run {Masked} --tasks 4 --set learning.mode=timing-only --verbose", exitCode: 0);

        Assert.Contains("secure aggregation (masks reveal only the sum of each group of 5 devices);", text);
        Assert.Contains("a site with fewer than 3 devices forms no group", text);
    }

    [Theory]
    [InlineData("--attackers 50% --set privacy.group=3", "a sum had a single honest device")]
    [InlineData("--set collection.drop-out=0.5 --set privacy.group=3", "per episode are lost for lack of members")]
    public void The_answer_says_what_the_groups_failed_to_hide_or_to_deliver(string options, string caveat)
    {
        const string Timed = "run --designs vanilla-plain --set learning.mode=timing-only";

        Assert.Contains(caveat, Execute($"{Timed} {options}", exitCode: 0));
        Assert.DoesNotContain(caveat, Execute($"{Timed} --set privacy.group=3", exitCode: 0));
    }

    [Theory]
    [InlineData("run", true)]
    [InlineData("compare --designs two-layer,flchain", true)]
    [InlineData("sweep --axis privacy.protects=device,sample", true)]
    [InlineData("map --x privacy.epsilon=1,2 --y backhaul=1Gbit/s,2Gbit/s", true)]
    [InlineData("run --set privacy.protects=device", false)]
    public void An_epsilon_per_sample_is_called_nominal(string command, bool isNominal)
    {
        var text = Execute($"{command} --set privacy.noise=gaussian --set learning.model=softmax", exitCode: 0);

        Assert.Equal(isNominal, text.Contains("! Epsilon per sample is nominal, not a guarantee"));
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_epsilon_of_a_paper_is_called_nominal() => Assert.Contains(
        "! ma2022/fig2: Epsilon per sample is nominal",
        InProcessCli.RunAsTyped(["reproduce", "ma2022/fig2", "--quick", "--output", study.NewFolder()]).Out);

    [Fact]
    public void The_suggested_limit_ends_the_clipping_and_its_caveat()
    {
        const string Trained = $"run {Masked} --set learning.model=softmax";

        var clipped = Execute($"{Trained} --set privacy.clip=0.001", exitCode: 0);
        var advice = Regex.Match(clipped, @"aggregation cut [\d,]+ .* to ±0.001.* Try (--set privacy.clip=\S+)\. ");

        Assert.True(advice.Success, clipped);
        Assert.DoesNotMatch("aggregation cut|nominal", Execute($"{Trained} {advice.Groups[1]}", exitCode: 0));
    }

    [Fact]
    public void Clipped_noise_is_not_answered_with_a_larger_limit() => Assert.Contains(
        "grows with privacy.clip; raise privacy.epsilon",
        Execute(
            $"run {Masked} --set learning.model=softmax --set privacy.noise=gaussian --set privacy.epsilon=0.01",
            exitCode: 0));

    [Theory]
    [InlineData("learning.dirichlet-alpha=0.2", @"remedy is Masked groups.* DP-SGD bounds .*\(epsilon 2\).* guessed")]
    [InlineData("privacy.epsilon=0.01", "^(?!.*DP-SGD bounds).*learn.* nothing")]
    [InlineData("learning.partition=iid", "^(?!.*remedy).*this probe has nothing to find")]
    public void The_verdict_on_leakage_follows_the_runs(string setting, string pattern)
    {
        var text = Execute(
            $"compare leakage --set {setting} --set learning.model=softmax --set learning.test-samples=300",
            exitCode: 0, size: "--episodes 2 --replications 4");

        Assert.Matches(pattern, text);
        Assert.DoesNotContain("nominal", text);
    }

    [Theory]
    [InlineData("--designs crowdsensing --set privacy.noise=dp-sgd", "devices hand over their samples")]
    [InlineData("--set privacy.probe=true --set learning.mode=timing-only", "updates have no content")]
    public void A_guarantee_or_probe_that_cannot_work_is_refused(string options, string reason) =>
        Assert.Contains(reason, Execute($"run {options}", exitCode: 2));

    private string Execute(string command, int exitCode, string size = Small)
    {
        var result = InProcessCli.RunReal(
            [.. $"{command} {size}".Split(' '), "--progress", "off", "--output", study.NewFolder()]);
        Assert.True(exitCode == result.ExitCode, result.Error);
        return Regex.Replace(result.Out + result.Error, @"\s+", " ");
    }
}
