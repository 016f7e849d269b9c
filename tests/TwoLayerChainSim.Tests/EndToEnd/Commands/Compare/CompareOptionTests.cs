using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A list of shards, the share of consensus, and chosen metrics.</summary>
[Trait("Category", "EndToEnd")]
public class CompareOptionTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 8 --devices 16 --model-size 1MB --backhaul 20Mbit/s --episodes 1 "
        + "--environment metro-5g --set learning.mode=timing-only --set compare.delay-devices=[2]";

    [Fact]
    public void Each_listed_number_of_shards_equals_its_own_comparison_also_in_a_rerun()
    {
        var (text, listed) = Ask($"compare {Small} --designs two-layer-robust,blockfl --shards 1,2");
        var single = Ask($"compare {Small} --designs two-layer-robust --shards 2").Folder;
        var rerun = Ask("compare", $"{listed}/config.yaml").Folder;

        var delay = GetMean(listed, "two-layer-robust-2-shards", "delay");
        Assert.Equal(GetMean(single, "two-layer-robust", "delay"), delay);
        Assert.Equal(GetMean(rerun, "two-layer-robust-2-shards", "delay"), delay);
        Assert.True(GetMean(listed, "two-layer-robust-1-shard", "delay") > delay);
        Assert.Matches(@"BlockFL \(PoW\) [0-9]", text);
    }

    [Fact]
    public void Consensus_is_the_episode_without_training_and_the_transfers_of_plain_learning()
    {
        var (text, folder) = Ask($"compare {Small} --designs two-layer,flchain");
        double Read(string metric) => GetMean(folder, "two-layer", metric);
        var plain = Read("delay_train") + Read("delay_upload") - Read("delay_to_voters") + Read("delay_download");

        var shown = double.Parse(Regex.Match(text, "Two-layer [0-9.]+ s ([0-9.]+) %").Groups[1].Value);

        Assert.Equal(100 * (1 - (plain / Read("delay"))), shown, tolerance: 0.5);
    }

    [Fact]
    public void Energy_includes_the_mining_of_the_sites()
    {
        var (text, folder) = Ask($"compare {Small} --designs blockfl --metric energy");
        var ofSites = GetMean(folder, "blockfl-pow", "energy_mec");

        var shown = double.Parse(Regex.Match(text, "^The total energy .*? is ([0-9.]+) J").Groups[1].Value);

        Assert.Equal(1, shown / (GetMean(folder, "blockfl-pow", "energy") + ofSites), tolerance: 0.005);
        Assert.True(ofSites > shown / 10);
    }

    [Fact]
    public void A_sweep_of_energy_answers_with_the_total_and_keeps_its_table_for_programs()
    {
        const string Sweep = $"sweep {Small} --designs blockfl --axis network.cell-radius=100m,200m --metric energy";

        Assert.Contains("total energy", Ask(Sweep).Text.Split('─')[0], StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("total", Ask($"{Sweep} --format csv").Text);
    }

    [Theory]
    [InlineData("sweep --axis network.cell-radius=100m,200m --metric energy", "m, the energy per episode")]
    [InlineData("compare --designs two-layer,flchain", "Design Time[^─]* Traffic[^─]*─")]
    public void A_journal_without_the_newer_metrics_answers_with_those_that_it_has(string command, string pattern)
    {
        const string Newer = @",\{[^{}]*""(energy_total|delay_to_voters)""[^{}]*\}";
        var parts = Ask($"{command} {Small} --part 1/1").Folder;
        var journal = Path.Combine(parts, "part-1-of-1", "journal.ndjson");
        File.WriteAllText(journal, Regex.Replace(File.ReadAllText(journal), Newer, ""));

        Assert.Matches(pattern, Ask("collect", parts).Text);
    }

    [Theory]
    [InlineData("run --shards 1,2", "compare takes a list")]
    [InlineData("compare --shards 1,2 --designs central", "applies to none")]
    [InlineData("compare --shards 1,9", "found 9")]
    [InlineData("compare overview --shards 1,2 --set compare.delay-replications=2", "fixed pairs")]
    [InlineData("compare --assumptions --metric energy", "fixed metrics")]
    public void An_option_that_cannot_apply_is_refused(string command, string cause)
    {
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), "--dry-run"]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(cause, result.Error);
    }

    private static double GetMean(string folder, string design, string metric) =>
        ResultFolderCheck.Rows($"{folder}/metrics.csv")
            .Where(row => row["scheme"] == design && row["metric"] == metric && row["episode"] != "")
            .Average(row => double.Parse(row["value"]));

    private (string Text, string Folder) Ask(string command, params string[] file)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunReal([.. command.Split(' '), .. file, "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Error);
        return (Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
