using System.Globalization;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A backdoor is judged against the same run without it.</summary>
/// <remarks>On these skewed data, a clean model gives the attackers' label to over a tenth of the images.</remarks>
[Trait("Category", "EndToEnd")]
public class CleanModelTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Clean = "attacks.backdoor-share=0";

    private static readonly string[] Deployment =
    [
        "--sites", "4", "--devices", "12", "--episodes", "3", "--replications", "1", "--designs", "flchain",
        "--as-published", "--set", "learning.model=softmax", "--set", "learning.test-samples=500", "--set",
        "attacks.target-to=3", "--non-iid", "--set", "stress.max-backdoor-success=0.1",
    ];

    private static readonly string[] Backdoor = ["--attackers", "50%", "--set", "attacks.label-attack=backdoor"];

    [Theory]
    [InlineData("run")]
    [InlineData("compare")]
    public void Only_a_planted_backdoor_counts_and_the_answer_has_the_rate_of_the_clean_model(string command)
    {
        var (clean, cleanFolder) = Execute([command, .. Backdoor, "--set", Clean]);
        var (planted, _) = Execute([command, .. Backdoor, "--verbose"]);

        var rate = ReadFinalSuccess(cleanFolder);
        Assert.True(rate > 0.1, $"{rate}");
        Assert.DoesNotContain("attackers' backdoor", clean);
        Assert.DoesNotContain("backdoor succeeds", clean);
        Assert.Contains("learned the attackers' backdoor", planted);
        Assert.Contains($"A clean model has {100 * rate:0} %", planted);
    }

    [Theory]
    [InlineData("limits.csv", "harm", "backdoor", "stress.suite=none")]
    [InlineData("breaking-points.csv", "outcome", "backdoored", "stress.suite=v2", "stress.attacks=[backdoor]")]
    public void Stress_finds_only_a_planted_backdoor(string file, string column, string word, params string[] settings)
    {
        string[] all =
        [
            .. settings, "stress.trials=1", "stress.malicious-devices=[50]", "stress.byzantine-mec-nodes=[0]",
            "stress.partitions=[dirichlet]",
        ];
        string[] command = ["stress", .. all.SelectMany(setting => (string[])["--set", setting])];
        IEnumerable<string> Read(string[] arguments) =>
            ResultFolderCheck.Rows(Path.Combine(Execute(arguments).Folder, file)).Select(row => row[column]);

        Assert.Contains(word, Read(command));
        Assert.DoesNotContain(word, Read([.. command, "--set", Clean]));
    }

    private static double ReadFinalSuccess(string folder) => double.Parse(
        ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv"))
            .Single(row => (row["metric"], row["episode"]) == ("backdoor_success", "3"))["value"],
        CultureInfo.InvariantCulture);

    private (string Text, string Folder) Execute(string[] arguments)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunAsTyped([.. arguments, .. Deployment, "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Error);
        return (string.Join(' ', result.Out.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)), folder);
    }
}
