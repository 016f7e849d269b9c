using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The YAML node that a file or an option gives for a key, before validation.</summary>
/// <param name="Folder">Folder to which paths are relative; null for the working directory.</param>
/// <param name="Known">The value from an earlier parse; null if the node still has to be parsed.</param>
internal sealed record WrittenValue(ScenarioNode Node, ValueOrigin Origin, string? Folder, ScenarioValue? Known = null)
{
    public required Provenance Source { get; init; }
}

/// <summary>
/// The step of scenario reading that assigns YAML nodes from a document and from <c>--set</c> options to keys. It
/// reports unknown and duplicate keys. A later source overrides an earlier one.
/// </summary>
internal sealed class KeyBinder(KeyTable table, DiagnosticList diagnostics)
{
    private readonly WrittenValue?[] _written = new WrittenValue?[table.Keys.Length];

    /// <summary>The layer of the values that are bound next.</summary>
    public ValueLayer Layer { get; set; } = ValueLayer.File;

    /// <summary>The further names that a message about an unknown key may suggest.</summary>
    public IEnumerable<string> OtherNames { get; init; } = [];

    /// <summary>For the keys of a variant, the <c>compare.overrides</c> of its scenario.</summary>
    public ImmutableArray<string> OuterOverrides { get; init; } = [];

    /// <summary>The written value of each key, in table order; null for a key that is not set.</summary>
    public IReadOnlyList<WrittenValue?> Written => _written;

    /// <summary>
    /// Binds the non-default values of a resolved scenario, so that they can be resolved again with changes.
    /// </summary>
    public void BindResolved(IEnumerable<ResolvedValue> values)
    {
        foreach (var resolved in values.Where(value => value.IsWritten))
        {
            var (key, value, origin) = resolved;

            // A quoted text needs Parse, because ParseValue would treat the quotes as characters of the text.
            var isQuoted = value.Yaml.StartsWith('"');
            var node = isQuoted
                ? YamlTree.Parse(value.Yaml, origin.Source, isFile: false, diagnostics)
                : YamlTree.ParseValue(value.Yaml, origin.Source, diagnostics, key.Path);

            // Paths and variants depend on the folder of their file, so they are not parsed again.
            var known = key.Kind is KeyKind.File or KeyKind.Folder or KeyKind.Variants ? value : null;
            var folder = value.Folder.Length > 0 ? value.Folder : null;
            _written[table.IndexOf(key.Path)] = new(node!, origin, folder, known) { Source = resolved.Source };
        }
    }

    /// <summary>Replaces the provenance of the keys that are bound so far.</summary>
    public void BindSources(Func<string, Provenance> getSource)
    {
        foreach (var (index, key) in table.Keys.Index())
        {
            if (_written[index] is { } written)
            {
                _written[index] = written with { Source = getSource(key.Path) };
            }
        }
    }

    public void Unbind(string key) => _written[table.IndexOf(key)] = null;

    /// <summary>Names an unnamed study after its file, if the file name is a valid name.</summary>
    public void BindName(string file)
    {
        var name = Path.GetFileNameWithoutExtension(file);
        var origin = new ValueOrigin("file name");
        if (NameRule.IsName(name))
        {
            var node = new TextNode(name, IsPlain: true, origin);
            _written[table.IndexOf("name")] ??= new(node, origin, Folder: null) { Source = new(ValueLayer.File) };
        }
    }

    /// <summary>Binds all keys of a YAML document.</summary>
    /// <param name="folder">The folder to which paths in the document are relative.</param>
    public void BindDocument(SectionNode root, string folder)
    {
        var seen = new Dictionary<string, ValueOrigin>();
        foreach (var (key, value) in root.Entries)
        {
            if (diagnostics.IsFull)
            {
                return;
            }

            // An entry is a section under its current or former name, or else a single key.
            if (table.Sections.Contains(key.Value) || (value is SectionNode && RenamedWords.WasSection(key.Value)))
            {
                CheckUnique(key.Value, key, seen);
                BindSection(key.Value, value, seen, folder);
            }
            else
            {
                Bind(key.Value, key, value, seen, folder);
            }
        }
    }

