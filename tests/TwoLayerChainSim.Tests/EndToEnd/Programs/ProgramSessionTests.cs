using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The rounds of the Flower adapter, played with a small federation that needs no Flower.</summary>
[Trait("Category", "EndToEnd")]
public class ProgramSessionTests
{
    /// <summary>
    /// Weighted averaging. Clients send a tenth of their number of rounds; the accuracy is the model.
    /// </summary>
    private const string Federation = """
        import numpy as np
        from twolayerchain import _pipe, task
        from twolayerchain._flower_session import Reply, Session, count_devices

        class Toy:
            devices, rounds, warnings, seen = count_devices(), 3, [], {}
            initial_arrays = {"w": np.zeros(2), "steps": np.zeros(1, int)}
            def configure_train(self, server_round, arrays):
                self.arrays = arrays
                return list(range(self.devices))
            def train(self, device, arrays, keep_state):
                count = self.seen.get(device, 0) + 1
                if keep_state:
                    self.seen[device] = count
                value, examples = self.fit(device, count)
                return Reply({"w": np.full(2, value), "steps": self.arrays["steps"] + 1}, examples, examples)
            def fit(self, device, count): return count / 10, 20
            def aggregate_train(self, server_round, replies):
                weights = [reply.examples or reply.message for reply in replies]
                return {key: np.average([reply.arrays[key] for reply in replies], 0, weights) for key in self.arrays}
            def configure_evaluate(self, server_round, arrays):
                self.scored = arrays
                return list(range(self.devices))
            def evaluate(self, device): return self.scored["w"][0]
            def aggregate_evaluate(self, server_round, replies):
                return {"accuracy": np.mean(replies), "loss": self.scored["steps"][0]}
            def evaluate_centrally(self, server_round, arrays): return None
            def validate(self, device, server_round, arrays): return {"loss": 1 - arrays["w"][0]}

        """;

    [PythonFact]
    public void State_lasts_for_one_run_with_any_number_of_threads()
    {
        using var folder = Create();

        foreach (var threads in (int[])[1, 3])
        {
            folder.Run("run", threads, settings: "replications=2");

            folder.AssertCurve("accuracy", 0.1, 0.2, 0.3, 0.1, 0.2, 0.3);
            folder.AssertCurve("loss", 1, 2, 3, 1, 2, 3); // The integer array, which is not part of the vector.
        }
    }

    [PythonFact]
    public void Further_metrics_of_an_evaluation_reach_the_results_and_the_answer()
    {
        using var folder = Create("def evaluate_centrally(self, *_): return {'acc': 0.5, 'F1-macro': 0.25, 'by': 'a'}");

        Assert.Contains("final scores: score_f1_macro 0.25.", folder.Run("run"));
        folder.AssertCurve("score_f1_macro", 0.25, 0.25, 0.25);
    }

