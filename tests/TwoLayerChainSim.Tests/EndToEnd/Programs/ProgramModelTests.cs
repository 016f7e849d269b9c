namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The ways in which ordinary Python code stores, changes and returns a model.</summary>
[Trait("Category", "EndToEnd")]
public class ProgramModelTests
{
    private const string Classes = """
        class Plain:
            def __init__(self): self.w, self.rate, self.owner = np.zeros(3), 0.1, self
        class Estimator:
            def __init__(self): self.coef_, self.intercept_, self.classes_ = np.zeros(3), 0.0, np.arange(3.0)
            def get_params(self): return {}

        """;

    [PythonTheory]
    [InlineData("{'w': np.zeros(3)}", "net['w'] = net['w'] + 0.1", "net['w'][0]")]
    [InlineData("[np.zeros(2), np.zeros(3)]", "net[:] = [w + 0.1 for w in net]", "net[1][2]")]
    [InlineData("{'a': [{'b': 0.0}]}", "net['a'][0]['b'] = float(net['a'][0]['b']) + 0.1", "net['a'][0]['b']")]
    [InlineData(
        "{'w': np.zeros(3), 'n': np.zeros(1, int)}", "net['n'] += 1; net['w'] += 0.1 * net['n']", "net['w'][0]")]
    [InlineData("Plain()", "net.w = net.w + net.rate", "net.w[0]")]
    [InlineData("Estimator()", "net.intercept_ = net.intercept_ + 0.1", "net.intercept_")]
    [InlineData("np.array([-np.inf, 0])", "net += 0.1", "net[1] + np.exp(net[0])")]
    [InlineData("np.zeros(3)", "return net + 0.1", "net[0]")]
    [InlineData("{'w': np.zeros(3)}", "return {'w': net['w'] + 0.1}, 0.7", "net['w'][0]")]
    [InlineData("np.zeros(3)", "net += 0.1; return net", "net[0]")]
    public void Each_device_starts_from_the_global_model_and_its_change_arrives(string net, string train, string score)
    {
        using var study = new ToyStudy($"""
            {Classes}
            def train(net, x, y): {train}
            serve({net}, train, lambda net, x, y: ({score}, 1.0), data=data)
            """);

        var result = study.Run();

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(0.2, study.Values("accuracy")[^1], 1e-6);
        Assert.DoesNotContain("warning: '", result.Error, StringComparison.Ordinal);
    }

    [PythonTheory]
    [InlineData("1.3 + task.device", 0.15)]
    [InlineData("np.float32(1 + task.device)", 0.15)]
    [InlineData("(2.5, task.device + 1)", 0.15)]
    [InlineData("{'loss': 2.5}", 0.15)]
    [InlineData("task.device > 1", 0.15)]
    [InlineData("task.device + 1", 0.2)]
    [InlineData("net, np.int64(task.device + 1), {}", 0.2)]
    [Trait("Category", "LongPrograms")]
    public void Only_a_returned_integer_weights_the_update(string returned, double mean)
    {
        using var study = new ToyStudy($"""
            def train(net, x, y):
                net += 0.1 * task.device
                return {returned}
            serve(np.zeros(3), train, lambda net, x, y: (net[0], 1.0), data=data)
            """);

        Assert.Equal(mean, study.RunToAccuracy("episodes=1"), 1e-6);
    }

