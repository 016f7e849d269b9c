using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Positions;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The advice for an ignored column or attribute whose name suggests that it matters.</summary>
/// <param name="Kind">The <see cref="IgnoredField.Kind"/> to which the hint applies.</param>
/// <param name="Words">The lower-case words, separated by spaces, of which the name must have one.</param>
internal sealed record HeadingHint(string Kind, string Words, string Advice)
{
    /// <summary>Shorter words are too similar to each other to be recognised despite a typing error.</summary>
    private const int MinimumLengthForTypo = 7;

    private const string Delay = "latency latencies delay rtt ping owd";
    private const string Rate =
        "bandwidth bw capacity throughput bitrate datarate uplink downlink backhaul bps kbps mbps gbps mbit gbit";

    private const string Processor = "cpu processor clock frequency freq compute flops gflops mips hz mhz ghz";
    private const string Position = "latitude longitude lat lon lng pos position coordinates coords location x y";
    private const string Online = "available availability online offline active inactive status state";
    private const string RateAdvice =
        "rates need 'uplink (Mbit/s)' and 'downlink (Mbit/s)', or only 'bandwidth (Mbit/s)'";

    private static readonly HeadingHint ProcessorHint =
        new(IgnoredField.Column, Processor, "for the processor's speed, did you mean 'cpu (GHz)' or 'cpu (MHz)'?");

    private static readonly HeadingHint DateHint =
        new(IgnoredField.Column, "date day", "a log of several days needs date and time together in the column 'time'");

    private static readonly HeadingHint AccessHint =
        new(IgnoredField.Column, Delay, "radio.access-mean sets the delay of all devices");

    public static ImmutableArray<HeadingHint> Sites { get; } =
    [
        new(IgnoredField.Column, Delay, "give delays between sites in backbone.round-trips or a network file"),
        new(IgnoredField.Column, Rate, "backbone.rate sets the rate of all links; a network file can give one each"),
        new(IgnoredField.Column, "cpu processor clock flops gflops mips", "all MEC nodes have the scenario's speed"),
    ];

    public static ImmutableArray<HeadingHint> Devices { get; } =
    [
        ProcessorHint,
        AccessHint,
        new(IgnoredField.Column, Rate, RateAdvice),
        new(IgnoredField.Column, Online, "give online times with --traces"),
        new(IgnoredField.Column, "speed velocity kmh kph mph", "did you mean 'speed (m/s)' or 'speed (km/h)'?"),
        new(IgnoredField.Column, "time timestamp datetime date t ts", $"each row is one device; {PositionLog.Advice}"),
    ];

    public static ImmutableArray<HeadingHint> Traces { get; } =
    [
        DateHint,
        new(IgnoredField.Column, "cpu processor", "a trace gives only positions; the scenario sets the processors"),
        AccessHint,
        new(IgnoredField.Column, Rate, "give measured rates with --traces"),
    ];

    public static ImmutableArray<HeadingHint> DeviceTraces { get; } =
    [
        ProcessorHint,
        AccessHint,
        new(IgnoredField.Column, $"{Rate} upload download", RateAdvice),
        new(IgnoredField.Column, Online, "for online times, call the column 'available' and write 1 or 0"),
        new(IgnoredField.Column, "latitude longitude lat lon lng", "give positions in network.device-file"),
        DateHint,
    ];

    public static ImmutableArray<HeadingHint> RoundTrips { get; } =
        [new(IgnoredField.Column, Rate, "backbone.rate sets the rate of all links")];

    /// <summary>Returns the hints for a network. A quantity that the file gives completely needs none.</summary>
    public static IEnumerable<HeadingHint> ListForNetwork(BackboneImportNotes notes)
    {
        const string Link = IgnoredField.LinkAttribute;
        yield return new(Link, "loss lost", "did you mean 'tlc_loss', a probability from 0 to 1?");
        yield return new(Link, $"{Delay} ms", "a delay needs a known name and unit; did you mean 'latency_ms'?");
        if (notes.DefaultedRates > 0)
        {
            yield return new(
                Link, $"{Rate} rate speed", "a rate needs a known name and unit; did you mean 'bandwidth_mbps'?");
        }

        if (notes.DefaultedDelays + notes.EstimatedPositions > 0)
        {
            yield return new(Link, "dist distance length km", "it counts if every link has it as 'length_km'");
            yield return new(IgnoredField.NodeAttribute, Position, "did you mean 'lat' and 'lon', in degrees?");
        }

        yield return new(IgnoredField.NodeAttribute, $"{Delay} {Rate}", "only links have delays and rates");
        yield return new(IgnoredField.NodeAttribute, "cpu processor", "all MEC nodes have the scenario's speed");
    }

    /// <summary>Returns true if a word of a field's name is one of the hint's words, or nearly so.</summary>
    public bool AppliesTo(IgnoredField field)
    {
        var written = ColumnHeading.SplitWords(field.Name);
        return field.Kind == Kind && Words.Split(' ').Any(known => written.Any(word => Resembles(word, known)));
    }

    private static bool Resembles(string word, string known) => word == known
        || (known.Length >= MinimumLengthForTypo
            && (word.Contains(known, StringComparison.Ordinal)
                || (Math.Abs(word.Length - known.Length) <= 1 && Suggestion.Distance(word, known) <= 1)));
}
