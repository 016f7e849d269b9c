using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Environments;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The options of a question, drawn from all flags, designs and environments.</summary>
/// <param name="Options">Each has its value, as in <c>--sites 4</c>. A tilde stands for a space.</param>
internal sealed record RandomQuestion(ImmutableArray<string> Options)
{
    private const string TimingOnly = "--set learning.mode=timing-only";

    private static readonly string[] Faults =
    [
        "--set faults=[{kind:~crash,on:~mec-nodes,fraction:~0.5}]", "--set faults=[{kind:~mec-down,count:~1}]",
        "--set attacks.malfunctioning-mec-nodes=1", "--set attacks.malfunctioning-mec-nodes=3",
        "--set two-layer.selection-threshold=0.99",
    ];

    private static readonly string[] BriefTraining =
    [
        "--set learning.model=softmax", "--set learning.samples-per-device=10", "--set learning.validation-samples=10",
        "--set learning.train-samples=1200", "--set learning.test-samples=50", "--set learning.learning-rate=0.3",
    ];

    /// <summary>Keys that plan or an environment changes, unless the user sets them, even to their defaults.</summary>
    private static readonly string[] ReplacedDefaults =
        ["d2d.enabled", "radio.fading", "network.placement", "backbone.port", "consensus.patience", "consensus.store"];

    public string Design => DesignNames.FindId(Find("--designs")!)!;

    public bool Trains => !Options.Contains(TimingOnly);

    public RandomQuestion Timed => With(TimingOnly);

    public RandomQuestion Trained => Without(TimingOnly).With(BriefTraining);

    public RandomQuestion OnTable => Trained.Without("--set learning.train-samples", "--set learning.test-samples")
        .With($"--data {RandomData.Table}", "--label fault");

    public static T Pick<T>(RandomStream random, params T[] choices) =>
        choices[(int)(random.NextDouble() * choices.Length)];

    public static RandomQuestion Draw(RandomStream random)
    {
        var question = DrawTimed(random);
        if (random.NextDouble() < 0.4)
        {
            var key = Pick(random, ReplacedDefaults);
            question = question.WithKey(key, ResolvedScenario.Default[key].Value.Yaml);
        }

        var trains = random.NextDouble() < 0.15;
        return trains ? question.Trained : question;
    }

    /// <summary>Returns the value of a flag; null if the question lacks it.</summary>
    public string? Find(string flag) => Options.FirstOrDefault(option => GetName(option) == flag)?.Split(' ')[1];

    /// <summary>Adds options in place of those with the same names.</summary>
    public RandomQuestion With(params string[] options) => new([.. Without(options).Options, .. options]);

    public RandomQuestion WithKey(string key, string value) => With($"--set {key}={value.Replace(' ', '~')}");

    public RandomQuestion Without(params string[] options) =>
        new(Options.RemoveAll(option => options.Select(GetName).Contains(GetName(option))));

    /// <summary>Returns a flag in the form that an axis or a variant takes, such as <c>sites=4</c>.</summary>
    public string FormatAssignment(string flag) => $"{flag[2..]}={Find(flag)}";

    /// <summary>Sorts the options, so that equal questions have equal texts.</summary>
    public override string ToString() => string.Join(' ', Options.Order(StringComparer.Ordinal));

    private static string GetName(string option) =>
        option.Split(option.StartsWith("--set ", StringComparison.Ordinal) ? '=' : ' ')[0];

    public static RandomQuestion DrawTimed(RandomStream random)
    {
        string[] designs = [.. SchemeCatalog.Entries.Select(entry => entry.Name), .. DesignNames.ListOthers()];
        string[] environments = [.. EnvironmentCatalog.Entries.Select(entry => entry.Name)];
        var (sites, tasks) = (Pick(random, 4, 5, 8), Pick(random, 1, 1, 1, 2));
        string[] optional =
        [
            $"--environment {Pick(random, environments)}", $"--shards {(sites == 8 ? 2 : 1)}",
            $"--voters {Pick(random, "1", "3", "all")}", $"--attackers {Pick(random, "0", "1", "20%", "0.4")}",
            $"--compromised {Pick(random, "0", "1", "10%", "50%")}",
            "--non-iid", "--as-published", "--backhaul 200Mbit/s",
            Pick(random, "--incentive stackelberg", "--set movement.churn=0", "--set compression.bits=8"),
            Pick(random, Faults), $"--validators {Pick(random, "1", "4", "all")}",
        ];
        return new(
        [
            $"--designs {Pick(random, "two-layer", "flchain", Pick(random, designs), Pick(random, designs))}",
            $"--sites {sites}", $"--devices {(sites * tasks * Pick(random, 1, 2, 5)) + Pick(random, 0, 0, 1)}",
            $"--episodes {Pick(random, 1, 2, 5)}", $"--seed {Pick(random, 1, 2, 3, 4)}",
            Pick(random, "--model-size 40kB", "--parameters 25k"), TimingOnly,
            .. tasks > 1 ? ["--tasks 2"] : Array.Empty<string>(), .. optional.Where(_ => random.NextDouble() < 0.4),
        ]);
    }
}
