namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The self-check finds programs with which an experiment cannot work, and accepts ordinary ones.</summary>
[Trait("Category", "EndToEnd")]
public class ProgramFitnessTests
{
    private const string Score = "lambda net, x, y: (0.5, 1.0)";
    private static readonly string[] SimulatorImages =
        ["learning.data=generated", "learning.train-samples=200", "learning.test-samples=20"];

    [PythonTheory]
    [InlineData("net += 0.1", "0.5", true)]
    [InlineData("net += 0.1", "0", false)]
    [InlineData("net += 1e4; net[1] += y[-1]", "0.5", false)]
    [InlineData("assert (y == data[1][x[:, 0].astype(int)]).all() or task.is_malicious; net += 0.1", "0.5", false)]
    [Trait("Category", "LongPrograms")]
    public void Ignored_labels_are_named_if_they_are_attacked(string train, string attackers, bool warns)
    {
        using var study = new ToyStudy($"""
            data[0][:, 0] = np.arange(200)
            def train(net, x, y): {train}
            serve(np.zeros(2), train, {Score}, data=data)
            """);

        var result = study.Run($"attacks.malicious-fraction={attackers}");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(warns, result.Error.Contains("whatever labels train gets", StringComparison.Ordinal));
        Assert.Equal(warns, result.Out.Contains("! The label attack (flip) never acted", StringComparison.Ordinal));
    }

    [PythonTheory]
    [InlineData("(guess == y).mean()", false)]
    [InlineData("round((guess == y).mean(), 2)", false)]
    [InlineData("np.mean([((guess == c) & (y == c)).sum() / max(1, (y == c).sum()) for c in range(10)])", true)]
    [InlineData("((guess == y) | ((guess + 1) % 10 == y)).mean()", true)]
    [InlineData("0.8", true)]
    [Trait("Category", "LongPrograms")]
    public void A_backdoor_needs_a_plain_accuracy(string accuracy, bool warns)
    {
        using var study = new ToyStudy($"""
            def train(net, x, y): net += x.T @ np.eye(10)[y] / 100
            def score(net, x, y):
                guess = (x @ net).argmax(1)
                return {accuracy}, 1.0
            serve(np.zeros((784, 10)), train, score)
            """);

        var result = study.Run([.. SimulatorImages, "attacks.malicious-fraction=0.5", "attacks.label-attack=backdoor"]);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(warns, result.Error.Contains("backdoor_success is wrong", StringComparison.Ordinal));
    }

    [PythonTheory]
    [InlineData("net.trees_ = np.array([{'split': 1}]); net.prior_ += 0.1")]
    [InlineData("new = Forest(); new.trees_[0] = {'split': 1}; new.prior_ += 0.1; return new")]
    public void Learned_state_that_is_not_transmitted_is_named(string train)
    {
        using var study = new ToyStudy($$"""
            class Forest:
                def __init__(self): self.prior_, self.trees_ = np.zeros(1), np.array([{'split': 0}])
                def get_params(self): return {}
            def train(net, x, y): {{train}}
            serve(Forest(), train, lambda net, x, y: (0.4 + net.trees_[0]['split'] / 2, 1.0), data=data)
            """);

        var result = study.Run();

        Assert.Matches("warning: .*state that is not transmitted.*accuracy of 0.9 becomes 0.4", result.Error);
        Assert.Contains("! '", result.Out, StringComparison.Ordinal);
    }

    [PythonFact]
    public void The_steps_of_a_pipeline_are_transmitted_and_those_of_a_scaler_are_statistics()
    {
        using var study = new ToyStudy("""
            class Step:
                def __init__(self, **members): self.__dict__.update(members)
                def get_params(self): return {}
            net = Step(steps=[("scaler", Step(mean_=np.zeros(2), transform=1)), ("model", Step(coef_=np.zeros(1)))])
            def train(net, x, y): net.steps[1][1].coef_ += 0.1
            def aggregate(model, updates, samples):
                assert task.trainable.tolist() == [False, False, True]
                return model + updates.mean(0)
            serve(net, train, lambda net, x, y: (net.steps[1][1].coef_[0], 1.0), data=data, aggregate=aggregate)
            """);

        Assert.Equal(0.2, study.RunToAccuracy(), 1e-6);
    }

    [PythonTheory]
    [InlineData("lambda net, x, y: 1 / 0", Score)]
    [InlineData("lambda net, x, y: net + 1", "lambda net, x, y: 1 / 0")]
    public void A_crash_in_the_check_stops_the_study_before_anything_is_written(string train, string score)
    {
        using var study = new ToyStudy($"serve(np.zeros(1), {train}, {score}, data=data)");

        var result = study.Run();

        Assert.Equal(2, result.ExitCode);
        Assert.Matches("error: .*learning.program: .*ZeroDivisionError", result.Error);
        Assert.False(Directory.Exists(study.PathOf("out")));
    }