    [PythonFact]
    public void Schemes_share_no_state_and_the_checks_of_MEC_nodes_change_none()
    {
        using var folder = Create();

        folder.Run("sweep", threads: 2, settings: "sweep.axes=['scheme=vanilla-plain,two-layer,blockfl-bft']");

        folder.AssertCurve("accuracy", 0.1, 0.2, 0.3, 0.1, 0.2, 0.3, 0.1, 0.2, 0.3);
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void Every_scheme_runs_under_attack_and_gives_the_same_numbers_with_any_number_of_threads()
    {
        using var folder = Create("def fit(self, device, count): return (count + task.labels.mean()) / 100, 20");
        string[] settings =
        [
            $"sweep.axes=['scheme={string.Join(',', SchemeRuns.AllSchemes)}']",
            "network.devices-per-mec=3",
            "attacks.malicious-fraction=0.3",
        ];

        folder.Run("sweep", threads: 1, settings: settings);
        var expected = folder.Read("accuracy");
        folder.Run("sweep", threads: 4, settings: settings);

        Assert.Equal(3 * SchemeRuns.AllSchemes.Length, expected.Length);
        Assert.Equal(expected, folder.Read("accuracy"));
    }

    [PythonFact]
    public void Each_point_of_a_sweep_has_its_own_number_of_devices()
    {
        using var folder = Create("def fit(self, device, count): return 1 / self.devices, 20");

        folder.Run("sweep", settings: ["episodes=1", "sweep.axes=['network.devices-per-mec=1,2']"]);

        folder.AssertCurve("accuracy", 0.25, 0.125);
    }

    [PythonFact]
    public void Reported_examples_weigh_the_updates_even_beyond_the_samples_of_the_scenario()
    {
        using var folder = Create("def fit(self, device, count): return (1, 7000) if device == 3 else (0, 1000)");

        var output = folder.Run("run", settings: "episodes=1");

        folder.AssertCurve("accuracy", 0.7);
        Assert.Matches("warning.*learning.samples-per-device.*1000 examples", output);
    }

    [PythonFact]
    public void Only_devices_that_the_strategy_addressed_are_aggregated()
    {
        using var folder = Create("""
            def configure_train(self, server_round, arrays): return super().configure_train(server_round, arrays)[2:]
            def fit(self, device, count): return device / 10, 20
            """);

        var output = folder.Run("run", settings: "episodes=1");

        folder.AssertCurve("accuracy", 0.25);
        Assert.Matches("warning.*addresses 2 of 4 devices", output);
    }

    [PythonFact]
    public void All_devices_evaluate_and_share_the_test_set()
    {
        using var folder = Create("def evaluate(self, device): return len(task.labels) / 10");

        folder.Run("run", settings: "episodes=1");

        folder.AssertCurve("accuracy", 0.25);
    }

    [PythonFact]
    public void Central_evaluation_comes_first_and_a_round_that_it_skips_has_no_accuracy()
    {
        using var folder = Create(
            "def evaluate_centrally(self, n, arrays): return None if n == 2 else {'train_acc': 1, 'testAcc': n / 4}");

        folder.Run("run");

        folder.AssertCurve("accuracy", 0.25, 0.75);
    }

    [PythonFact]
    public void Clients_that_report_before_the_central_evaluation_does_supply_the_whole_curve()
    {
        using var folder = Create("def evaluate_centrally(self, n, arrays): return {'acc': 1} if n == 3 else None");

        folder.Run("run");

        folder.AssertCurve("accuracy", 0.1, 0.2, 0.3);
    }

    [PythonTheory]
    [InlineData("return 0.5, 20", true)]
    [InlineData("return task.labels.mean() / 10, 20", false)]
    public void A_label_attack_or_a_partition_that_cannot_reach_the_app_gives_a_warning(string fit, bool loadsOwnData)
    {
        using var folder = Create($"def fit(self, device, count): {fit}");

        var output = folder.Run(
            "run", settings: ["episodes=1", "attacks.malicious-fraction=0.5", "learning.partition=dirichlet"]);

        Assert.Equal(loadsOwnData, output.Contains("partition (dirichlet) has no effect", StringComparison.Ordinal));
        Assert.Equal(
            loadsOwnData, output.Contains("loads its own data, so the label attack", StringComparison.Ordinal));
        Assert.Equal(!loadsOwnData, output.Contains("tamper with their labels", StringComparison.Ordinal));
    }

    [PythonFact]
    public void A_model_that_diverges_under_attack_is_a_result_even_if_the_app_raises_an_error()
    {
        using var folder = Create("""
            def evaluate(self, device):
                assert abs(self.scored["w"][0]) < 1e7, "overflow"
                return 0.5
            def fit(self, device, count): return self.arrays["w"][0] + 1e5, 20
            """);

        var output = folder.Run("run", settings:
            ["attacks.malicious-fraction=0.5", "attacks.update-attack=sign-reversal", "attacks.update-strength=1000"]);

        Assert.Contains("diverged", output);
    }

    [PythonTheory]
    [InlineData("def evaluate(self, device): return 87", "accuracy of 87; report a share")]
    [InlineData("def aggregate_evaluate(self, n, replies): return {'accepted': 1}", "a metric named 'accuracy'")]
    [InlineData("def aggregate_evaluate(self, n, replies): return {'a_acc': 1, 'b_acc': 0}", "a_acc and b_acc")]
    [InlineData("def aggregate_train(self, n, replies): return {'w': np.ones(3), 'steps': 0}", "changes its size")]
    [InlineData("def configure_train(self, n, arrays): return []", "no training message")]
    [InlineData("def fit(self, device, count): return np.nan, 20", "not finite")]
    [InlineData("initial_arrays = {'trees': np.zeros(9, np.uint8)}", "no floating-point array")]
    [Trait("Category", "LongPrograms")]
    public void An_app_that_cannot_give_a_right_result_fails_with_the_cause(string member, string cause)
    {
        using var folder = Create(member);

        Assert.Contains(cause, folder.Run("run", succeeds: false));
    }

    /// <param name="members">Python members that override those of the toy federation.</param>
    private static FederationFolder Create(string members = "pass")
    {
        var folder = new FederationFolder(Python.WithNumpy!, "toy.py");
        var body = members.ReplaceLineEndings("\n    ");
        folder.Write("toy.py", $"{Federation}class App(Toy):\n    {body}\nSession(_pipe.Pipe(), App()).run()\n");
        return folder;
    }
}
