using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>Turns the node of a key into a checked value, or reports what is wrong with it.</summary>
internal sealed partial class ValueParser(DiagnosticList diagnostics)
{
    private const int ListLimit = 1_000;
    private const double ClockResolution = 1e-9;

    /// <summary>Seconds in one <c>t</c>; set as soon as the key <c>time-unit</c> has been read.</summary>
    public double TimeUnitSeconds { get; set; } = 0.1;

    /// <summary>What is known of the content of files; set as soon as the key <c>input-files</c> has been read.</summary>
    public ImmutableArray<string> RecordedFiles { get; set; } = [];

    /// <summary>The value; null after an error was reported.</summary>
    /// <param name="folder">Folder to which paths are relative; null when the value does not come from a file.</param>
    public ScenarioValue? Parse(ScenarioKey key, ScenarioNode node, string? folder)
    {
        if (key.Kind == KeyKind.Variants)
        {
            return new VariantReader(diagnostics, this, key).Read(node, folder);
        }

        if (key.IsList)
        {
            return node is not ListNode list ? Refuse(key, node)
                : key.Kind == KeyKind.Command ? ParseCommand(key, list, folder)
                : key.Kind == KeyKind.FaultList ? new FaultReader(diagnostics, this).Read(key, list)
                : ParseList(key, list);
        }

        return node is not TextNode text || (text.IsEmpty && key.Kind != KeyKind.Text) ? Refuse(key, node) : key.Kind switch
        {
            KeyKind.Quantity => ParseQuantity(key, text),
            KeyKind.Number => ParseNumber(key, text, isWhole: false),
            KeyKind.Whole => ParseNumber(key, text, isWhole: true),
            KeyKind.WholeOrWord => text.Value == key.Unset ? Word(key.Unset) : ParseNumber(key, text, isWhole: true),
            KeyKind.Boolean => ParseBoolean(key, text),
            KeyKind.Choice => ParseChoice(key, text),
            KeyKind.Name when key.IsChoice(text.Value) => new(text.Value, text.Value, 0, []),
            KeyKind.Name => NameRule.IsName(text.Value) ? Quoted(text.Value) : Refuse(key, text),
            KeyKind.Text => ParseText(key, text),
            _ => ParsePath(key, text, folder),
        };
    }

    private ScenarioValue? ParseQuantity(ScenarioKey key, TextNode node)
    {
        var parts = NumberAndUnit().Match(node.Value);
        var (number, symbol) = (parts.Groups[1].Value, parts.Groups[2].Value);
        if (!parts.Success || number.Length == 0)
        {
            return Refuse(key, node);
        }

        if (NumberText.Objection(number) is { } reason)
        {
            return Refuse(key, node, reason);
        }

        var unit = key.Dimension!.Units.FirstOrDefault(unit => unit.Symbol == symbol);
        if (unit is null)
        {
            var meant = symbol.Length == 0 ? null : UnitHint.For(symbol, key.Dimension);
            return Refuse(
                key, node, symbol.Length == 0 ? "the unit is missing" : $"unknown unit of {key.Dimension.Name}",
                meant is null ? null : $"{number} {meant}");
        }

        // The shortest text is what ToYaml writes: starting from it, reading that gives the same bits.
        var written = NumberText.Shortest(double.Parse(number, CultureInfo.InvariantCulture) + 0.0);
        var value = unit.ToSi(written, TimeUnitSeconds) + 0.0;
        if (value < Bound(key, key.Minimum) || value > Bound(key, key.Maximum))
        {
            return Refuse(key, node, "out of range");
        }

        if (key.Dimension.SiUnit == "s" && value is > 0 and < ClockResolution)
        {
            return Refuse(key, node, "shorter than the clock's resolution of 1 ns");
        }

        return new($"{written} {unit.Symbol}", written, value, []);
    }

    private double Bound(ScenarioKey key, string bound)
    {
        var parts = bound.Split(' ');
        return key.Dimension!.Units.First(unit => unit.Symbol == parts[1]).ToSi(parts[0], TimeUnitSeconds);
    }

