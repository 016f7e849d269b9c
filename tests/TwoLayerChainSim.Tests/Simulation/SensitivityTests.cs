using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Every key of a scenario changes a number: no knob is disconnected.</summary>
public class SensitivityTests
{
    /// <summary>Keys that change no number, and why.</summary>
    private static readonly Dictionary<string, string> WithoutEffect = new()
    {
        ["name"] = "names the study and its folder",
        ["description"] = "is shown in reports",
        ["learning.data-name"] = "names the data in results",
        ["input-files"] = "records the content of files; see InputFileTests",
        ["device-table"] = "says whether devices.csv is written; see DeviceTableTests",
        ["device-rules"] = "has other values only in a C# program; see ExampleTests",
        ["compare.axes"] = "say what the verb compare varies; see OptionListTests",
        ["sweep.axes"] = "say what the verb sweep varies; see SweepTests",
        ["sweep.metrics"] = "say what it draws",
        ["map.x"] = "says what the verb map varies; see MapTests",
        ["map.y"] = "says what else",
        ["map.between"] = "says what competes there",
        ["map.by"] = "says what is best",
        ["plan.vary"] = "say what the verb plan may change; see PlanTests",
        ["plan.targets"] = "say what it asks for",
        ["plan.growth"] = "lists the sizes that each get a plan; see PlanGrowthTests",
        ["plan.prices"] = "say what is cheap",
        ["plan.byzantine-mec-nodes"] = "says what one of its targets is about",
        ["plan.deadline"] = "is part of an operator's question; see OperatorPlanTests",
        ["plan.outages"] = "is part of an operator's question; see OperatorPlanTests",
        ["plan.runs"] = "says when it gives up",
        ["plan.confirm"] = "says when it stops; see PlanOptionTests",
        ["compare.ablation"] = "chooses the study; see AblationTests",
        ["compare.answer"] = "chooses the verdict; see PaperVerdictTests",
        ["stress.suite"] = "chooses the study of stress; see AttackSuiteTests",
        ["stress.confirm"] = "says when the search stops; see StressLimitTests",
        ["stress.attacks"] = "chooses the suite's attacks; see SuitePlanTests",
        ["stress.partitions"] = "chooses the suite's data; see SuitePlanTests",
        ["stress.max-accuracy-loss"] = "is a threshold of the suite; see BreakingSearchTests",
        ["stress.max-backdoor-success"] = "is a threshold of the suite; see BreakingSearchTests",
        ["stress.max-undecided"] = "is a threshold of the suite; see BreakingSearchTests",
        ["stress.max-slowdown"] = "is a threshold of the suite; see BreakingSearchTests",
        ["expect.verdicts"] = "decides about the exit code; see OutcomeTests",
    };

    /// <summary>Keys that need files of a data set; their effect is tested by <see cref="DataFileTests"/>.</summary>
    private static readonly string[] OfFiles =
    [
        // See TableReaderTests and UnequalDataTests:
        "learning.label", "learning.device-column", "learning.site-column", "learning.ignore",
        "learning.categories", "columns", "attacks.targets-by-position",

        // And programs, in the folder Programs:
        "learning.data", "learning.data-directory", "learning.data-sha256", "learning.split",
        "learning.program", "learning.program-sha256", "learning.program-timeout", "learning.program-directory",
        "aggregation.program-rule",
    ];

    public static TheoryData<string> Keys => [.. Tried.Select(key => key.Path)];

    internal static IEnumerable<ScenarioKey> Tried =>
        ScenarioKeys.All.Where(key => !WithoutEffect.ContainsKey(key.Path) && !OfFiles.Contains(key.Path));

    [Theory]
    [MemberData(nameof(Keys))]
    public void Every_key_has_an_effect(string path)
    {
        var context = SensitivityContexts.Of(path);
        var others = KeyEffect.Alternatives(path, context);
        var before = KeyEffect.Numbers(context);
        Assert.NotEmpty(others);
        Assert.True(
            others.Any(value => KeyEffect.Numbers(context, path, value) != before),
            $"{path} changes nothing in {context}: {string.Join(", ", others)}; {SensitivityContexts.Advice}");
        Assert.True(
            ScenarioKeys.Get(path).When.HoldsIn(context.Read().Scenario!),
            $"{path} acts in {context}, though its setting says that it does not: When = "
                + $"\"{ScenarioKeys.Get(path).When.Text}\"");
    }

    public static TheoryData<string> ConditionalKeys =>
        [.. Tried.Where(key => key.When.Text.Length > 0).Select(key => key.Path)];

    [Theory]
    [MemberData(nameof(ConditionalKeys))]
    public void A_key_changes_nothing_where_its_condition_does_not_hold(string path)
    {
        var (context, clause) = (SensitivityContexts.Of(path), ScenarioKeys.Get(path).When.Clauses[0]);
        var elsewhere = context.With([.. clause.Terms.Select(term => TermSettings.Create(term, holds: false))]);
        if (elsewhere.Read().Scenario is not { } scenario)
        {
            return; // Refused, which is clearer than a warning.
        }

        Assert.False(clause.HoldsIn(scenario));
        var before = KeyEffect.Numbers(elsewhere);

        // A condition may name values of its own key, which then act.
        var acting = clause.Terms.Where(term => term.Key == path).SelectMany(term => term.Values);
        Assert.All(
            KeyEffect.Alternatives(path, elsewhere).Except(acting),
            value => Assert.Equal(before, KeyEffect.Numbers(elsewhere, path, value)));
    }

    [Theory]
    [MemberData(nameof(ChoiceKeys))]
    public void Every_word_of_a_choice_has_its_own_effect(string path)
    {
        var context = SensitivityContexts.Of(path);
        string[] words =
            [SchemeRuns.Scenario(context.Settings)[path].Value.Text, .. KeyEffect.Alternatives(path, context)];

        string Measure(string word) =>
            string.Concat(SensitivityContexts.ListForWords(path).Select(one => KeyEffect.Numbers(one, path, word)));
        var alike = words.GroupBy(Measure).Where(group => group.Count() > 1)
            .Select(group => string.Join(" = ", group));
        Assert.True(
            !alike.Any(),
            $"words of {path} that do the same in {context}: {string.Join(", ", alike)}; {SensitivityContexts.Advice}");
    }

    public static TheoryData<string> ChoiceKeys =>
        [.. Tried.Where(key => key.Kind == KeyKind.Choice).Select(key => key.Path)];

    [Fact]
    public void A_key_without_effect_would_be_noticed()
    {
        // The canary: a run against itself, and keys that cannot change a number.
        var context = SensitivityContexts.Of("seed").With("plan.deadline=1 s");
        Assert.Equal(KeyEffect.Numbers(context), KeyEffect.Numbers(context, "seed", "1"));
        Assert.All(WithoutEffect.Keys, path => Assert.All(
            KeyEffect.Alternatives(path, context),
            value => Assert.Equal(KeyEffect.Numbers(context), KeyEffect.Numbers(context, path, value))));
    }
}
