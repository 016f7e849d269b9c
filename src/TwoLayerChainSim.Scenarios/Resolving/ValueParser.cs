using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>
/// The parser that converts the YAML node of a key to a validated value, or reports why it is invalid.
/// </summary>
internal sealed partial class ValueParser(DiagnosticList diagnostics)
{
    private const int ListLimit = 1_000;
    private const double ClockResolutionSeconds = 1e-9;

    /// <summary>
    /// The length in seconds of the scenario's time unit <c>t</c>, in which durations may be written. It is 0.1 until
    /// the key <c>time-unit</c> has been read.
    /// </summary>
    public double TimeUnitSeconds { get; set; } = 0.1;

    /// <summary>The recorded hashes of input files; set as soon as the key <c>input-files</c> has been read.</summary>
    public ImmutableArray<string> RecordedFiles { get; set; } = [];

    /// <summary>Returns the validated value; null after an error was reported.</summary>
    /// <param name="folder">Folder to which paths are relative; null when the value does not come from a file.</param>
    public ScenarioValue? Parse(ScenarioKey key, ScenarioNode node, string? folder)
    {
        if (key.IsAuto && node is TextNode word && word.Value.Equals(AutoKeys.Word, StringComparison.OrdinalIgnoreCase))
        {
            return ScenarioValue.Auto;
        }

        // Variants are named sets of changed keys. This nested mapping has a reader of its own.
        if (key.Kind == KeyKind.Variants)
        {
            return new VariantReader(diagnostics, this, key).Read(node, folder);
        }

        if (key.IsList)
        {
            return (node, key.Kind) switch
            {
                (ListNode list, KeyKind.Command) => ParseCommand(key, list, folder),
                (ListNode list, KeyKind.FaultList) => new FaultReader(diagnostics, this).Read(key, list),
                (ListNode list, _) => ParseList(key, list),
                (TextNode { IsEmpty: false }, KeyKind.NumberList or KeyKind.WholeList or KeyKind.NodeList) =>
                    ParseList(key, new ListNode([node], node.Origin)),
                _ => Reject(key, node),
            };
        }

        if (node is not TextNode text || (text.IsEmpty && key.Kind != KeyKind.Text))
        {
            return Reject(key, node);
        }

        return key.Kind switch
        {
            KeyKind.Quantity => ParseQuantity(key, text),
            _ when key.IsOptionalNumber && key.Respell(text.Value) == key.Unset => CreateWord(key.Unset),
            KeyKind.Number or KeyKind.NumberOrWord => ParseNumber(key, text, isWhole: false),
            KeyKind.Whole or KeyKind.WholeOrWord => ParseNumber(key, text, isWhole: true),
            KeyKind.Boolean => ParseBoolean(key, text),
            KeyKind.Choice => ParseChoice(key, text),
            KeyKind.Name when key.IsChoice(text.Value) => CreateWord(text.Value),

            // Some keys accept either a fixed word (handled above) or the name of a thing, such as a site. Such a name
            // may be in any alphabet, so it is parsed as free text.
            KeyKind.Name when !key.Choices.IsEmpty && text.Value.Length > 0 => ParseText(key, text),
            KeyKind.Name => NameRule.IsName(text.Value) ? Quoted(text.Value) : Reject(key, text),
            KeyKind.Text => ParseText(key, text),
            _ => ParsePath(key, text, folder),
        };
    }

    private ScenarioValue? ParseQuantity(ScenarioKey key, TextNode node)
    {
        var parts = NumberAndUnit().Match(node.Value);
        var number = parts.Groups["number"].Value;
        var symbol = parts.Groups["unit"].Value;
        if (!parts.Success || number.Length == 0)
        {
            return Reject(key, node);
        }

        if (NumberText.FindProblem(number) is { } reason)
        {
            return Reject(key, node, reason);
        }

        var unit = key.Dimension!.Units.FirstOrDefault(unit => unit.Symbol == Spelling.NormaliseRate(symbol));
        if (unit is null)
        {
            var meant = symbol.Length == 0 ? null : UnitHint.Suggest(symbol, key.Dimension);
            return Reject(
                key, node, symbol.Length == 0 ? "the unit is missing" : $"unknown unit of {key.Dimension.Name}",
                meant is null ? null : $"{number} {meant}");
        }

        // Normalise the number to the text that config.yaml will contain, and convert that text to SI units. Reading
        // config.yaml then gives exactly the same double.
        var written = NumberText.FormatShortest(ClearSignOfZero(double.Parse(number, CultureInfo.InvariantCulture)));
        var value = ClearSignOfZero(unit.ToSi(written, TimeUnitSeconds));
        if (value < ParseQuantityBound(key, key.Minimum) || value > ParseQuantityBound(key, key.Maximum))
        {
            return Reject(key, node, "out of range");
        }

        if (key.Dimension.SiUnit == "s" && value is > 0 and < ClockResolutionSeconds)
        {
            return Reject(key, node, "shorter than the clock's resolution of 1 ns");
        }

        return new ScenarioValue(Yaml: $"{written} {unit.Symbol}", Text: written, value, Items: []);
    }

