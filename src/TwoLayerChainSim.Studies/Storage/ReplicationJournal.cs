using System.Text.Json;
using System.Text.Json.Serialization;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>A run in the journal, with the position of its line.</summary>
/// <param name="Start">The file offset of the line.</param>
/// <param name="Length">The length of the line in bytes, without the line feed.</param>
internal sealed record KeptRun(ReplicationResult Result, long Start, int Length);

/// <summary>
/// The format of journal.ndjson, which keeps finished runs so that a study can be resumed. The journal is needed until
/// manifest.json is written.
/// </summary>
/// <remarks>
/// Each line is a JSON object: first a <see cref="JournalHead"/>, then one <see cref="JournalLine"/> per run. A line
/// that a kill or power loss left incomplete is ignored.
/// </remarks>
internal static class ReplicationJournal
{
    /// <summary>Name of the file in the result folder; it exists while runs are missing.</summary>
    public const string FileName = "journal.ndjson";

    /// <summary>Encodes the first line, including its line feed.</summary>
    public static byte[] EncodeHead(string basis, ToolBuild? build) => Encode(new JournalHead(basis, build));

    /// <summary>Encodes the line of one run, including its line feed.</summary>
    public static byte[] EncodeLine(ReplicationResult result)
    {
        var run = result.Run;
        return Encode(new JournalLine(
            run.Configuration, run.Scenario, run.Scheme, run.Swept, run.Replication, run.Seed, result.Outcome.Reason,
            [
                .. result.Measurements.Select(measurement => new JournalValue(
                    measurement.Task, measurement.Episode, measurement.Metric.Name, measurement.Value)),
            ],
            result.Ledgers, result.Captured, result.Outcome.RemarkPrefix + result.Remark, result.Delays,
            result.Activity, result.ReadDevices?.Invoke(), result.Printed, result.Loads,
            result.RecordedLedger?.Value.Compress()));
    }

    /// <summary>Reads the first line; returns null if it is missing or invalid.</summary>
    public static JournalHead? ReadHead(Stream journal) =>
        FileLines.Read(journal).Take(1).Select(first => TryDecode<JournalHead>(first.Line.Span)).FirstOrDefault();

    /// <summary>Reads the runs lazily, without the damaged lines.</summary>
    public static IEnumerable<KeptRun> ReadRuns(Stream journal)
    {
        foreach (var (start, line) in FileLines.Read(journal).Skip(1))
        {
            // A full disk or a power loss can damage a line. Its run is simulated again.
            if (TryDecode<JournalLine>(line.Span) is { } run)
            {
                yield return new KeptRun(ToResult(run), start, line.Length);
            }
        }
    }

    /// <summary>Copies the lines of some runs to another journal.</summary>
    /// <param name="from">The path of the source journal, which is opened only if there are runs.</param>
    /// <returns>The runs with their positions in the new journal.</returns>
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

    /// <summary>Reads the run whose line is at the given position.</summary>
    public static ReplicationResult ReadRun(Stream journal, long start, int length)
    {
        var line = new byte[length];
        journal.Position = start;
        journal.ReadExactly(line);
        return ToResult(Decode<JournalLine>(line));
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

    private static Metric FindMetric(string name) => MetricCatalog.TryFind(name)
        ?? new Metric(name, Unit: "", "A metric that only the program which made the runs knows.");

    private static ReplicationResult ToResult(JournalLine line)
    {
        // An earlier version may have written the line, so renamed keys and schemes get their current names.
        SweptValue[] swept = [.. line.Swept.Select(SweptValue.WithCurrentNames)];
        var run =
            new RunKey(
                line.Scenario, ScenarioKeys.GetCurrentValue("scheme", line.Scheme), swept, line.Replication, line.Seed)
            {
                Configuration = line.Configuration,
            };

        var outcome = RunOutcome.Parse(line.CensoredBecause, line.Remark);
        var result = outcome.Status != RunStatus.Finished
            ? ReplicationResult.Censored(run, outcome)
            : ReplicationResult.Finished(run,
                [
                    .. line.Values.Select(stored =>
                        new Measurement(FindMetric(stored.Metric), stored.Value, stored.Episode, stored.Task)),
                ]);
        return result with
        {
            Ledgers = line.Ledgers,
            Captured = line.Captured,
            Outcome = outcome,
            Remark = line.Remark[outcome.RemarkPrefix.Length..],
            Delays = line.Delays,
            Activity = line.Activity,
            Printed = line.Printed,
            Loads = line.Loads,
            ReadDevices = line.Devices is { } devices ? () => devices : null,
            RecordedLedger = line.Blocks is { } blocks ? new(() => RecordedLedger.Decompress(blocks)) : null,
        };
    }
}

/// <summary>The first line of the journal.</summary>
/// <param name="Basis">
/// The version and configuration that determine the runs; see <see cref="ResultPlan.Basis"/>.
/// </param>
/// <param name="Build">The build that made the runs; null in journals of the first release.</param>
internal sealed record JournalHead([property: JsonRequired] string Basis, ToolBuild? Build = null);

/// <summary>
/// The stored form of a <see cref="ReplicationResult"/> and its <see cref="RunKey"/>, which document the members.
/// </summary>
internal sealed record JournalLine(
    string Configuration, string Scenario, string Scheme, IReadOnlyList<SweptValue> Swept, int Replication, ulong Seed,
    string? CensoredBecause, IReadOnlyList<JournalValue> Values,
    IReadOnlyList<ChainVerdict> Ledgers, int Captured, string Remark, ImmutableArray<double> Delays,
    RunActivity? Activity = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] byte[]? Devices = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Printed = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] NetworkLoads? Loads = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] byte[]? Blocks = null);

/// <summary>The stored form of a <c>Measurement</c>. The episode is null for a value of the whole run.</summary>
internal readonly record struct JournalValue(string Task, int? Episode, string Metric, double? Value);

/// <summary>
/// The source-generated serializer of journal lines, which avoids reflection at the start of every study.
/// </summary>
[JsonSourceGenerationOptions(IgnoreReadOnlyProperties = true)]
[JsonSerializable(typeof(JournalHead))]
[JsonSerializable(typeof(JournalLine))]
internal sealed partial class JournalJson : JsonSerializerContext;
