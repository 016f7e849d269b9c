using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The flags, and what plan assumes and recommends.</summary>
[Trait("Category", "EndToEnd")]
public class SameDeploymentTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 1 --replications 2 --set learning.mode=timing-only";

    private const string Trained = "--episodes 4 --replications 2 --set learning.model=softmax "
        + "--set learning.learning-rate=0.3 --set learning.samples-per-device=50 --set learning.test-samples=500 "
        + "--set learning.train-samples=4000";

    [Fact]
    public void Plan_gives_the_times_of_its_advice_and_of_run()
    {
        const string Flags = "--sites 4 --devices 48 --model-size 5MB --environment public-5g";
        var (plan, folder) = Ask($"plan {Flags} --verbose");
        var advised = Find(plan, "shard: an episode takes");

        var ofRun = Find(Ask($"run {Flags} --episodes 1 --set learning.mode=timing-only").Text, "takes");
        Assert.Equal(advised, ofRun, tolerance: 0.5);
        Assert.Equal(advised, Find(Ask("run", $"{folder}/recommended.yaml").Text, "takes"), tolerance: 0.5);
        Assert.Equal(advised, Find(Ask("compare", $"{folder}/recommended.yaml").Text, " Two-layer"), tolerance: 0.5);
    }

    [Theory]
    [InlineData("flchain-tuned", "FLchain tuned", "Two-layer tuned")]
    [InlineData("flchain-robust", "FLchain robust", "Two-layer robust")]
    [InlineData("flchain-hardened", "FLchain hardened", "Two-layer hardened")]
    public void A_recommended_design_keeps_its_name_and_says_what_it_leaves_out(string id, string name, string rival)
    {
        var (plan, folder) = Ask($"plan --sites 4 --devices 16 --compromised 1 --designs {id} --verbose");
        var file = $"{folder}/recommended.yaml";

        Assert.Matches("! (The risk covers the chain, not the model|Shards do not protect the model)", plan);
        Assert.Contains("--compromised 1", File.ReadAllText(file));
        Assert.DoesNotContain("lmuc-committee", File.ReadAllText(file));
        Assert.Matches($"─ {name} [0-9].* {rival} [0-9]|─ {rival} [0-9].* {name} [0-9]", Ask("compare", file).Text);
    }

    [Theory]
    [InlineData("two-layer-tuned")]
    [InlineData("two-layer-robust")]
    [InlineData("two-layer-hardened")]
    public void Compare_does_not_warn_of_a_key_that_a_recommended_variant_repeats(string id)
    {
        var folder = Ask($"plan --sites 4 --devices 24 --designs {id}").Folder;

        var result = InProcessCli.RunAsTyped(["compare", $"{folder}/recommended.yaml", "--dry-run"]);

        Assert.Equal(0, result.ExitCode);
        Assert.DoesNotContain("has no effect", result.Error);
    }

    [Theory]
    [InlineData("two-layer-robust", "two-layer robust", true)]
    [InlineData("two-layer-robust --voters all", "two-layer robust", false)]
    [InlineData("flchain-robust", "FLchain robust", false)]
    public void A_robust_design_is_named_and_explained(string design, string name, bool hasThreeVoters)
    {
        var text = Ask($"run --sites 4 --devices 24 --designs {design} {Timed} --verbose").Text;

        Assert.StartsWith($"An episode of {name} ", text);
        Assert.Contains("Robust designs check updates", text);
        Assert.Equal(hasThreeVoters, text.Contains("3 devices per site vote", StringComparison.Ordinal));
    }

    [Fact]
    public void A_recommended_robust_design_keeps_the_chosen_voters()
    {
        var (plan, folder) =
            Ask("plan --sites 4 --devices 80 --environment public-5g --designs two-layer-robust --voters all");
        var file = $"{folder}/recommended.yaml";

        var advised = Find(plan, "takes");
        Assert.Equal(advised, Find(Ask("run", file).Text, "two-layer robust takes"), tolerance: 0.5);
        Assert.Equal(advised, Find(Ask("compare", file).Text, " Two-layer robust"), tolerance: 0.5);
    }

    [Fact]
    public void Stress_explains_the_column_of_devices_only_if_there_is_one() => Assert.DoesNotContain(
        "'Devices'", Ask($"stress --sites 5 --devices 10 --designs flchain --compromised 1 {Timed}").Text);

    [Fact]
    public void A_failed_variant_has_one_name_in_run() => Assert.Matches(
        "^FLchain tuned learned nothing[^.]*\\. The global chain held[^.]*\\. .*An episode of FLchain tuned",
        Ask($"run --sites 4 --devices 16 --attackers 8 --compromised 1 --designs flchain-tuned {Trained} --verbose")
            .Text);

    [Fact]
    public void A_plan_with_attackers_times_as_many_episodes_as_run() => Assert.Contains(
        "\nepisodes: auto  # = 8\n",
        File.ReadAllText($"{Ask("plan --sites 4 --devices 16 --attackers 25% --quick").Folder}/config.yaml"));

    [Fact]
    public void The_total_of_devices_holds_along_an_axis_of_sites_also_in_a_rerun()
    {
        var folder = Ask($"sweep --devices 24 --axis sites=4,8 {Timed} --set movement.churn=0").Folder;

        Assert.All([folder, Ask("sweep", $"{folder}/config.yaml").Folder], one => Assert.Equal(
            [("4", "24"), ("8", "24")],
            ResultFolderCheck.Rows($"{one}/summary.csv").Where(row => row["metric"] == "devices_selected")
                .Select(row => (row["sites"], row["mean"]))));
    }

    [Fact]
    public void Lists_give_one_panel_per_share_and_one_of_delay()
    {
        var (text, folder) = Ask($"compare --as-published --attackers 0,40%,20% --devices 20,8 {Trained}");

        var panels = ResultFolderCheck.Rows($"{folder}/figures/overview.csv").ToLookup(row => row["panel"]);
        Assert.Equal(["a", "b", "c", "d"], panels.Select(panel => panel.Key));
        Assert.Equal(["8", "20"], panels["d"].Select(row => row["x"]).Distinct());
        Assert.Matches(@"if 40 % attack.* Accuracy 40 % 20 .* Time \(s\) 0 % 8 .* 4 sites × 2 to 5 devices", text);
        var page = File.ReadAllText($"{folder}/report.html");
        Assert.Contains("learn with 0 % attackers?", page);
        Assert.Contains("recognised if 40 % attack?", page);
    }

    [Fact]
    public void A_compromised_site_ruins_the_faster_design_which_then_does_not_win()
    {
        var text = Ask($"compare --sites 7 --devices 28 --compromised 1 --designs flchain,two-layer-tuned {Trained}")
            .Text;

        Assert.Matches(
            @"^FLchain learned nothing\. .* An episode of two-layer tuned takes [^!]*! [^!]*global chain held", text);
    }

    [Fact]
    public void Each_compromised_site_has_one_malicious_device()
    {
        var folder = Ask($"run --sites 7 --devices 28 --compromised 2 {Timed}").Folder;

        var malicious = ResultFolderCheck.Rows($"{folder}/devices.csv")
            .Where(row => row["replication"] == "0" && row["malicious"] is "1" or "true");
        Assert.Equal(["0", "1"], malicious.Select(row => row["cell"]));
    }

    [Theory]
    [InlineData("compare --sites 8 --devices 16 --compromised 3 --designs two-layer,flchain",
        "^Two-layer and FLchain stopped.*none is ranked")]
    [InlineData("compare --designs crowdsensing,flchain", "^An episode of FLchain .* do not train")]
    [InlineData("compare --designs central,flchain-edge --compromised 1", "^The central .* captured.*An episode")]
    [InlineData(
        $"sweep --devices 12 {LargeModel} {NarrowRadio} --scheme blade-fl --axis blade-fl.block-time=1s,60s",
        "1 s,.* stopped.* 1 s stopped")]
    [InlineData("run --parameters 1663370 --verbose", "dense model of 6.65 MB, trained in up to 12 s")]
    [InlineData("run --designs flchain-tuned --verbose", "^An episode of FLchain tuned .* dense model of 102 kB")]
    public void The_answer_says_what_happened(string command, string pattern) =>
        Assert.Matches(pattern, Ask($"{command} {Timed}").Text);

    private static double Find(string text, string words) =>
        double.Parse(Regex.Match(text, $"{words} ([0-9.]+) s").Groups[1].Value);

    private (string Text, string Folder) Ask(string command, params string[] file)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), .. file, "--output", folder]);
        Assert.True(result.ExitCode is 0 or 3, result.Error);
        return (Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
