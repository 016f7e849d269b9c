using System.Globalization;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command <c>stress attack-suite</c> from the command line to the folder.</summary>
[Trait("Category", "EndToEnd")]
public class AttackSuiteTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Suite = "attack-suite";

    private static readonly string[] Options = ["--quick", "--progress", "off"];

    [Fact]
    public void A_backdoor_breaks_two_layer_but_not_its_hardened_variant()
    {
        var folder = study.NewFolder();
        var result = Run(
            Suite, folder,
            "stress.schemes=[two-layer]", "stress.attacks=[bounded-backdoor]", "stress.partitions=[iid]",
            "stress.malicious-devices=[20]");

        Assert.Contains(
            "at 20 % attackers (Bounded backdoor: backdoored), but that is un",
            result.Out.ReplaceLineEndings(" "), StringComparison.Ordinal);
        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "breaking-points.csv"));
        Assert.Equal(
            ["two-layer backdoored", "two-layer-hardened holds"],
            rows.Take(2).Select(row => $"{row["scheme"]} {row["outcome"]}"));
        Assert.All(
            ResultFolderCheck.Rows(Path.Combine(folder, "without-attack.csv")),
            row => Assert.InRange(double.Parse(row["accuracy"], CultureInfo.InvariantCulture), 0.8, 1));
    }

    [Fact]
    public void Parts_and_the_stored_configuration_give_the_same_bytes_as_one_command()
    {
        string[] tiny =
        [
            "episodes=2", "network.devices-per-mec=2", "learning.train-samples=1000", "learning.test-samples=100",
            "stress.schemes=[flchain, blockfl-bft]", "compare.variants={}", "stress.partitions=[iid]",
            "stress.malicious-devices=[20, 40, 60]", "stress.max-accuracy-loss=1", "stress.replications=2",

            // These two schemes share trained updates, and the number of a sybil identity depends on the share.
            "stress.attacks=[sybils, mec-nodes]",
        ];
        var whole = study.NewFolder();
        Run(Suite, whole, tiny);
        Assert.Empty(ResultFolderCheck.Problems(whole));

        // The suite plans four baselines, so the fifth part is empty. The first part is run twice.
        var parts = study.NewFolder();
        string[] command = ["stress", Suite, .. Options, .. ToOptions(tiny), "--output", parts];
        foreach (var part in (string[])["1/5", "2/5", "3/5", "4/5", "5/5", "1/5"])
        {
            Execute([.. command, "--part", part, "--resume", "--threads", "1"]);
        }

        var collected = study.NewFolder();
        Execute("collect", parts, "--output", collected, "--progress", "off");
        var repeated = study.NewFolder();
        Execute("stress", Path.Combine(whole, "config.yaml"), "--output", repeated, "--progress", "off");

        Assert.Equal(ResultFolderCheck.Hashes(whole), ResultFolderCheck.Hashes(collected));
        Assert.Equal(ResultFolderCheck.Hashes(whole), ResultFolderCheck.Hashes(repeated));
    }

    private static IEnumerable<string> ToOptions(string[] settings) =>
        settings.SelectMany(setting => new[] { "--set", setting });

    private static CliResult Run(string suite, string folder, params string[] settings) =>
        Execute(["stress", suite, .. Options, .. ToOptions(settings), "--output", folder]);

    private static CliResult Execute(params string[] arguments)
    {
        var result = InProcessCli.RunReal(arguments);
        Assert.True(result.ExitCode == 0, $"exit code {result.ExitCode}: {result.Error}");
        return result;
    }
}