    /// <summary>Turns -0 into 0 and leaves all other numbers unchanged.</summary>
    private static double ClearSignOfZero(double number) => number + 0.0;

    /// <summary>Converts a bound such as <c>10 ms</c> to SI units.</summary>
    private double ParseQuantityBound(ScenarioKey key, string bound)
    {
        var parts = bound.Split(' ');
        var (number, symbol) = (parts[0], parts[1]);
        return key.Dimension!.Units.First(unit => unit.Symbol == symbol).ToSi(number, TimeUnitSeconds);
    }

    private ScenarioValue? ParseNumber(ScenarioKey key, TextNode node, bool isWhole)
    {
        if (isWhole && node.Value.Contains(','))
        {
            var advice = key.Path == "seed" ? "; for several seeds, give their number with --replications" : "";
            return Reject(key, node, $"write one number, without commas{advice}");
        }

        var isPercentage = key.IsShare && node.Value.EndsWith('%');
        var digits = isPercentage ? node.Value[..^1].TrimEnd() : node.Value;
        if (NumberText.FindProblem(digits) is { } objection)
        {
            return Reject(
                key, node, objection,
                key.IsOptionalNumber ? Suggestion.FindClosest(node.Value, [key.Unset]) : null);
        }

        if (isWhole && !WholeNumber().IsMatch(node.Value))
        {
            return Reject(key, node, "not a whole number written with digits only");
        }

        var value = ClearSignOfZero(double.Parse(digits, CultureInfo.InvariantCulture));
        value = isPercentage ? NumberText.ConvertPercent(value) : value;
        return value < ParseNumberBound(key.Minimum) || value > ParseNumberBound(key.Maximum)
            ? Reject(key, node, "out of range")
            : new ScenarioValue(NumberText.FormatShortest(value), NumberText.FormatShortest(value), value, Items: []);
    }

    private ScenarioValue? ParseBoolean(ScenarioKey key, TextNode node) => node.Value switch
    {
        "true" or "True" or "TRUE" => new(Yaml: "true", Text: "true", Number: 1, Items: []),
        "false" or "False" or "FALSE" => new(Yaml: "false", Text: "false", Number: 0, Items: []),
        _ => Reject(key, node, reason: null, suggestion: node.Value.ToUpperInvariant() switch
        {
            "YES" or "ON" or "Y" or "1" or "TRUE" => "true",
            "NO" or "OFF" or "N" or "0" or "FALSE" => "false",
            _ => null,
        }),
    };

    private ScenarioValue? ParseChoice(ScenarioKey key, TextNode node)
    {
        var word = key.Respell(node.Value);
        if (key.IsChoice(word))
        {
            return CreateWord(word);
        }

        if (DesignNames.AreChoicesOf(key) && DesignNames.FindId(node.Value) is { } design)
        {
            return CreateWord(key.Path == DesignNames.Key ? DesignNames.GetScheme(design) : design);
        }

        if (RemovedWords.Find(key.Path, node.Value) is { } removed)
        {
            diagnostics.Error(node.Origin, key.Path, removed.Problem, key.BrieflyAllowed);
            return null;
        }

        // Accept the former name of a choice, unless it implied a further field (Adds) that the user must now write.
        // For example, the former fault kind "pause" is now "crash" with the field "pause: true".
        var renamed = RenamedWords.Find(node.Value, key.IsChoice);
        if (renamed is null || renamed.Adds.Length > 0)
        {
            var suggestion = WordLookup.FindName(node.Value, Term.ListChoices(key));
            return Reject(key, node, reason: key.Objection(node.Value), suggestion);
        }

        diagnostics.WarnRenamed(node.Origin, key.Path, renamed);
        return CreateWord(renamed.Name);
    }

