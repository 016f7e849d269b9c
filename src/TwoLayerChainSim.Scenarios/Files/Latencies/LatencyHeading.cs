using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>
/// The meaning of a column heading or title in a latency file, guessed from its words. Typical headings are
/// <c>avg_rtt</c> and <c>One-way delay (ms)</c>.
/// </summary>
internal sealed partial class LatencyHeading
{
    /// <summary>The text in lower case, with one space between words: <c>avgRtt</c> becomes <c>avg rtt</c>.</summary>
    private readonly string _words;
    private readonly bool _hasLengthUnit;

    public LatencyHeading(string text)
    {
        _words = WordBoundary().Replace(text, " ").Trim().ToLowerInvariant();
        var heading = ColumnHeading.Parse(text);
        _hasLengthUnit = heading.Metres is not null;

        // A last word "US" in capitals is the country, not microseconds.
        var lastWord = text.TrimEnd(')', ']').Split(' ', '(', '[')[^1];
        var isCountry = lastWord == "US";

        // Units longer than a second are ignored, because the "min" of rtt_min means minimum, not minutes.
        var unitSeconds = heading.Seconds;
        UnitMs = unitSeconds <= 1 && !isCountry ? unitSeconds * 1e3 : null;
    }

    /// <summary>The time unit that the heading ends with, in ms; null if it has none.</summary>
    public double? UnitMs { get; }

    /// <summary>True for a column of places at which a measurement starts.</summary>
    public bool IsSource => SourceWords().IsMatch(_words) && !TargetWords().IsMatch(_words) && CanNamePlaces;

    /// <summary>True for a column of places at which a measurement ends.</summary>
    public bool IsTarget => TargetWords().IsMatch(_words) && !SourceWords().IsMatch(_words) && CanNamePlaces;

    public bool IsOneWay => OneWayWords().IsMatch(_words);

    /// <summary>True if the heading names a round trip; <c>RTT/2</c> does not.</summary>
    public bool IsRoundTrip => RoundTripWords().IsMatch(OneWayWords().Replace(_words, ""));

    /// <summary>True if the heading names a delay or a unit of time.</summary>
    public bool IsDelay => UnitMs is not null || IsOneWay || IsRoundTrip || DelayWords().IsMatch(_words);

    /// <summary>True for a distance, a bandwidth, a jitter, a timestamp or another quantity that is no delay.</summary>
    public bool IsOtherQuantity => _hasLengthUnit || OtherQuantityWords().IsMatch(_words);

    /// <summary>
    /// True for a heading such as <c>time (s)</c>, which may be the time of a measurement and not a delay.
    /// </summary>
    public bool MayBeClock => ClockWords().IsMatch(_words);

    public bool IsMean => MeanWords().IsMatch(_words);

    public bool IsMedian => MedianWords().IsMatch(_words);

    /// <summary>True for a minimum, a maximum or a percentile other than the median.</summary>
    public bool IsExtreme => !IsMedian && ExtremeWords().IsMatch(_words);

    /// <summary>True for a column that gives the unit of each row.</summary>
    public bool IsUnitColumn => _words is "unit" or "units";

    /// <summary>True for a column that says which quantity each row holds, in a table that mixes several.</summary>
    public bool IsQuantityColumn =>
        _words is "metric" or "measure" or "quantity" or "variable" or "statistic" or "stat" or "percentile";

    private bool CanNamePlaces => !IsDelay && !IsOtherQuantity;

    /// <summary>Matches a run of punctuation and spaces, or the gap before a capital in camelCase.</summary>
    [GeneratedRegex(@"[^\p{L}\p{N}%]+|(?<=\p{Ll})(?=\p{Lu})")]
    private static partial Regex WordBoundary();

    [GeneratedRegex(@"\b(from|src|source|origin|sender)\b")]
    private static partial Regex SourceWords();

    [GeneratedRegex(@"\b(to|dst|dest|destination|target|receiver)\b")]
    private static partial Regex TargetWords();

    /// <summary>
    /// Matches "one way", "owd" (one-way delay), "half the rtt", and "rtt 2", the words of the heading RTT/2.
    /// </summary>
    [GeneratedRegex(@"\b((one|1) ?way|owd|unidirectional|half (of )?(the |a )?(rtt|round ?trip))|\Artt 2\b")]
    private static partial Regex OneWayWords();

    [GeneratedRegex(@"\b(rtts?|round ?trips?|two ?way)\b")]
    private static partial Regex RoundTripWords();

    [GeneratedRegex(@"latenc|delay|\brtt|\bpings?\b|\bms\b")]
    private static partial Regex DelayWords();

    /// <summary>
    /// Matches quantities other than delays. "[kmg] ?b s" matches rates such as Mb/s, whose slash has become a space.
    /// "mdev" is the deviation that ping prints.
    /// </summary>
    [GeneratedRegex(
        @"%|\b(dist|distances?|km|miles?|bandwidths?|bw|throughputs?|capacity|speed|rate|[kmg]?(bps|bits?|bytes?)"
        + @"|[kmg] ?b s|loss|lost|jitter|mdev|std|stdev|stddev|sd|deviation|variance|hops?|ttl|costs?|prices?|count"
        + @"|samples|sent|received|timestamp|date|epoch|latitude|longitude|lon|lng|port)\b")]
    private static partial Regex OtherQuantityWords();

    [GeneratedRegex(@"\A(t|time|elapsed|elapsed time)( in)?( [mnuµ]?s| \w*sec\w*)?\z")]
    private static partial Regex ClockWords();

    [GeneratedRegex(@"\b(avg|average|mean)\b")]
    private static partial Regex MeanWords();

    [GeneratedRegex(@"\b(median|p ?50)\b")]
    private static partial Regex MedianWords();

    [GeneratedRegex(@"\b(min|minimum|max|maximum|best|worst|p ?[0-9]+)\b")]
    private static partial Regex ExtremeWords();
}
