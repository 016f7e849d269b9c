using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Warnings;

/// <summary>The warnings about keys that the user set, but that act at no point of a study.</summary>
/// <param name="scenario">The scenario as the user gave it.</param>
/// <param name="points">The scenarios that are simulated.</param>
internal sealed class IgnoredKeys(ResolvedScenario scenario, IReadOnlyList<ResolvedScenario> points)
{
    /// <summary>The training keys that have no effect, because the program controls its own training.</summary>
    private static readonly string[] TrainingKeys =
    [
        "learning.model", "learning.hidden-units", "learning.learning-rate", "learning.batch-size",
        "learning.local-epochs", "learning.proximal",
    ];

    /// <summary>The keys that act through a user's rules in any scheme and without an incentive.</summary>
    private static readonly string[] KeysOfOwnRules =
    [
        "attacks.whitewashing", "attacks.whitewashing-wait", "attacks.strike-reputation", "attacks.knowledge",
        "attacks.update-strength", "stackelberg.rho",
    ];

    /// <summary>The points that run consensus trials, which use two-layer's committees whatever the scheme.</summary>
    public IReadOnlySet<ResolvedScenario> TrialPoints { get; init; } = ImmutableHashSet<ResolvedScenario>.Empty;

    /// <summary>True if the study has the comparison's curves of delay by devices.</summary>
    public bool HasDelayCurves { get; init; }

    /// <summary>True if the points only begin a search for limits, which goes on to further attacks.</summary>
    public bool SearchesAttacks { get; init; }

    private bool NamesBuiltInAttack =>
        scenario.IsSet(AttackSuite.UpdateKey) && scenario[AttackSuite.UpdateKey].Value.Text != "program";

    /// <summary>The points that have each value that the user set. A command's own changes do not count.</summary>
    /// <remarks>A variant that repeats the user's value has that value too.</remarks>
    private ILookup<(string Key, ValueOrigin Origin), ResolvedScenario> Uses => field ??= (
        from point in points
        from own in point.Values
        let given = scenario[own.Key.Path]
        let value = own.Origin != given.Origin && given.IsSet
            && own.Value.Yaml == given.Value.Yaml
            ? given
            : own
        where value is { IsSet: true, Key.IsShorthand: false } && (value.Stated is not null || IsOfVariant(value))
            && FindFlag(value) is not { HasOwnWarning: true }
            && !(point.Settings.HasOwnCode && KeysOfOwnRules.Contains(value.Key.Path))
            && (value.Origin == given.Origin || point.IsVaried(value.Key.Path) || IsInVariant(value.Origin))
        select (Value: (value.Key.Path, value.Origin), Point: point)).ToLookup(use => use.Value, use => use.Point);

    /// <summary>Warns of each key that none of its schemes reads, or whose value the study cannot use.</summary>
    public IEnumerable<ScenarioDiagnostic> ListUnread() =>
        ListForeign().Concat(ListUnusable()).Concat(ListUnusableInVariants()).Concat(ListReplacedByAxis())
            .Concat(ListReplacedBySearch()).Concat(ListKeysOfTrials()).Concat(ListRefusedTraining())
            .Where(warning => !IsBuiltIn(warning.Origin))
            .Concat(IgnoredFlags.List(scenario, [.. points.Except(TrialPoints)]));

    /// <summary>Warns of each value of the command line that an axis replaces at every point.</summary>
    /// <remarks>A value that a flag derives, such as the devices per site, is derived again at each point.</remarks>
    private IEnumerable<ScenarioDiagnostic> ListReplacedByAxis() =>
        from given in scenario.Values
        let key = given.Key.Path
        where given.Origin.Source == "--set" || FindFlag(given) is { IsLiteral: true }
        where points.Count > 0 && points.All(
            point => point[key].Origin.Source == "--axis" && point[key].Value.Yaml != given.Value.Yaml)
        select CreateWarning(scenario, key, "has no effect, because --axis gives it other values");

    /// <summary>Returns whether a command with one design has laid a variant's value over the scenario.</summary>
    private bool IsOfVariant(ResolvedValue value) => value.Overlay == Overlay.Implied
        && scenario.Settings.Compare.Variants is [.., var last] && last.Sets(value.Key.Path);

