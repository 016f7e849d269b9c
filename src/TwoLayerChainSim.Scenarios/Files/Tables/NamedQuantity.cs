using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>
/// A quantity that files name freely, with its unit in the name or after each value: <c>latency_ms</c>,
/// <c>Bandwidth (Gbit/s)</c>, <c>delay "5 ms"</c>.
/// </summary>
/// <param name="Name">The quantity in a word or two.</param>
/// <param name="Names">Matches the start of a heading. Its group "twoWay" marks a name whose values are halved.</param>
/// <param name="ParseUnit">Returns the factor from a unit to SI; null for another unit.</param>
internal sealed partial record NamedQuantity(string Name, Regex Names, Func<string, double?> ParseUnit)
{
    /// <summary>The one-way delay in seconds.</summary>
    public static NamedQuantity Delay { get; } = new("delay", DelayNames(), ParseTimeUnit);

    /// <summary>The rate in bit/s.</summary>
    public static NamedQuantity Rate { get; } = new("rate", RateNames(), Units.ParseRate);

    /// <summary>The length in metres.</summary>
    public static NamedQuantity Length { get; } = new("length", LengthNames(), Units.ParseLength);

    /// <summary>Returns the quantity of a link that an attribute names; null for none.</summary>
    public static NamedQuantity? FindOfLink(string name) =>
        Array.Find([Delay, Rate, Length], quantity => quantity.IsNamedBy(name));

    /// <summary>Returns true if an attribute names this quantity, with a known unit or without any.</summary>
    public bool IsNamedBy(string name) =>
        FindUnitInName(name) is { } unit && (unit.Length == 0 || ParseUnit(unit) is not null);

    /// <summary>Returns true if a heading is only this quantity's name and a text in brackets.</summary>
    public bool IsNamedWithBrackets(string name) =>
        Names.Match(name) is { Success: true } match && name[match.Length..].TrimStart() is ['(' or '[', ..];

    /// <summary>Returns the factor that converts a value's number to this quantity; null for an unknown unit.</summary>
    public double? FindFactor(string name, string value)
    {
        var ownUnit = CellNumbers.SplitUnit(value).Unit;
        var unit = ownUnit.Length > 0 ? ownUnit : FindUnitInName(name) ?? "";

        // The network collection TopoHub defines dist in km.
        var isTopoHubLength = unit.Length == 0 && name.Equals("dist", StringComparison.OrdinalIgnoreCase);
        var share = Names.Match(name).Groups["twoWay"].Success ? 0.5 : 1;
        return share * ParseUnit(isTopoHubLength ? "km" : unit);
    }

    private static double? ParseTimeUnit(string unit) => Units.ParseTime(unit) is <= 1 and var seconds ? seconds : null;

    /// <summary>Returns the text after the quantity's name; null if the attribute has another name.</summary>
    private string? FindUnitInName(string name) => Names.Match(name) is { Success: true } match
        ? UnitFrame().Replace(name[match.Length..], "")
        : null;

    [GeneratedRegex(
        @"\A(?:(?:link|propagation|prop|one[ _-]?way|avg|mean)[ _-]?){0,3}"
        + @"(?:latency|delay|owd|(?<twoWay>rtt|ping|round[ _-]?trip(?:[ _-]?(?:time|delay|latency))?))",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex DelayNames();

    [GeneratedRegex(
        @"\A(?:(?:link|max|data|bit)[ _-]?){0,3}(?:bandwidth|bw|capacity|rate|speed|throughput)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex RateNames();

    [GeneratedRegex(
        @"\A(?:(?:link|cable|fiber|fibre)[ _-]?)?(?:distance|dist|length|len)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex LengthNames();

    /// <summary>Matches what surrounds the unit in "_ms", " (ms)", "/ms" and " in ms".</summary>
    [GeneratedRegex(@"\A[ _(\[/-]*(?:(?i:in)[ _])?|[)\]]\z")]
    private static partial Regex UnitFrame();
}
