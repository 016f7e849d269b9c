using System.Globalization;
using System.Text.Json;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>Small JSON extracts of independently computed reference values, kept under Data.</summary>
internal static class ReferenceData
{
    /// <summary>The whole file, e.g. <c>Load("s5_bft.json")</c>.</summary>
    public static JsonElement Load(string file) => JsonElement
        .Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Data", file)));

    /// <summary>A vector in single precision; "NaN" and "Infinity" are strings.</summary>
    public static float[] Floats(JsonElement vector) => [.. vector.EnumerateArray().Select(value =>
        value.ValueKind == JsonValueKind.String
            ? float.Parse(value.GetString()!, CultureInfo.InvariantCulture)
            : value.GetSingle())];

    /// <summary>The element at a path of keys.</summary>
    public static JsonElement At(this JsonElement element, params string[] path) =>
        path.Aggregate(element, (current, key) => current.GetProperty(key));

    /// <summary>The number at a path of keys.</summary>
    public static double Number(this JsonElement element, params string[] path) => element.At(path).GetDouble();

    /// <summary>A reference mean written as <c>{"mean": m, "ci95": c}</c> or as <c>[m, c]</c>.</summary>
    public static ReferenceMean Mean(this JsonElement element, params string[] path)
    {
        var (what, value) = (string.Join(' ', path), element.At(path));
        return value.ValueKind == JsonValueKind.Array
            ? new(what, value[0].GetDouble(), value[1].GetDouble())
            : new(what, value.Number("mean"), value.Number("ci95"));
    }
}