    [PythonTheory]
    [InlineData(
        "{'w': np.zeros(3)}", "net['w'] = np.zeros(4)", "train changed the shape of net['w'] from (3,) to (4,)")]
    [InlineData("np.zeros(3)", "net += 1; return net * 2", "changed net in place and returned different parameters")]
    [InlineData("[np.zeros(3)] * 2", "net[1] = net[1] + 1", "net[0] and net[1] were one array")]
    [InlineData("[np.zeros(3), np.zeros(1, int)]", "net[1] = net[1] + 0.5", "net[1] from integers into floats")]
    [InlineData("[(w := np.zeros(4)), w[:2]]", "pass", "net[0] does not read back as it was loaded")]
    [InlineData("{'w': np.array([np.nan])}", "pass", "net['w'] contains NaN before training")]
    [Trait("Category", "LongPrograms")]
    public void A_model_that_cannot_be_read_fails_with_the_cause(string net, string train, string message)
    {
        using var study = new ToyStudy($"""
            def train(net, x, y): {train}
            serve({net}, train, lambda *_: (0.5, 1.0), data=data)
            """);

        var result = study.Run();

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    [PythonFact("torch")]
    [Trait("Category", "LongPrograms")]
    public void PyTorch_weights_may_be_rebound_replaced_tied_or_frozen_beside_any_buffer()
    {
        using var study = new ToyStudy(
            """
            import copy, torch
            from torch import nn
            names = ["rebound", "parameter", "module", "tied", "twin", "frozen"]
            net = nn.ModuleDict({name: nn.Linear(100, 1, bias=False) for name in names})
            for name in names[:-1]: nn.init.zeros_(net[name].weight)
            net.twin.weight = net.tied.weight
            net.frozen.requires_grad_(False)
            net.register_buffer("mask", torch.tensor([0, float("-inf")]))
            net.register_buffer("steps", torch.tensor(0))

            @torch.no_grad()
            def train(net, x, y):
                net.steps = net.steps + 1
                step = 0.1 * net.steps
                net.rebound.weight.data = net.rebound.weight.data + step
                net.parameter.weight = nn.Parameter(net.parameter.weight + step)
                net["module"] = copy.deepcopy(net["module"])
                net["module"].weight += step
                net.tied.weight += step

            def score(net, x, y):
                weights = torch.cat([net[name].weight for name in names[:-1]])
                assert weights.min() == weights.max() and net.mask.exp().sum() == 1
                return weights.max(), 1.0

            serve(net, train, score, data=data)
            """,
            Python.Find("torch"));

        Assert.Equal(0.2, study.RunToAccuracy(), 1e-6);
        const int Devices = 4, Parameters = 400, HeaderBytes = 64;
        Assert.Equal(Devices * ((Parameters * sizeof(float)) + HeaderBytes), study.Values("bytes_uplink")[0]);
    }

    [PythonFact("torch")]
    [Trait("Category", "LongPrograms")]
    public void A_frozen_layer_that_training_changes_from_the_start_is_transmitted()
    {
        using var study = new ToyStudy(
            """
            import torch
            net = torch.nn.Linear(2, 1)
            net.bias.requires_grad_(False).zero_()
            def train(net, x, y): net.bias += 0.1
            serve(net, train, lambda net, x, y: (net.bias, 1.0), data=data)
            """,
            Python.Find("torch"));

        Assert.Equal(0.2, study.RunToAccuracy(), 1e-6);
    }

    [PythonFact("torch")]
    [Trait("Category", "LongPrograms")]
    public void Frozen_layers_must_stay_the_same_in_training_and_in_all_processes()
    {
        static string RunWith(string change)
        {
            using var study = new ToyStudy(
                $"""
                import torch
                net = torch.nn.Linear(2, 2)
                net.bias.requires_grad_(False)
                def train(net, x, y): net.weight.data += 0.1
                {change}
                serve(net, train, lambda *_: (0.5, 1.0), data=data)
                """,
                Python.Find("torch"));
            var result = study.Run();
            Assert.NotEqual(0, result.ExitCode);
            return result.Error;
        }

        const string LateChange = "def train(net, x, y): net.bias += task.episode - 1";
        Assert.Matches("train changed net.bias, which was frozen", RunWith(LateChange));
        Assert.Matches("frozen layers differ from process to process", RunWith("net.bias += os.getpid()"));
    }

    [PythonFact("torch")]
    [Trait("Category", "LongPrograms")]
    public void Operations_of_PyTorch_layers_are_measured_over_all_passes()
    {
        using var study = new ToyStudy(
            """
            import torch
            from torch import nn
            net = nn.ModuleList([
                nn.Conv2d(1, 4, 3), nn.BatchNorm2d(4), nn.Embedding(1000, 5), nn.LSTM(5, 16, batch_first=True),
                nn.TransformerEncoderLayer(16, 2, 32, batch_first=True), nn.Linear(16, 3).requires_grad_(False)])
            def train(net, x, y):
                conv, norm, embed, lstm, attend, head = net
                optimiser = torch.optim.SGD(net.parameters(), lr=0.01)
                for _ in range(2):
                    words = torch.randint(1000, (len(y), 10))
                    image = norm(conv(torch.rand(len(y), 1, 10, 10)))
                    (image.square().mean() + head(attend(lstm(embed(words))[0])).mean()).backward()
                    optimiser.step()
            serve(net, train, lambda *_: (0.5, 1.0), data=data)
            """,
            Python.Find("torch"));
        const int Steps = 10, Passes = 2;
        const int Convolution = 8 * 8 * 4 * 9, Embedding = Steps * 5, Lstm = Steps * 4 * 16 * (5 + 16);
        const int Attention = Steps * ((4 * 16 * 16) + (2 * 16 * 32) + (2 * Steps * 16)), FrozenHead = Steps * 16 * 3;
        const int Operations = Passes * ((6 * (Convolution + Embedding + Lstm + Attention)) + (4 * FrozenHead));

        var result = study.Run();

        Assert.True(result.ExitCode == 0, result.Error);
        var expected = FormattableString.Invariant($"{Operations:N0} operations per sample (measured)");
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
        Assert.Contains(expected, File.ReadAllText(study.PathOf("out/report.html")), StringComparison.Ordinal);
        Assert.DoesNotContain("warning: '", result.Error, StringComparison.Ordinal); // Dropout is seeded.
    }
}
