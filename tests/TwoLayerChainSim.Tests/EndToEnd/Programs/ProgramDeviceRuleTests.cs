namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A Python program with rules for reputation, selection and reward.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ProgramDeviceRuleTests
{
    private const string CopyOfBuiltIn = """
        def reputation(d):
            for i in np.flatnonzero(d.passed | d.rejected):
                good, weight = d.state.get(d.ids[i], (0, 0))
                good, weight = d.state[d.ids[i]] = 0.8 * good + d.passed[i], 0.8 * weight + 1
                d.reputation[i] = round(good / weight, 12)
            return d.reputation
        serve(reputation=reputation, select=lambda d: d.reputation >= 0.5, reward=lambda d: d.offer * d.used)
        """;

    [PythonFact]
    public void A_copy_of_the_built_in_rules_gives_their_numbers()
    {
        using var folder = new ProgramFolder(CopyOfBuiltIn);
        string[] settings =
        [
            "--episodes", "5", "--attackers", "30%", "--set", "incentive=stackelberg", "--set",
            "two-layer.probation=100", "--set", "reputation.success-probability-min=1",
        ];

        var own = folder.Study("run", "own", settings);
        folder.Study("run", "built-in", [.. settings, "--set", "learning.program=[]"]);

        string[] Read(string file) => [.. File.ReadLines(folder.PathOf(file)).Select(line => line.Split(',', 2)[1])];
        Assert.Contains("still act: the update check.", own.Out.ReplaceLineEndings(" "));
        Assert.Contains(Read("own/devices.csv"), row => row.Contains("no-update"));
        Assert.Equal(Read("built-in/devices.csv"), Read("own/devices.csv"));
        Assert.Equal(Read("built-in/metrics.csv"), Read("own/metrics.csv"));
    }

    [PythonFact("numpy, pandas")]
    [Trait("Category", "LongPrograms")]
    public void Sorted_series_give_the_numbers_of_arrays()
    {
        static string[] Run(string conversion)
        {
            using var folder = new ProgramFolder($"""
                import pandas as pd
                def convert(values, d): return {conversion}
                serve(reward=lambda d: convert(d.ids, d), reputation=lambda d: convert(0.5 + d.ids / 99, d),
                      select=lambda d: convert(d.ids % 3 > 0, d))
                """);
            var result = folder.Study("run", "out", "--scheme", "flchain", "--set", "learning.mode=timing-only");
            Assert.True(result.ExitCode == 0, result.Error);
            return [.. File.ReadLines(folder.PathOf("out/devices.csv")).Select(line => line.Split(',', 2)[1])];
        }

        Assert.Equal(Run("values"), Run("pd.Series(values, d.ids).sort_values(ascending=False)"));
    }

    /// <remarks>One script checks all forms, because importing pandas takes longer than the checks.</remarks>
    [PythonFact("numpy, pandas")]
    public void An_index_is_followed_unless_it_is_ambiguous()
    {
        using var folder = new ProgramFolder("""
            import json, pandas as pd
            from unittest.mock import Mock
            from twolayerchain._rules import Rules
            def check(rule, result, expected):
                keys = "cell samples speed passed rejected used peer_score delay offer times_passed times_rejected"
                devices = [dict.fromkeys(keys.split(), 0) | dict(id=i, reputation=0.5, total_pay=0) for i in (1, 2, 7)]
                request, pipe = dict(rule=rule, run=0, task=0, episode=1, seed=0, parameters=0, devices=devices), Mock()
                Rules(**{rule: lambda d: result}).answer(pipe, json.dumps(request))
                kind, *_, body = pipe.answer.call_args[0]
                assert expected in body.decode() if kind == "X" else list(np.frombuffer(body)) == expected, repr(result)
            pay = [30, 10, 20]
            by_id, by_position = pd.Series(pay, [1, 2, 7]), pd.Series(pay)
            for series in by_id, by_position, by_id.rename(str), by_id.astype("Int64"):
                ranked = series.sort_values()
                for form in series, ranked, ranked.to_frame(), ranked.to_dict(), pd.concat({"group": ranked}):
                    check("reward", form, pay)
                check("reward", ranked[ranked > 10], [30, 0, 20])
                check("reward", series[series > 99], [0, 0, 0])
                check("reputation", ranked[ranked > 10] / 100, [0.3, 0.5, 0.2])
                check("select", (ranked > 10, (ranked > 20).to_dict()), [1, 7, np.inf, 1])
            for index in [1, 0, 1], [8, 9, 10], ["c", "a", "b"], pd.Index([2, 0, 1], name="cell"):
                check("reward", pd.Series(pay, index), pay)
            check("reward", {9: 5, 7: 20, 2: 10, 1: 30}, pay)
            check("reward", by_id.loc[[2]].rename_axis("id"), [0, 10, 0])
            check("select", pd.Series([7, 1], [2, 0]), [7, 1])
            for unclear in by_id.loc[[2]], pd.Series([5]), pd.Series(range(9)), pd.Series(pay, [4, 5, 6]).sort_values():
                check("reward", unclear, "index it by id")
            check("reward", {1: 5, 2: 5, 9: 5}, "the key 9")
            check("reward", by_id.reset_index(), "2 columns")
            check("select", {1: 2}, "dictionary of booleans")
            serve(reward=lambda d: {})
            """);

        var result = folder.Study("run", "out", "--set", "learning.mode=timing-only");

        Assert.True(result.ExitCode == 0, result.Error);
    }

    [PythonTheory]
    [InlineData("")]
    [InlineData("net, train, score, ")]
    [Trait("Category", "LongPrograms")]
    public void A_comparison_gives_every_call_the_updates_and_a_score(string model)
    {
        using var folder = new ProgramFolder($"""
            def reward(d):
                assert np.allclose(d.state.get("next", d.model), d.model, atol=1e-6)
                d.state["next"] = d.model + d.updates[d.used].mean(axis=0)
                assert d.score(d.state["next"])[1] != d.score(d.model)[1]
                return d.used
            serve({model}reward=reward)
            """);

        var result = folder.Study(
            "compare", "out", "--designs", "flchain,central", "--set", "attacks.malfunctioning-mec-nodes=0");

        Assert.True(result.ExitCode == 0, result.Out + result.Error);
        Assert.True(File.Exists(folder.PathOf("out/figures/earnings.csv")));
    }

    [PythonTheory]
    [InlineData("flchain", "none")]
    [InlineData("two-layer", "none")]
    [InlineData("flchain", "nearest-neighbours")]
    [Trait("Category", "LongPrograms")]
    public void Updates_that_aggregate_drops_are_paid_as_with_the_built_in_rule(string scheme, string mixing)
    {
        using var folder = new ProgramFolder("""
            class FoolsGold:
                def __init__(self): self.sums = {}
                def __call__(self, model, updates, samples):
                    for device, update in zip(task.devices, updates):
                        self.sums[device] = self.sums.get(device, 0) + update.astype(float)
                    unit = np.array([self.sums[i] / np.linalg.norm(self.sums[i]) for i in task.devices])
                    alike = (unit @ unit.T).clip(0)
                    np.fill_diagonal(alike, 0)
                    most = alike.max(1)
                    apart = (1 - (alike * np.minimum(1, most[:, None] / most)).max(1)).clip(1e-12, 1)
                    apart = np.minimum(apart / apart.max(), 0.99)
                    weights = samples * (np.log(apart / (1 - apart)) + 0.5).clip(0, 1)
                    if not (here / "silent").exists():
                        task.dropped = weights == 0 if task.episode == 1 else set(task.devices[weights == 0])
                    return model + weights @ updates / weights.sum()
            serve(aggregate=FoolsGold)
            """);
        string[] settings =
        [
            "--scheme", scheme, "--attackers", "20%", "--replications", "1", "--set", "incentive=contract", "--set",
            "attacks.sybil-identities=3", "--set", "two-layer.quality-check=none", "--set",
            "attacks.malfunctioning-mec-nodes=0", "--set", $"aggregation.mixing={mixing}",
        ];

        var own = folder.Study("run", "own", settings);
        folder.Study(
            "run", "built-in", [.. settings, "--set", "learning.program=[]", "--set", "aggregation.rule=foolsgold"]);
        File.WriteAllText(folder.PathOf("silent"), "");
        var silent = folder.Study("run", "untold", settings);

        string[] Read(string output) => [.. ResultFolderCheck.Rows(folder.PathOf($"{output}/devices.csv"))
            .Select(row => $"{row["update"]} {row["payment"]}")];
        Assert.Equal(Read("built-in"), Read("own"));
        Assert.True(mixing != "none" || Read("own").Contains("unused 0"));
        Assert.DoesNotContain("count as used", own.Out.ReplaceLineEndings(" "));
        Assert.Matches(@"count\s+as\s+used\s+and\s+are\s+paid", silent.Out);
    }

    [PythonFact]
    public void Aggregate_sees_and_drops_the_new_identities_of_whitewashers()
    {
        using var folder = new ProgramFolder("""
            chosen = []
            def select(d):
                assert not d.used[d.ids >= 12].any()
                chosen[:] = d.ids[(d.ids >= 12) | (d.ids % 2 == 0)] if d.episode > 1 else []
                return chosen
            def aggregate(model, updates, samples):
                assert list(task.devices) == chosen
                task.dropped = task.devices >= 12
                print("new ids:", task.dropped.sum())
                return model
            serve(select=select, aggregate=aggregate)
            """);

        var result = folder.Study(
            "run", "out", "--scheme", "flchain", "--episodes", "4", "--attackers", "25%", "--set",
            "attacks.whitewashing=true", "--set", "attacks.malfunctioning-mec-nodes=0");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Contains("new ids: 3", File.ReadAllText(folder.PathOf("out/rules.log")));
    }

    [PythonTheory]
    [InlineData("")]
    [InlineData("net, train, score, ")]
    [Trait("Category", "LongPrograms")]
    public void Select_gets_the_last_losses_the_duration_and_the_current_model(string model)
    {
        using var folder = new ProgramFolder($"""
            def reward(d):
                d.state.update(zip(d.ids, d.last_loss), next=d.model + d.updates[d.used].mean(axis=0))
                return d.used
            def select(d):
                assert np.allclose(d.state.get("next", d.model), d.model, atol=1e-6)
                assert np.array_equal(d.last_loss, [d.state.get(i, np.nan) for i in d.ids], equal_nan=True)
                assert (d.last_loss > 0).sum() == 4 * (d.episode - 1)
                assert np.isnan(d.duration) if d.episode == 1 else d.duration > np.nanmax(d.delay)
                return d.ids[np.isnan(d.last_loss)][:4]
            serve({model}select=select, reward=reward)
            """);

        var result = folder.Study("run", "out", "--scheme", "flchain", "--set", "attacks.malfunctioning-mec-nodes=0");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(model != "", result.Out.ReplaceLineEndings(" ").Contains("share no variables"));
    }

    [PythonFact]
    public void An_allocation_may_be_a_pair_and_leave_devices_out()
    {
        using var folder = new ProgramFolder("serve(allocate=lambda d: (d.speed.astype('f4'), {3: 2e8}))");

        folder.Study("run", "out", "--scheme", "blade-fl", "--set", "learning.mode=timing-only");

        Assert.All(ResultFolderCheck.Rows(folder.PathOf("out/devices.csv")), row =>
            Assert.Equal(row["device"] == "3" ? "200000000" : row["speed_hz"], row["consensus_frequency_hz"]));
        Assert.Single(ResultFolderCheck.Rows(folder.PathOf("out/figures/allocation.csv")), row => row["mean"] == "0.2");
    }

    [PythonTheory]
    [InlineData("")]
    [InlineData("net, train, score, ")]
    [Trait("Category", "LongPrograms")]
    public void An_aggregation_scores_models_and_attackers_dislike_the_best(string model)
    {
        using var folder = new ProgramFolder($"""
            def aggregate(model, updates, samples):
                best = np.argsort([task.score(model + update)[1] for update in updates])[:8]
                next = model + updates[best].mean(0)
                rise = task.score(next, on=task.devices)[1] - task.score(model, on=task.devices)[1]
                task.dropped = task.devices[np.argsort(rise)[-4:]]
                return next
            serve({model}aggregate=aggregate)
            """);

        var result = folder.Study(
            "run", "out", "--scheme", "flchain", "--attackers", "34%", "--episodes", "1", "--set",
            "attacks.malfunctioning-mec-nodes=0", "--set", "learning.samples-per-device=100", "--set",
            "learning.validation-samples=100", "--set", "learning.train-samples=2000");

        Assert.Contains("in your rules takes no simulated time", (result.Out + result.Error).ReplaceLineEndings(" "));
        Assert.All(ResultFolderCheck.Rows(folder.PathOf("out/devices.csv")), row =>
            Assert.Equal(row["malicious"] == "1" ? "unused" : "used", row["update"]));
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void An_own_reward_runs_only_where_the_table_shows_it()
    {
        using var folder = new ProgramFolder("serve(reward=lambda d: d.used)");

        var result = folder.Study(
            "compare", "out", "--designs", "flchain", "--attackers", "25%", "--incentive", "none,contract");

        Assert.Contains("Your reward", result.Out);
        var rows = ResultFolderCheck.Rows(folder.PathOf("out/summary.csv"));
        Assert.Equal(["none"], rows.Select(row => row["incentive"]).Distinct());
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void What_rules_print_is_bounded_repeatable_and_kept_after_a_failure()
    {
        using var folder = new ProgramFolder("""
            import logging
            logging.basicConfig()
            def reputation(d):
                print("first", d.episode)
                logging.warning("second")
                print("é" * 600_000)
                print("last", file=sys.stderr)
                return d.reputation if d.episode == 1 else d.reputaton
            serve(reputation=reputation)
            """);

        string Run(string threads)
        {
            var result = folder.Study(
                "run", threads, "--threads", threads, "--replications", "2", "--set", "learning.mode=timing-only");
            Assert.Contains("reputation in episode 2: AttributeError: ", result.Error);
            return File.ReadAllText(folder.PathOf($"{threads}/rules.log"));
        }

        var log = Run("1");

        Assert.Contains("episode 1\nfirst 1\nWARNING:root:second\né", log);
        Assert.Contains("é\nlast\nTraceback", log);
        Assert.InRange(log.Length, 64_000, 65_000);
        Assert.Equal(log, Run("2"));
    }

    [PythonTheory]
    [InlineData("select=lambda d: d.ids[:1]", "^Mine is better than Usual in energy .* attackers .* worse .*honest")]
    [InlineData("reward=lambda d: d.used", "^Mine is no better than Usual: they are equal in accuracy")]
    public void A_comparison_says_whether_the_rules_are_better(string rule, string expected)
    {
        using var folder = new ProgramFolder($"serve({rule})");
        var variants = "compare:\n  variants: {Usual: {learning.program: []}, Mine: {}}\n";
        File.WriteAllText(folder.Scenario, File.ReadAllText(folder.Scenario).Split("compare:")[0] + variants);

        var result = folder.Study(
            "compare", "out", "--set", "scheme=flchain", "--attackers", "25%", "--replications", "6", "--set",
            "attacks.malfunctioning-mec-nodes=0");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Matches(expected, result.Out.ReplaceLineEndings(" "));
    }

    [PythonTheory]
    [InlineData("reputation=lambda d: [0.5]", "reputation in episode 1: it returned 1 numbers for 12 devices")]
    [InlineData("reputation=lambda d: d.peer_score", "reputation in episode 1: it returned NaN for device 0")]
    [InlineData("reward=lambda d: -1e6 * d.samples", "reward in episode 1: it returned -20000000")]
    [InlineData("allocate=lambda d: d.upload_time", "allocate in episode 1: it returned NaN Hz .* device 0")]
    [InlineData("aggregate=lambda m, u, n: task.score(m, on=[99])", "aggregate in episode 1: score got the id 99")]
    [InlineData("reward=lambda d: None", "reward in episode 1: it returned None; return a list")]
    [InlineData("reward=lambda d: d.ids.sum()", "reward in episode 1: it returned the single value 66;")]
    [InlineData("select=lambda d: np.where(d.ids > 2)", "select in episode 1: it returned a tuple .* np.where")]
    [InlineData("select=lambda d: np.stack([])", @"select in episode 1: ValueError: .* \(model.py, line 32\)")]
    [InlineData("aggregate=lambda m, u, n: None", "aggregate in episode 1: it returned None")]
    [InlineData("aggregate=lambda m, u, n: (m, n > 0)", "aggregate in episode 1: it returned a pair")]
    [InlineData("aggregate=lambda m, u, n: setattr(task, 'dropped', n * 0) or m", "episode 1: task.dropped is an")]
    [InlineData("reward=lambda d: d.score([1])", "reward in episode 1: score got 1 parameters")]
    [InlineData("select=lambda d: [99]", "select in episode 1: it chose device 99")]
    [InlineData("select=lambda d: d.ids % 2", "select in episode 1: it chose device 0 twice")]
    [InlineData("select=lambda d: ([0], [1])", "select in episode 1: device 1 votes but does not train")]
    [InlineData("select=lambda d: [1 // (2 - d.episode)]", "select in episode 2: ZeroDivisionError")]
    [InlineData("select=lambda d: d.ids", "crowdsensing takes no rules", "--scheme", "crowdsensing")]
    [InlineData("reward=lambda d: d.updates", "test devices.has_updates", "--set", "learning.mode=timing-only")]
    [Trait("Category", "LongPrograms")]
    public void A_mistake_names_the_rule_and_the_episode(string rule, string expected, params string[] options)
    {
        using var folder = new ProgramFolder($"serve({rule})");

        var result = folder.Study("run", "out", options);

        Assert.Matches(expected, (result.Out + result.Error).ReplaceLineEndings(" "));
        Assert.InRange(result.ExitCode, 1, 2);
    }
}