    private ScenarioValue? ParseNumber(ScenarioKey key, TextNode node, bool isWhole)
    {
        if (NumberText.Objection(node.Value) is { } objection)
        {
            return Refuse(key, node, objection, key.Kind == KeyKind.WholeOrWord ? Suggestion.For(node.Value, [key.Unset]) : null);
        }

        if (isWhole && !WholeNumber().IsMatch(node.Value))
        {
            return Refuse(key, node, "not a whole number written with digits only");
        }

        var value = double.Parse(node.Value, CultureInfo.InvariantCulture) + 0.0;
        return value < Limit(key.Minimum) || value > Limit(key.Maximum)
            ? Refuse(key, node, "out of range")
            : new(NumberText.Shortest(value), NumberText.Shortest(value), value, []);
    }

    private ScenarioValue? ParseBoolean(ScenarioKey key, TextNode node) => node.Value switch
    {
        "true" or "True" or "TRUE" => new("true", "true", 1, []),
        "false" or "False" or "FALSE" => new("false", "false", 0, []),
        _ => Refuse(key, node, null, node.Value.ToUpperInvariant() switch
        {
            "YES" or "ON" or "Y" or "1" or "TRUE" => "true",
            "NO" or "OFF" or "N" or "0" or "FALSE" => "false",
            _ => null,
        }),
    };

    private ScenarioValue? ParseChoice(ScenarioKey key, TextNode node)
    {
        if (key.IsChoice(node.Value))
        {
            return Word(node.Value);
        }

        if (RenamedWords.Find(node.Value, key.IsChoice) is not { Adds: "" } renamed)
        {
            return Refuse(
                key, node, key.Objection(node.Value),
                Suggestion.For(node.Value, key.Choices.Select(choice => choice.Name)));
        }

        diagnostics.Renamed(node.Origin, key.Path, renamed);
        return Word(renamed.Name);
    }

    private ScenarioValue? ParseText(ScenarioKey key, TextNode node) =>
        FreeText().IsMatch(node.Value) && key.Objection(node.Value) is null ? Quoted(node.Value)
            : Refuse(key, node, key.Objection(node.Value));

    private ScenarioValue? ParseList(ScenarioKey key, ListNode list)
    {
        if (list.Items.Length > ListLimit || (list.Items.IsEmpty && key.Default != "[]"))
        {
            return Refuse(key, list, list.Items.Length == 0 ? "empty" : $"more than {ListLimit} items");
        }

        var values = new List<ScenarioValue>();
        foreach (var item in list.Items)
        {
            var value = item is not TextNode text ? Refuse(key, item)
                : key.Kind == KeyKind.ChoiceList ? ParseChoice(key, text)
                : key.Kind == KeyKind.TextList ? ParseText(key, text)
                : ParseNumber(key, text, isWhole: key.Kind == KeyKind.WholeList);
            if (value is null)
            {
                continue;
            }

            var mustGrow = key.Kind is KeyKind.WholeList or KeyKind.NumberList;
            if (!mustGrow && values.Exists(earlier => earlier.Text == value.Text))
            {
                Refuse(key, item, "named twice");
            }
            else if (mustGrow && values.Exists(earlier => earlier.Number >= value.Number))
            {
                Refuse(key, item, "not larger than the item before");
            }

            values.Add(value);
        }

        return new(
            $"[{string.Join(", ", values.Select(value => value.Yaml))}]", "", 0, [.. values.Select(value => value.Text)]);
    }

    /// <summary>Words of any form: a program gets them as they are, without a shell.</summary>
    private ScenarioValue? ParseCommand(ScenarioKey key, ListNode list, string? folder)
    {
        var words = list.Items.OfType<TextNode>().Select(item => item.Value).ToArray();
        return words.Length != list.Items.Length || words.Length > ListLimit || !words.All(word => Printable().IsMatch(word))
            ? Refuse(key, list, "not a list of words")
            : new($"[{string.Join(", ", words.Select(word => Quoted(word).Yaml))}]", "", 0, [.. words])
            {
                Folder = words.Length > 0 ? Path.GetFullPath(folder ?? ".") : "",
            };
    }