    private IEnumerable<ScenarioDiagnostic> ListRefusedTraining()
    {
        const string Problem = "real has no effect, because this command cannot train with your own code, with a set "
            + "rate of detection, or with data or sizes that run refuses";
        return points.Count > 0 && points.All(TrainingNeed.IsStillAsked)
            ? [new(Severity.Warning, new ValueOrigin(scenario.Name), TrainingNeed.ModeKey, Problem)]
            : [];
    }

    /// <summary>Warns of each attack that the user named for a search that tries all of its own.</summary>
    private IEnumerable<ScenarioDiagnostic> ListReplacedBySearch() =>
        from key in AttackSuite.NamingKeys.Add(AttackSuite.StrengthKey)
        where SearchesAttacks && scenario[key].IsSet
        where key != AttackSuite.StrengthKey || (!scenario.HasDefault(key) && NamesBuiltInAttack)
        where scenario[key].Stated is not null || scenario.IsSet(Shorthands.Attack)
        select CreateWarning(
            scenario, key, "has no effect on the limits, because stress tries its own attacks; for one, use compare");

    private IEnumerable<ScenarioDiagnostic> ListKeysOfTrials()
    {
        const string Problem = "has no effect on the search for limits; for the consensus trials, add "
            + $"--set \"{CompareSettings.DesignsKey}=[]\"";
        return StressSettings.KeysOfTrials.Where(key => SearchesAttacks && scenario[key].IsSet)
            .Select(key => CreateWarning(scenario, key, Problem));
    }

    /// <summary>Returns whether the later runs of a search meet a key's condition, or replace the key.</summary>
    private bool IsLeftToSearch(string key)
    {
        var tunesUpdateAttack = GetCondition(key).Text.Contains(AttackSuite.UpdateKey, StringComparison.Ordinal);
        return SearchesAttacks && (AttackSuite.NamingKeys.Contains(key) || (tunesUpdateAttack && scenario.Trains));
    }

    /// <summary>Warns of each key of other schemes, and names the key that would act.</summary>
    private IEnumerable<ScenarioDiagnostic> ListForeign() =>
        from use in Uses
        let key = use.Key.Key
        where !use.Any(point => Reads(point, key)) && !Flag.Tasks.IsSourceOf(use.Key.Origin)

        where !use.Any(point => RepeatsReadProtocol(point, key))
        let schemes = use.Select(point => SchemeCatalog.Find(point.Settings.Scheme)).Distinct().ToArray()
        let problem = (use.Key.Origin == scenario[key].Origin ? DescribeOverride(key) : null)
            ?? $"has no effect on {string.Join(", ", schemes.Select(scheme => scheme.Name))}; {Advise(key, schemes)}"
        select new ScenarioDiagnostic(Severity.Warning, use.Key.Origin, key, problem);

    /// <summary>Returns whether a key repeats the protocol in use, as in a file from <c>new --consensus</c>.</summary>
    private bool RepeatsReadProtocol(ResolvedScenario point, string key) => Flag.Consensus.Keys.Contains(key)
        && Flag.Consensus.Keys.Any(other => Reads(point, other))
        && Flag.Consensus.Keys.All(other => point[other].Value.Text == point[key].Value.Text);

    /// <summary>Names the design that reads a key but sets it itself; null if there is none.</summary>
    private string? DescribeOverride(string key)
    {
        if (points.FirstOrDefault(point => Reads(point, key)) is not { } reader)
        {
            return null;
        }

        var (design, value) = (DesignNames.Identify(reader), reader[key].Value.Text);
        return reader.FindVariantOf(key) is { } variant
            ? $"has no effect, because the variant '{variant}' sets {value}; change it there"
            : $"has no effect, because the design {design} sets {value}; "
                + $"change it in a variant: --variant \"Mine: scheme={design}, {key}=...\"";
    }

    /// <summary>Warns of each key that a scheme reads, but whose condition (<c>When</c>) holds nowhere.</summary>
    public IEnumerable<ScenarioDiagnostic> ListInactive() =>
        from use in Uses
        let condition = GetCondition(use.Key.Key)
        let readers = use.Where(point => Reads(point, use.Key.Key))

        // Keys of the section compare shape the study, so their conditions are about the scenario as it was given.
        where !(use.Key.Key.StartsWith("compare.", StringComparison.Ordinal) && condition.HoldsIn(scenario))
        where !IsBuiltIn(use.Key.Origin) && !IsLeftToSearch(use.Key.Key)
        where use.Any(point => !point.HasDefault(use.Key.Key))
        where readers.Any() && !readers.Any(point => condition.Clauses.All(clause => Holds(clause, point)))

