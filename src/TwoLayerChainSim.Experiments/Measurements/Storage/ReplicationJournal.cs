using System.Text.Json;
using System.Text.Json.Serialization;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>A run of a journal with its place there.</summary>
/// <param name="Start">First byte of its line.</param>
/// <param name="Length">Bytes of its line without the end.</param>
internal sealed record KeptRun(ReplicationResult Result, long Start, int Length);

/// <summary>
/// The format of journal.ndjson, in which finished replications wait until the manifest is written: one JSON object a
/// line, the first of which says what the others follow from. What a killed process or a power loss left half written
/// is ignored.
/// </summary>
internal static class ReplicationJournal
{
    /// <summary>Name of the file in the result folder; it exists while runs are missing.</summary>
    public const string FileName = "journal.ndjson";

    /// <summary>The first line, with its line end.</summary>
    public static byte[] Head(string basis, ToolBuild? build) => Encode(new JournalHead(basis, build));

    /// <summary>The line of one replication, with its line end.</summary>
    public static byte[] Line(ReplicationResult result)
    {
        var run = result.Run;
        return Encode(new JournalLine(
            run.Configuration, run.Scenario, run.Scheme, run.Swept, run.Replication, run.Seed, result.CensoredBecause,
            [.. result.Measurements.Select(m => new JournalValue(m.Task, m.Episode, m.Metric.Name, m.Value))],
            result.Ledgers, result.Captured, result.Remark, result.Delays, result.Activity));
    }

    /// <summary>The first line of a journal; null when this is none.</summary>
    public static JournalHead? HeadOf(Stream journal) =>
        FileLines.Of(journal).Take(1).Select(first => TryDecode<JournalHead>(first.Line.Span)).FirstOrDefault();

    /// <summary>The replications of a journal, one after the other, up to the first line that cannot be read.</summary>
    public static IEnumerable<KeptRun> RunsOf(Stream journal)
    {
        foreach (var (start, line) in FileLines.Of(journal).Skip(1))
        {
            // A disk that was full or lost its power cut the file here; the runs behind are done again.
            if (TryDecode<JournalLine>(line.Span) is not { } run)
            {
                yield break;
            }

            yield return new(ResultOf(run), start, line.Length);
        }
    }

    /// <summary>Copies replications to another journal.</summary>
    /// <param name="from">Path of the journal in which they are; nothing is read for none.</param>
    /// <returns>The same with their places there.</returns>
    public static List<KeptRun> Copy(IReadOnlyCollection<KeptRun> runs, string from, IResultStore store, Stream to)
    {
        var copied = new List<KeptRun>(runs.Count);
        if (runs.Count == 0)
        {
            return copied;
        }

        using var journal = store.Open(from);
        foreach (var run in runs)
        {
            var line = new byte[run.Length];
            journal.Position = run.Start;
            journal.ReadExactly(line);
            copied.Add(run with { Start = to.Position });
            to.Write(line);
            to.Write("\n"u8);
        }

        return copied;
    }

    /// <summary>The numbers of one replication.</summary>
    public static IReadOnlyList<Measurement> MeasurementsAt(Stream journal, long start, int length)
    {
        var line = new byte[length];
        journal.Position = start;
        journal.ReadExactly(line);
        return ResultOf(Decode<JournalLine>(line)).Measurements;
    }

    private static byte[] Encode<T>(T line) =>
        [.. JsonSerializer.SerializeToUtf8Bytes(line, typeof(T), JournalJson.Default), (byte)'\n'];

    private static T Decode<T>(ReadOnlySpan<byte> line) =>
        (T?)JsonSerializer.Deserialize(line, typeof(T), JournalJson.Default)
            ?? throw new JsonException("the line is null");

    private static T? TryDecode<T>(ReadOnlySpan<byte> line)
        where T : class
    {
        try
        {
            return Decode<T>(line);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static ReplicationResult ResultOf(JournalLine line)
    {
        SweptValue[] swept = [.. line.Swept.Select(SweptValue.ByNewNames)];
        var run =
            new RunKey(line.Scenario, ScenarioKeys.WordOf("scheme", line.Scheme), swept, line.Replication, line.Seed)
            {
                Configuration = line.Configuration,
            };
        var result = line.CensoredBecause is { } reason
            ? ReplicationResult.Censored(run, reason)
            : ReplicationResult.Finished(run,
                [
                    .. line.Values.Select(
                        v => new Measurement(MetricCatalog.Find(v.Metric), v.Value, v.Episode, v.Task)),
                ]);
        return result with
        {
            Ledgers = line.Ledgers,
            Captured = line.Captured,
            Remark = line.Remark,
            Delays = line.Delays,
            Activity = line.Activity,
        };
    }
}

/// <param name="Basis">What the runs follow from; see <see cref="ResultPlan.Basis"/>.</param>
/// <param name="Build">What made them; null in journals of the first release.</param>
internal sealed record JournalHead([property: JsonRequired] string Basis, ToolBuild? Build = null);

internal sealed record JournalLine(
    string Configuration, string Scenario, string Scheme, IReadOnlyList<SweptValue> Swept, int Replication, ulong Seed,
    string? CensoredBecause, IReadOnlyList<JournalValue> Values,
    IReadOnlyList<ChainVerdict> Ledgers, int Captured, string Remark, ImmutableArray<double> Delays,
    RunActivity? Activity = null);

internal readonly record struct JournalValue(string Task, int? Episode, string Metric, double? Value);

/// <summary>How the lines are written and read, made when the program is built: every run writes some.</summary>
[JsonSourceGenerationOptions(IgnoreReadOnlyProperties = true)]
[JsonSerializable(typeof(JournalHead))]
[JsonSerializable(typeof(JournalLine))]
internal sealed partial class JournalJson : JsonSerializerContext;
