using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

/// <summary>The columns of measurements in traces and in lists of devices.</summary>
internal static partial class DeviceColumns
{
    private const string RateNouns = "(?:bandwidth|bw|bitrate|rate|speed|throughput|tput)";
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>The rate from a device to its site.</summary>
    public static ColumnDeclaration Uplink { get; } = DeclareRate("uplink", UplinkNames());

    public static ColumnDeclaration Downlink { get; } = DeclareRate("downlink", DownlinkNames());

    public static ColumnDeclaration Bandwidth { get; } = DeclareRate("uplink and downlink", NamedQuantity.Rate.Names);

    /// <remarks>In a log of rates, a bare "frequency" may be the radio's.</remarks>
    public static ColumnDeclaration Cpu { get; } = new(
        new("processor speed", CpuNames(), Units.ParseFrequency), Minimum: 1e3, Maximum: 1e12, "1 kHz to 1000 GHz",
        "call the column 'cpu (GHz)' or 'cpu (MHz)'");

    public static ColumnDeclaration Speed { get; } = new(
        new("speed of movement", SpeedNames(), Units.ParseSpeed), Minimum: 0, Maximum: 150, "0 to 150 m/s",
        "call the column 'cpu (GHz)' or 'cpu (MHz)' for the processor, 'speed (m/s)' or 'speed (km/h)' for movement, "
            + "or anything else to ignore it");

    /// <summary>Returns the rate or processor speed that a heading names; null for neither.</summary>
    public static NamedQuantity? FindQuantity(string heading) =>
        Array.Find([Uplink, Downlink, Bandwidth, Cpu], column => column.Quantity.IsNamedBy(heading))?.Quantity;

    private static ColumnDeclaration DeclareRate(string name, Regex names) => new(
        new(name, names, Units.ParseRate), Minimum: 1e-3, Maximum: 1e13, "0 for an outage, or up to 10000 Gbit/s",
        "put the unit into the heading, as in 'uplink (Mbit/s)'; allowed: bit/s, kbit/s, Mbit/s, Gbit/s, kB/s, MB/s")
    {
        HasOutages = true,
    };

    [GeneratedRegex($@"\A(?:{RateNouns}[ _-]?)?(?:uplink|upload|upstream|up|ul|tx)(?:[ _-]?{RateNouns})?", AnyCase)]
    private static partial Regex UplinkNames();

    [GeneratedRegex(
        $@"\A(?:{RateNouns}[ _-]?)?(?:downlink|download|downstream|down|dl|rx)(?:[ _-]?{RateNouns})?", AnyCase)]
    private static partial Regex DownlinkNames();

    [GeneratedRegex(@"\A(?:cpu|processor|core|clock|speed)(?:[ _-]?(?:clock|frequency|freq|speed|rate)){0,2}", AnyCase)]
    private static partial Regex CpuNames();

    [GeneratedRegex(@"\A(?:speed|velocity)", AnyCase)]
    private static partial Regex SpeedNames();
}

/// <summary>The columns of a device's rates. One column may serve both directions.</summary>
internal sealed record RateColumns(MeasuredColumn Uplink, MeasuredColumn Downlink)
{
    public bool AreOne => Uplink == Downlink;

    public MeasuredColumn[] All => AreOne ? [Uplink] : [Uplink, Downlink];

    /// <summary>Finds the columns; returns null if the table has no rates.</summary>
    /// <exception cref="TableException">A column is missing.</exception>
    public static RateColumns? Find(UserTable table)
    {
        var uplink = MeasuredColumn.Find(table, DeviceColumns.Uplink);
        var downlink = MeasuredColumn.Find(table, DeviceColumns.Downlink);
        if (uplink is not null && downlink is not null)
        {
            return new RateColumns(uplink, downlink);
        }

        if ((uplink ?? downlink) is { } only)
        {
            throw table.CreateError(
                table.FirstRow.Line,
                $"found '{UserText.Quote(only.Heading)}', but no {(only == uplink ? "downlink" : "uplink")}; add that "
                + "column with its unit, or use one column 'bandwidth (Mbit/s)' for both directions");
        }

        // Without a unit, a heading such as "speed" or "capacity" may mean something else.
        var both = MeasuredColumn.Find(table, DeviceColumns.Bandwidth);
        var isRate = both is not null
            && (both.HasUnit() || ColumnHeading.SplitWords(both.Heading) is ["bandwidth" or "bw" or "throughput", ..]);
        return isRate ? new RateColumns(both!, both!) : null;
    }
}
