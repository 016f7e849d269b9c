using System.Globalization;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command <c>stress</c> without a scenario of its own.</summary>
[Trait("Category", "EndToEnd")]
public class StressLimitTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Small =
    [
        "stress", "--episodes", "2", "--replications", "1", "--set", "stress.trials=1", "--set",
        "stress.malicious-devices=[0]", "--set", "stress.byzantine-mec-nodes=[0]", "--set",
        "learning.test-samples=300",
    ];

    private static readonly string[] Trained =
        ["--sites", "7", "--devices", "21", "--designs", "flchain,flchain-hardened"];

    [Fact]
    public void One_attacker_breaks_a_mean_but_not_a_median()
    {
        var (text, folder) = Stress(Trained);

        Assert.Matches("^FLchain falls to 1 malicious device or 1 compromised site. Choose FLchain hardened", text);
        Assert.InRange(ReadLimit(folder, "flchain-hardened", "sites", "model"), 2, 4);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        Assert.All(
            ["limits.csv", "accuracy-by-malicious.csv"],
            name => Assert.True(File.Exists(Path.Combine(folder, "figures", name)), name));
    }

    /// <summary>PBFT among n voters tolerates (n - 1) / 3 of them, rounded down.</summary>
    [Theory]
    [InlineData("1", 5)]
    [InlineData("2", 3)]
    public void Shards_lower_the_limit_of_the_ledger(string shards, int sites)
    {
        var (text, folder) = Stress(
            "--sites", "14", "--devices", "28", "--designs", "two-layer", "--shards", shards, "--set",
            "learning.mode=timing-only");

        Assert.Equal(sites, ReadLimit(folder, "two-layer", "sites", "ledger"));
        Assert.Contains($" {sites} (stalls)", text);
    }

    [Theory]
    [InlineData("1", "FLchain hardened survives 1 malicious device with 1 compromised site.")]
    [InlineData("5", "No design survives 5 malicious devices with 5 compromised sites.")]
    public void Given_attackers_replace_the_search(string sites, string verdict)
    {
        var text = Stress([.. Trained, "--compromised", sites]).Text;

        Assert.StartsWith(verdict, text);
        Assert.Contains("the sites help them", text);
    }

    [Fact]
    public void Parts_and_the_stored_scenario_give_the_same_results()
    {
        var (whole, parts) = (Stress(Trained).Folder, study.NewFolder());
        var (merged, again) = (study.NewFolder(), study.NewFolder());

        Execute([.. Small, .. Trained, "--part", "1/2", "--output", parts]);
        Execute([.. Small, .. Trained, "--part", "2/2", "--output", parts]);
        Execute("collect", parts, "--output", merged);
        Execute("stress", Path.Combine(whole, "config.yaml"), "--threads", "1", "--output", again);

        foreach (var file in (string[])["limits.csv", "metrics.csv"])
        {
            var expected = File.ReadAllText(Path.Combine(whole, file));
            Assert.All([merged, again], other => Assert.Equal(expected, File.ReadAllText(Path.Combine(other, file))));
        }
    }

    private static int ReadLimit(string folder, string design, string attackers, string target) => int.Parse(
        ResultFolderCheck.Rows(Path.Combine(folder, "limits.csv")).Single(
            row => (row["scheme"], row["attackers"], row["target"]) == (design, attackers, target))["breaks_at"],
        CultureInfo.InvariantCulture);

    private static string Execute(params string[] arguments)
    {
        var result = InProcessCli.RunAsTyped(arguments);
        Assert.True(result.ExitCode == 0, result.Error);
        return result.Out.ReplaceLineEndings(" ");
    }

    private (string Text, string Folder) Stress(params string[] options)
    {
        var folder = study.NewFolder();
        return (Execute([.. Small, .. options, "--output", folder]), folder);
    }
}
