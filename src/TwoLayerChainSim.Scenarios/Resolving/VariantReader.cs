using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The reader of variants, from a scenario or from <c>--variant</c>.</summary>
/// <param name="key">The key whose value is read, such as <c>compare.variants</c>.</param>
internal sealed partial class VariantReader(DiagnosticList diagnostics, ValueParser parser, ScenarioKey key)
{
    public const string Option = "--variant";

    private readonly List<Variant> _variants = [];

    /// <summary>The keys that keep the scenario's value in a built-in design.</summary>
    private ImmutableArray<string> Overrides { get; init; } = [];

    private bool NamesDesigns => key.Path is Variant.Key or CompareSettings.TradeOffKey;

    /// <summary>Returns the variants of the command line, as the value that replaces those of a scenario.</summary>
    /// <remarks>
    /// A scenario that runs the attack suite, a fixed set of attacks, keeps its variants. The variants of the command
    /// line are added after them, unless <c>stress.schemes</c> is empty. One with the same id replaces the scenario's.
    /// </remarks>
    /// <param name="texts">Each <c>NAME: key=value, ...</c>, a scheme, or an existing or a built-in variant.</param>
    public static ResolvedValue ReadTyped(ScenarioLayers layers, IEnumerable<string> texts)
    {
        var (scenario, diagnostics) = (layers.Draft, layers.Diagnostics);
        var origin = new ValueOrigin(Option);
        var existing = scenario[Variant.Key];
        var parser = new ValueParser(diagnostics) { TimeUnitSeconds = scenario["time-unit"].Value.Number };
        var reader = new VariantReader(diagnostics, parser, existing.Key)
        {
            Overrides = scenario.Settings.Compare.Overrides,
        };
        if (scenario.Settings.Stress is { Suite: not SuiteVersion.None, Schemes.IsEmpty: false })
        {
            // Put the names of the scenario's variants first, so that the loop below adds them again. Drop the texts
            // that name one of them, which would be duplicates.
            var redefined = texts.Select(text => NameAndChanges().Match(text)).Where(match => match.Success)
                .Select(match => Variant.CreateId(match.Groups["name"].Value, earlier: []))
                .ToHashSet();
            var kept = existing.Value.Variants.RemoveAll(variant => redefined.Contains(variant.Id));
            texts = [.. kept.Select(variant => variant.Name), .. texts.Where(text => Find(kept, text) is null)];
        }

        foreach (var text in texts)
        {
            var known = Find(existing.Value.Variants, text) ?? reader.FindBuiltIn(text);
            var scheme = SchemeCatalog.Entries.FirstOrDefault(entry => entry.Name == DesignNames.FindId(text));
            var definition = scheme is null ? text : $"{scheme.Style.Label}: scheme={scheme.Name}";
            if (known is not null)
            {
                reader.Add(new(known.Name, IsPlain: false, origin), known.Changes, known.Flags);
            }
            else if (NameAndChanges().Match(definition) is { Success: true, Groups: var parts })
            {
                reader.AddTyped(new(parts["name"].Value.Trim(), IsPlain: false, origin), parts["changes"].Value);
            }
            else if (RemovedWords.Find(DesignNames.Key, text) is { } removed)
            {
                diagnostics.Error(origin, key: "", removed.Problem);
            }
            else
            {
                var ofScenario = existing.Value.Variants.Select(variant => new Term(TermKind.Design, variant.Name));
                diagnostics.Error(
                    origin, key: "", $"found '{TextNode.Printable(text)}'",
                    allowed: "\"NAME: key=value, key=value\", \"NAME:\" for no change, a scheme, or a name from "
                        + Variant.Key,
                    WordLookup.FindName(text, ofScenario.Concat(Term.ListDesigns())));
            }
        }

        return ResolvedValue.State(existing.Key, Variant.ToValue(reader._variants), origin);
    }