        // If each clause holds somewhere, but never all at once, the first is named.
        let unmet = condition.Clauses.Where(clause => !readers.Any(point => Holds(clause, point)))
            .DefaultIfEmpty(condition.Clauses[0])
        let problem = $"has no effect here, only where {KeyCondition.Describe([.. unmet])}"
        select new ScenarioDiagnostic(Severity.Warning, use.Key.Origin, use.Key.Key, problem);

    /// <summary>Returns a warning for each training key that a user set although a program does the training.</summary>
    /// <remarks>Reading a scenario gives none of them: only a started program tells whether it trains.</remarks>
    public static IEnumerable<ScenarioDiagnostic> ListLeftToProgram(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        if (learning.Program.IsNone || learning.ProgramFacts is { HasOnlyRules: true })
        {
            return [];
        }

        var problem = learning.ProgramFacts is null
            ? "has no effect unless learning.program has only rules"
            : "has no effect here: learning.program controls its own training";
        return TrainingKeys.Where(key => scenario[key].IsSet)
            .Select(key => CreateWarning(scenario, key, problem));
    }

    private IEnumerable<ScenarioDiagnostic> ListUnusable()
    {
        var (settings, compare) = (scenario.Settings, scenario.Settings.Compare);
        var isIidReplaced = settings.World.Learning.Partition == PartitionKind.Iid
            && compare.Partition != PartitionKind.Iid
            && points.Any(point => point.Settings.World.Learning.Partition == compare.Partition);
        var paysCrowdsensing = points.Any(point =>
            point.Settings.Scheme == CrowdsensingFl.Entry.Name && point.Settings.Incentive != NoIncentive.Entry.Name);
        var keepsOneQueue = points.Any(point => Reads(point, "gmuc.chains") && point.Settings
            is { HasAreaShards: false, World: { Load.Tasks: > 0, Shards: > 1, Gmuc.Chains: ChainMembers.Area } });
        var planned = settings.Plan.Devices;
        var lacksNodes = HasDelayCurves && compare.DelayMecNodes > 0 && !compare.CanAddMecNodes(settings.World);
        (string Key, bool IsUnusable, string Problem)[] rules =
        [
            (CompareSettings.OverridesKey, !compare.Overrides.All(ScenarioKeys.IsKey),
                $"lists an unknown key, which has no effect; write whole keys, such as {Flag.Voters.Key}"),
            (DataFiles.SamplesKey, settings.World.Learning.Table?.DeviceCount > 0,
                "has no effect: each device has its own rows of the table"),
            (Flag.Traces.Key, settings.World.DeviceTraces is { HasRates: true } && !settings.World.IsWired
                    && points.All(point => point.Settings.World.MeasuredRates is null),
                "its rates have no effect, because delays is stated; set delays=all"),
            (Flag.Backhaul.Key, scenario.IsSet(Flag.Backhaul.Key) && points.All(HasOnlyRatedLinks),
                "has no effect, because the network file gives every link its own rate; backbone.link-changes changes "
                    + "single links"),
            ("learning.validation-source", points.All(LacksCleanSamples) && points.Any(point => point.Trains),
                "has no effect, because no update check or rule reads clean samples; set aggregation.check=reference"),
            (Flag.Sites.PlanKey!, IsOverruled(Flag.Sites, world => world.MecNodes != settings.Plan.Sites),
                $"has no effect, because {Flag.Sites.Key} has another number; delete one of them"),
            (Flag.Devices.PlanKey!,
                IsOverruled(Flag.Devices, world => world.DevicesPerMec != SizeValues.CountPerCell(world, planned)),
                $"has no effect, because {Flag.Devices.Key} gives another total; delete one of them"),
            ("consensus.leader", points.All(HasOneValidator), "has no effect, because the only validator always leads"),
            ("incentive", paysCrowdsensing,
                "has no effect on crowdsensing, where devices do not learn and are paid for data"),
            (Flag.Budget.Key, paysCrowdsensing, "has no effect on crowdsensing, which has its own payments"),
            ("gmuc.shards", keepsOneQueue, "has no effect on asynchronous FLchain, whose task has a single queue"),
            ("learning.partition", isIidReplaced,
                "compare.partition replaces iid in this comparison; set compare.partition=iid to keep it"),
            (CompareSettings.DelayNodesKey, lacksNodes,
                "has no effect with load.tasks, or below the MEC nodes of the shards; the curves of delay have "
                    + $"{settings.World.MecNodes} nodes"),
        ];
        return rules.Where(rule => rule.IsUnusable && scenario[rule.Key].IsSet)
            .Select(rule => CreateWarning(scenario, rule.Key, rule.Problem));
    }

