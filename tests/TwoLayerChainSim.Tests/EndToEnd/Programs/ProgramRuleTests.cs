using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A program that only aggregates, while the built-in model trains.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ProgramRuleTests : IDisposable
{
    private const string Mean = "serve(aggregate=lambda model, updates, n: model + n @ updates / n.sum())";

    private readonly CliRunner _files = new();

    [PythonTheory]
    [InlineData("vanilla-plain")]
    [InlineData("two-layer")]
    public void A_rule_gets_its_rows_in_device_order_with_their_numbers(string scheme)
    {
        using var study = new ToyStudy("""
            def train(net, x, y): net[1] += task.device
            def aggregate(model, updates, samples):
                assert updates[:, 1].tolist() == task.devices.tolist() == list(range(8))
                return [0.1 * task.episode, 0]
            serve(np.zeros(2), train, lambda net, x, y: (net[0], 1.0), data=data, aggregate=aggregate)
            """);

        string[] settings = [$"scheme={scheme}", "network.devices-per-mec=2", "two-layer.quality-check=none"];
        Assert.Equal(0.2, study.RunToAccuracy(settings), 1e-6);
    }

    [PythonFact]
    public void A_weighted_mean_matches_the_built_in_mean_with_training_keys_attacks_and_checks()
    {
        string[] settings =
        [
            "learning.local-epochs=3", "learning.learning-rate=0.3", "learning.partition=quantity-skew",
            "attacks.malicious-fraction=0.34", "two-layer.cross-chain=updates",
        ];

        AssertDone(Run("built-in", rule: null, settings));
        var result = AssertDone(Run("mean", Mean, settings));

        Assert.DoesNotContain("has no effect", result.Error, StringComparison.Ordinal);
        Assert.Equal(Read("built-in", "delay"), Read("mean", "delay"));
        Assert.Equal(Read("built-in", "loss"), Read("mean", "loss"), (a, b) => Math.Abs(a - b) < 1e-4);
        Assert.Equal(Read("built-in", "accuracy"), Read("mean", "accuracy"), (a, b) => Math.Abs(a - b) < 0.011);
    }

    [PythonFact]
    public void The_rule_decides_the_model_and_its_noise_does_not_depend_on_earlier_runs()
    {
        const string Noise = "serve(aggregate=lambda model, updates, n: np.random.normal(size=model.size))";

        AssertDone(Run("one", Noise, [], "--threads", "1"));
        AssertDone(Run("two", Noise, [], "--threads", "2"));

        Assert.All(Read("one", "loss"), loss => Assert.InRange(loss, 5, 100));
        Assert.Distinct(Read("one", "loss"));
        Assert.Equal(Read("one", "loss"), Read("two", "loss"));
    }

    [PythonFact]
    public void The_model_size_of_an_environment_applies_also_when_the_study_is_repeated()
    {
        string[] settings = ["environment=metro-5g", "learning.mode=timing-only", "scheme=vanilla-plain"];

        AssertDone(Run("built-in", rule: null, settings));
        AssertDone(Run("mean", Mean, settings));
        AssertDone(InProcessCli.RunReal("run", PathOf("mean/config.yaml"), "--output", PathOf("again")));

        Assert.Equal(Read("built-in", "delay"), Read("mean", "delay"));
        Assert.Equal(Read("built-in", "delay"), Read("again", "delay"));
    }

    [PythonTheory]
    [InlineData("serve(np.zeros(2), aggregate=max)", "serve lacks train, score: call serve(net, train, score)")]
    [InlineData("serve(aggregate=max, operations=5)", "data, owners and operations need a model")]
    [InlineData("serve(aggregate=lambda model, *_: model * np.nan)", "episode 1: parameter 0 of its answer is NaN")]
    [Trait("Category", "LongPrograms")]
    public void A_mistake_is_named_without_a_stack_trace(string rule, string message)
    {
        var result = Run("wrong", rule, ["replications=1"]);

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("Traceback", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Validate_starts_no_program_so_its_warning_about_training_keys_is_conditional()
    {
        var scenario = _files.Write("s.yaml", "learning: {program: [trainer], local-epochs: 3}");

        var result = AssertDone(InProcessCli.RunReal("validate", PathOf(scenario)));

        Assert.Contains(
            "learning.local-epochs: has no effect unless learning.program has only rules", result.Error,
            StringComparison.Ordinal);
    }

    public void Dispose() => _files.Dispose();

    private static CliResult AssertDone(CliResult result)
    {
        Assert.True(result.ExitCode == 0, result.Error);
        return result;
    }

    private CliResult Run(string output, string? rule, string[] settings, params string[] options)
    {
        _files.Write("rule.py", $"import numpy as np\nfrom twolayerchain import serve\n{rule}\n");
        var program = rule is null ? "" : $"  program: ['{Python.WithNumpy}', rule.py]\n";
        var scenario = _files.Write("s.yaml", TinyStudy.Yaml.Replace("  model: softmax\n", program));
        var overrides = settings.SelectMany(setting => new[] { "--set", setting });
        return InProcessCli.RunReal(["run", PathOf(scenario), "--output", PathOf(output), .. overrides, .. options]);
    }

    private string PathOf(string name) => Path.Combine(_files.Folder, name);

    private double[] Read(string output, string metric) => RuleStudy.ReadEpisodes(PathOf(output), metric);
}
