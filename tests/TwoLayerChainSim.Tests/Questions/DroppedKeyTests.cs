using TwoLayerChainSim.Commands.Run;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Warnings;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Simulation;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The rule of <see cref="DroppedInputTests"/> for every key of the table, in ordinary deployments.</summary>
[Trait("Category", "Soak")]
public class DroppedKeyTests
{
    private static readonly string[] Small =
    [
        SchemeRuns.Training, "network.mec-nodes=4", "network.devices-per-mec=3", "learning.samples-per-device=10",
        "learning.validation-samples=10", "learning.train-samples=300", "learning.test-samples=50",
    ];

    private static readonly string RatedLinks = Path.Combine(AppContext.BaseDirectory, "Data", "lists", "ring.csv");

    private static readonly KeyContext[] Deployments =
    [
        new("two-layer", Small),
        new("flchain", [.. Small, "environment=metro-5g", $"backbone.file={RatedLinks}"]),
        new("vanilla-plain", [.. Small, "environment=metro-5g", "backbone.rate=10 Mbit/s"]),
    ];

    /// <summary>The keys and sections that may change no number without a warning.</summary>
    private static readonly (string Reason, string[] Keys)[] Exceptions =
    [
        ("It chooses the runs of a command, and one file serves all commands",
            ["compare", "stress", "scheme", "replications"]),
        ("It is a limit, which acts only if a run reaches it",
        [
            "consensus.view-timeout", "consensus.view-growth", "consensus.views-max", "consensus.patience",
            "two-layer.lmuc-view-timeout", "gmuc.window", "backbone.tcp-window", "backbone.truncation",
            "learning.deadline", "network.min-distance", "network.device-spacing",
        ]),
        ("It is a defence, which acts only if somebody misbehaves",
            ["two-layer.vote-record", "two-layer.opinions", "two-layer.certificate-check", "reputation.kappa"]),
        ("It acts only if the drawn devices are out of range, or share a channel", ["d2d.relays", "d2d.scheduling"]),
        ("It acts only on a network file with positions, or with nodes that lack positions or links",
        [
            "backbone.cells-at-sites", "backbone.reach-radii", "backbone.missing-position",
            "backbone.largest-component",
        ]),
        ("It scales a time that may be zero in the environment", ["time-unit", "two-layer.mec-cpu"]),
        ("It reserves samples of the data, also without an update check", ["learning.validation-samples"]),
    ];

    public static TheoryData<string> Keys => [.. SensitivityTests.Tried.Where(IsChecked).Select(key => key.Path)];

    [Theory]
    [MemberData(nameof(Keys))]
    public void A_key_acts_or_gets_a_warning(string key) =>
        Assert.Empty(Deployments.Where(deployment => IsDropped(key, deployment)).Select(one => one.Scheme));

    [Fact]
    public void A_key_that_changes_nothing_without_a_warning_is_found() =>
        Assert.True(IsDropped("replications", Deployments[0]));

    private static bool IsChecked(ScenarioKey key) =>
        !Exceptions.Any(group => group.Keys.Contains(key.Path) || group.Keys.Contains(key.Section));

    /// <remarks>The values are those that act in the key's own context. A refusal names its cause.</remarks>
    private static bool IsDropped(string key, KeyContext deployment)
    {
        var own = SensitivityContexts.Of(key);
        KeyContext[] changed =
        [
            .. from value in KeyEffect.Alternatives(key, own).Prepend(SchemeRuns.Scenario(own.Settings)[key].Value.Yaml)
               let context = deployment.With($"{key}={value}")
               where context.Read().Scenario is { } scenario
                   && scenario[key].Value.Yaml != deployment.Read().Scenario![key].Value.Yaml
               select context,
        ];
        return changed.Length > 0
            && !changed.Any(one => IsWarnedOf(key, one) || KeyEffect.Numbers(one) != KeyEffect.Numbers(deployment))
            && !changed.All(IsRefused);
    }

    private static bool IsRefused(KeyContext context)
    {
        var run = new RunExperiment(context.Read().Scenario!);
        return Record.Exception(() => Preparation.Create(run.Scenario, run.Runs, isDryRun: true)) is InputException;
    }

    private static bool IsWarnedOf(string key, KeyContext context)
    {
        var read = context.Read();
        var option = Flag.All.FirstOrDefault(flag => flag.Shorthand == key)?.Option;
        return InapplicableSettings.FindWarnings(read, [.. new RunExperiment(read.Scenario!).Runs])
            .Where(warning => warning.Key == key || warning.Origin.Source == option)
            .Any(warning => warning.Problem.Contains("no effect", StringComparison.Ordinal));
    }
}
