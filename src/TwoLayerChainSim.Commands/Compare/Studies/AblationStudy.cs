using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>One key or flag of a variant, other than its scheme.</summary>
/// <param name="Without">The variant without it; null if the variant's other keys need it.</param>
internal sealed record AblatedKey(string Name, Variant? Without);

/// <summary>A rival of an ablated variant.</summary>
/// <param name="Given">The names of the variant's keys that change the rival.</param>
/// <param name="Equipped">The rival with those keys; the plain one if there are none.</param>
internal sealed record AblationRival(Variant Plain, string[] Given, Variant Equipped);

/// <summary>The runs of <c>compare --ablation</c>: further variants in the deployment of the usual verdict.</summary>
internal sealed class AblationStudy
{
    /// <summary>The keys that ask for other studies of a comparison.</summary>
    private static readonly string[] ReplacedKeys =
    [
        CompareSettings.StudiesKey, CompareSettings.TradeOffKey, CityStudy.SitesKey, CompareSettings.SizesKey,
        CompareSettings.SharesKey, PublicNetwork.WhatIfKey, "compare.paper-episodes", "compare.stated-delays",
        "compare.malicious-validators", "privacy.probe",
    ];

    private readonly ResolvedScenario _deployment;
    private readonly List<Variant> _variants;

    /// <exception cref="InputException">There is nothing to take apart, or more than one deployment.</exception>
    public AblationStudy(ResolvedScenario scenario)
    {
        _deployment = RequireOneDeployment(scenario);
        var given = scenario.Settings.Compare.Variants;
        _variants = [.. given];
        Subject = given.Where(variant => ListKeys(variant).Length > 0).OrderBy(variant => variant.IsOwn).LastOrDefault()
            ?? throw Reject(scenario, "no variant has a key besides its scheme, so there is nothing to take apart; add "
                + "one, as in --designs flchain --variant \"Mine: scheme=two-layer, compression.bits=8, voters=3\"");

        var names = ListKeys(Subject);
        Base = AddBase(names);
        if (Base == Subject)
        {
            throw Reject(scenario, $"'{Subject.Name}' only repeats values that the scenario has, so there is nothing "
                + $"to take apart; give {Phrases.Join(names, "or")} another value in the variant");
        }

        Keys = [.. names.Select(name => new AblatedKey(name, AddWithout(name)))];
        Rivals = [.. given.Where(variant => variant != Subject && variant != Base).Select(Equip)];
        if (_variants.Count > Variant.MaxCount)
        {
            throw Reject(scenario, $"it gives {_variants.Count} designs, and the limit is {Variant.MaxCount}; name "
                + "fewer rivals with --designs, or move some keys out of the variant");
        }

        // A file records the variants as they were given, from which a rerun derives the others again.
        var listed = scenario[Variant.Key] with { Value = Variant.ToValue(Designs), Overlay = Overlay.Implied };
        Scenario = ScenarioChanges.RequireValid(_deployment.WithChanges([listed], []));
        var grid = new ComparisonTranslator(ComparisonTerms.DeriveKeys(Scenario)).CreateDeploymentStudy();
        Study = Scenario.Trains
            ? new(StudyKind.Accuracy, Metrics.Accuracy, grid)
            : new(StudyKind.Deployment, Metrics.Delay, grid);
    }

    /// <summary>The scenario with all variants.</summary>
    public ResolvedScenario Scenario { get; }

    public NamedStudy Study { get; }

    /// <summary>The variant that is taken apart: the last that has keys, and the user's if there is one.</summary>
    public Variant Subject { get; }

    /// <summary>The subject without any of its keys, from which its gain is measured.</summary>
    public Variant Base { get; }

    /// <summary>True if the subject's isolated shards train more models than its base.</summary>
    public bool SeparatesModels => _deployment.WithVariant(Subject).Settings.World
        is { Load.Tasks: 0, Gmuc.Strategy: ShardStrategy.Isolation, Shards: var shards }
        && shards > _deployment.WithVariant(Base).Settings.World.Shards;

    public bool HasUndividedSubject => _deployment.WithVariant(Subject).Settings.World.HasUndividedChain;

    public AblatedKey[] Keys { get; }

    /// <summary>All rivals get the keys, because only the runs show which is the best with them.</summary>
    public AblationRival[] Rivals { get; }

    /// <summary>The subject, its reduced forms and its base, and then each rival without and with the keys.</summary>
    public Variant[] Designs =>
    [
        .. Keys.Select(key => key.Without).OfType<Variant>().Prepend(Subject).Append(Base)
            .Concat(Rivals.SelectMany(rival => new[] { rival.Plain, rival.Equipped })).DistinctBy(design => design.Id),
    ];

    public static InputException Reject(ResolvedScenario scenario, string problem) =>
        new([CreateDiagnostic(scenario, Severity.Error, problem)]);

    /// <summary>Warns of the keys that ask for more than the ablation.</summary>
    public static ScenarioDiagnostic[] ListWarnings(ResolvedScenario scenario)
    {
        var keys = string.Join(", ", ReplacedKeys.Where(key => scenario.IsSet(key) && !scenario.HasDefault(key)));
        var problem = $"the answer leaves out {keys}; for those, compare without the ablation";
        return keys.Length == 0 ? [] : [CreateDiagnostic(scenario, Severity.Warning, problem)];
    }

    private static ScenarioDiagnostic CreateDiagnostic(ResolvedScenario scenario, Severity severity, string problem)
    {
        var origin = scenario[CompareSettings.AblationKey].Origin;
        return new(severity, origin, origin.Line > 0 ? CompareSettings.AblationKey : "", problem);
    }

