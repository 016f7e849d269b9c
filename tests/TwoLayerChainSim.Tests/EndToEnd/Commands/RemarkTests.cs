namespace TwoLayerChainSim.Tests.Cli;

/// <summary>What the terminal says before a run concerns that run, and its advice works.</summary>
[Trait("Category", "EndToEnd")]
public sealed class RemarkTests : IDisposable
{
    private readonly CliRunner _cli = new();

    [Theory]
    [InlineData("learning.dirichlet-alpha=0.1", "learning.partition=iid", "learning.partition=dirichlet")]
    [InlineData("privacy.epsilon=1", "privacy.noise=none", "privacy.noise=gaussian")]
    [InlineData("learning.partition=dirichlet", "learning.mode=timing-only", "learning.mode=real")]
    public void A_key_without_effect_is_named_with_what_it_needs(string setting, string idle, string active)
    {
        var warning = $"{setting.Split('=')[0]}: has no effect here, only where {idle.Split('=')[0]}";

        Assert.Contains(warning, Remarks("run", "--set", setting, "--set", idle), StringComparison.Ordinal);
        Assert.DoesNotContain(warning, Remarks("run", "--set", setting, "--set", active), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("collection.share=0.5", true)]
    [InlineData("collection.deadline=1 s", true)]
    [InlineData("collection.minimum=0.5", true)]
    [InlineData("collection.sample=0.5", false)]
    [InlineData("collection.drop-out=0.5", false)]
    public void Asynchronous_FLchain_warns_of_the_collection_keys_that_it_ignores(string setting, bool isIgnored)
    {
        var warning = $"{setting.Split('=')[0]}: has no effect here";
        bool Warns(string scheme, string mode) =>
            Remarks(
                "run", "--scheme", scheme, "--set", $"flchain.mode={mode}", "--set", setting,
                "--set", "learning.mode=timing-only")
            .Contains(warning, StringComparison.Ordinal);

        Assert.Equal(isIgnored, Warns("flchain", "asynchronous"));
        Assert.False(Warns("flchain", "synchronous"));
        Assert.False(Warns("two-layer", "asynchronous"));
    }

    [Theory]
    [InlineData("run --scheme flchain --set gmuc.consensus=raft", "on flchain; set flchain.consensus instead")]
    [InlineData("run --set aggregation.check=roni", "on two-layer; set two-layer.quality-check instead")]
    [InlineData("run --scheme blade-fl --set d2d.enabled=false", "on blade-fl; it acts in two-layer")]
    [InlineData("run --scheme flchain --set aggregation.norm-bound=3", "here, only where")]
    [InlineData("sweep --axis flchain.consensus=pbft,raft", "on two-layer; set gmuc.consensus instead")]
    [InlineData("compare --variant A:flchain.consensus=raft --variant B:scheme=flchain", "on two-layer")]
    [InlineData("compare --set gmuc.consensus=raft", null)]
    [InlineData("compare --designs flchain --set compare.defence=same --set two-layer.quality-check=cosine", null)]
    [InlineData("compare feng2022 --designs two-layer", null)] // The command itself sets keys of FLchain.
    public void A_key_that_no_design_reads_is_named_with_the_one_that_acts(string command, string? warning)
    {
        var remarks = Remarks([.. command.Split(' '), "--set", "learning.mode=timing-only"]);

        Assert.True(remarks.Contains($"has no effect {warning}") == warning is not null, remarks);
    }

    [Fact]
    public void Only_schemes_that_run_are_warned_about()
    {
        var file = Scenario("learning: {mode: timing-only}\nfaults: [{kind: crash, layer: local, count: 1}]");

        Assert.DoesNotContain("no effect on", Remarks("run", file), StringComparison.Ordinal);
        Assert.Contains("no effect on flchain", Remarks("run", file, "--scheme", "flchain"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_four_MEC_nodes_that_a_warning_asks_for_are_accepted() => Assert.Equal("", Remarks(
        "run", Scenario("name: mine"), "--set",
        "network.mec-nodes=4"));

    [Theory]
    [InlineData("seed:\u00a01\nepisodes: 2\n", 1)]
    [InlineData("seed: 1\nnetwork:\n\tmec-nodes: 4\n", 3)]
    public void A_character_that_looks_like_a_space_is_named_in_the_error(string text, int line) => Assert.Contains(
        $"Line {line} has a tab or a non-breaking space", InProcessCli.Run("validate", Scenario(text)).Error,
        StringComparison.Ordinal);

    [Fact]
    public void Booleans_may_be_written_as_in_Python() => Assert.Equal(
        InProcessCli.Run("show-config", "feng2022", "--set", "d2d.enabled=false"),
        InProcessCli.Run("show-config", "feng2022", "--set", "d2d.enabled=False"));

    public void Dispose() => _cli.Dispose();

    private string Scenario(string text) => Path.Combine(_cli.Folder, _cli.Write("study.yaml", text));

    private static string Remarks(params string[] arguments)
    {
        var result = InProcessCli.RunReal([.. arguments, "--dry-run"]);
        Assert.True(result.ExitCode == 0, result.Error);
        return result.Error;
    }
}
