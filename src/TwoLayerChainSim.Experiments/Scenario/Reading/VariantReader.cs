using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>Reads named variants from a scenario or from <c>--variant</c>.</summary>
internal sealed partial class VariantReader(DiagnosticList diagnostics, ValueParser parser, ScenarioKey key)
{
    public const string Option = "--variant";

    private readonly List<Variant> _variants = [];
    private readonly List<string> _yaml = [];

    private ScenarioValue Value => new($"{{{string.Join(", ", _yaml)}}}", "", 0, []) { Variants = [.. _variants] };

    /// <summary>The scenario with the variants of the command line in place of its own.</summary>
    /// <param name="texts">Each <c>NAME: key=value, ...</c>, or the name of one of the scenario's variants.</param>
    public static ScenarioReadResult Replace(ResolvedScenario scenario, IEnumerable<string> texts)
    {
        var (diagnostics, origin, own) = (new DiagnosticList(), new ValueOrigin(Option), scenario[Variant.Key]);
        var reader = new VariantReader(diagnostics, new(diagnostics) { TimeUnitSeconds = scenario["time-unit"].Value.Number }, own.Key);
        foreach (var text in texts)
        {
            if (own.Value.Variants.FirstOrDefault(variant => variant.Name == text || variant.Id == text) is { } known)
            {
                reader.Add(new(known.Name, false, origin), known.Changes);
            }
            else if (NameAndChanges().Match(text) is { Success: true, Groups: var parts })
            {
                var binder = new KeyBinder(ScenarioKeys.Table, diagnostics);
                binder.BindOverrides(BetweenChanges().Split(parts["changes"].Value.TrimEnd(',', ' ')).Where(pair => pair.Length > 0)
                    .Select(pair => pair.Split('=', 2, StringSplitOptions.TrimEntries))
                    .Select(pair => new ScenarioOverride(pair[0], pair[1], Option)));
                reader.Add(new(parts["name"].Value.Trim(), false, origin), reader.ChangesOf(binder));
            }
            else
            {
                diagnostics.Error(
                    origin, "", $"found '{TextNode.Printable(text)}'",
                    $"\"NAME: key=value, key=value\", \"NAME:\" for no change, or a name from {Variant.Key}",
                    Suggestion.For(text, own.Value.Variants.Select(variant => variant.Name)));
            }
        }

        return diagnostics.HasErrors ? new(null, [.. diagnostics.Sorted()])
            : scenario.WithChanges([new(own.Key, reader.Value, origin)], []);
    }

    /// <summary>The variants of a mapping from names to keys; null after an error was reported.</summary>
    public ScenarioValue? Read(ScenarioNode node, string? folder)
    {
        var mapping = node is TextNode { Value: ['{', ..] yaml }
            ? YamlTree.Parse(yaml, node.Origin.Source, isFile: false, diagnostics, key.Path)
            : node;
        if (mapping is not (SectionNode or TextNode { IsEmpty: true }))
        {
            diagnostics.Error(node.Origin, key.Path, $"found {node.Quoted}", key.Allowed);
            return null;
        }

        foreach (var (name, changes) in ((mapping as SectionNode)?.Entries ?? []).Take(Variant.MaxCount + 1))
        {
            var binder = new KeyBinder(ScenarioKeys.Table, diagnostics);
            if (changes is SectionNode section)
            {
                binder.BindDocument(section, folder ?? ".");
            }
            else if (changes is not TextNode { IsEmpty: true })
            {
                diagnostics.Error(changes.Origin, key.Path, $"found {changes.Quoted}", "keys such as {scheme: flchain}");
            }

            Add(name, ChangesOf(binder));
        }

        return Value;
    }

    private void Add(TextNode name, ImmutableArray<ResolvedValue> changes)
    {
        var problem = name.Value.Trim().Length == 0 || name.Value.Length > Variant.MaxNameLength
                ? $"must have 1 to {Variant.MaxNameLength} characters"
            : _variants.Exists(other => other.Name == name.Value) ? "is used twice; rename one"
            : _variants.Count == Variant.MaxCount ? $"is one too many: a figure tells {Variant.MaxCount} variants apart; use sweep"
            : null;
        if (problem is not null)
        {
            diagnostics.Error(name.Origin, key.Path, $"the name {name.Quoted} {problem}");
        }
        else if (parser.Parse(key with { Kind = KeyKind.Text }, name, null) is { } text)
        {
            _variants.Add(new(Variant.IdOf(text.Text, _variants), text.Text, changes));
            _yaml.Add($"{text.Yaml}: {_variants[^1].Settings}");
        }
    }

    private ImmutableArray<ResolvedValue> ChangesOf(KeyBinder binder)
    {
        var changes = new List<ResolvedValue>();
        foreach (var (changed, written) in ScenarioKeys.All.Zip(binder.Written).Where(pair => pair.Second is not null))
        {
            if (IsOfTheStudy(changed))
            {
                diagnostics.Error(written!.Origin, changed.Path, $"applies to the whole study; set it outside {key.Path}");
            }
            else if (parser.Parse(changed, written!.Node, written.Folder) is { } value)
            {
                changes.Add(new(changed, value, written.Origin));
            }
        }

        return [.. changes];
    }

    /// <summary>Variants share their runs' number and length; a what-if is a small comparison of its own.</summary>
    private bool IsOfTheStudy(ScenarioKey changed) => changed.Path switch
    {
        "seed" or "name" or "description" or InputFiles.Key => true,
        "episodes" or "replications" or "learning.mode" or "compare.defence" => key.Path == Variant.Key,
        "scheme" => key.Path != Variant.Key,
        "compare.capped-committee" => false,
        _ => changed.Kind == KeyKind.Folder || changed.Section is "compare" or "sweep" or "map" or "plan" or "stress" or "expect",
    };

    [GeneratedRegex(@"\A(?<name>.*?):\s*(?<changes>[\w.-]+\s*=.*)?\z")]
    private static partial Regex NameAndChanges();

    /// <summary>A comma before the next key, unless it is inside a list.</summary>
    [GeneratedRegex(@",\s*(?=[\w.-]+\s*=)(?![^\[]*\])")]
    private static partial Regex BetweenChanges();
}