    private ScenarioValue? ParseText(ScenarioKey key, TextNode node)
    {
        // A setting may forbid particular words. Objection then returns the reason, and otherwise null.
        var reason = key.Objection(node.Value);

        // The items of a list may be longer, because an axis holds all its values in one item.
        var isText = (key.IsList ? ListItem() : FreeText()).IsMatch(node.Value);
        var isValid = reason is null && (isText || (key.IsHeading && Printable().IsMatch(node.Value)));
        return isValid ? Quoted(node.Value) : Reject(key, node, reason);
    }

    /// <summary>Parses a number or a site's name. A name may begin with any character, as it may in a file.</summary>
    private ScenarioValue? ParseNode(ScenarioKey key, TextNode node)
    {
        if (NodeNames.IsNumber(node.Value))
        {
            return ParseNumber(key, node, isWhole: true);
        }

        return Printable().IsMatch(node.Value) ? Quoted(node.Value) : Reject(key, node);
    }

    private ScenarioValue? ParseList(ScenarioKey key, ListNode list)
    {
        // Variants may take the place of stress.schemes. Those of --variant are not known yet, so stress checks that.
        var mayBeEmpty = key.Default == "[]" || key.Path is StressSettings.SchemesKey or CompareSettings.DesignsKey;
        if (list.Items.Length > ListLimit || (list.Items.IsEmpty && !mayBeEmpty))
        {
            return Reject(key, list, list.Items.Length == 0 ? "empty" : $"more than {ListLimit} items");
        }

        var values = new List<ScenarioValue>();
        foreach (var item in list.Items)
        {
            var value = (item, key.Kind) switch
            {
                (TextNode text, KeyKind.ChoiceList) => ParseChoice(key, text),
                (TextNode text, KeyKind.TextList) => ParseText(key, text),
                (TextNode text, KeyKind.NodeList) => ParseNode(key, text),
                (TextNode text, _) => ParseNumber(key, text, isWhole: key.Kind == KeyKind.WholeList),
                _ => Reject(key, item),
            };
            if (value is not null)
            {
                values.Add(value);
            }
        }

        if (!key.AllowsAnyOrder)
        {
            // All words have the number 0, so the stable sort keeps their order.
            values = [.. values.DistinctBy(value => value.Text).OrderBy(value => value.Number)];
        }

        var yaml = $"[{string.Join(", ", values.Select(value => value.Yaml))}]";
        return new ScenarioValue(yaml, Text: "", Number: 0, [.. values.Select(value => value.Text)]);
    }

    /// <summary>
    /// Parses a program and its arguments. Any printable text is allowed, because no shell interprets it.
    /// </summary>
    private ScenarioValue? ParseCommand(ScenarioKey key, ListNode list, string? folder)
    {
        var words = list.Items.OfType<TextNode>().Select(item => item.Value).ToArray();
        var isFlatList = words.Length == list.Items.Length;
        if (!isFlatList || words.Length > ListLimit || !words.All(word => Printable().IsMatch(word)))
        {
            return Reject(key, list, "not a list of words");
        }

        var yaml = $"[{string.Join(", ", words.Select(word => Quoted(word).Yaml))}]";
        return new ScenarioValue(yaml, Text: "", Number: 0, [.. words.Select(LocalPaths.ExpandHome)])
        {
            // Relative paths in the command line refer to this folder.
            Folder = words.Length > 0 ? Path.GetFullPath(folder ?? ".") : "",
        };
    }

    private ScenarioValue? ParsePath(ScenarioKey key, TextNode node, string? folder)
    {
        if (node.Value == "none")
        {
            return CreateWord("none");
        }

        if (!Printable().IsMatch(node.Value))
        {
            return Reject(key, node, "control characters");
        }

        var written = LocalPaths.ExpandHome(node.Value);
        var full = Path.GetFullPath(written, Path.GetFullPath(folder ?? "."));

        // A scenario's files must stay inside its folder. One in a result folder names data and programs above it.
        if (key.Kind == KeyKind.File && folder is not null && !Path.IsPathRooted(written)
            && !LocalPaths.Contains(Path.GetFullPath(folder), full))
        {
            return Reject(
                key, node, "leaves the folder of the scenario; write an absolute path or give it on the command line");
        }

        if (key.Kind == KeyKind.File)
        {
            return ParseFile(key, node, Path.TrimEndingDirectorySeparator(full), folder);
        }

        // The data set in a folder may also be named by its file.
        return Path.Exists(full) ? Quoted(full) : Reject(key, node, "no such folder");
    }

