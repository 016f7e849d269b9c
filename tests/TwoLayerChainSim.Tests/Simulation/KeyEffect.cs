using System.Collections.Concurrent;
using System.Globalization;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>A context in which a key has an effect: a scheme or the compare command, and other settings.</summary>
internal sealed record KeyContext(string Scheme, params string[] Settings)
{
    /// <summary>The runs that the compare command would make, instead of one run.</summary>
    public const string Plan = "plan of compare";

    /// <summary>The runs that the stress command would make.</summary>
    public const string Stress = "plan of stress";

    /// <summary>The name that stands for the result files of the scenario's runs.</summary>
    public const string Report = "results";

    /// <summary>The scheme that the scenario names.</summary>
    public const string SchemeOfScenario = "scheme of the scenario";

    /// <summary>Returns this context with additional settings.</summary>
    public KeyContext With(params string[] settings) => this with
    {
        Scheme =
            settings.LastOrDefault(setting => setting.StartsWith("scheme=", StringComparison.Ordinal))?.Split('=')[1]
                ?? Scheme,
        Settings = [.. Settings, .. settings],
    };

    /// <summary>The scenario whose scheme is run.</summary>
    public ScenarioReadResult Read() =>
        SchemeRuns.Read(
            [.. Settings, .. SchemeRuns.AllSchemes.Contains(Scheme) ? [$"scheme={Scheme}"] : Array.Empty<string>()]);

    /// <inheritdoc/>
    public override string ToString() => $"{Scheme} {string.Join(' ', Settings)}";
}

/// <summary>
/// Whether a key changes a number that users see: a row of metrics.csv, a planned run, or the refusal of a file.
/// </summary>
internal static class KeyEffect
{
    private static readonly ConcurrentDictionary<string, string> Known = new();

    /// <summary>
    /// Other values of a key that the reader accepts: 30 % more or less, the next whole number, every other word.
    /// </summary>
    public static IReadOnlyList<string> Alternatives(string path, KeyContext context) =>
        [.. Candidates(SchemeRuns.Scenario(context.Settings)[path]).Where(value =>
            SchemeRuns.Read([.. context.Settings, $"{path}={value}"]).Scenario is not null)];

    /// <summary>All numbers of a context as text.</summary>
    public static string Numbers(KeyContext context) => Known.GetOrAdd(
        $"{context.Scheme} {string.Join(' ', context.Settings)}", _ => Measure(context));

    /// <summary>All numbers of a context in which a key has another value.</summary>
    public static string Numbers(KeyContext context, string path, string value) =>
        Numbers(context with { Settings = [.. context.Settings, $"{path}={value}"] });

    private static string Measure(KeyContext context)
    {
        try
        {
            return MeasureValid(context);
        }
        catch (InputException exception)
        {
            return exception.Message;
        }
    }

    private static string MeasureValid(KeyContext context)
    {
        if (context.Scheme == KeyContext.Plan)
        {
            return string.Join('\n', Comparison.Create(SchemeRuns.Scenario(context.Settings)).Runs.Select(
                run => $"{run} {run.Scenario["learning.partition"].Value.Text} "
                    + run.Scenario["attacks.malicious-fraction"].Value.Yaml));
        }

        if (context.Scheme == KeyContext.Stress)
        {
            return string.Join('\n', new StressPlan(SchemeRuns.Scenario(context.Settings)).Runs.Select(
                run => $"{run} {string.Join(' ', run.Key.Swept)}"));
        }

        if (context.Scheme == KeyContext.Report)
        {
            var scenario = SchemeRuns.Scenario(context.Settings);
            return string.Join('\n', AccuracyTarget.Measure(
                SchemeRuns.Run(scenario.Settings.Scheme, context.Settings).Reports,
                scenario.Settings.Compare.TargetAccuracy, LearningScore.Plain));
        }

        var scheme = context.Scheme == KeyContext.SchemeOfScenario
            ? SchemeRuns.Scenario(context.Settings)["scheme"].Value.Text
            : context.Scheme;
        var rows = Measurement.Collect(SchemeRuns.Run(scheme, context.Settings).Reports);
        return string.Join('\n', rows.Select(row => string.Create(
            CultureInfo.InvariantCulture, $"{row.Task} {row.Episode} {row.Metric.Name} {row.Value:R}")));
    }

    private static IEnumerable<string> Candidates(ResolvedValue current)
    {
        var (key, value) = (current.Key, current.Value);
        return key.Kind switch
        {
            _ when key.Path is "total-devices" or "plan.devices" => ["18"],
            _ when key.Path == "attackers" => ["50%"],
            _ when key.Path == "attack" => ["noise"],
            _ when key.Path is "compromised" or "crashed" => ["1"],
            KeyKind.Quantity =>
                [$"{Scaled(value, 1.3)} {key.Dimension!.SiUnit}", $"{Scaled(value, 0.7)} {key.Dimension.SiUnit}"],
            KeyKind.TextList when key.Path == "devices.cpu-shares" => ["[0.5 GHz=1, 2 GHz=3]"],
            KeyKind.Number => [Scaled(value, 1.3), Scaled(value, 0.7)],
            KeyKind.Whole => [NumberText.FormatShortest(value.Number + 1), NumberText.FormatShortest(value.Number - 1)],
            KeyKind.WholeOrWord or KeyKind.NumberOrWord =>
                value.Text == key.Unset ? ["2", "1"] : [NumberText.FormatShortest(value.Number + 1), key.Unset],
            KeyKind.Boolean => [value.Number == 0 ? "true" : "false"],
            KeyKind.Choice => key.Choices.Select(choice => choice.Name).Where(name => name != value.Text),
            KeyKind.ChoiceList => [$"[{value.Items[0]}]"],
            KeyKind.WholeList => ["[3]"],
            KeyKind.NumberList when key.Path == "transactions.shard-weights" => ["[3, 1]"],
            KeyKind.NumberList => ["[0.3]"],
            KeyKind.TextList => ["[3, 10]"],
            KeyKind.Variants => ["{Slow: {backbone.rate: 1 Mbit/s}}"],
            KeyKind.FaultList => ["[{kind: slow-device, count: 1, factor: 10}]"],
            KeyKind.File when key.Path == "movement.trace-file" => [SensitivityContexts.Trace("12-others.movements")],
            KeyKind.File when key.Path == "devices.trace-file" => [SensitivityContexts.Trace("phones.csv")],
            KeyKind.File when key.Path == "network.device-file" => [SensitivityContexts.TownDevices],
            KeyKind.File => [SensitivityContexts.GraphMl("traps.graphml")],
            KeyKind.Name when key.Path == "consensus.leader" => ["first", "mec2"],
            KeyKind.Text when key.Path == "backbone.server-site" => ["mec2"],
            _ => ["other"],
        };
    }

    private static string Scaled(ScenarioValue value, double factor)
    {
        Assert.True(value.Number != 0, "a share of 0 is 0; the context must set another value");
        return NumberText.FormatShortest(value.Number * factor);
    }
}
