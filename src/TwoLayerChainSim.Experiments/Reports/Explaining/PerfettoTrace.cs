using System.Text.Json;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// Writes a trace as JSON for ui.perfetto.dev: a group for each kind of resource, in it a track for each resource, more where it
/// does several things at once, since the slices of a track must not overlap. Arrows lead from causes to what they caused.
/// </summary>
internal static class PerfettoTrace
{
    /// <summary>A slice without length would be lost.</summary>
    private static readonly SimDuration Shortest = new(1);

    public static void Write(Stream stream, CausalTrace trace)
    {
        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        json.WriteString("displayTimeUnit", "ms");
        json.WriteStartArray("traceEvents");
        var tracks = Tracks(trace.Spans);
        WriteNames(json, trace.Spans, tracks);
        var events =
            from span in Enumerable.Range(0, trace.Spans.Count)
            from part in Parts(trace.Spans, tracks, span)
            orderby part.At, part.Rank
            select part.Write;
        foreach (var write in events)
        {
            write(json);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>The slice of a span, and the two ends of the arrow to it.</summary>
    private static IEnumerable<(SimTime At, int Rank, Action<Utf8JsonWriter> Write)> Parts(
        IReadOnlyList<TraceSpan> spans, (int Group, int Track)[] tracks, int number)
    {
        var span = spans[number];
        yield return (span.Begin, 0, json => Write(json, "X", span.Words, tracks[number], span.Begin, slice => WriteTime(
            slice, "dur", End(span).Nanoseconds - span.Begin.Nanoseconds)));
        if (span.Follows is not { } cause)
        {
            yield break;
        }

        // An arrow belongs to the slice that is open at its instant, and at its end a slice is not.
        var departure = End(spans[cause]) - Shortest;
        yield return (departure, 1, json => Write(json, "s", "cause", tracks[cause], departure, arrow => WriteArrow(arrow, number)));
        yield return (span.Begin, 2, json => Write(json, "f", "cause", tracks[number], span.Begin, arrow =>
        {
            WriteArrow(arrow, number);
            arrow.WriteString("bp", "e");
        }));
    }

    private static SimTime End(TraceSpan span) => SimTime.Max(span.End, span.Begin + Shortest);

    /// <summary>The first track of its resource that is free.</summary>
    private static (int Group, int Track)[] Tracks(IReadOnlyList<TraceSpan> spans)
    {
        var groups = spans.Select(span => span.Kind).Distinct().Index().ToDictionary(kind => kind.Item, kind => kind.Index + 1);
        var (tracks, ends) = (new (int, int)[spans.Count], new Dictionary<string, List<(int Track, SimTime FreeAt)>>());
        var last = 0;
        foreach (var number in Enumerable.Range(0, spans.Count).OrderBy(number => spans[number].Begin))
        {
            var span = spans[number];
            if (!ends.TryGetValue(span.Resource, out var own))
            {
                ends.Add(span.Resource, own = []);
            }

            var free = own.FindIndex(track => track.FreeAt <= span.Begin);
            if (free < 0)
            {
                (free, last) = (own.Count, last + 1);
                own.Add((last, default));
            }

            own[free] = (own[free].Track, End(span));
            tracks[number] = (groups[span.Kind], own[free].Track);
        }

        return tracks;
    }

    private static void WriteNames(Utf8JsonWriter json, IReadOnlyList<TraceSpan> spans, (int Group, int Track)[] tracks)
    {
        foreach (var (track, span) in tracks.Zip(spans).DistinctBy(pair => pair.First.Group))
        {
            WriteName(json, "process_name", track.Group, null, span.Kind);
        }

        foreach (var (track, span) in tracks.Zip(spans).DistinctBy(pair => pair.First))
        {
            WriteName(json, "thread_name", track.Group, track.Track, span.Resource);
        }
    }

    private static void WriteName(Utf8JsonWriter json, string what, int group, int? track, string name)
    {
        json.WriteStartObject();
        json.WriteString("ph", "M");
        json.WriteString("name", what);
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

    private static void Write(
        Utf8JsonWriter json, string phase, string name, (int Group, int Track) track, SimTime at, Action<Utf8JsonWriter> more)
    {
        json.WriteStartObject();
        json.WriteString("ph", phase);
        json.WriteString("name", name);
        json.WriteString("cat", "cause");
        json.WriteNumber("pid", track.Group);
        json.WriteNumber("tid", track.Track);
        WriteTime(json, "ts", at.Nanoseconds);
        more(json);
        json.WriteEndObject();
    }

    private static void WriteArrow(Utf8JsonWriter json, int id) => json.WriteNumber("id", id);

    /// <summary>In microseconds.</summary>
    private static void WriteTime(Utf8JsonWriter json, string name, long nanoseconds) => json.WriteNumber(name, nanoseconds / 1000m);
}
