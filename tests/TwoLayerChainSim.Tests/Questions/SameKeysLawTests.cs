using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Every command and route gives one deployment the same keys, with or without its defaults.</summary>
public class SameKeysLawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private static readonly CommandTerms[] Commands =
    [
        CommandTerms.Run, CommandTerms.Compare, CommandTerms.Sweep, CommandTerms.Map, CommandTerms.Stress,
        CommandTerms.Why, CommandTerms.Plan, CommandTerms.Common,
    ];

    private static readonly string[] ChosenByCommands = ["name", "episodes", "replications", "learning.mode"];

    /// <summary>Plan waits without limit, searches the shards by area, and only computes the risk of sites.</summary>
    private static readonly string[] ChosenByPlan =
        ["consensus.patience", "gmuc.chains", "gmuc.shared-sending", "load.tasks", "load.task-cells"];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 30)];

    public static TheoryData<string> Environments => [.. EnvironmentCatalog.Entries.Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Every_command_and_route_has_the_keys_of_run(int seed) =>
        Assert.Empty(ListDisagreements(Draw(seed), change: question => question));

    [Fact]
    public void A_command_with_a_default_of_its_own_would_be_noticed() => Assert.Contains(
        ListDisagreements(Draw(seed: 1), question => question.With(new("consensus.store", "3 ms"))),
        disagreement => disagreement.Contains("consensus.store"));

    [Theory]
    [MemberData(nameof(Environments))]
    public void Writing_out_a_recorded_value_changes_nothing(string environment)
    {
        var question = Draw(environment.Length).With(Flag.Environment, environment);

        Assert.Empty(ListChangesByWriting(question, value => value.Stated ?? ResolvedScenario.GetDefault(value.Key)));
    }

    [Fact]
    public void Recording_a_derived_value_in_place_of_auto_would_be_noticed() => Assert.Contains(
        "devices.cpu-min changes devices.cpu-shares", ListChangesByWriting(new Question(), value => value.Value));

    private static Question Draw(int seed)
    {
        var question = new Question();
        var drawn = RandomQuestion.DrawTimed(new RandomStreams((ulong)seed, 0).Stream("keys"));
        foreach (var words in drawn.Options.Select(CommandReply.Split))
        {
            var (name, value) = (words[0][2..], words.ElementAtOrDefault(1) ?? "true");
            question = name switch
            {
                "set" => question.With(ScenarioOverride.Parse(value)),
                "designs" => question.With(new(DesignNames.Key, value)),
                "seed" or "incentive" => question.With(new(name, value)),
                "model-size" or "parameters" or "episodes" when seed % 2 == 0 => question,
                _ => question.With(Flag.Find(name)!, value),
            };
        }

        return (seed % 3) switch
        {
            0 => question.With(Flag.Crashed, "1"),
            1 => question.With(Flag.Attack, "sybil-backdoor"),
            _ => question.Without("learning.mode"),
        };
    }

    private static ResolvedScenario Resolve(Question question, CommandTerms terms) =>
        ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, terms));

    private static IEnumerable<string> ListDifferences(ResolvedScenario one, ResolvedScenario other) =>
        from pair in one.Values.Zip(other.Values)
        let key = pair.First.Key
        where !key.IsShorthand && pair.First.Value.SiText(key) != pair.Second.Value.SiText(key)
        select key.Path;

    private static bool SaysTheSame(Flag flag, string key) => flag.Shorthand == key || flag.PlanKey == key;

    private static string[] ListChangesByWriting(Question question, Func<ResolvedValue, ScenarioValue> record)
    {
        var usual = Resolve(question, CommandTerms.Run);
        return
        [
            .. from value in usual.Values
               where value.Key.Kind != KeyKind.Folder && value.Stated is null && !question.Names(value.Key.Path)
               where !Flag.All.Any(flag => question.Has(flag) && SaysTheSame(flag, value.Key.Path))
               let recorded = record(value)
               let text = recorded.Yaml.StartsWith('"') ? recorded.Text : recorded.Yaml
               let written = QuestionResolver.Resolve(question.With(new(value.Key.Path, text)), CommandTerms.Run)
               from changed in written.Scenario is { } valid ? ListDifferences(usual, valid) : ["its validity"]
               select $"{value.Key.Path} changes {changed}",
        ];
    }

    /// <param name="change">Changes the question for all but <c>run</c> with options.</param>
    private string[] ListDisagreements(Question question, Func<Question, Question> change)
    {
        var usual = Resolve(question, CommandTerms.Run);
        var asked = change(question).With(new("plan.deadline", "1 min"));
        var saved = ScenarioTemplate.AddStarters(Resolve(asked, CommandTerms.Compare));
        var ofNew = ScenarioWriter.Format(saved, (_, path) => path, _ => "");
        var ofRun = Resolve(asked, CommandTerms.Run);
        Question[] routes = [asked, new() { File = Save(ofNew) }, new() { File = Save(ofRun.ToYaml()) }];
        var mode = usual.Settings.World.Learning.Mode; // Only a run that trains generates the samples that it needs.
        var isAttackedBySites = usual.Settings.World.Attacks.MaliciousMecNodes > 0;
        return
        [
            .. from route in routes.Index()
               from terms in Commands
               let other = Resolve(route.Item, terms)
               from key in ListDifferences(usual, other)
               where key != "learning.train-samples" || other.Settings.World.Learning.Mode == mode
               let section = ScenarioKeys.Get(key).Section
               where !ChosenByCommands.Contains(key) && section is not ("compare" or "plan" or "stress")
               where !terms.Plans || !ChosenByPlan.Contains(key)
               where !(terms.Plans && isAttackedBySites && (section == "attacks" || key == "consensus.views-max"))
               select $"route {route.Index}, command {Array.IndexOf(Commands, terms)}: {key}",
        ];
    }

    private string Save(string text)
    {
        var path = Path.Combine(scratch.NewFolder(), "question.yaml");
        File.WriteAllText(path, text);
        return path;
    }
}