    private static ResolvedScenario RequireOneDeployment(ResolvedScenario scenario)
    {
        // A single load comes as a list, because a comparison adds the load of 0.
        var listed = scenario[CompareSettings.AxesKey];
        var axes = (listed.Stated?.Items ?? []).Select(text => Axis.Parse(text, listed.Origin)).ToArray();
        if (axes is [{ Values: ["0", var load] } axis] && axis.Key == Flag.Transactions.Name)
        {
            var hasLoad = scenario.Settings.World.Transactions.Total > 0;
            return hasLoad
                ? scenario
                : ScenarioChanges.RequireValid(FlagAxes.Resolve(scenario, variant: null, [axis.Set(axis.Key, load)]));
        }

        var list = scenario.Settings.Compare.Incentives.Length > 1 ? "incentive" : axes.FirstOrDefault()?.Key;
        return list is null
            ? scenario
            : throw Reject(scenario, $"it takes a variant apart in one deployment; give {list} one value");
    }

    private static string[] ListKeys(Variant variant) =>
    [
        .. variant.Changes.Select(change => change.Key.Path).Where(key => key != DesignNames.Key),
        .. variant.Flags.Select(flag => flag.Key),
    ];

    /// <summary>Removes the keys and flags that set any of the same keys as the named ones.</summary>
    private static Variant Remove(Variant variant, params string[] names)
    {
        var keys = names.SelectMany(Flag.GetKeys).ToHashSet();
        return variant with
        {
            Changes = variant.Changes.RemoveAll(change => keys.Contains(change.Key.Path)),
            Flags = variant.Flags.RemoveAll(flag => keys.Overlaps(Flag.GetKeys(flag.Key))),
        };
    }

    /// <summary>Returns the scenario of a variant; null if it is invalid.</summary>
    private ResolvedScenario? Resolve(Variant variant) => FlagAxes.Resolve(_deployment, variant, values: []).Scenario;

    /// <summary>Adds a variant under a new name, unless the study has one with the same values.</summary>
    private Variant Add(Variant variant, string name, Variant? parent)
    {
        var hash = _deployment.WithVariant(variant).ConfigHash;
        if (_variants.Find(other => _deployment.WithVariant(other).ConfigHash == hash) is { } same)
        {
            return same;
        }

        _variants.Add(variant with
        {
            Id = Variant.CreateId(parent is null ? Variant.FindDesign(name)! : name, _variants),
            Name = name,
            QuotedName = ScenarioWriter.Quote(name),
            Parent = parent?.Name,
        });
        return _variants[^1];
    }

    private Variant AddBase(string[] names)
    {
        var plain = Remove(Subject, names);
        if (Resolve(plain)?.ConfigHash == _deployment.WithVariant(Subject).ConfigHash)
        {
            return Subject;
        }

        var design = plain.Changes.FirstOrDefault()?.Value.Text ?? DesignNames.Identify(_deployment);
        var label = Legend.OfSchemes.Label(design);
        return _variants.Exists(other => other.Name == label)
            ? Add(plain, $"{Subject.Name} without its keys", Subject)
            : Add(plain, label, parent: null);
    }

    private Variant? AddWithout(string name)
    {
        var reduced = Remove(Subject, name);
        return Resolve(reduced) is null ? null : Add(reduced, $"{Subject.Name} without {name}", Subject);
    }

    private AblationRival Equip(Variant rival)
    {
        // One key may act, or be valid, only beside another, so all that the rival's scheme reads are tried together.
        var plain = _deployment.WithVariant(rival);
        var scheme = SchemeCatalog.Find(plain.Settings.Scheme);
        var settings = _deployment.WithVariant(Subject).Settings;
        var subject = Counterparts.Translate(Subject, settings, scheme);
        Variant GiveKeys(string[] names) => names.Contains(Flag.Shards.Key)
            ? Counterparts.ConfineChannels(Give(rival, subject, names), settings, scheme)
            : Give(rival, subject, names);

        // Only some designs divide one task by area, but any design can give each shard a task of its own.
        bool Reads(string key) =>
            key == Flag.Shards.Key && settings.World.Load.Tasks > 0 ? plain.Settings.HasAreaShards : scheme.Reads(key);
        bool IsValid(string[] names) => Resolve(GiveKeys(names)) is not null;
        string[] read = [.. ListKeys(subject).Where(name => Flag.GetKeys(name).Any(Reads))];
        if (!IsValid(read))
        {
            read = read.Aggregate(
                Array.Empty<string>(), (valid, name) => IsValid([.. valid, name]) ? [.. valid, name] : valid);
        }

        var all = _deployment.WithVariant(GiveKeys(read));
        var isConfined = plain.Settings.World.HasUndividedChain && !all.Settings.World.HasUndividedChain;
        bool Changes(string key) =>
            (all.Uses(key) && all[key].Value.Yaml != plain[key].Value.Yaml) || (key == Flag.Shards.Key && isConfined);
        string[] given = [.. read.Where(name => Flag.GetKeys(name).Any(Changes) || !IsValid([.. read.Except([name])]))];
        var keys = given.Length switch
        {
            1 => given[0],
            var count when count < Keys.Length => $"{count} of the keys",
            2 => "both keys",
            _ => "all keys",
        };
        return given.Length == 0
            ? new(rival, given, rival)
            : new(rival, given, Add(GiveKeys(given), $"{rival.Name} with {keys}", rival));
    }

    /// <summary>Gives a rival some of the subject's keys, in place of its own values for them.</summary>
    private static Variant Give(Variant rival, Variant subject, string[] names)
    {
        var kept = Remove(rival, names);
        return kept with
        {
            Changes = [.. kept.Changes, .. subject.Changes.Where(change => names.Contains(change.Key.Path))],
            Flags = [.. kept.Flags, .. subject.Flags.Where(flag => names.Contains(flag.Key))],
        };
    }
}
