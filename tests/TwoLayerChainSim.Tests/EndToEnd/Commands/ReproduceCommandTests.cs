namespace TwoLayerChainSim.Tests.Cli;

/// <summary><c>reproduce</c>: its tables and files, exit codes, wrong ids.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ReproduceCommandTests : IDisposable
{
    private readonly CliRunner _folder = new();

    [Fact]
    public void A_figure_is_written_with_verdicts_on_its_claims()
    {
        var result = Reproduce("a", "wang2022/fig5");

        Assert.Equal(0, result.ExitCode);
        Assert.Contains("wang2022/fig5: 7 claims", result.Out, StringComparison.Ordinal);
        Assert.Contains("contradicted", result.Out, StringComparison.Ordinal);
        foreach (var file in (string[])["verdicts.csv", "verdicts.md", "points.csv", "manifest.json",
            "figures/wang2022-fig5-prices.svg", "figures/wang2022-fig5-prices.tex",
            "figures/wang2022-fig5-prices.csv"])
        {
            Assert.True(File.Exists(Path.Combine(_folder.Folder, "a", file)), file);
        }
    }

    /// <summary>A build can be guarded: some claims of this figure are contradicted, as it is on record.</summary>
    [Fact]
    public void A_verdict_that_matches_the_record_is_not_a_failure()
    {
        var result = Reproduce("a", "wang2022/fig4");

        Assert.Equal(0, result.ExitCode);
        Assert.Contains("contradicted", result.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void The_same_seed_gives_the_same_bytes_whatever_the_number_of_threads()
    {
        Reproduce("a", "wang2022/fig2", "hu2021/fig8", "--threads", "1");
        Reproduce("b", "wang2022/fig2", "hu2021/fig8", "--threads", "3");

        // The manifest has the hash of every other file but timing.json.
        Assert.Equal(Read("a"), Read("b"));

        string Read(string folder) => File.ReadAllText(Path.Combine(_folder.Folder, folder, "manifest.json"));
    }

    [Theory]
    [InlineData("json", "\"verdict\": \"reproduced\"")]
    [InlineData("csv", "id,source,claim,statistic,reading,verdict,found")]
    public void Verdicts_are_available_in_machine_readable_formats(string format, string expected) =>
        Assert.Contains(expected, Reproduce("a", "wang2022/fig6", "--format", format).Out, StringComparison.Ordinal);

    [Theory]
    [InlineData("did you mean 'wang2022/fig6'?", "wang2022/fig66")]
    [InlineData("figures: feng2022/fig5a", "fig")]
    [InlineData("give one of them", "--all", "wang2022/fig2")]
    [InlineData("give one of them", "wang2022/fig2", "--quick", "--full")]
    [InlineData("figures: feng2022/fig5a")]
    [InlineData(
        "--data: learning.data-directory: found 'nowhere' (no such folder)", "hu2021/fig5", "--data", "nowhere")]
    [InlineData("--seed: found '-1'", "wang2022/fig2", "--seed", "-1")]
    public void A_wrong_call_is_explained(string message, params string[] arguments)
    {
        var result = InProcessCli.Run(["reproduce", .. arguments]);

        Assert.Equal((2, ""), (result.ExitCode, result.Out));
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_paper_stands_for_all_its_figures_and_they_share_one_page()
    {
        Assert.Equal(0, Reproduce("a", "wang2022").ExitCode);

        var page = File.ReadAllText(Path.Combine(_folder.Folder, "a", "report.html"));
        Assert.Equal(5, page.Split("<section id=\"wang2022/").Length - 1);

        // The first figure also stands beside the verdict.
        Assert.Equal(
            Directory.GetFiles(Path.Combine(_folder.Folder, "a", "figures"), "*.svg").Length + 1,
            page.Split("<figure").Length - 1);
        Assert.DoesNotContain("<mark>", page, StringComparison.Ordinal);
    }

    [Fact]
    public void The_figures_are_listed() =>
        Assert.Contains("hu2021/fig7", InProcessCli.Run("list", "--reproductions").Out, StringComparison.Ordinal);

    /// <inheritdoc/>
    public void Dispose() => _folder.Dispose();

    private CliResult Reproduce(string folder, params string[] arguments) => InProcessCli.Run(
        ["reproduce", .. arguments, "--quick", "--progress", "off", "--output", Path.Combine(_folder.Folder, folder)]);
}
