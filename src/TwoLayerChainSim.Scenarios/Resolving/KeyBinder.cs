using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The YAML node that a file or an option gives for a key, before validation.</summary>
/// <param name="Folder">Folder to which paths are relative; null for the working directory.</param>
/// <param name="Known">The value from an earlier parse; null if the node still has to be parsed.</param>
internal sealed record WrittenValue(ScenarioNode Node, ValueOrigin Origin, string? Folder, ScenarioValue? Known = null)
{
    public Overlay Overlay { get; init; }

    /// <summary>What the scenario states beneath an overlay; null for nothing.</summary>
    public WrittenValue? Beneath { get; init; }
}

/// <summary>
/// The step of scenario reading that assigns YAML nodes from a document and from <c>--set</c> options to keys. It
/// reports unknown and duplicate keys. A later source overrides an earlier one.
/// </summary>
internal sealed class KeyBinder(KeyTable table, DiagnosticList diagnostics)
{
    private readonly WrittenValue?[] _written = new WrittenValue?[table.Keys.Length];

    /// <summary>The values that leave when an override chooses another environment.</summary>
    private readonly HashSet<WrittenValue?> _ofEnvironment = new(ReferenceEqualityComparer.Instance);

    /// <summary>The further names that a message about an unknown key may suggest.</summary>
    public IEnumerable<string> OtherNames { get; init; } = [];

    /// <summary>For the keys of a variant, the <c>compare.overrides</c> of its scenario.</summary>
    public ImmutableArray<string> OuterOverrides { get; init; } = [];

    /// <summary>The written value of each key, in table order; null for a key that is not set.</summary>
    public IReadOnlyList<WrittenValue?> Written => _written;

    /// <summary>Returns a binder with the same values, whose later values and errors are its own.</summary>
    public KeyBinder Copy(DiagnosticList ownDiagnostics)
    {
        var copy = new KeyBinder(table, ownDiagnostics) { OtherNames = OtherNames, OuterOverrides = OuterOverrides };
        _written.CopyTo(copy._written, 0);
        copy._ofEnvironment.UnionWith(_ofEnvironment);
        return copy;
    }

    /// <summary>Binds what resolved values state, and their overlays, so that they can be resolved again.</summary>
    public void BindResolved(IEnumerable<ResolvedValue> values)
    {
        var bound = values.Where(value => value.Stated is not null || value.Overlay != Overlay.None).ToArray();
        foreach (var value in bound)
        {
            var stated = value.Stated is null ? null : Rewrite(value, value.Stated);
            if (stated is not null && value.Stated != ScenarioValue.Auto)
            {
                UnbindReplaced(value.Key.Path, isKept: twin => bound.Any(other => other.Key.Path == twin));
            }

            _written[table.IndexOf(value.Key.Path)] = value.Overlay == Overlay.None
                ? stated
                : Rewrite(value, value.Value) with { Overlay = value.Overlay, Beneath = stated };
        }
    }

    public void Unbind(string key) => _written[table.IndexOf(key)] = null;

    /// <summary>Lets the present value of a key hold only as long as the present environment.</summary>
    public void TieToEnvironment(string key) => _ofEnvironment.Add(_written[table.IndexOf(key)]);

    /// <summary>Names an unnamed study after its file, if the file name is a valid name.</summary>
    public void BindName(string file)
    {
        var name = Path.GetFileNameWithoutExtension(file);
        var origin = new ValueOrigin("file name");
        if (NameRule.IsName(name))
        {
            var node = new TextNode(name, IsPlain: true, origin);
            _written[table.IndexOf("name")] ??= new(node, origin, Folder: null);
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
            if (path == "environment" && _ofEnvironment.Count > 0)
            {
                LeaveEnvironment(next: value);
            }

            // A heading such as "[Nm]" is no list.
            var index = table.IndexOf(path);
            var node = index >= 0 && table.Keys[index] is { IsHeading: true, IsList: false }
                ? new TextNode(value, IsPlain: true, new ValueOrigin(option))
                : YamlTree.ParseValue(value, option, diagnostics, path);
            if (node is not null)
            {
                var key = new TextNode(path, IsPlain: true, new ValueOrigin(option));
                Bind(path, key, node, seen, folder: null, change.Overlay);
            }
        }
    }

    private void LeaveEnvironment(string next)
    {
        if ((_written[table.IndexOf("environment")]?.Node as TextNode)?.Value == next)
        {
            return;
        }

        for (var index = 0; index < _written.Length; index++)
        {
            _written[index] = _ofEnvironment.Contains(_written[index]) ? null : _written[index];
        }
    }

    private WrittenValue Rewrite(ResolvedValue resolved, ScenarioValue value)
    {
        // A value in the unit t follows a change of time-unit. All others keep their meaning, and paths their folder.
        var (key, _, origin) = resolved;
        var mayUseTimeUnit = key.Kind == KeyKind.FaultList
            || (key.Kind == KeyKind.Quantity && value.Yaml.EndsWith(" t", StringComparison.Ordinal));
        return mayUseTimeUnit
            ? new(YamlTree.ParseValue(value.Yaml, origin.Source, diagnostics, key.Path)!, origin, Folder: null)
            : new(new TextNode(value.Text, IsPlain: true, origin), origin, Folder: null, value);
    }

    private void UnbindReplaced(string key, Predicate<string> isKept)
    {
        foreach (var other in Shorthands.ListReplaced(key).Where(other => table.IndexOf(other) >= 0 && !isKept(other)))
        {
            Unbind(other);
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
        Overlay overlay = Overlay.None)
    {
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
            var written = new WrittenValue(value, value.Origin, folder);
            if (overlay == Overlay.None)
            {
                State(path, written, seen);
                return;
            }

            var earlier = _written[index];
            var beneath = earlier is { Overlay: Overlay.None } ? earlier : earlier?.Beneath;
            _written[index] = written with { Overlay = overlay, Beneath = beneath };
        }
    }

    /// <param name="seen">The keys of the same source so far, which take precedence over side effects.</param>
    private void State(string path, WrittenValue written, Dictionary<string, ValueOrigin> seen)
    {
        _written[table.IndexOf(path)] = written;
        if (written.Node is not TextNode { Value: not AutoKeys.Word } text)
        {
            return;
        }

        UnbindReplaced(path, isKept: seen.ContainsKey);
        if (path == DesignNames.Key && DesignNames.FindVariant(text.Value) is { } variant)
        {
            BindResolved(variant.Changes.Where(change => !seen.ContainsKey(change.Key.Path))
                .Where(change => !OverridesDesigns(change.Key.Path))
                .Select(change => change with { Origin = written.Origin }));
        }
    }

    private bool OverridesDesigns(string key)
    {
        var overrides = _written[table.IndexOf(CompareSettings.OverridesKey)];
        var listed = overrides?.Known?.Items
            ?? (overrides?.Node as ListNode)?.Items.OfType<TextNode>().Select(item => item.Value) ?? [];
        return OuterOverrides.Concat(listed).Contains(key);
    }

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