    /// <summary>Reads a mapping from variant names to key changes; returns null after an error was reported.</summary>
    /// <param name="folder">The folder to which paths in the changes are relative; null for the current one.</param>
    public ScenarioValue? Read(ScenarioNode node, string? folder)
    {
        // From the command line, the mapping arrives as a text "{...}", which still has to be parsed as YAML.
        var mapping = node is TextNode { Value: ['{', ..] yaml }
            ? YamlTree.Parse(yaml, node.Origin.Source, isFile: false, diagnostics, key.Path)
            : node;
        if (mapping is not (SectionNode or TextNode { IsEmpty: true }))
        {
            diagnostics.Error(node.Origin, key.Path, $"found {node.Quoted}", key.Allowed);
            return null;
        }

        // One entry more than the maximum is read, so that the excess is reported once.
        var entries = (mapping as SectionNode)?.Entries ?? [];
        foreach (var (name, changes) in entries.Take(Variant.MaxCount + 1))
        {
            var binder = CreateBinder();
            List<ScenarioOverride> flags = [];
            if (changes is SectionNode section)
            {
                section = key.Path == CompareSettings.StudiesKey ? RenameStudyFields(section) : section;
                binder.BindDocument(ExtractFlags(section, flags), folder ?? ".");
            }
            else if (changes is not TextNode { IsEmpty: true })
            {
                diagnostics.Error(
                    changes.Origin, key.Path, $"found {changes.Quoted}", "keys such as {scheme: flchain}");
            }

            Add(name, ParseChanges(binder), [.. flags]);
        }

        return Variant.ToValue(_variants);
    }

    /// <summary>Gives the fields of a study the names of the keys that hold the same kind of value.</summary>
    private static SectionNode RenameStudyFields(SectionNode study) => study with
    {
        Entries =
        [
            .. study.Entries.Select(entry => (entry.Key.Value, entry.Value) switch
            {
                ("designs", var list) => (entry.Key with { Value = CompareSettings.DesignsKey }, list),
                ("axis", var one) => (entry.Key with { Value = "sweep.axes" }, new ListNode([one], one.Origin)),
                ("metric", var one) => (entry.Key with { Value = "sweep.metrics" }, new ListNode([one], one.Origin)),
                _ => entry,
            }),
        ],
    };

    private static Variant? Find(ImmutableArray<Variant> variants, string nameOrId) =>
        variants.FirstOrDefault(variant => variant.Name == nameOrId || variant.Id == nameOrId);

    private Variant? FindBuiltIn(string nameOrId) => Find(BuiltInVariants.All, nameOrId) is { } design
        ? design with { Changes = design.Changes.RemoveAll(change => Overrides.Contains(change.Key.Path)) }
        : null;

    /// <summary>Moves the entries that need a translation to a list, and gives other flags their keys.</summary>
    private static SectionNode ExtractFlags(SectionNode section, List<ScenarioOverride> flags)
    {
        var kept = section.Entries.Clear();
        foreach (var (name, value) in section.Entries)
        {
            // The names "devices" and "network" are also sections, whose value is no text.
            if (value is not TextNode { IsEmpty: false } text)
            {
                kept = kept.Add((name, value));
            }
            else if (Flag.FindTranslated(name.Value) is null)
            {
                kept = kept.Add((name with { Value = Flag.Rename(name.Value) }, value));
            }
            else
            {
                flags.Add(new(name.Value, text.Value, $"{text.Origin}"));
            }
        }

        return section with { Entries = kept };
    }

    /// <param name="changes">The text <c>key=value, ...</c>, in which a flag's name may stand for a key.</param>
    private void AddTyped(TextNode name, string changes)
    {
        var pairs = ChangeSeparator().Split(changes.TrimEnd(',', ' '))
            .Where(pair => pair.Length > 0)
            .Select(pair => pair.Split('=', 2, StringSplitOptions.TrimEntries));
        var isFlag = pairs.Select(pair => new ScenarioOverride(Flag.Rename(pair[0]), pair[1], Option))
            .ToLookup(change => Flag.FindTranslated(change.Key) is not null);
        var binder = CreateBinder();
        binder.BindOverrides(isFlag[false]);
        Add(name, ParseChanges(binder), [.. isFlag[true]]);
    }

    private KeyBinder CreateBinder() => new(ScenarioKeys.Table, diagnostics)
    {
        OtherNames = Flag.All.Select(flag => flag.Name),
        OuterOverrides = Overrides,
    };

    private void CheckFlags(Variant variant)
    {
        foreach (var (name, _, source) in variant.Flags)
        {
            var changed = Flag.GetKey(name);
            if (IsStudyWide(ScenarioKeys.Get(changed)))
            {
                diagnostics.Error(new(source), name, $"applies to the whole study; write --{name}");
            }
            else if (variant.Keys.Count(one => one.Key == changed) > 1)
            {
                diagnostics.Error(new(source), name, $"'{variant.Name}' sets {changed} twice; keep one");
            }
        }
    }

