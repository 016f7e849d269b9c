using System.Text.Json;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The writer of a causal trace in the JSON trace event format, which ui.perfetto.dev displays.</summary>
/// <remarks>The viewer shows each span as a bar (slice) in a row (track), with an arrow from its cause.</remarks>
internal static class PerfettoTrace
{
    private const string Generator = "TwoLayerChainSim";

    // The event types ("phases") of the trace format.
    private const string Slice = "X";
    private const string ArrowStart = "s";
    private const string ArrowEnd = "f";
    private const string Metadata = "M";

    // The order of simultaneous events: a slice must exist before an arrow can attach to it.
    private const int SliceRank = 0;
    private const int ArrowStartRank = 1;
    private const int ArrowEndRank = 2;

    /// <summary>The minimum length of a slice, 1 ns. The viewer drops slices of zero length.</summary>
    private static readonly SimDuration MinimumLength = new(1);

    /// <summary>Returns whether a text begins like the traces of this program, and no other.</summary>
    public static bool IsTrace(string text) =>
        text.StartsWith($$"""{"otherData":{"generator":"{{Generator}}"},""", StringComparison.Ordinal);

    public static void Write(Stream stream, CausalTrace trace)
    {
        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        json.WriteStartObject("otherData");
        json.WriteString("generator", Generator);
        json.WriteEndObject();
        json.WriteString("displayTimeUnit", "ms");
        json.WriteStartArray("traceEvents");
        var tracks = AssignTracks(trace.Spans);
        WriteNames(json, trace.Spans, tracks);
        var events =
            from spanIndex in Enumerable.Range(0, trace.Spans.Count)
            from traceEvent in CreateEvents(trace.Spans, tracks, spanIndex)
            orderby traceEvent.At, traceEvent.Rank
            select traceEvent.Write;
        foreach (var write in events)
        {
            write(json);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>Returns the events of one span: its slice, and both ends of the arrow from its cause.</summary>
    /// <returns>The time of each event, its rank among simultaneous events, and an action that writes it.</returns>
    private static IEnumerable<(SimTime At, int Rank, Action<Utf8JsonWriter> Write)> CreateEvents(
        IReadOnlyList<TraceSpan> spans, (int Group, int Track)[] tracks, int index)
    {
        var span = spans[index];
        void WriteSliceFields(Utf8JsonWriter json) =>
            WriteTime(json, "dur", GetEnd(span).Nanoseconds - span.Begin.Nanoseconds);
        void WriteArrowStartFields(Utf8JsonWriter json) => json.WriteNumber("id", index);
        void WriteArrowEndFields(Utf8JsonWriter json)
        {
            json.WriteNumber("id", index);
            json.WriteString("bp", "e"); // Binding point "enclosing": attach to the slice that is open at this time.
        }

        var track = tracks[index];

        yield return (
            span.Begin, SliceRank, json => WriteEvent(json, Slice, span.Words, track, span.Begin, WriteSliceFields));

        if (span.Follows is not { } cause)
        {
            yield break;
        }

        // An arrow binds to the slice that is open at its time, so it must start just before the cause's slice ends.
        var start = GetEnd(spans[cause]) - MinimumLength;
        yield return (
            start, ArrowStartRank,
            json => WriteEvent(json, ArrowStart, name: "cause", tracks[cause], start, WriteArrowStartFields));
        yield return (
            span.Begin, ArrowEndRank,
            json => WriteEvent(json, ArrowEnd, name: "cause", track, span.Begin, WriteArrowEndFields));
    }

    private static SimTime GetEnd(TraceSpan span) => SimTime.Max(span.End, span.Begin + MinimumLength);

    /// <summary>Assigns each span to the first free track of its resource. Groups and tracks count from 1.</summary>
    /// <remarks>
    /// Slices on one track must not overlap, so a busy resource can need several tracks. The tracks of one kind of
    /// resource form a group. The format calls a track a "thread" and a group a "process".
    /// </remarks>
    private static (int Group, int Track)[] AssignTracks(IReadOnlyList<TraceSpan> spans)
    {
        var groupByKind = spans.Select(span => span.Kind).Distinct().Index()
            .ToDictionary(kind => kind.Item, kind => kind.Index + 1);
        var assigned = new (int Group, int Track)[spans.Count];
        var tracksByResource = new Dictionary<string, List<(int Track, SimTime FreeAt)>>();
        var trackCount = 0;
        foreach (var index in Enumerable.Range(0, spans.Count).OrderBy(index => spans[index].Begin))
        {
            var span = spans[index];
            if (!tracksByResource.TryGetValue(span.Resource, out var tracks))
            {
                tracks = [];
                tracksByResource.Add(span.Resource, tracks);
            }

            var free = tracks.FindIndex(track => track.FreeAt <= span.Begin);
            if (free < 0)
            {
                free = tracks.Count;
                trackCount++;
                tracks.Add((trackCount, FreeAt: default));
            }

            tracks[free] = (tracks[free].Track, GetEnd(span));
            assigned[index] = (groupByKind[span.Kind], tracks[free].Track);
        }

        return assigned;
    }

    /// <summary>Writes the metadata events that name each group and each track.</summary>
    private static void WriteNames(Utf8JsonWriter json, IReadOnlyList<TraceSpan> spans, (int Group, int Track)[] tracks)
    {
        foreach (var (track, span) in tracks.Zip(spans).DistinctBy(pair => pair.First.Group))
        {
            WriteName(json, "process_name", track.Group, track: null, span.Kind);
        }

        foreach (var (track, span) in tracks.Zip(spans).DistinctBy(pair => pair.First))
        {
            WriteName(json, "thread_name", track.Group, track.Track, span.Resource);
        }
    }

    private static void WriteName(Utf8JsonWriter json, string eventName, int group, int? track, string name)
    {
        json.WriteStartObject();
        json.WriteString("ph", Metadata);
        json.WriteString("name", eventName);
        json.WriteNumber("pid", group);
        if (track is { } number)
        {
            json.WriteNumber("tid", number);
        }

        json.WriteStartObject("args");
        json.WriteString("name", name);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void WriteEvent(
        Utf8JsonWriter json,
        string phase,
        string name,
        (int Group, int Track) track,
        SimTime at,
        Action<Utf8JsonWriter> writeExtraFields)
    {
        json.WriteStartObject();
        json.WriteString("ph", phase);
        json.WriteString("name", name);
        json.WriteString("cat", "cause");
        json.WriteNumber("pid", track.Group);
        json.WriteNumber("tid", track.Track);
        WriteTime(json, "ts", at.Nanoseconds);
        writeExtraFields(json);
        json.WriteEndObject();
    }

    /// <summary>Writes a time in microseconds, the unit of the trace format.</summary>
    private static void WriteTime(Utf8JsonWriter json, string name, long nanoseconds) =>
        json.WriteNumber(name, nanoseconds / 1000m);
}
