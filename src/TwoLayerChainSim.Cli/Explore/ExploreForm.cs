using System.Collections.Specialized;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>A command line that the page shows, and the scenario that it gives.</summary>
internal sealed record ShownCommand(string Name, string Text, ResolvedScenario Scenario);

/// <summary>The translation of the page's controls into questions.</summary>
internal sealed class ExploreForm
{
    /// <summary>The keys that add studies which the page does not show.</summary>
    private static readonly string[] FurtherStudyKeys =
    [
        CityStudy.SitesKey, CompareSettings.StudiesKey, CompareSettings.TradeOffKey, CompareSettings.DelayNodesKey,
        "compare.what-if", "compare.paper-episodes", "compare.stated-delays", "compare.incentives",
        "compare.malicious-validators", CompareSettings.SharesKey, "plan.vary", "plan.targets", "plan.devices",
        "plan.sites", "plan.deadline", "plan.model-size", CompareSettings.AxesKey,
    ];

    private readonly Question _start;
    private readonly ModelControls? _model;

    /// <exception cref="InputException">The question is invalid.</exception>
    public ExploreForm(Question question)
    {
        StartValues = question.ToArguments() is [] ? ExplorePresets.Opening : string.Empty;
        Presets = question.File is null ? ExplorePresets.All : [];
        var given = Resolve(question, CommandTerms.Common);
        string[] untimed = given.Settings.Compare.DelayReplications == 0 ? ["compare.delay-replications"] : [];
        question = FurtherStudyKeys.Concat(untimed).Where(given.IsSet)
            .Select(key => new ScenarioOverride(key, ResolvedScenario.GetDefault(given[key].Key).Yaml))
            .Aggregate(question, (asked, reset) => asked.With(reset));

        // The sliders give devices per site and a share of attackers, which must hold when the sites change.
        question = new[] { Flag.Devices, Flag.Attackers }.Where(question.Has)
            .Aggregate(question, (asked, flag) => asked.With(new(flag.Key, given[flag.Key].Value.Yaml)));
        if (question.File is null)
        {
            // Without a named network, compare would time a second one.
            question = question.With(Flag.Environment, given.Settings.Environment);
        }

        // The paper's curves need over a thousand runs, so a file without designs gets a plain comparison.
        string[] designs = [given.Settings.Scheme, TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name];
        var lacksDesigns = !given.Settings.Compare.HasDesigns && !given.IsSet("compare.delay-schemes")
            && !given.IsSet("compare.accuracy-schemes");
        _start = lacksDesigns ? SetDesigns(question, string.Join(',', designs.Distinct())) : question;
        Base = Resolve(_start, CommandTerms.Common);
        _model = ModelControls.Create(Base);
        Controls = ExploreControl.Create(Base, _model, _start.Has(Flag.AsPublished));
    }

    public ResolvedScenario Base { get; }

    public ExploreControl[] Controls { get; }

    /// <summary>The values with which the page opens. Without a question, they fill all charts in seconds.</summary>
    public string StartValues { get; }

    /// <summary>Empty for a scenario file, whose other keys could undo a preset's finding.</summary>
    public (string Name, string Values)[] Presets { get; }

    /// <summary>Returns each control's value in a request; null if the request has anything else.</summary>
    public Dictionary<string, string>? ReadValues(NameValueCollection query)
    {
        var values = Controls.ToDictionary(control => control.Id, control => query[control.Id] ?? control.Initial);
        return query.AllKeys.All(name => name is not null && values.ContainsKey(name))
            && Controls.All(control => control.Allows(values[control.Id])) ? values : null;
    }

    /// <exception cref="InputException">The values contradict each other.</exception>
    public ShownCommand AskComparison(Dictionary<string, string> values, bool trains)
    {
        var question = Ask(values, trains);
        var scenario = Resolve(question, CommandTerms.Compare);
        var text = ShellText.Format(["compare", .. question.ToArguments()]);
        return new("compare", text, SampleShares.Fit(scenario, [scenario]));
    }

    /// <summary>Asks how many shards suit the first design that has any.</summary>
    /// <param name="designs">One run of each compared design.</param>
    /// <exception cref="InputException">The deployment has no plan.</exception>
    public ShownCommand AskShards(Dictionary<string, string> values, IEnumerable<PlannedRun> designs)
    {
        var design = designs.FirstOrDefault(run => new PlanDesign(run.Scenario).HasShards)
            ?? throw new InputException("Only two-layer and FLchain have shards.");
        var (id, deployment) = (design.Key.Scheme, Ask(values, trains: false));
        var index = design.Scenario.Settings.Compare.Variants.Select(variant => variant.Id).ToList().IndexOf(id);
        var plan = deployment.Without(Flag.Shards.Key).Without(Flag.Designs.Key) with
        {
            Variants = [deployment.Variants.ElementAtOrDefault(index) ?? id],
        };
        if (plan.File is null && !plan.Names(Flag.Devices.Key))
        {
            plan = plan.With(new(Flag.Devices.Key, $"{design.Scenario.Settings.World.DevicesPerMec}"));
        }

        return new("plan", ShellText.Format(["plan", .. plan.ToArguments()]), Resolve(plan, CommandTerms.Plan));
    }

    private static Question SetDesigns(Question question, string names) =>
        question.With(new(Flag.Designs.Key, $"[{names}]"));

    private static ResolvedScenario Resolve(Question question, CommandTerms terms) =>
        ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, terms));

    /// <remarks>The option also sets the update check. With another check, only its second key remains.</remarks>
    private static Question ApplyPublished(Question question, Dictionary<string, string> values)
    {
        var check = new ScenarioOverride(Flag.AsPublished.Key, values[ExploreControl.CheckId]);
        if (values[ExploreControl.PublishedId] != ExploreControl.On)
        {
            return question.Has(Flag.AsPublished) ? question.With(check) : question;
        }

        return check.Value == "own"
            ? question.With(Flag.AsPublished, "true")
            : question.With(check).With(new(TwoLayerOptions.CrossChainKey, "published"));
    }

    private Question Ask(Dictionary<string, string> values, bool trains)
    {
        var question = _start;
        foreach (var control in Controls.Where(control => values[control.Id] != control.Initial))
        {
            question = (control, values[control.Id]) switch
            {
                ({ Kind: ControlKind.Switch }, _) => question,
                (_, "") => throw new InputException(
                    [new(Severity.Error, ValueOrigin.Default, control.Key, "choose at least one")]),
                ({ Id: ModelControls.SizeId or ModelControls.TypeId }, _) => question,
                (_, ExplorePresets.PaperSetting) =>
                    ExplorePresets.ApplyPaperSetting(question, values, hasTasks: Base.Settings.World.Load.Tasks > 0),
                ({ Kind: ControlKind.Boxes }, var names) => (question.Sets(control.Key)
                    ? SetDesigns(question, names).With(new(Variant.Key, "{}"))
                    : question.With(Flag.Designs, names)) with { Variants = [] },
                ({ Flag: { } flag }, var text) => question.With(flag, text),
                (_, var text) => question.With(new(control.Key, text)),
            };
        }

        question = ApplyPublished(question, values);
        if (trains != Base.Trains)
        {
            question = question.With(new("learning.mode", trains ? "real" : "timing-only"));
        }

        return _model?.Apply(question, values) ?? question;
    }
}
