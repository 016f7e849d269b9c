using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>An attack in Python that sees the honest updates.</summary>
[Trait("Category", "EndToEnd")]
public sealed class OwnAttackTests : IDisposable
{
    private const string Reverse = "serve(attack=lambda honest: -10 * honest.mean(axis=0))";
    private const string Undefended = "run --designs central --as-published";

    private readonly RuleStudy _study = new();

    [PythonTheory]
    [InlineData("-2 * honest.mean(0)", "ipm --set attacks.update-strength=2", Undefended, 0.02)]
    [InlineData("honest.mean(0) - 1.5 * honest.std(0, ddof=1)", "alie --set attacks.alie-z=1.5", Undefended, 0.02)]
    [InlineData(
        "honest.mean(0) - 1.5 * honest.std(0, ddof=1)", "alie --set attacks.alie-z=1.5",
        "run --designs flchain-robust --set attacks.knowledge=cell --set attacks.sybil-identities=2", 0.002)]
    public void Ipm_and_alie_in_python_give_the_built_in_results(
        string formula, string builtIn, string design, double tolerance)
    {
        var attacked = $"{design} --attackers 8 --set attacks.placement=half-cells";
        var keys = $"--set attacks.label-attack=none --set attacks.update-attack={builtIn}";

        _study.Run("built-in", null, $"{attacked} {keys}");
        var text = _study.Run("own", $"serve(attack=lambda honest: {formula})", $"{attacked} --verbose");
        _study.Run("clean", null, design);

        _study.AssertSameLoss("built-in", "own", tolerance);
        Assert.True(_study.Read("own", "loss")[^1] > 1.03 * _study.Read("clean", "loss")[^1]);
        Assert.Contains("malicious devices (your attack)", text);
    }

    [PythonFact]
    public void Attackers_who_send_their_own_updates_do_no_harm_because_no_label_is_flipped()
    {
        _study.Run("own", "serve(attack=lambda honest: task.own_updates)", $"{Undefended} --attackers 8");
        _study.Run("clean", null, Undefended);

        _study.AssertSameLoss("clean", "own", tolerance: 0);
    }

    [PythonTheory]
    [InlineData("task", "None 14 12 1|None 14 12 2|None 14 12 3")]
    [InlineData("cell", "0 10 10 1|1 4 2 2|0 10 10 3")]
    public void The_attack_sees_what_knowledge_identities_and_placement_allow(string knowledge, string calls)
    {
        const string Program = """
            class Attack:
                calls = 0
                def __call__(self, honest):
                    self.calls += 1
                    assert honest.shape[1] == task.model.size and len(task.devices) == len(task.own_updates)
                    assert task.score(task.model + honest.mean(0))[1] < task.score(task.model - honest.mean(0))[1]
                    print("seen", task.site, len(honest), len(task.own_updates), self.calls)
                    return honest.mean(0)
            serve(attack=Attack)
            """;

        _study.Run(
            "own", Program, $"{Undefended} --attackers 6 --set attacks.sybil-identities=2 "
                + $"--set attacks.placement=together --set attacks.knowledge={knowledge}");

        var seen = File.ReadLines(_study.PathOf("own/rules.log")).Where(line => line.StartsWith("seen"));
        Assert.Equal(calls.Split('|'), seen.Take(3).Select(line => line[5..]));
    }

    [PythonFact]
    public void The_attack_gets_the_finished_updates_with_the_ids_of_their_devices()
    {
        const string Program = """
            def train(net, images, labels):
                net[0] += task.device + 1
            def attack(honest):
                assert (honest[:, 0] - 1).round().tolist() == task.honest_devices.tolist()
                print("seen", len(honest) + len(task.own_updates))
                return task.own_updates
            serve(np.zeros(2, "f4"), train, lambda net, images, labels: (0.5, 1.0), attack=attack)
            """;

        _study.Run("own", Program, $"{Undefended} --attackers 8 --set collection.drop-out=0.4");

        var seen = File.ReadLines(_study.PathOf("own/rules.log")).Where(line => line.StartsWith("seen"));
        double[] used = [.. _study.Read("own", "updates_aggregated")];
        Assert.Equal(used.Take(3).Select(count => $"seen {count}"), seen.Take(3));
        Assert.All(used, count => Assert.InRange(count, 1, 19));
    }

    [PythonFact]
    public void The_trials_name_the_attack_of_the_program() => Assert.Contains(
        "only one attack was tried (your attack)",
        _study.Run(
            "own", Reverse,
            "stress --designs flchain --set device-table=always --set stress.trials=1 "
                + "--set stress.malicious-devices=[0,50] --set stress.byzantine-mec-nodes=[0]"));

    [PythonFact]
    public void It_attacks_the_trainable_parameters_of_a_model_of_the_program()
    {
        using var study = new ToyStudy("""
            net = {"weights": np.zeros(2), "running_mean": np.zeros(3)}
            def train(net, x, y): net["weights"][0] += 0.25
            def attack(honest):
                assert honest.shape[1] == 2 and task.score(task.model + [0.125, 0])[0] == task.model[0] + 0.125
                return [-0.125, 0]
            serve(net, train, lambda net, x, y: (net["weights"][0], 1.0), data=data, attack=attack)
            """);

        var accuracy = study.RunToAccuracy(
            ["scheme=vanilla-plain", "network.devices-per-mec=2", "attacks.malicious-fraction=0.5"]);

        Assert.Equal(2 * (0.25 - 0.125) / 2, accuracy, 1e-6);
    }