    /// <summary>
    /// Finds a file and chooses the name under which results record it. If <c>input-files</c> has a hash for that name,
    /// the file's content must match it, and the file may also be in a parent folder.
    /// </summary>
    private ScenarioValue? ParseFile(ScenarioKey key, TextNode node, string path, string? folder)
    {
        // The name must not depend on the machine: a path relative to the scenario, or else the bare file name.
        var isRooted = Path.IsPathRooted(LocalPaths.ExpandHome(node.Value));
        var name = folder is null || isRooted ? Path.GetFileName(path) : node.Value.Replace('\\', '/');
        if (InputFiles.FindHash(name, RecordedFiles) is { } sha256)
        {
            // Search upwards from the file's own folder, and then from the scenario's folder.
            var scenarioFolder = folder ?? ".";
            var found = InputFiles.Find(Path.GetDirectoryName(path)!, Path.GetFileName(path), sha256)
                ?? InputFiles.Find(scenarioFolder, node.Value, sha256);
            var recordedItem = $"{sha256} {node.Value}";
            if (found is null && (key.Finds(path) || InputFiles.IsChanged(scenarioFolder, recordedItem)))
            {
                // The file exists, but its hash differs from the recorded one. The message says that emptying the list
                // input-files makes the simulator accept ("take") the changed file.
                return Reject(
                    key, node, $"its content is not that of {InputFiles.Key}; --set {InputFiles.Key}=[] takes it");
            }

            if (found is null)
            {
                return Reject(
                    key, node, $"no such file here or in a folder above; --set {key.Path}=PATH says where it is now");
            }

            path = found;
        }

        // Results record the machine-independent name. The simulator opens the full path, which Text holds.
        return key.Finds(path)
            ? Quoted(name) with { Text = path, FileName = name }
            : Reject(key, node, "no such file");
    }

    private ScenarioValue? Reject(ScenarioKey key, ScenarioNode node, string? reason = null, string? suggestion = null)
    {
        diagnostics.Error(
            node.Origin, key.Path, $"found {node.Quoted}{(reason is null ? "" : $" ({reason})")}", key.BrieflyAllowed,
            suggestion);
        return null;
    }

    private static double ParseNumberBound(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static ScenarioValue CreateWord(string text) => new(Yaml: text, Text: text, Number: 0, Items: []);

    /// <summary>Creates a text value whose YAML form is in double quotes.</summary>
    private static ScenarioValue Quoted(string text)
    {
        var escaped = text
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);
        return new ScenarioValue($"\"{escaped}\"", text, Number: 0, Items: []);
    }

    /// <summary>Splits a quantity into the number, including any exponent, and the unit.</summary>
    [GeneratedRegex(
        @"\A\s*(?<number>[^\sA-Za-z]*(?:[eE][+-]?[0-9]+)?)\s*(?<unit>[A-Za-z][A-Za-z/]*)?\s*\z",
        RegexOptions.CultureInvariant)]
    private static partial Regex NumberAndUnit();

    [GeneratedRegex(@"\A-?[0-9]+\z", RegexOptions.CultureInvariant)]
    private static partial Regex WholeNumber();

    /// <summary>
    /// The pattern of one printable character. It includes those beyond U+FFFF and the joiners that Persian and Indic
    /// words need. It excludes control characters, line breaks and bidirectional overrides.
    /// </summary>
    private const string Character =
        @"(?:[\uD800-\uDBFF][\uDC00-\uDFFF]|[^\p{Cc}\p{Cs}\u2028-\u202E\u2066-\u2069\uFEFF\uFFF9-\uFFFB])";

    [GeneratedRegex(@"\A" + Character + @"+\z", RegexOptions.CultureInvariant)]
    private static partial Regex Printable();

    /// <summary>Up to 200 printable characters that do not begin like a spreadsheet formula (= + @ -).</summary>
    [GeneratedRegex(@"\A(?![=+@-])" + Character + @"{0,200}\z", RegexOptions.CultureInvariant)]
    private static partial Regex FreeText();

    [GeneratedRegex(@"\A(?![=+@-])" + Character + @"*\z", RegexOptions.CultureInvariant)]
    private static partial Regex ListItem();
}
