namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>Programs that run and measure their own attack, or face the built-in backdoor.</summary>
[Trait("Category", "EndToEnd")]
public class ProgramBackdoorTests
{
    [PythonFact]
    public void A_program_sees_its_malicious_devices_and_reports_extra_metrics()
    {
        using var study = new ToyStudy("""
            def train(net, x, y): net += task.is_malicious
            def score(net, x, y): return 0.5, 1.0, 0.9, {"backdoor_success": min(1, net[0]), "accuracy": 2}
            serve(np.zeros(1), train, score, data=data)
            """);

        var result = study.Run("attacks.malicious-fraction=0.25", "attacks.label-attack=none");

        Assert.Equal([0.25, 0.5], study.Values("backdoor_success"));
        Assert.Equal([0.9, 0.9], study.Values("score_3"));
        Assert.Equal([2, 2], study.Values("score_accuracy"));
        Assert.Contains("50 %", result.Out, StringComparison.Ordinal);
        Assert.True(File.Exists(study.PathOf("out/figures/backdoor-success.svg")));
    }

    [PythonFact]
    public void A_sweep_of_sybil_identities_plots_a_metric_of_the_program()
    {
        using var study = new ToyStudy("""
            def train(net, x, y): net += task.is_malicious
            def score(net, x, y): return 0.5, 1.0, {"poison": net[0]}
            serve(np.zeros(1), train, score, data=data)
            """);

        var result = study.Execute(
            "sweep", "--axis", "attacks.sybil-identities=1,3", "--metric", "score_poison",
            "--set", "attacks.malicious-fraction=0.25", "--set", "attacks.label-attack=none");

        // Each episode adds the attacker's share of the updates: 1 of 4, and then 3 of 6.
        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal([0.25, 0.5, 0.5, 1], study.Values("score_poison"));
        Assert.True(File.Exists(study.PathOf("out/figures/score-poison-by-sybil-identities.svg")));
    }

    [PythonFact]
    public void A_program_trains_and_scores_on_images_with_the_trigger()
    {
        using var study = new ToyStudy("""
            def train(net, x, y): net[:] = ((x[:, -1] == 1) & (y == 7)).mean()
            def score(net, x, y): return (abs(net[0]) if (x[:, -1] == 1).all() else 0), 1.0
            serve(np.zeros(1), train, score)
            """);

        var result = study.Run(
            "learning.data=generated", "learning.train-samples=200", "learning.test-samples=20",
            "attacks.malicious-fraction=1", "attacks.label-attack=backdoor", "attacks.backdoor-share=0.25",
            "attacks.update-attack=model-replacement", "attacks.knowledge=cell");

        Assert.Equal([0.25, 0.25], study.Values("backdoor_success"));
        Assert.Matches(@"know(ing)?\s+their\s+cell", result.Out);
    }

    [PythonTheory]
    [InlineData("{'a,b': 1}", "flip", "a metric named 'a,b'")]
    [InlineData("{'backdoor_success': 90}", "flip", "expected a share from 0 to 1")]
    [InlineData("{}", "backdoor", "task.is_malicious")]
    public void Invalid_metrics_and_a_backdoor_without_images_are_explained(string extra, string attack, string hint)
    {
        using var study =
            new ToyStudy($"serve(np.zeros(1), lambda net, x, y: net + 1, lambda *_: (0.5, 1, {extra}), data=data)");

        var result = study.Run("attacks.malicious-fraction=0.5", $"attacks.label-attack={attack}");

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains(hint, result.Error, StringComparison.Ordinal);
    }
}