    /// <summary>Binds <c>key=value</c> pairs, which override the file.</summary>
    /// <param name="overrides">The pairs, with the option that gave each.</param>
    public void BindOverrides(IEnumerable<ScenarioOverride> overrides)
    {
        var seen = new Dictionary<string, ValueOrigin>();

        // The hint for an unknown key depends on the incentive.
        foreach (var change in overrides.OrderBy(change => change.Key != "incentive"))
        {
            var (path, value, option) = change;

            // A heading such as "[Nm]" is no list.
            var index = table.IndexOf(path);
            var node = index >= 0 && table.Keys[index] is { IsHeading: true, IsList: false }
                ? new TextNode(value, IsPlain: true, new ValueOrigin(option))
                : YamlTree.ParseValue(value, option, diagnostics, path);
            if (node is not null)
            {
                var key = new TextNode(path, IsPlain: true, new ValueOrigin(option));
                var source = new Provenance(
                    change.Layer ?? Layer, change.SetBy, Flag.FindOption(option), change.Replaced);
                Bind(path, key, node, seen, folder: null, source);
            }
        }
    }

    private void BindSection(string section, ScenarioNode node, Dictionary<string, ValueOrigin> seen, string folder)
    {
        if (node is TextNode { IsEmpty: true })
        {
            return;
        }

        if (node is not SectionNode mapping)
        {
            diagnostics.Error(node.Origin, section, $"found {node.Quoted}", "keys of this section, indented below it");
            return;
        }

        foreach (var (key, value) in mapping.Entries)
        {
            if (!diagnostics.IsFull)
            {
                Bind($"{section}.{key.Value}", key, value, seen, folder);
            }
        }
    }

    private void Bind(
        string path, TextNode key, ScenarioNode value, Dictionary<string, ValueOrigin> seen, string? folder,
        Provenance? source = null)
    {
        source ??= new(Layer);
        if (RenamedWords.Find(path, known => table.IndexOf(known) >= 0) is { } renamed)
        {
            diagnostics.WarnRenamed(key.Origin, path, renamed);
            path = renamed.Name;
        }

        var index = table.IndexOf(path);
        if (index < 0 && RemovedWords.Find(path) is { } removed)
        {
            diagnostics.Error(key.Origin, path, removed.Problem);
        }
        else if (index < 0)
        {
            diagnostics.Error(key.Origin, TextNode.Printable(path), "unknown key", allowed: null, SuggestKey(path));
        }
        else if (CheckUnique(path, key, seen))
        {
            _written[index] = new(value, value.Origin, folder) { Source = source };
            if (path == DesignNames.Key && value is TextNode name && DesignNames.FindVariant(name.Value) is { } variant)
            {
                // Other keys of the same source take precedence, wherever they stand.
                BindResolved(variant.Changes.Where(change => !seen.ContainsKey(change.Key.Path))
                    .Where(change => !OverridesDesigns(change.Key.Path))
                    .Select(change => change with { Origin = value.Origin, Source = new(source.Layer) }));
            }
        }
    }

    private bool OverridesDesigns(string key) => OuterOverrides.Contains(key)
        || (_written[table.IndexOf(CompareSettings.OverridesKey)]?.Node is ListNode list
            && list.Items.OfType<TextNode>().Any(item => item.Value == key));

    private bool CheckUnique(string path, TextNode key, Dictionary<string, ValueOrigin> seen)
    {
        if (seen.TryAdd(path, key.Origin))
        {
            return true;
        }

        var first = seen[path];
        diagnostics.Error(key.Origin, path, first.Line > 0 ? $"duplicate key, first at {first}" : "duplicate key");
        return false;
    }

    /// <summary>Suggests a key or a section in place of an unknown key; null if there is none.</summary>
    private string? SuggestKey(string path)
    {
        if (table == ScenarioKeys.Table && FaultKeys.All.Any(field => field.Path == path))
        {
            return "faults";
        }

        var leaf = path[(path.LastIndexOf('.') + 1)..];
        var others = OtherNames.Concat(table.Sections).Except([path]).Select(name => new Term(TermKind.Key, name));
        return FindKeyOfIncentive(leaf) ?? WordLookup.FindName(path, table.Keys.Select(Term.FromKey).Concat(others));
    }

    /// <summary>Finds the key of the chosen incentive that has a name, which other games may have too.</summary>
    private string? FindKeyOfIncentive(string leaf)
    {
        if (_written.ElementAtOrDefault(table.IndexOf("incentive"))?.Node is not TextNode incentive)
        {
            return null;
        }

        string[] sections =
            incentive.Value is "combined" or "joint" ? ["stackelberg", "contract"] : [incentive.Value];
        return sections.Select(section => $"{section}.{leaf}").FirstOrDefault(path => table.IndexOf(path) >= 0);
    }
}
