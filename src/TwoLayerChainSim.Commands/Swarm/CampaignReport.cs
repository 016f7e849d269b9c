using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// A scenario of a fault-injection campaign that ended worse than its injected faults can explain, e.g. with a safety
/// violation although the protocol tolerates them.
/// </summary>
/// <param name="Number">The index of the scenario in the campaign.</param>
/// <param name="Record">The description of the scenario, from which it can be repeated.</param>
internal sealed record CampaignFailure(long Number, SwarmRecord Record, SwarmResult Result)
{
    /// <summary>The scenario's number, its verdict and its first five violations.</summary>
    public string Remark =>
        $"scenario {Number}: {Result.Verdict} {Result.Reason}".TrimEnd()
        + string.Concat(Result.Violations.Take(5).Select(violation => $"\n{violation}"));

    /// <summary>Returns the record as YAML, with the failure as a comment.</summary>
    public override string ToString() => SwarmRecordText.Write(Record, Remark);
}

/// <summary>The totals of a fault-injection campaign, independent of the order in which results are added.</summary>
/// <param name="failuresMax">Maximum number of failures to keep.</param>
internal sealed class CampaignReport(int failuresMax)
{
    public long Scenarios { get; private set; }

    public long Events { get; private set; }

    /// <summary>Total number of decisions by correct replicas.</summary>
    public long Decisions { get; private set; }

    /// <summary>
    /// The number of scenarios with each verdict, by protocol name. Each array is indexed by
    /// <see cref="SwarmVerdict"/>.
    /// </summary>
    public SortedDictionary<string, long[]> Verdicts { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// For each probe, the number of scenarios that hit it and the index of the first one (-1 for none).
    /// </summary>
    public (SwarmProbe Probe, long Count, long First)[] Probes { get; } =
        [.. SwarmProbes.All.Select(probe => (probe, 0L, -1L))];

    /// <summary>The lowest-numbered scenarios that ended worse than their faults can explain.</summary>
    public ImmutableArray<CampaignFailure> Failures { get; private set; } = [];

    /// <summary>Number of scenarios that ended worse than their faults can explain.</summary>
    public long Unexpected { get; private set; }

    /// <summary>
    /// A checksum of all simulated events: the sum of the runs' event hashes. Two campaigns with the same options must
    /// have the same checksum.
    /// </summary>
    public ulong TraceHash { get; private set; }

    /// <summary>The share of inconclusive scenarios, whose verdict is <see cref="SwarmVerdict.Unknown"/>.</summary>
    public double UnknownShare => (double)Count(SwarmVerdict.Unknown) / Math.Max(1, Scenarios);

    public long Count(SwarmVerdict verdict) => Verdicts.Values.Sum(counts => counts[(int)verdict]);

    public void Add(long number, SwarmResult result, SwarmRecord record)
    {
        Scenarios++;
        Events += result.Events;
        Decisions += result.Decisions;
        TraceHash = unchecked(TraceHash + StableHash.Combine(result.TraceHash, (ulong)number));
        GetVerdictCounts(record.Protocol)[(int)result.Verdict]++;
        foreach (var probe in SwarmProbes.All.Where(probe => SwarmProbes.Contains(result.Probes, probe)))
        {
            AddProbe(probe, count: 1, first: number);
        }

        if (!result.IsAsExpected)
        {
            Unexpected++;
            KeepFailures([new CampaignFailure(number, record, result)]);
        }
    }

    public void Add(CampaignReport other)
    {
        Scenarios += other.Scenarios;
        Events += other.Events;
        Decisions += other.Decisions;
        Unexpected += other.Unexpected;
        TraceHash = unchecked(TraceHash + other.TraceHash);
        foreach (var (protocol, counts) in other.Verdicts)
        {
            var totals = GetVerdictCounts(protocol);
            for (var i = 0; i < totals.Length; i++)
            {
                totals[i] += counts[i];
            }
        }

        foreach (var (probe, count, first) in other.Probes.Where(probe => probe.Count > 0))
        {
            AddProbe(probe, count, first);
        }

        KeepFailures(other.Failures);
    }

    private long[] GetVerdictCounts(string protocol)
    {
        if (!Verdicts.TryGetValue(protocol, out var counts))
        {
            Verdicts[protocol] = counts = new long[Enum.GetValues<SwarmVerdict>().Length];
        }

        return counts;
    }

    private void AddProbe(SwarmProbe probe, long count, long first)
    {
        var totals = Probes[(int)probe];
        var lowestFirst = totals.First < 0 ? first : Math.Min(totals.First, first);
        Probes[(int)probe] = (probe, totals.Count + count, lowestFirst);
    }

    /// <summary>Keeps the failures with the lowest numbers.</summary>
    private void KeepFailures(ImmutableArray<CampaignFailure> failures) =>
        Failures = [.. Failures.Concat(failures).OrderBy(failure => failure.Number).Take(failuresMax)];
}

/// <summary>Builds the result tables of a campaign.</summary>
internal static class CampaignTables
{
    /// <summary>Returns the number of scenarios by protocol and verdict.</summary>
    public static ResultTable BuildVerdictTable(CampaignReport report) => ResultTable.Of(
        name: "verdicts",
        title: "",
        [
            new("protocol", pair => pair.Key),
            new("scenarios", pair => pair.Value.Sum()),
            .. Enum.GetValues<SwarmVerdict>().Select(CreateVerdictColumn),
        ],
        report.Verdicts);

    /// <summary>Returns the number of scenarios that hit each probe, and the index of the first one.</summary>
    public static ResultTable BuildProbeTable(CampaignReport report) => ResultTable.Of(
        name: "probes",
        title: "",
        [
            new("probe", probe => ToSnakeCase(probe.Probe.ToString())),
            new("scenarios", probe => probe.Count),
            new("first", probe => probe.First < 0 ? null : (double?)probe.First),
        ],
        report.Probes);

    /// <summary>Returns the failures that were kept.</summary>
    public static ResultTable BuildFailureTable(CampaignReport report) => ResultTable.Of(
        name: "failures",
        title: "",
        [
            new("scenario", failure => failure.Number),
            new("protocol", failure => failure.Record.Protocol),
            new("what is wrong", failure => failure.Result.Signature),
        ],
        report.Failures);

    /// <summary>Creates the column that shows how many of a protocol's scenarios had the verdict.</summary>
    private static Column<KeyValuePair<string, long[]>> CreateVerdictColumn(SwarmVerdict verdict) =>
        new(ToSnakeCase(verdict.ToString()), pair => pair.Value[(int)verdict]);

    private static string ToSnakeCase(string name) => string.Concat(
        name.Select((letter, i) => (char.IsUpper(letter) && i > 0 ? "_" : "") + char.ToLowerInvariant(letter)));
}
