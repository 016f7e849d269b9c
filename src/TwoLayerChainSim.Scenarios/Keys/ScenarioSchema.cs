using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>
/// The scenario keys as a JSON schema (draft-07). Editors use it to complete, explain and check a scenario as the user
/// types. It does not check the ranges of values with a unit, or rules across keys; <c>twolayerchain validate</c> does.
/// </summary>
internal static class ScenarioSchema
{
    /// <summary>The name of the schema file, which lies in the same folder as the scenarios.</summary>
    public const string FileName = "scenario.schema.json";

    /// <summary>The first line of a scenario, by which editors find the schema.</summary>
    public const string Modeline = $"# yaml-language-server: $schema={FileName}";

    private const string NumberPattern = @"[+-]?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?";

    private static readonly JsonSerializerOptions IndentedJson =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string ToJson()
    {
        var root = DescribeSection(ScenarioKeys.All.Where(key => key.Section.Length == 0));
        foreach (var section in ScenarioKeys.Table.Sections)
        {
            root["properties"]![section] = DescribeSection(ScenarioKeys.All.Where(key => key.Section == section));
        }

        root.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        root.Insert(1, "title", "Scenario of TwoLayerChainSim");
        return root.ToJsonString(IndentedJson) + "\n";
    }

    /// <summary>Describes a section as an object.</summary>
    private static JsonObject DescribeSection(IEnumerable<ScenarioKey> keys) => new()
    {
        ["type"] = "object",
        ["additionalProperties"] = false,
        ["properties"] =
            new JsonObject(keys.Select(key => KeyValuePair.Create(key.Leaf, (JsonNode?)DescribeProperty(key)))),
    };

    private static JsonObject DescribeProperty(ScenarioKey key)
    {
        var words = key.Choices.Select(choice => $"\n- {choice.Name}: {choice.Description}");
        var defaultText = key.DefaultText.Length == 0 ? "" : $" Default: {key.DefaultText}.";
        var property = DescribeValue(key);
        if (key.IsAuto)
        {
            property = DescribeEither(property, new() { ["const"] = AutoKeys.Word });
        }

        property["description"] =
            $"{key.Description}.{defaultText} Allowed: {key.Allowed}. Source: {key.Source}{string.Concat(words)}";
        return property;
    }

    private static JsonObject DescribeValue(ScenarioKey key) => key.Kind switch
    {
        KeyKind.Quantity => new()
        {
            ["type"] = "string",
            ["pattern"] = $"^{NumberPattern} *({DescribeUnits(key.Dimension!)})$",
            ["patternErrorMessage"] = $"Allowed: {key.Allowed}", // Editors show it instead of the pattern.
        },
        KeyKind.Number => DescribeNumber(key),
        KeyKind.Whole => DescribeRange("integer", key),
        KeyKind.NumberOrWord => DescribeEither(DescribeRange("number", key), new() { ["const"] = key.Unset }),
        KeyKind.WholeOrWord => DescribeEither(DescribeRange("integer", key), new() { ["const"] = key.Unset }),
        KeyKind.Boolean => new() { ["type"] = "boolean" },
        KeyKind.Choice => DescribeChoices(key),
        KeyKind.ChoiceList => DescribeList(DescribeChoices(key)),
        KeyKind.WholeList =>
            DescribeEither(DescribeList(DescribeRange("integer", key)), DescribeRange("integer", key)),
        KeyKind.NumberList => DescribeEither(DescribeList(DescribeNumber(key)), DescribeNumber(key)),
        KeyKind.NodeList => DescribeEither(DescribeList(DescribeNode(key)), DescribeNode(key)),
        KeyKind.TextList or KeyKind.Command => DescribeList(new() { ["type"] = "string" }),

        // The keys that a variant changes are not checked here.
        KeyKind.Variants =>
            new() { ["type"] = "object", ["additionalProperties"] = new JsonObject { ["type"] = "object" } },
        KeyKind.FaultList => DescribeList(DescribeSection(FaultKeys.All)),

        // Names, texts and paths. YAML reads a name that consists of digits as a number.
        _ => new() { ["type"] = new JsonArray("string", "number") },
    };

    private static JsonObject DescribeNode(ScenarioKey key) =>
        DescribeEither(DescribeRange("integer", key), new() { ["type"] = "string" });

    private static string DescribeUnits(Dimension dimension) => dimension == Dimension.DataRate
        ? Spelling.BitRatePattern
        : string.Join('|', dimension.Units.Select(unit => unit.Symbol));

    private static JsonObject DescribeList(JsonObject item) => new() { ["type"] = "array", ["items"] = item };

    private static JsonObject DescribeEither(JsonObject one, JsonObject other) =>
        new() { ["anyOf"] = new JsonArray(one, other) };

    private static JsonObject DescribeNumber(ScenarioKey key)
    {
        var number = DescribeRange("number", key);
        if (key.IsShare)
        {
            // The range applies only to numbers, and the pattern only to strings.
            number["type"] = new JsonArray("number", "string");
            number["pattern"] = $"^{NumberPattern} *%$";
        }

        return number;
    }

    private static JsonObject DescribeChoices(ScenarioKey key)
    {
        var names = key.Choices.Select(choice => choice.Name)
            .Concat(DesignNames.AreChoicesOf(key) ? DesignNames.ListOthers() : []);
        return new() { ["enum"] = new JsonArray([.. names.Select(name => JsonValue.Create(name))]) };
    }

    private static JsonObject DescribeRange(string type, ScenarioKey key) => new()
    {
        ["type"] = type,
        ["minimum"] = JsonNode.Parse(key.Minimum),
        ["maximum"] = JsonNode.Parse(key.Maximum),
    };
}
