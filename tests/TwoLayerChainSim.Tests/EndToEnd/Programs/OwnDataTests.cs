using System.Diagnostics;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The answers about a table, and about a program's data with a rare class.</summary>
[Trait("Category", "EndToEnd")]
public class OwnDataTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string RareClass = """
        labels = (np.arange(400) % 20 == 0).astype(int)
        data = (np.arange(400), labels, np.arange(400), labels)
        def train(net, x, y): net += 1 if y.mean() < 0.5 else -100

        """;

    private static readonly string Sensors = Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv");

    [Fact]
    public void The_answer_says_where_learning_alone_wins()
    {
        // Heat means a fault in one plant, and cold in the other.
        var rows = Enumerable.Range(0, 1000).Select(row => $"p{row % 2},{row % 25},{row % 25 < 12 == (row % 2 == 0)}");
        File.WriteAllLines(study.PathOf("opposite.csv"), rows.Prepend("plant,heat,fault"));

        var answer = Ask(
            "compare", "--data", study.PathOf("opposite.csv"), "--label", "fault", "--site-column", "plant",
            "--devices", "4", "--designs", "central", "--episodes", "8", "--verbose",
            "--output", study.PathOf("opposite"));

        Assert.Contains("each site is tested only on its own data, learning alone is better", answer);
        Assert.Matches("Sites alone .* Pooled data .* 800 rows train, and 200 test", answer);
        Assert.DoesNotContain("fastest", answer);
        Assert.DoesNotContain("--replications", answer);
    }

    [Fact]
    public void A_doubtful_lead_comes_with_a_next_step_and_the_page_names_its_rows_and_its_score()
    {
        var answer = Ask(
            "compare", "--data", Sensors, "--label", "fault", "--device-column", "machine", "--site-column", "plant",
            "--designs", "central", "--episodes", "8", "--replications", "1", "--verbose",
            "--output", study.PathOf("once"));

        Assert.Matches("may be better.* use --replications 4", answer);
        var page = Regex.Replace(File.ReadAllText(study.PathOf("once/report.html")), @"(<[^>]*>|\s)+", " ");
        var sites = Regex.Match(page, @"Test rows Of its rarest class(?:\D+(?:\d\.\d+ ){3}(\d+) (\d+)){3}");
        int Sum(int column) => sites.Groups[column].Captures.Sum(count => int.Parse(count.Value));
        Assert.Equal((601, 31), (Sum(1), Sum(2)));
        Assert.DoesNotMatch("Accuracy|(Test|Final) accuracy", page);
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_guide_shows_the_answers_of_its_commands() => CommandPage.AssertTranscriptIsTrue(
        "guides/table.md",
        arguments =>
        {
            string[] output = arguments[0] == "compare" ? ["--output", study.NewFolder()] : [];
            var result = InProcessCli.RunAsTyped(
                [.. arguments.Select(word => word == "sensors.csv" ? Sensors : word), .. output]);
            var blocks = result.Out.Replace($"{Sensors}: valid", "").Split("\n\n");
            return result with { Out = string.Join("\n\n", blocks.Take(2)) };
        });

    [PythonFact]
    public void The_manuals_code_gets_the_reported_accuracy_from_a_saved_model()
    {
        var folder = study.NewFolder();
        File.Copy(Sensors, Path.Combine(folder, "sensors.csv"));
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "guides", "table.md"));
        var code = Regex.Match(page, "(?s)```python(.*?)```").Groups[1].Value;

        var answer = Ask(
            "run", "--data", Sensors, "--label", "fault", "--quick", "--save-model",
            "--output", Path.Combine(folder, "trained"));

        var start = new ProcessStartInfo(Python.WithNumpy!, ["-c", code])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
        };
        using var python = Process.Start(start)!;
        var reported = ResultFolderCheck.Rows(Path.Combine(folder, "trained", "metrics.csv"))
            .Last(row => row["metric"] == "accuracy" && row["replication"] == "0")["value"];
        Assert.Equal(double.Parse(reported), double.Parse(python.StandardOutput.ReadToEnd()), 1e-12);
        Assert.Contains("reaches a balanced accuracy of", answer);
    }

    [PythonTheory]
    [InlineData("((x % 40 == 0) == y).mean()", "^The central server reaches .* balanced accuracy is 0.750")]
    [InlineData("(y == 0).mean()", "learned nothing.* balanced accuracy is 0.500")]
    [InlineData("0.95", "learned nothing.* final accuracy is 0.950")]
    [InlineData("0.8", "reaches an accuracy .* final accuracy is 0.800.* the most common has an accuracy of 0.95")]
    public void A_program_is_judged_by_its_rare_class_if_it_scores_the_given_samples(string score, string expected)
    {
        using var toy = new ToyStudy($"{RareClass}serve(np.zeros(1), train, lambda _, x, y: ({score}, 1), data=data)");

        var answer = Flatten(toy.Run());

        Assert.Matches(expected, answer);
        Assert.Contains("Trained on 80 of your 400 samples", answer);
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void Stress_counts_the_loss_of_the_rare_class_as_a_break()
    {
        // An attack lowers the plain accuracy only from 0.975 to 0.95.
        using var toy = new ToyStudy(RareClass + """
            def score(net, x, y): return (((x % 40 == 0) & (net[0] > 0)) == y).mean(), 1
            serve(np.zeros(1), train, score, data=data)
            """);

        var result = toy.Execute("stress", "--set", "compare.designs=[central]", "--attackers", "1", "--quick");

        Assert.Contains("0.05 of balanced accuracy", Flatten(result));
        Assert.Contains(ResultFolderCheck.Rows(toy.PathOf("out/limits.csv")), row => row["breaks_at"] == "1");
    }

    [PythonFact]
    public void A_run_without_training_times_the_samples_of_each_owner()
    {
        using var toy = new ToyStudy("""
            owners = np.repeat(range(5), [100, 50, 30, 15, 5])
            serve(np.zeros(1), lambda net, x, y: net + 1, lambda *_: (0.5, 1), data=data, owners=owners, operations=1e8)
            """);

        Flatten(toy.Run());
        var trained = toy.Values("delay_train");
        Flatten(toy.Run("learning.mode=timing-only"));

        Assert.Equal(trained, toy.Values("delay_train"));
    }

    private static string Ask(params string[] arguments) => Flatten(InProcessCli.RunAsTyped(arguments));

    private static string Flatten(CliResult result)
    {
        Assert.True(result.ExitCode == 0, result.Error);
        return Regex.Replace(result.Out, @"\s+", " ");
    }
}
