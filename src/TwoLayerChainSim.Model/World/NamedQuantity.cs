using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A quantity that files name freely, with its unit in the name or after each value: <c>latency_ms</c>,
/// <c>Bandwidth (Gbit/s)</c>, <c>delay "5 ms"</c>.
/// </summary>
internal sealed partial class NamedQuantity
{
    private const string RateNouns = "(?:bandwidth|bw|bitrate|rate|speed|throughput|tput)";

    private readonly Regex _names;
    private readonly Func<string, double?> _parseUnit;

    private NamedQuantity(Regex names, Func<string, double?> parseUnit)
    {
        _names = names;
        _parseUnit = parseUnit;
    }

    /// <summary>The one-way delay in seconds.</summary>
    public static NamedQuantity Delay { get; } = new(DelayNames(), ParseTimeUnit);

    /// <summary>The rate in bit/s.</summary>
    public static NamedQuantity Rate { get; } = new(RateNames(), unit => ParseRateUnit(unit, needsEnding: true));

    /// <summary>The rate from a device to its site in bit/s.</summary>
    public static NamedQuantity Uplink { get; } = new(UplinkNames(), ParseRateOfDevice);

    /// <summary>The rate from a site to a device in bit/s.</summary>
    public static NamedQuantity Downlink { get; } = new(DownlinkNames(), ParseRateOfDevice);

    /// <summary>The rate of a device in both directions in bit/s.</summary>
    public static NamedQuantity Bandwidth { get; } = new(RateNames(), ParseRateOfDevice);

    /// <summary>The speed of a processor in Hz. In a log of rates, a bare "frequency" may be the radio's.</summary>
    public static NamedQuantity Frequency { get; } = new(FrequencyNames(), ParseFrequencyUnit);

    /// <summary>The length in metres.</summary>
    public static NamedQuantity Length { get; } = new(LengthNames(), ParseLengthUnit);

    /// <summary>Returns the bit/s of a unit such as "G" or "Mbps"; null for others, also for bytes ("MB/s").</summary>
    /// <param name="needsEnding">True if a bare prefix such as "G" is no unit.</param>
    public static double? ParseRateUnit(string text, bool needsEnding)
    {
        var match = RateUnit().Match(text.Trim());
        var prefix = match.Groups["prefix"].Value.ToUpperInvariant();
        var hasEnding = match.Groups["ending"].Success;
        return match.Success && (hasEnding || (prefix.Length > 0 && !needsEnding))
            ? prefix switch { "K" => 1e3, "M" => 1e6, "G" => 1e9, "T" => 1e12, _ => 1 }
            : null;
    }

    /// <summary>Returns true if an attribute names this quantity, with a known unit or without any.</summary>
    public bool IsNamedBy(string name) =>
        FindUnitInName(name) is { } unit && (unit.Length == 0 || _parseUnit(unit) is not null);

    /// <summary>Returns true if a heading is only this quantity's name and a text in brackets.</summary>
    public bool IsNamedWithBrackets(string name) =>
        _names.Match(name) is { Success: true } match && name[match.Length..].TrimStart() is ['(' or '[', ..];

    /// <summary>Returns the factor that converts a value's number to this quantity; null for an unknown unit.</summary>
    public double? FindFactor(string name, string value)
    {
        var ownUnit = CellNumbers.SplitUnit(value).Unit;
        var unit = ownUnit.Length > 0 ? ownUnit : FindUnitInName(name) ?? "";

        // The network collection TopoHub defines dist in km.
        var isTopoHubLength = unit.Length == 0 && name.Equals("dist", StringComparison.OrdinalIgnoreCase);
        var share = _names.Match(name).Groups["twoWay"].Success ? 0.5 : 1;
        return share * _parseUnit(isTopoHubLength ? "km" : unit);
    }

    private static double? ParseTimeUnit(string unit) =>
        new ColumnHeading(Name: "", unit.ToLowerInvariant()).Seconds is <= 1 and var seconds ? seconds : null;

    /// <summary>Also accepts bytes, such as "kB/s", in which apps often log their rates.</summary>
    private static double? ParseRateOfDevice(string unit) => ByteUnit().Match(unit) is { Success: true } bytes
        ? 8 * ParseRateUnit($"{bytes.Groups["prefix"]}bit/s", needsEnding: true)
        : ParseRateUnit(unit, needsEnding: true);

    private static double? ParseFrequencyUnit(string unit) =>
        SpeedColumns.HertzPerUnit.TryGetValue(unit.ToLowerInvariant(), out var hertz) ? hertz : null;

    private static double? ParseLengthUnit(string unit) => new ColumnHeading(Name: "", unit.ToLowerInvariant()).Metres;

    /// <summary>Returns the text after the quantity's name; null if the attribute has another name.</summary>
    private string? FindUnitInName(string name) => _names.Match(name) is { Success: true } match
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

    [GeneratedRegex(
        $@"\A(?:{RateNouns}[ _-]?)?(?:uplink|upload|upstream|up|ul|tx)(?:[ _-]?{RateNouns})?",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex UplinkNames();

    [GeneratedRegex(
        $@"\A(?:{RateNouns}[ _-]?)?(?:downlink|download|downstream|down|dl|rx)(?:[ _-]?{RateNouns})?",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex DownlinkNames();

    [GeneratedRegex(
        @"\A(?:cpu|processor|core|clock|speed)(?:[ _-]?(?:clock|frequency|freq|speed|rate)){0,2}",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex FrequencyNames();

    [GeneratedRegex(@"\A(?<prefix>[kKMG]?)(?:B[/_]s|Bps|(?i:bytes?[/_]s(?:ec)?))\z")]
    private static partial Regex ByteUnit();

    [GeneratedRegex(@"\A(?<prefix>[kKmMgGtT]?) ?(?<ending>(?i:bits?[/_]s(?:ec)?)|b[/_]s|(?:bit|b)ps|(?i:bits?))?\z")]
    private static partial Regex RateUnit();

    /// <summary>Matches what surrounds the unit in "_ms", " (ms)", "/ms" and " in ms".</summary>
    [GeneratedRegex(@"\A[ _(\[/-]*(?:(?i:in)[ _])?|[)\]]\z")]
    private static partial Regex UnitFrame();
}
