using System.Diagnostics;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>Real Flower apps from <c>tests/flower</c>, compared with Flower's own round loop.</summary>
[Trait("Category", "EndToEnd")]
public class FlowerAppTests
{
    private static readonly string? Interpreter = Python.Find("flwr");
    private static readonly string Sources = Path.Combine(SourceTree.Root, "tests", "flower");

    [FlowerTheory]
    [InlineData("message_app", "FedAvg", false)]
    [InlineData("message_app", "FedAdam", true)]
    [InlineData("message_app", "QFedAvg", false)]
    [InlineData("message_app", "Adaptive", true)]
    [InlineData("legacy_app", "FedAvg", false)]
    [InlineData("legacy_app", "FedAdam", true)]
    public void Accuracy_and_loss_equal_those_of_Flower(string module, string strategy, bool evaluatesCentrally)
    {
        using var folder = Create(module, strategy, evaluatesCentrally);
        var expected = RunInFlower(folder, module);

        folder.Run("run");

        Assert.Equal(3, expected.Length);
        folder.AssertCurve("accuracy", [.. expected.Select(round => round[0])]);
        folder.AssertCurve("loss", [.. expected.Select(round => round[1])]);
    }

    [FlowerTheory]
    [InlineData("message_app")]
    [InlineData("legacy_app")]
    public void The_two_layer_scheme_checks_updates_with_the_clients_of_the_app(string module)
    {
        using var folder = Create(module);

        folder.Run("run", settings: ["scheme=two-layer", "network.devices-per-mec=2"]);

        var accuracy = folder.Read("accuracy");
        Assert.True(accuracy[2] > accuracy[0], string.Join(", ", accuracy));
    }

    [FlowerTheory]
    [InlineData(
        "message_app", "weighted_by_key=\"rows\"", "weighted_by_key=\"rows\", fraction_train=0.5", true,
        "fraction_train=0.5 is ignored")]
    [InlineData("message_app", "weighted_by_key=\"rows\"", "fraction_evaluate=0.0", false, "pass an evaluate_fn")]
    [InlineData(
        "message_app", "name = context", "grid.send_and_receive([Message(RecordDict(), 1, 'train')]); name = context",
        false, "sends training messages itself")]
    [InlineData("message_app", "import toy_task", "import no_such_package", false, "No module named 'no_such_package'")]
    [InlineData(
        "legacy_app", "initial_parameters=initial", "fraction_fit=0.5, min_available_clients=9", true,
        "fraction_fit=0.5 is ignored")]
    [InlineData("legacy_app", "config[\"rate\"]), rows", "config[\"rate\"]) * 2, rows", false, "has 6 arrays")]
    public void Whatever_differs_from_Flower_is_named(
        string module, string code, string change, bool runs, string message)
    {
        using var folder = Create(module);
        var file = $"app/{module}.py";
        folder.Write(file, File.ReadAllText(folder.PathOf(file)).Replace(code, change, StringComparison.Ordinal));

        Assert.Contains(message, folder.Run("run", succeeds: runs, settings: "episodes=1"));
    }

    private static FederationFolder Create(string module, string strategy = "FedAvg", bool evaluatesCentrally = false)
    {
        var folder = new FederationFolder(Interpreter!, "-m, twolayerchain.flower, app");
        foreach (var file in (string[])["toy_task.py", $"{module}.py"])
        {
            folder.Write($"app/{file}", File.ReadAllText(Path.Combine(Sources, file)));
        }

        folder.Write("app/pyproject.toml", $"""
            [tool.flwr.app.components]
            serverapp = "{module}:server"
            clientapp = "{module}:client"

            [tool.flwr.app.config]
            strategy = "{strategy}"
            central = {(evaluatesCentrally ? "true" : "false")}
            rounds = 3
            train.rate = 0.2
            train.momentum = 0.5
            """);
        return folder;
    }

    /// <summary>Returns the accuracy and the loss of each round.</summary>
    private static double[][] RunInFlower(FederationFolder folder, string module)
    {
        string[] arguments = [Path.Combine(Sources, "reference.py"), folder.PathOf("app"), module, "4"];
        var start = new ProcessStartInfo(Interpreter!, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["FLWR_TELEMETRY_ENABLED"] = "0" },
        };
        using var process = Process.Start(start)!;
        var log = process.StandardError.ReadToEndAsync();
        var lines = process.StandardOutput.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, log.GetAwaiter().GetResult());
        return [.. lines.Select(line => line.Split(' ').Select(double.Parse).ToArray())];
    }

    /// <summary>A theory that is skipped if no Python has Flower.</summary>
    [AttributeUsage(AttributeTargets.Method)]
    private sealed class FlowerTheoryAttribute : TheoryAttribute
    {
        public FlowerTheoryAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
            : base(file, line) => Skip = Interpreter is null ? "needs a Python with flwr, e.g. in TLC_PYTHON" : null;
    }
}
