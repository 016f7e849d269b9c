namespace TwoLayerChainSim.Tests.Experiments.Studies.Programs;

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
                try:
                    Rules(**{rule: lambda d: result}).answer(pipe, json.dumps(request))
                    assert list(np.frombuffer(pipe.answer.call_args[0][2])) == expected, repr(result)
                except (TypeError, ValueError) as error:
                    assert str(expected) in str(error), (result, error)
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
    [Trait("Category", "Soak")]
    [InlineData("reputation=lambda d: [0.5]", "reputation in episode 1: it returned 1 numbers for 12 devices")]
    [InlineData("reputation=lambda d: d.peer_score", "reputation in episode 1: it returned NaN for device 0")]
    [InlineData("reward=lambda d: -d.samples", "reward in episode 1: it returned -20")]
    [InlineData("reward=lambda d: None", "reward in episode 1: .*returned None")]
    [InlineData("reward=lambda d: d.score([1])", "reward in episode 1: score got 1 parameters")]
    [InlineData("select=lambda d: [99]", "select in episode 1: it chose device 99")]
    [InlineData("select=lambda d: d.ids % 2", "select in episode 1: it chose device 0 twice")]
    [InlineData("select=lambda d: ([0], [1])", "select in episode 1: device 1 votes but does not train")]
    [InlineData("select=lambda d: [1 // (2 - d.episode)]", "select in episode 2: .*ZeroDivisionError")]
    [InlineData("select=lambda d: d.ids", "blade-fl takes no rules", "--scheme", "blade-fl")]
    [InlineData("reward=lambda d: d.updates", "test devices.has_updates", "--set", "learning.mode=timing-only")]
    public void A_mistake_names_the_rule_and_the_episode(string rule, string expected, params string[] options)
    {
        using var folder = new ProgramFolder($"serve({rule})");

        var result = folder.Study("run", "out", options);

        Assert.Matches(expected, (result.Out + result.Error).ReplaceLineEndings(" "));
        Assert.InRange(result.ExitCode, 1, 2);
    }
}
