using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A program's labels, aggregation rule and training under attack.</summary>
[Trait("Category", "EndToEnd")]
public class ProgramAttackTests
{
    /// <summary>Reports the mean label that the devices trained on, in thousandths, as the accuracy.</summary>
    private const string MeanLabel = """
        def train(net, x, y): net[:] = y.mean()
        serve(np.zeros(1), train, lambda net, x, y: (abs(net[0]) / 1000, 1.0), data=data)
        """;

    private static readonly string[] Targeted = ["attacks.malicious-fraction=1", "attacks.label-attack=targeted"];

    /// <summary>Two of four devices move the model by -1000 times their update.</summary>
    private static readonly string[] Reversal =
    [
        "episodes=5", "attacks.malicious-fraction=0.5", "attacks.label-attack=none",
        "attacks.update-attack=sign-reversal", "attacks.update-strength=1000",
    ];

    [PythonTheory]
    [InlineData("np.array(['walk'] * 200)", "['run', 'sit', 'walk']", 2, "0 = 'run', 1 = 'sit', 2 = 'walk'")]
    [InlineData("[b'b'] * 200", "np.array(['a', 'b', 'c'], object)", 1, "0 = 'a', 1 = 'b', 2 = 'c'")]
    [InlineData("[-7] * 200", "[-7, 1, 900]", 7, "0 = -7, 1 = 1, 2 = 900")]
    [Trait("Category", "LongPrograms")]
    public void Words_and_any_integers_may_be_labels(string train, string test, int received, string numbering)
    {
        using var study = new ToyStudy($"data = (data[0], {train}, data[2][:3], {test})\n{MeanLabel}");

        var result = study.Run();

        Assert.Equal(received / 1000.0, study.Values("accuracy")[^1], 1e-6);
        Assert.Contains(numbering, result.Error, StringComparison.Ordinal);
    }

    [PythonFact]
    public void A_missing_label_among_words_is_named()
    {
        using var study = new ToyStudy($"data = (data[0], ['a', np.nan] * 100, data[2], ['a'] * 30)\n{MeanLabel}");

        Assert.Contains("data: found the label nan", study.Run().Error, StringComparison.Ordinal);
    }

    [PythonFact]
    public void Any_class_may_be_targeted()
    {
        using var study = new ToyStudy($"data = (data[0], [40] * 200, data[2], [200] * 30)\n{MeanLabel}");

        Assert.Equal(
            0.199, study.RunToAccuracy([.. Targeted, "attacks.target-from=40", "attacks.target-to=199"]), 1e-6);
    }

    [PythonTheory]
    [InlineData(3, 2)]
    [InlineData(2, 0)]
    public void The_default_target_fits_the_number_of_classes(int classes, int target)
    {
        using var study = new ToyStudy($"data = (data[0], [1] * 200, data[2], np.arange(30) % {classes})\n{MeanLabel}");

        Assert.Equal(target / 1000.0, study.RunToAccuracy(Targeted), 1e-6);
    }

    [PythonTheory]
    [InlineData("attacks.target-to", "program", "0 to 2")]
    [InlineData("attacks.target-from", "program", "0 to 2")]
    [InlineData("attacks.target-to", "generated", "0 to 9")]
    public void A_class_that_the_data_lack_is_rejected_with_its_key(string key, string data, string allowed)
    {
        using var study = new ToyStudy(data == "program" ? MeanLabel : $"data = None\n{MeanLabel}");

        var result = study.Run([.. Targeted, $"{key}=10", $"learning.data={data}", "learning.train-samples=200"]);

        Assert.Equal(2, result.ExitCode);
        Assert.Matches($"{key}: found 10, but the data have .*{allowed}", result.Error);
    }

    [PythonTheory]
    [InlineData("net += 1 + np.sqrt(1000 + net)", "")]
    [InlineData("net += 1 + abs(net); assert abs(net[0]) < 1e8", "")]
    [InlineData("net += 1 + np.sqrt(1000 + net)", ", aggregate=lambda model, rows, _: model + rows.mean(0)")]
    [Trait("Category", "LongPrograms")]
    public void A_model_that_diverges_under_attack_is_a_marked_result(string train, string aggregate)
    {
        using var study = new ToyStudy($"""
            def train(net, x, y): {train}
            serve(np.zeros(3), train, lambda net, x, y: (0.5 if net[0] > -1e8 else np.nan, 1.0), data=data{aggregate})
            """);

        var result = study.Run(Reversal);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(5, study.Values("accuracy").Length);
        const string Finding = "The model diverged under attack in 1 run of vanilla-plain";
        Assert.Contains(Finding, result.Out, StringComparison.Ordinal);
        Assert.Contains(Finding, File.ReadAllText(study.PathOf("out/report.html")), StringComparison.Ordinal);
    }

    [PythonFact]
    public void NaN_that_the_attack_did_not_cause_still_fails_the_run()
    {
        using var study = new ToyStudy("""
            def train(net, x, y): net += np.nan if task.episode == 2 else 1e-6
            serve(np.zeros(3), train, lambda *_: (0.5, 1.0), data=data)
            """);

        var result = study.Run(Reversal);

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("in episode 2: parameter 0 of its answer is NaN", result.Error, StringComparison.Ordinal);
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void An_own_rule_gets_the_update_of_each_device_in_every_scheme()
    {
        using var study = new ToyStudy("""
            def train(net, x, y): net += 0.001 * (1 + task.device)
            def rule(model, updates, samples):
                with open("rows.txt", "a") as log: print(len(updates), file=log)
                model += np.median(updates, 0)
                return model
            serve(np.zeros(3), train, lambda net, x, y: (net[0], 1.0), data=data, aggregate=rule)
            """);

        int CountRows(string scheme)
        {
            File.Delete(study.PathOf("rows.txt"));
            study.RunToAccuracy(
                $"scheme={scheme}", "episodes=1", "network.devices-per-mec=4", "learning.samples-per-device=10",
                "two-layer.quality-check=none", "movement.churn=0");
            return File.ReadLines(study.PathOf("rows.txt")).Max(int.Parse);
        }

        // In crowdsensing, the MEC nodes train instead of the devices. With edge averaging, a row is a cell's mean.
        var schemes = SchemeCatalog.Entries.Where(entry => !entry.IsBaseline).Select(entry => entry.Name)
            .Where(name => !name.Contains("crowdsensing"));
        Assert.All(schemes, scheme => Assert.Equal(scheme == "flchain-edge" ? 4 : 16, CountRows(scheme)));
    }

    [PythonTheory]
    [InlineData("--variant", "base:", "--variant", "ten: learning.local-epochs=10")]
    [InlineData("--axis", "learning.local-epochs=1,10")]
    public void A_training_key_that_the_program_ignores_is_reported_wherever_it_is_set(params string[] options)
    {
        using var study = new ToyStudy(MeanLabel);

        var result = study.Execute("sweep", options);

        Assert.Single(result.Error.Split('\n'), line => line.Contains("learning.local-epochs: has no effect here"));
    }
}
