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