    [PythonTheory]
    [InlineData("honest", "attack in episode 1: it returned an array of shape (17, 7850); return one update of shape")]
    [InlineData("honest.mean()", "attack in episode 1: it returned the single value")]
    [InlineData("None", "one row for each attacker: (3, 7850)")]
    [InlineData("honest[0] * np.nan", "attack in episode 1: parameter 0 of its answer is NaN; it got 17 rows")]
    [InlineData("honest[0] * (1 // (2 - task.episode))", "episode 2: ZeroDivisionError")]
    public void A_mistake_is_named(string formula, string message)
    {
        var result = _study.Try("own", $"serve(attack=lambda honest: {formula})", $"{Undefended} --attackers 3");

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains(message, result.Error);
    }

    [PythonTheory]
    [InlineData("", "no device is malicious")]
    [InlineData(" --attackers 3 --set attacks.update-attack=fang", "attacks.update-attack is fang")]
    [InlineData(" --attackers 3 --set learning.mode=timing-only", "no model is trained")]
    public void An_attack_that_does_not_act_is_named(string options, string cause) =>
        Assert.Contains($"Your attack did not act, because {cause}", _study.Run("own", Reverse, Undefended + options));

    [Fact]
    public void The_attack_of_a_missing_program_is_refused()
    {
        var result = _study.Try("own", null, $"{Undefended} --attackers 3 --set attacks.update-attack=program");

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("learning.program has no attack", result.Error);
    }

    [PythonFact]
    public void A_random_attack_gives_the_same_bytes_with_other_threads_and_from_the_stored_scenario()
    {
        const string Noise = "serve(attack=lambda honest: np.random.normal(size=task.own_updates.shape))";

        _study.Run("own", Noise, "compare --designs central,flchain --as-published --attackers 3 --threads 1");
        var again = InProcessCli.RunAsTyped(
            "compare", _study.PathOf("own/config.yaml"), "--threads", "2", "--output", _study.PathOf("again"));

        Assert.True(again.ExitCode == 0, again.Error);
        Assert.Equal(
            File.ReadAllText(_study.PathOf("own/metrics.csv")), File.ReadAllText(_study.PathOf("again/metrics.csv")));
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void Stress_leads_with_the_devices_that_it_needs_and_both_kinds_of_break_can_be_repeated()
    {
        var text = _study.Run("own", Reverse, "stress --designs flchain,flchain-robust --verbose");

        Assert.StartsWith("Your attack needs 1 malicious device to break FLchain", text);
        Assert.Contains("A built-in attack needs fewer against FLchain robust.", text);
        Assert.Matches("In FLchain robust, (9.|100) % of its updates are rejected", text);
        Assert.Matches(@"FLchain 1: loses 0\.[1-9]", text);
        Assert.DoesNotContain("did not act", text);
        Assert.Empty(ResultFolderCheck.Problems(_study.PathOf("own")));
        var limits = ResultFolderCheck.Rows(_study.PathOf("own/limits.csv"))
            .Where(row => (row["attackers"], row["target"]) == ("devices", "model")).ToDictionary(row => row["scheme"]);
        Assert.Equal(("1", "1"), (limits["flchain"]["own_breaks_at"], limits["flchain"]["built_in_breaks_at"]));
        var robust = limits["flchain-robust"];
        Assert.Equal(robust["built_in_breaks_at"], robust["breaks_at"]);
        Assert.True(int.Parse(robust["own_holds_up_to"]) >= int.Parse(robust["breaks_at"]));
        Assert.Contains("(your attack)", Repeat("flchain-own-attack"));
        Assert.Contains("Your attack did not act", Repeat("flchain-robust-devices-model"));
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void Stress_says_that_a_design_falls_if_only_the_own_attack_breaks_it()
    {
        // The rule has a weakness that only this attack uses: an update whose first 30 parameters are its largest.
        const string Program = """
            def aggregate(model, updates, samples):
                marked = updates[:, :30].min(axis=1) > 0.9 * np.abs(updates).max(axis=1)
                return model + (np.abs(updates[marked][0]) * 1e3 if marked.any() else np.median(updates, axis=0))
            def attack(honest):
                update = honest.mean(axis=0)
                update[:30] = np.abs(update).max()
                return update
            serve(aggregate=aggregate, attack=attack)
            """;

        var text = _study.Run(
            "own", Program,
            "stress --designs flchain-robust --attackers 1 --set attacks.sybil-identities=1 "
                + "--set stress.max-backdoor-success=1 --set stress.max-accuracy-loss=0.2 --verbose");

        var limit = Assert.Single(ResultFolderCheck.Rows(_study.PathOf("own/limits.csv")));
        Assert.Equal(("1", "0", ""), (limit["breaks_at"], limit["holds_up_to"], limit["built_in_breaks_at"]));
        Assert.Contains("Every built-in attack needs more.", text);
    }

    public void Dispose() => _study.Dispose();

    private string Repeat(string name)
    {
        var result = InProcessCli.RunAsTyped(
            "run", _study.PathOf($"own/attacks/{name}.yaml"), "--output", _study.PathOf(name));
        Assert.True(result.ExitCode == 0, result.Error);
        return result.Out.ReplaceLineEndings(" ");
    }
}
