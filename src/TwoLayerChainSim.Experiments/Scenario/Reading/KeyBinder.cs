namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>What was written for a key.</summary>
/// <param name="Folder">Folder to which paths are relative; null for the working directory.</param>
/// <param name="Known">What it was read as before; null for what is still to be read.</param>
internal sealed record WrittenValue(ScenarioNode Node, ValueOrigin Origin, string? Folder, ScenarioValue? Known = null);

/// <summary>Finds the table's keys in a document and in <c>--set</c> options.</summary>
internal sealed class KeyBinder(KeyTable table, DiagnosticList diagnostics)
{
    /// <summary>Nobody writes so many keys by hand: a file with more is the configuration of a result, which has every key.</summary>
    public const int KeysOfPeople = 100;

    private readonly WrittenValue?[] _written = new WrittenValue?[table.Keys.Length];

    /// <summary>What was written for each key of the table; null where nothing was.</summary>
    public IReadOnlyList<WrittenValue?> Written => _written;

    /// <summary>Takes the values of a scenario that are no defaults.</summary>
    public void BindResolved(IEnumerable<ResolvedValue> values)
    {
        foreach (var (key, value, origin) in values.Where(value => value.Origin != ValueOrigin.Default))
        {
            var node = value.Yaml.StartsWith('"')
                ? YamlTree.Parse(value.Yaml, origin.Source, isFile: false, diagnostics)
                : YamlTree.ParseValue(value.Yaml, origin.Source, diagnostics, key.Path);
            var known = key.Kind is KeyKind.File or KeyKind.Folder or KeyKind.Variants ? value : null;
            _written[table.IndexOf(key.Path)] = new(node!, origin, value.Folder.Length > 0 ? value.Folder : null, known);
        }
    }

    /// <summary>Names a study after its file when it has no name yet and that of the file can be one.</summary>
    public void BindName(string file)
    {
        var (name, origin) = (Path.GetFileNameWithoutExtension(file), new ValueOrigin("file name"));
        if (NameRule.IsName(name))
        {
            _written[table.IndexOf("name")] ??= new(new TextNode(name, true, origin), origin, null);
        }
    }

    /// <summary>Gives the keys that came after a stored config.yaml the values with which its revision ran.</summary>
    public void BindFormerValues(int revision, string file)
    {
        foreach (var (index, key) in table.Keys.Index())
        {
            if (key.Before is { } before && key.SinceRevision > revision && _written[index] is null)
            {
                var node = YamlTree.ParseValue(before, file, diagnostics, key.Path)!;
                _written[index] = new WrittenValue(node, new ValueOrigin(file), Folder: null);
            }
        }
    }

    public void BindDocument(SectionNode root, string folder)
    {
        var seen = new Dictionary<string, ValueOrigin>();
        foreach (var (key, value) in root.Entries)
        {
            if (diagnostics.IsFull)
            {
                return;
            }

            if (table.Sections.Contains(key.Value) || (value is SectionNode && RenamedWords.WasSection(key.Value)))
            {
                IsFirst(key.Value, key, seen);
                BindSection(key.Value, value, seen, folder);
            }
            else
            {
                Bind(key.Value, key, value, seen, folder);
            }
        }

        if (seen.Count > KeysOfPeople)
        {
            KeepMeanings();
        }
    }

    /// <summary>Takes the values of an old configuration for what they said then.</summary>
    private void KeepMeanings()
    {
        foreach (var (key, old, now, before) in RenamedWords.Refined)
        {
            if (table.IndexOf(key) is >= 0 and var index && _written[index] is { Node: ListNode list } written
                && _written[table.IndexOf(before)] is null
                && $"[{string.Join(", ", list.Items.OfType<TextNode>().Select(item => item.Value))}]" == old)
            {
                diagnostics.Add(new(Severity.Warning, written.Origin, key, $"{old} of an earlier version is {now} now"));
                _written[index] = written with { Node = YamlTree.ParseValue(now, written.Origin.Source, diagnostics, key)! };
            }
        }
    }

    /// <summary>Takes <c>key=value</c> pairs, each of which replaces what the file says.</summary>
    /// <param name="overrides">The pairs, with the option that gave each.</param>
    public void BindOverrides(IEnumerable<ScenarioOverride> overrides)
    {
        var seen = new Dictionary<string, ValueOrigin>();
        foreach (var (path, value, option) in overrides)
        {
            if (YamlTree.ParseValue(value, option, diagnostics, path) is { } node)
            {
                Bind(path, new TextNode(path, true, new(option)), node, seen, folder: null);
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

    private void Bind(string path, TextNode key, ScenarioNode value, Dictionary<string, ValueOrigin> seen, string? folder)
    {
        if (RenamedWords.Find(path, known => table.IndexOf(known) >= 0) is { } renamed)
        {
            diagnostics.Renamed(key.Origin, path, renamed);
            path = renamed.Name;
        }

        var index = table.IndexOf(path);
        if (index < 0)
        {
            diagnostics.Error(key.Origin, TextNode.Printable(path), "unknown key", null, SuggestKey(path));
        }
        else if (IsFirst(path, key, seen))
        {
            _written[index] = new(value, value.Origin, folder);
        }
    }

    private bool IsFirst(string path, TextNode key, Dictionary<string, ValueOrigin> seen)
    {
        if (seen.TryAdd(path, key.Origin))
        {
            return true;
        }

        var first = seen[path];
        diagnostics.Error(key.Origin, path, first.Line > 0 ? $"duplicate key, first at {first}" : "duplicate key");
        return false;
    }

    /// <summary>The key with a similar name, or one with the same last part in another section.</summary>
    private string? SuggestKey(string path)
    {
        var leaf = path[(path.LastIndexOf('.') + 1)..];
        return table.Keys.FirstOrDefault(key => key.Leaf == leaf)?.Path
            ?? Suggestion.For(path, table.Keys.Select(key => key.Path).Concat(table.Sections));
    }
}