    private void Add(TextNode name, ImmutableArray<ResolvedValue> changes, ImmutableArray<ScenarioOverride> flags)
    {
        // The problem completes the message "the name '<name>' ...".
        var problem = name.Value switch
        {
            var label when label.Trim().Length == 0 || label.Length > Variant.MaxNameLength =>
                $"must have 1 to {Variant.MaxNameLength} characters",
            var label when _variants.Exists(other => other.Name == label) => "is used twice; rename one",
            _ when _variants.Count == Variant.MaxCount =>
                $"is one too many: a figure tells {Variant.MaxCount} variants apart; use sweep",
            _ => null,
        };
        if (problem is not null)
        {
            diagnostics.Error(name.Origin, key.Path, $"the name {name.Quoted} {problem}");
            return;
        }

        // Validate the name like any free text.
        if (parser.Parse(key with { Kind = KeyKind.Text }, name, folder: null) is { } text)
        {
            var id = Variant.CreateId(FindUnchangedScheme(text.Text, changes) ?? text.Text, _variants);
            var owner = key.Path == Variant.Key ? text.Text : null;
            changes = [.. changes.Select(one => one with { Origin = one.Origin with { VariantName = owner } })];
            var variant = new Variant(id, text.Text, changes) { Flags = flags, QuotedName = text.Yaml };
            CheckFlags(variant);
            _variants.Add(variant);
        }
    }

    /// <summary>Returns the id of a scheme that is listed under its own label, and so keeps that id.</summary>
    private static string? FindUnchangedScheme(string name, ImmutableArray<ResolvedValue> changes) =>
        changes is [{ Key.Path: DesignNames.Key, Value.Text: var scheme }]
        && SchemeCatalog.Find(scheme).Style.Label == name
            ? scheme
            : null;

    private ImmutableArray<ResolvedValue> ParseChanges(KeyBinder binder)
    {
        var changes = new List<ResolvedValue>();

        foreach (var (changed, written) in ScenarioKeys.All.Zip(binder.Written).Where(pair => pair.Second is not null))
        {
            if (IsStudyWide(changed))
            {
                diagnostics.Error(
                    written!.Origin, changed.Path, $"applies to the whole study; set it outside {key.Path}");
            }
            else if (parser.Parse(changed, written!.Node, written.Folder) is { } value)
            {
                changes.Add(ResolvedValue.State(changed, value, written.Origin));
            }
        }

        return [.. changes];
    }

    /// <summary>Returns whether a key applies to the whole study, so that a variant must not change it.</summary>
    /// <remarks>
    /// All entries of <c>compare.variants</c> (<see cref="Variant.Key"/>) must have the same episodes, replications,
    /// learning mode and defence. An entry of <c>compare.what-if</c> repeats the whole comparison, so it may change
    /// these keys, but not the scheme.
    /// </remarks>
    private bool IsStudyWide(ScenarioKey changed) => changed.Path switch
    {
        "seed" or "name" or "description" or InputFiles.Key => true,
        "replications" => key.Path == Variant.Key,
        "episodes" or "learning.mode" or "compare.defence" => NamesDesigns,
        "scheme" => !NamesDesigns,
        CompareSettings.DesignsKey or "sweep.axes" or "sweep.metrics" => key.Path != CompareSettings.StudiesKey,
        "compare.capped-committee" => false, // A parameter of one scheme, although its section is compare.
        _ => changed.Kind == KeyKind.Folder
            || changed.Section is "compare" or "sweep" or "map" or "plan" or "stress" or "expect",
    };

    /// <summary>Matches <c>NAME: key=value, ...</c>. The changes after the colon are optional.</summary>
    [GeneratedRegex(@"\A(?<name>.*?):\s*(?<changes>[\w.-]+\s*=.*)?\z")]
    private static partial Regex NameAndChanges();

    /// <summary>A comma before the next key, unless it is inside a list.</summary>
    [GeneratedRegex(@",\s*(?=[\w.-]+\s*=)(?![^\[]*\])")]
    private static partial Regex ChangeSeparator();
}
