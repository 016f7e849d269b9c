using System.Collections.Specialized;
using TwoLayerChainSim.Cli.Commands;
using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>A command line, and the scenario that its command reads from it.</summary>
internal sealed record Question(string[] Arguments, ResolvedScenario Scenario)
{
    /// <summary>The command as text for a shell.</summary>
    public string Text => string.Join(' ', Arguments.Prepend("twolayerchain").Select(word =>
        word.All(letter => char.IsAsciiLetterOrDigit(letter) || "-_.,/=%".Contains(letter))
            ? word
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'"));
}

/// <summary>The translation of the page's controls into command lines.</summary>
/// <remarks>The commands' own parser reads these lines, so a displayed command gives the displayed numbers.</remarks>
internal sealed class ExploreForm
{
    /// <summary>The keys that add studies which the page does not show.</summary>
    private static readonly string[] FurtherStudyKeys =
    [
        CityStudy.SitesKey, CompareSettings.StudiesKey, CompareSettings.TradeOffKey, ComparisonTerms.DelayNodesKey,
        "compare.what-if", "compare.paper-episodes", "compare.stated-delays", "compare.edge", "compare.incentives",
        "compare.malicious-validators",
    ];

    /// <summary>The keys that plan must not take from a file: it lays out the shards and computes their risk.</summary>
    private static readonly string[] SurveyedKeys =
        ["gmuc.shard-mec-nodes", "gmuc.strategy", "attacks.malicious-mec-nodes"];

    private readonly Command _root;
    private readonly string? _file;

    /// <summary>
    /// The designs for a file that names none; otherwise null. They make its comparison a plain one, because the
    /// paper's curves need over a thousand runs.
    /// </summary>
    private readonly string? _addedDesigns;

    /// <exception cref="InputException">The scenario file is invalid.</exception>
    public ExploreForm(Command root, string? file)
    {
        (_root, _file) = (root, file);
        Base = Ask("compare", []).Scenario;
        if (Base.Settings.Compare is { IsPlain: false } && Base.HasDefault("compare.delay-schemes")
            && Base.HasDefault("compare.accuracy-schemes"))
        {
            string[] designs = [Base.Settings.Scheme, TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name];
            _addedDesigns = string.Join(',', designs.Distinct());
            Base = Ask("compare", Set(CompareSettings.DesignsKey, $"[{_addedDesigns}]")).Scenario;
        }

        Controls = ExploreControl.Create(Base);
    }

    public ResolvedScenario Base { get; }

    public ExploreControl[] Controls { get; }

    /// <summary>The values with which the page opens. Without a file, they fill all charts within seconds.</summary>
    public string StartValues => _file is null ? "sites=8&devices=5&attackers=20%25" : string.Empty;

    /// <summary>Returns each control's value in a request; null if the request has anything else.</summary>
    public Dictionary<string, string>? ReadValues(NameValueCollection query)
    {
        var values = Controls.ToDictionary(control => control.Id, control => query[control.Id] ?? control.Initial);
        return query.AllKeys.All(name => name is not null && values.ContainsKey(name))
            && Controls.All(control => control.Allows(values[control.Id])) ? values : null;
    }

    /// <exception cref="InputException">The values contradict each other.</exception>
    public Question AskComparison(Dictionary<string, string> values, bool trains)
    {
        var changed = ListChanged(values);
        if (changed.FirstOrDefault(control => values[control.Id] is "") is { } empty)
        {
            throw new InputException([new(Severity.Error, ValueOrigin.Default, empty.Key, "choose at least one")]);
        }

        return Ask("compare",
        [
            .. changed.SelectMany(control => ToOptions(control, values)),
            .. _addedDesigns is null || changed.Any(control => control.Kind == ControlKind.Boxes)
                ? []
                : Set(CompareSettings.DesignsKey, $"[{_addedDesigns}]"),
            .. Reset(FurtherStudyKeys),
            .. Base.Settings.Compare.DelayReplications == 0 ? Reset("compare.delay-replications") : [],
            .. trains == Base.Trains ? [] : Set("learning.mode", trains ? "real" : "timing-only"),
        ]);
    }

    /// <summary>Asks how many shards suit the first design that has any, with all but its own layout.</summary>
    /// <param name="designs">The scenarios of the compared designs.</param>
    /// <exception cref="InputException">The deployment has no plan.</exception>
    public Question AskShards(IEnumerable<ResolvedScenario> designs)
    {
        var compared = designs.FirstOrDefault(one => new PlanDesign(one).HasShards)
            ?? throw new InputException("Only two-layer and FLchain have shards.");
        var (design, world) = (new PlanDesign(compared), compared.Settings.World);
        var compromised = world.Attacks.MaliciousMecNodes;
        string[] options =
        [
            "--sites", $"{world.MecNodes}", "--devices", $"{world.DeviceCount}",
            "--environment", compared.Settings.Environment,
            .. compromised == 0 ? [] : (string[])["--compromised", $"{compromised}"],
            .. design.Scheme == Base.Settings.Scheme ? [] : Set("scheme", design.Scheme),
            .. Reset(SurveyedKeys),
            .. _file is not null && Base.Trains ? Set("learning.mode", "timing-only") : [],
        ];

        // Plan has other assumptions than compare, and knows neither the controls nor the variants.
        var assumed = Ask("plan", options).Scenario;
        var differing = compared.Values.Where(value => !IsLeftToPlan(value) && design.Reads(value.Key.Path)
            && value.Value.Yaml != assumed[value.Key.Path].Value.Yaml);
        return Ask("plan", [.. options, .. differing.SelectMany(value => Set(value.Key.Path, value.Value.Yaml))]);
    }

    private static bool IsLeftToPlan(ResolvedValue value) => value.Key.Path switch
    {
        "name" or "description" or "episodes" or "replications" or "gmuc.shards" or InputFiles.Key => true,
        "gmuc.chains" or "gmuc.shared-sending" or "load.tasks" or "load.task-cells" => true,

        // Plan's own values of these keys serve its method, so only a user's choice replaces them.
        "consensus.patience" or "radio.fading" => value.Origin == ValueOrigin.Default,
        var key => SurveyedKeys.Contains(key) || value.Key.Section is "compare" or "plan",
    };

    private static string[] Set(string key, string value) => ["--set", $"{key}={value}"];

    private string[] ToOptions(ExploreControl control, Dictionary<string, string> values) => control switch
    {
        { Kind: ControlKind.Boxes } when _addedDesigns is not null =>
            [.. Set(control.Key, $"[{values[control.Id]}]"), .. Reset(Variant.Key)],
        { Option: { } option } => [option, values[control.Id]],
        _ => Set(control.Key, values[control.Id]),
    };

    private IEnumerable<string> Reset(params string[] keys) =>
        keys.Where(key => !Base.HasDefault(key)).SelectMany(key => Set(key, ResolvedScenario.Default[key].Value.Yaml));

    /// <summary>A question without a file always names its network, or compare would time a second one.</summary>
    private ExploreControl[] ListChanged(Dictionary<string, string> values) =>
        [.. Controls.Where(one => values[one.Id] != one.Initial || (_file is null && one.Id == "network"))];

    private Question Ask(string command, string[] options)
    {
        string[] arguments = _file is null ? [command, .. options] : [command, _file, .. options];
        var parsed = CommandLine.Parse(_root, arguments);
        var read = command == "plan" ? PlanCommand.Read(_file, parsed) : ScenarioSource.Read(_file, parsed);
        return new Question(arguments, read.Scenario ?? throw new InputException(
            [.. read.Diagnostics.Where(diagnostic => diagnostic.Severity == Severity.Error)]));
    }
}