    private ScenarioValue? ParsePath(ScenarioKey key, TextNode node, string? folder)
    {
        if (node.Value == "none")
        {
            return Word("none");
        }

        if (!Printable().IsMatch(node.Value))
        {
            return Refuse(key, node, "control characters");
        }

        var full = Path.GetFullPath(node.Value, Path.GetFullPath(folder ?? "."));
        if (folder is not null && !Path.IsPathRooted(node.Value) && IsOutside(folder, full))
        {
            return Refuse(key, node, "leaves the folder of the scenario; write an absolute path or give it on the command line");
        }

        return key.Kind == KeyKind.File ? ParseFile(key, node, full, folder)
            : Directory.Exists(full) ? Quoted(full)
            : Refuse(key, node, "no such folder");
    }

    /// <summary>A file with the name by which results know it; where its content is recorded, also one in a folder above.</summary>
    private ScenarioValue? ParseFile(ScenarioKey key, TextNode node, string path, string? folder)
    {
        var name = folder is null || Path.IsPathRooted(node.Value) ? Path.GetFileName(path) : node.Value.Replace('\\', '/');
        if (InputFiles.HashOf(name, RecordedFiles) is { } sha256)
        {
            var found = InputFiles.Find(Path.GetDirectoryName(path)!, Path.GetFileName(path), sha256)
                ?? InputFiles.Find(folder ?? ".", node.Value, sha256);
            if (found is null && (File.Exists(path) || InputFiles.IsChanged(folder ?? ".", $"{sha256} {node.Value}")))
            {
                return Refuse(key, node, $"its content is not that of {InputFiles.Key}; --set {InputFiles.Key}=[] takes it");
            }

            if (found is null)
            {
                return Refuse(key, node, $"no such file here or in a folder above; --set {key.Path}=PATH says where it is now");
            }

            path = found;
        }

        return File.Exists(path) ? Quoted(name) with { Text = path, FileName = name } : Refuse(key, node, "no such file");
    }

    private ScenarioValue? Refuse(ScenarioKey key, ScenarioNode node, string? reason = null, string? suggestion = null)
    {
        diagnostics.Error(
            node.Origin, key.Path, $"found {node.Quoted}{(reason is null ? "" : $" ({reason})")}", key.Allowed, suggestion);
        return null;
    }

    private static bool IsOutside(string folder, string path) =>
        Path.GetRelativePath(Path.GetFullPath(folder), path).Split(Path.DirectorySeparatorChar)[0] == "..";

    private static double Limit(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static ScenarioValue Word(string text) => new(text, text, 0, []);

    private static ScenarioValue Quoted(string text) =>
        new($"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"", text, 0, []);

    /// <summary>Everything up to the first letter that is not part of a number (an exponent is), then the unit.</summary>
    [GeneratedRegex(@"\A\s*([^\sA-Za-z]*(?:[eE][+-]?[0-9]+)?)\s*([A-Za-z][A-Za-z/]*)?\s*\z", RegexOptions.CultureInvariant)]
    private static partial Regex NumberAndUnit();

    [GeneratedRegex(@"\A-?[0-9]+\z", RegexOptions.CultureInvariant)]
    private static partial Regex WholeNumber();

    /// <summary>
    /// Any letters, also those beyond U+FFFF and the joiners that Persian and Indic words need; no controls, line breaks or marks that
    /// turn the direction of what follows.
    /// </summary>
    private const string Character =
        @"(?:[\uD800-\uDBFF][\uDC00-\uDFFF]|[^\p{Cc}\p{Cs}\u2028-\u202E\u2066-\u2069\uFEFF\uFFF9-\uFFFB])";

    [GeneratedRegex(@"\A" + Character + @"+\z", RegexOptions.CultureInvariant)]
    private static partial Regex Printable();

    [GeneratedRegex(@"\A(?![=+@-])" + Character + @"{0,200}\z", RegexOptions.CultureInvariant)]
    private static partial Regex FreeText();
}
