using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>Training, scoring and aggregation by a program of the user's.</summary>
[Trait("Category", "EndToEnd")]
public class LearningProgramTests
{
    private const string AllSchemes = "compare.accuracy-schemes=[";

    /// <summary>FedAvg with a count of the episodes, which goes wrong if two runs or tasks share an object.</summary>
    private const string Aggregate = """
        class Mean:
            def __init__(self): self.episodes = 0
            def __call__(self, model, updates, samples):
                self.episodes += 1
                assert self.episodes <= 2, "this object has seen another run"
                return model + (updates * samples[:, None]).sum(0) / samples.sum()
        serve(net, train, score, aggregate=Mean)
        """;

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void Every_scheme_learns_with_a_program_and_any_number_of_threads_gives_the_same_bytes()
    {
        using var folder = new ProgramFolder();
        string[] all =
            ["--set", $"{AllSchemes}{string.Join(", ", SchemeCatalog.Entries.Select(entry => entry.Name))}]"];

        Done(folder.Study("compare", "one", [.. all, "--threads", "1"]));
        Done(folder.Study("compare", "four", [.. all, "--threads", "4"]));

        var accuracy =
            ResultFolderCheck.Rows(folder.PathOf("one/metrics.csv")).Where(row => row["metric"] == "accuracy").ToList();
        Assert.Equal(SchemeCatalog.Entries.Length, accuracy.Select(row => row["scheme"]).Distinct().Count());
        Assert.Contains(accuracy, row => double.Parse(row["value"]) > 0.2);
        Assert.Equal(
            File.ReadAllText(folder.PathOf("one/metrics.csv")), File.ReadAllText(folder.PathOf("four/metrics.csv")));
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    public void The_program_says_how_large_its_model_is_also_where_nobody_trains()
    {
        using var folder = new ProgramFolder();
        string[] timing = ["--set", "learning.mode=timing-only", "--set", "replications=1"];

        Done(folder.Study("run", "small", timing));
        folder.WriteProgram("serve(np.zeros(785_000), train, score)");
        Done(folder.Study("run", "large", timing));

        Assert.True(
            Bytes(folder, "large") > 20 * Bytes(folder, "small"), $"{Bytes(folder, "large")} {Bytes(folder, "small")}");
    }

    [PythonFact]
    public void Of_data_of_its_own_only_labels_leave_the_program()
    {
        // Rows are texts; the third kind of text is the one that attackers turn into the fourth.
        using var folder = new ProgramFolder("""
            rows = [f"text {i % 4}" for i in range(500)]
            kinds = [i % 4 for i in range(500)]
            def learn(net, rows, kinds):
                for row, kind in zip(rows, kinds):
                    net[4 * int(row[5:]) + kind] += 1 / len(kinds)
            def test(net, rows, kinds):
                found = [int(net[4 * int(row[5:]):][:4].argmax()) for row in rows]
                return float(np.mean(np.equal(found, kinds))), 0.0
            serve(np.zeros(16), learn, test, data=(rows, kinds, rows[:40], kinds[:40]))
            """);
        string[] own =
        [
            "--set", "learning.data=program", "--set", "attacks.malfunctioning-mec-nodes=0", "--scheme",
            "vanilla-plain",
        ];
        var without = folder.Study("run", "none", [.. own, "--set", "attacks.malicious-fraction=0"]);
        var targeted = folder.Study(
            "run", "all",
            [
                .. own, "--set", "attacks.malicious-fraction=1", "--set", "attacks.label-attack=targeted",
                "--set", "attacks.target-from=2", "--set", "attacks.target-to=3",
            ]);

        Done(without);
        Done(targeted);
        Assert.Equal((1, 0.75), (LastAccuracy(folder, "none"), LastAccuracy(folder, "all")));
    }

    [PythonFact]
    public void A_program_may_aggregate_and_remember_what_it_wants_of_each_run()
    {
        using var folder = new ProgramFolder(Aggregate);
        Done(folder.Study("compare", "own"));
        folder.WriteProgram("serve(net, train, score)");
        Done(folder.Study("compare", "rule"));

        Assert.All(Accuracies(folder, "own").Zip(Accuracies(folder, "rule")), pair =>
            Assert.Equal(pair.First, pair.Second, 0.02));
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    public void Two_who_aggregate_are_refused_with_both_keys()
    {
        using var folder = new ProgramFolder(Aggregate);
        var result = folder.Study("run", "own", "--set", "aggregation.rule=median");

        Assert.Equal(2, result.ExitCode);
        Assert.Matches(
            @"aggregation\.rule: found median, but learning\.program aggregates too; allowed: fedavg", result.Error);
        Assert.False(Directory.Exists(folder.PathOf("own")));
    }

    [PythonFact]
    public void Each_replication_draws_its_own_initial_model_and_all_schemes_share_it()
    {
        // Nothing is learned, and the accuracy is the first parameter.
        using var folder =
            new ProgramFolder("serve(np.random.rand(4), lambda *_: None, lambda net, x, y: (net[0], 0.0))");

        Done(folder.Study(
            "sweep", "drawn", "--axis", "scheme=vanilla-ideal,flchain", "--replications", "3",
            "--set", "attacks.malfunctioning-mec-nodes=0"));

        Assert.Equal(3, Accuracies(folder, "drawn").Distinct().Count());
        Assert.Empty(folder.Left());
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void Looking_at_a_scenario_starts_no_program()
    {
        using var folder = new ProgramFolder();
        Done(folder.Run("validate"));
        Done(folder.Run("show-config"));
        Done(folder.Run("compare", "--dry-run"));
        Done(folder.Run("validate", "--set", "learning.data=program"));
        Assert.Empty(folder.Started);
    }

    [PythonFact]
    public void The_terminal_names_the_program_and_results_know_its_hash()
    {
        using var folder = new ProgramFolder();
        var first = folder.Study("run", "results");
        Done(first);
        Assert.Matches(
            @"(?m)^note: starts '\S+ model\.py' in \S+ \(.*tiny\.yaml:\d+:\d+: learning\.program\)\n", first.Error);
        Assert.Matches(@"program-sha256: ""[0-9a-f]{64}""", File.ReadAllText(folder.PathOf("results/config.yaml")));

        folder.WriteProgram("serve(net, train, score)  # other");
        var other = folder.Study("run", "results", "--resume");
        Assert.Equal(2, other.ExitCode);
        Assert.Contains("learning.program-sha256", other.Error, StringComparison.Ordinal);
    }

    private static void Done(CliResult result) => Assert.True(result.ExitCode == 0, result.Out + result.Error);

    private static IEnumerable<double> Accuracies(ProgramFolder folder, string output) =>
        ResultFolderCheck.Rows(folder.PathOf($"{output}/metrics.csv")).Where(row => row["metric"] == "accuracy")
            .Select(row => double.Parse(row["value"]));

    private static double LastAccuracy(ProgramFolder folder, string output) => Accuracies(folder, output).Last();

    private static double Bytes(ProgramFolder folder, string output) =>
        ResultFolderCheck.Rows(folder.PathOf($"{output}/metrics.csv"))
            .Where(row => Regex.IsMatch(row["metric"], "bytes"))
            .Sum(row => double.TryParse(row["value"], out var value) ? value : 0);
}