    /// <summary>Applies the same rules to each key of a variant, at the points of that variant.</summary>
    private IEnumerable<ScenarioDiagnostic> ListUnusableInVariants() =>
        from use in Uses
        where IsInVariant(use.Key.Origin) && use.Key.Origin != scenario[use.Key.Key].Origin
        from warning in new IgnoredKeys(use.First(), [.. use]).ListUnusable()
        where warning.Key == use.Key.Key
        select warning;

    private static bool IsInVariant(ValueOrigin origin) => origin.VariantName is not null
        || Flag.All.Any(flag => flag.IsSourceOf(origin) && origin.Source != flag.Option);

    private bool IsOverruled(Flag flag, Func<WorldOptions, bool> differs) =>
        scenario[flag.Key].Stated is not null && points.Count > 0 && points.All(point => differs(point.Settings.World));

    private static Flag? FindFlag(ResolvedValue value) =>
        Flag.All.FirstOrDefault(flag => flag.IsSourceOf(value.Origin));

    private static KeyCondition GetCondition(string key)
    {
        var own = ScenarioKeys.Get(key).When;
        var isAboutItems = ScenarioKeys.Get(key).Section == "contract"
            && key is not ("contract.reputation-min" or "contract.block-reward" or "contract.relay-reward");
        var further = isAboutItems ? "incentive!=joint" : ScenarioKeys.Get(key).AlsoNeeds;
        return further is "" ? own : new KeyCondition(own.Text is "" ? further : $"{own.Text} and {further}");
    }

    private bool HasOneValidator(ResolvedScenario point) => point.Settings.World.MecNodes == 1
        || (Reads(point, Flag.Validators.Key) && point[Flag.Validators.Key].Value.Number == 1);

    private static bool HasOnlyRatedLinks(ResolvedScenario point) => BackboneFile.CountUnratedLinks(point) == 0;

    /// <remarks>The rules of a user's program are not known yet.</remarks>
    private static bool LacksCleanSamples(ResolvedScenario point) =>
        point.Settings is { UsesValidationSets: false, IsBuiltIn: true };

    /// <summary>Returns whether a value is a former default or of a built-in scenario, and not the user's.</summary>
    private static bool IsBuiltIn(ValueOrigin origin) => origin == FormerDefaults.Origin
        || (!File.Exists(origin.Source) && ShippedScenario.All.Any(one => one.Name == origin.Source));

    private static ScenarioDiagnostic CreateWarning(ResolvedScenario scenario, string key, string problem) =>
        new(Severity.Warning, scenario[key].Origin, key, problem);

    private static string Advise(string key, SchemeEntry[] schemes)
    {
        var acting = schemes.Select(scheme => Counterparts.FindSimilar(key, scheme)).OfType<string>().Distinct();
        var readers = SchemeCatalog.Entries.Where(scheme => !scheme.Keys.IsDefault && scheme.Reads(key));
        return acting.Any()
            ? $"set {string.Join(" and ", acting)} instead"
            : $"it acts in {string.Join(", ", readers.Select(scheme => scheme.Name))}";
    }

    /// <summary>Tests a clause without its alternatives about other schemes, which may hold by default.</summary>
    private bool Holds(KeyClause clause, ResolvedScenario point) =>
        clause.Terms.Any(term => term.HoldsIn(point) && (clause.Terms.Length == 1 || Reads(point, term.Key)));

    private bool Reads(ResolvedScenario point, string key) =>
        SchemeCatalog.Find(point.Settings.Scheme).Reads(key)
        || (TrialPoints.Contains(point) && TwoLayerScheme.Entry.Reads(key))
        || (key == DefenceValues.TwoLayerCheckKey && point.Settings.Compare.Defence == CompareDefence.Same
            && point[DefenceValues.CommonCheckKey].Stated is null);
}