    [PythonFact]
    public void A_program_may_need_the_test_set_to_score_and_two_classes_to_train()
    {
        // Every tenth sample has the label 0, so evenly spaced samples would have only that one.
        using var study = new ToyStudy("""
            def train(net, x, y):
                assert len(set(y)) > 1
                net += 0.1
            def score(net, x, y):
                return net[0] * np.ones(30).dot(np.ones(len(y))) / 30, 1.0
            serve(np.zeros(1), train, score, data=(data[0], np.arange(200) % 2, data[2], data[3] % 2))
            """);

        Assert.Equal(0.2, study.RunToAccuracy(), 1e-6);
    }

    [PythonFact("torch")]
    [Trait("Category", "LongPrograms")]
    public void Own_arrays_become_tensors_for_each_function_that_needs_them()
    {
        using var study = new ToyStudy(
            """
            import torch
            net = torch.nn.Linear(2, 1)
            torch.nn.init.zeros_(net.bias)
            def train(net, x, y):
                (-net(x).mean()).backward()
                torch.optim.SGD(net.parameters(), lr=0.1).step()
            serve(net, train, lambda net, x, y: (net(torch.from_numpy(x).float()).mean(), 1.0), data=data)
            """,
            Python.Find("torch"));

        var result = study.Run();

        Assert.Equal(0.2, study.Values("accuracy")[^1], 1e-6);
        Assert.Contains("12 operations per sample (measured)", result.Error, StringComparison.Ordinal);
    }

    [PythonFact("torch")]
    [Trait("Category", "LongPrograms")]
    public void Dropout_augmentation_LoRA_FedProx_and_integer_inputs_give_no_false_alarm()
    {
        using var study = new ToyStudy(
            """
            import torch, torch.nn.functional as F
            from torch import nn
            words = np.random.default_rng(0).integers(0, 9, (230, 5), np.int32)
            net = nn.ModuleDict(dict(
                embed=nn.Embedding(9, 8), norm=nn.BatchNorm1d(8), drop=nn.Dropout(0.3),
                base=nn.Linear(8, 3).requires_grad_(False), down=nn.Linear(8, 2), up=nn.Linear(2, 3)))
            def forward(net, x):
                hidden = net.drop(net.norm(net.embed(x).mean(1)))
                return net.base(hidden) + net.up(net.down(hidden))
            def train(net, x, y):
                start = [parameter.detach().clone() for parameter in net.parameters()]
                optimiser = torch.optim.Adam(net.parameters(), lr=0.01)
                for _ in range(3):
                    optimiser.zero_grad()
                    proximal = sum((new - old).square().sum() for new, old in zip(net.parameters(), start))
                    (F.cross_entropy(forward(net, x * (torch.rand(x.shape) > 0.1)), y) + 0.01 * proximal).backward()
                    optimiser.step()
            def score(net, x, y):
                outputs = forward(net, x)
                return (outputs.argmax(1) == y).float().mean(), F.cross_entropy(outputs, y)
            serve(net, train, score, data=(words[:200], words[:200, 0] % 3, words[200:], words[200:, 0] % 3))
            """,
            Python.Find("torch"));

        var result = study.Run("attacks.malicious-fraction=0.25", "aggregation.check=reference");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.DoesNotMatch("warning|not forked", result.Error);
    }

    [PythonFact]
    public void The_layout_of_colour_images_is_stated_and_true()
    {
        using var study = new ToyStudy("""
            def score(net, x, y): return x.reshape(-1, 32, 32, 3)[..., 0].mean(), 1
            serve(np.zeros(1), lambda net, x, y: net + 1, score)
            """);
        byte[] red = [.. Enumerable.Repeat(byte.MaxValue, 1024), .. new byte[2048]];
        var images = Directory.CreateDirectory(study.PathOf("images")).FullName;
        foreach (var name in (string[])["data_batch_1.bin", "test_batch.bin"])
        {
            var records = Enumerable.Range(0, 120).SelectMany(index => red.Prepend((byte)(index % 10)));
            File.WriteAllBytes(Path.Combine(images, name), [.. records]);
        }

        var result = study.Execute("run", "--data", images);

        Assert.Contains("32 x 32 x 3 values with the channel last", result.Error, StringComparison.Ordinal);
        Assert.Equal(1, study.Values("accuracy")[^1]);
    }
}
