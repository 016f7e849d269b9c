using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The short answer of <c>stress</c> says what its runs measured, and no more.</summary>
[Trait("Category", "EndToEnd")]
public class LimitAnswerTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Small = "stress --sites 4 --devices 20";

    /// <summary>A check without memory fails late, and at the edge of a compromised site's power.</summary>
    private const string Forgetful = "--set aggregation.reference-memory=0";

    private const string Timed = "--set learning.mode=timing-only";

    [Theory]
    [InlineData("two-layer,flchain", "^FLchain has the safest ledger")]
    [InlineData("two-layer,flchain,flchain-edge", "^(?!.*[Tt]wo-layer.* safest).* and .* have the safest ledgers")]
    public void A_ledger_that_devices_cannot_attack_is_safer_than_one_that_they_break(string designs, string start) =>
        Assert.Matches(start, Ask($"{Timed} --designs {designs}").Text);

    [Fact]
    public void The_table_names_the_given_attackers_that_help_those_of_a_column()
    {
        var (text, folder) = Ask("--quick --episodes 2 --designs flchain --attackers 30% --compromised 1");

        Assert.Contains("1 site helps the devices; 6 devices help sites ruin the model.", text);
        Assert.DoesNotContain("has a malicious device too", text);
        Assert.Contains("falls to 1 malicious device with 1 compromised site", ReadFigure(folder, "first-break"));
    }

    [Fact]
    public void A_design_that_falls_in_one_column_and_holds_in_another_has_the_reason()
    {
        var text = Ask($"--designs flchain-robust --compromised 1 --replications 9 {Forgetful}").Text;

        Assert.Matches("^FLchain robust does not survive .* label flips holds.* Each column has its own", text);
    }

    [Fact]
    public void A_model_that_holds_does_not_hide_the_broken_runs_of_a_local_chain()
    {
        var (text, folder) = Ask("--designs two-layer-robust --attackers 2 --set attacks.sybil-identities=1");

        Assert.Equal(
            [("model", "", "0"), ("ledger", "", "1")],
            ResultFolderCheck.Rows(Path.Combine(folder, "limits.csv"))
                .Select(row => (row["target"], row["breaks_at"], row["uncertain"])));
        Assert.Matches(@"^Two-layer robust survives 2 malicious devices in most runs\. .* holds\? ", text);
    }

    [Fact]
    public void A_break_that_only_the_longer_runs_show_has_their_episodes()
    {
        var text = Ask($"--designs flchain-robust --episodes 40 {Forgetful}").Text;

        Assert.StartsWith("One compromised site breaks FLchain robust in runs of 200 episodes.", text);
        Assert.Matches(@" 1\* 2 \? Runs disagree\. \* Only in runs of 200 episodes\.", text);
    }

    [Theory]
    [InlineData("flchain", 1, "^Devices have no vote to abuse in FLchain")]
    [InlineData("flchain,two-layer", 1, "^Two-layer survives 1 malicious device. Devices have no vote")]
    [InlineData("flchain,two-layer,blockfl-bft", 8, "^Two-layer and BlockFL .BFT. do not survive 8")]
    public void A_design_that_the_given_devices_cannot_attack_has_a_row(string designs, int devices, string start)
    {
        var text = Ask($"{Timed} --designs {designs} --attackers {devices}").Text;

        Assert.Matches(start, text);
        Assert.Contains("FLchain – –", text);
    }

    [Fact]
    public void Each_of_many_listed_designs_has_a_row()
    {
        var text = Ask(
            $"{Timed} --quick --designs two-layer,two-layer-capped,flchain,flchain-edge,blockfl,blockfl-bft,central,"
            + "two-layer-hardened,two-layer-tuned,flchain-tuned,flchain-hardened,two-layer-robust,flchain-robust,"
            + "central-robust").Text;

        Assert.Contains("FLchain robust – – 2 Central robust – – 1", text);
    }

    [Fact]
    public void The_run_of_a_split_chain_opens_with_the_split()
    {
        var attack = Path.Combine(Ask($"{Timed} --designs two-layer").Folder, "attacks/two-layer-devices-ledger.yaml");

        var replay = InProcessCli.RunAsTyped("run", attack, "--output", study.NewFolder());

        Assert.Equal(3, replay.ExitCode);
        var runs = Regex.Match(Regex.Replace(replay.Out, @"\s+", " "), @"! A local chain of two-layer diverged[^:]*");
        Assert.StartsWith($"{runs.Value[2..]}.", replay.Out);
    }

    [Fact]
    public void The_designs_that_ignore_attackers_have_one_warning()
    {
        var text = Ask("--quick --episodes 2 --designs flchain-robust,local,vanilla-ideal,blade-fl").Text;

        Assert.Equal(1, Regex.Count(text, "ignore attackers"));
    }

    [Fact]
    public void The_setting_names_the_incentive() => Assert.Contains(
        "Pay follows the Stackelberg game.", Ask($"{Timed} --quick --designs two-layer --incentive stackelberg").Text);

    [Fact]
    public void The_own_chain_of_a_compromised_site_is_no_success_of_fake_voters() => Assert.DoesNotContain(
        "fake voters", Ask("--compromised 1 --quick --designs two-layer-robust").Text);

    [Fact]
    public void A_compromised_site_does_not_change_how_many_devices_break_a_local_chain()
    {
        string ReadLimit(string attackers)
        {
            var folder = Ask($"{Timed} --quick --designs two-layer --as-published {attackers}").Folder;
            return File.ReadLines(Path.Combine(folder, "limits.csv"))
                .Single(line => line.StartsWith("two-layer,devices,ledger,", StringComparison.Ordinal));
        }

        var alone = ReadLimit("--attackers 4");

        Assert.Matches(@"ledger,[1-4],", alone);
        Assert.Equal(alone, ReadLimit("--attackers 4 --compromised 1"));
    }

    private static string ReadFigure(string folder, string id) =>
        File.ReadAllText(Path.Combine(folder, "figures", $"{id}.svg"));

    private (string Text, string Folder) Ask(string options)
    {
        var reply = CommandReply.Ask($"{Small} {options}", study.NewFolder());
        Assert.True(reply.Result.ExitCode == 0, $"{reply}");
        return (reply.Text, reply.Folder);
    }
}
