using System.Collections.Concurrent;
using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>The options of a fault-injection campaign.</summary>
internal sealed record CampaignOptions
{
    public long Scenarios { get; init; } = 20_000;

    /// <summary>
    /// Seed of the campaign. Each scenario's seed derives from it and the scenario's number. Default 1.
    /// </summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>The protocols to draw from; their order affects the draws. Default: all committee protocols.</summary>
    public IReadOnlyList<string> Protocols { get; init; } = SwarmGenerator.AllProtocols;

    /// <summary>
    /// For a campaign that is split across n machines, this machine's part, which is every n-th scenario; null (the
    /// default) for all scenarios.
    /// </summary>
    public StudyPart? Part { get; init; }

    /// <summary>
    /// Number of scenarios run in parallel; it does not affect results. Default: the number of processors.
    /// </summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>
    /// Interval of the determinism check: every n-th scenario runs twice and must give the same events. 0 disables it.
    /// Default 100.
    /// </summary>
    public int RepeatOneIn { get; init; } = 100;

    /// <summary>
    /// A protocol that every scenario runs instead of the one drawn for it, such as a protocol with a planted bug; null
    /// (the default) for none.
    /// </summary>
    public CommitteeProtocol? ProtocolOverride { get; init; }

    /// <summary>Maximum number of failures to keep; all are counted. Default 10.</summary>
    public int FailuresMax { get; init; } = 10;
}

/// <summary>
/// A fault-injection campaign, which generates random consensus scenarios, runs them in parallel and checks them. Its
/// report does not depend on the number of threads.
/// </summary>
/// <remarks>
/// Each scenario enables a random subset of the optional features, such as the kinds of fault (swarm testing).
/// </remarks>
internal sealed class SwarmCampaign(CampaignOptions options)
{
    private readonly SwarmGenerator _generator = new(options.Protocols);

    /// <summary>Generates the scenario with the given number.</summary>
    public SwarmRecord GenerateRecord(long number) => _generator.Draw(StableHash.Combine(options.Seed, (ulong)number));

    /// <summary>Runs the campaign. After a cancellation, the report covers the completed scenarios.</summary>
    public CampaignReport Run(IProgress<long>? progress = null, CancellationToken stop = default)
    {
        var total = new CampaignReport(options.FailuresMax);
        Chunks.ForEach(options.Scenarios, options.Threads, (first, end) =>
        {
            var chunk = new CampaignReport(options.FailuresMax);
            for (var number = first; number < end; number++)
            {
                if (IsInOwnPart(number))
                {
                    var record = GenerateRecord(number);
                    chunk.Add(number, RunScenario(number, record), record);
                }
            }

            lock (total)
            {
                total.Add(chunk);
            }

            progress?.Report(end - first);
        }, stop);
        return total;
    }

    /// <summary>Returns true if this machine runs the scenario. Parts are numbered from 1, scenarios from 0.</summary>
    private bool IsInOwnPart(long number) =>
        options.Part is null || number % options.Part.Count == options.Part.Number - 1;

    /// <summary>Runs a scenario and, at the configured interval, checks that a second run is identical.</summary>
    private SwarmResult RunScenario(long number, SwarmRecord record)
    {
        var runOptions = new SwarmRunOptions { ProtocolOverride = options.ProtocolOverride };
        var result = SwarmRunner.Run(record, runOptions);
        if (options.RepeatOneIn == 0 || number % options.RepeatOneIn != 0)
        {
            return result;
        }

        var again = SwarmRunner.Run(record, runOptions);

        if (again.TraceHash == result.TraceHash)
        {
            return result;
        }

        var violation = new Violation(
            "determinism", "two runs of one record differ", $"{result.TraceHash:x16} and {again.TraceHash:x16}");
        return result with { Verdict = SwarmVerdict.Violation, Violations = [.. result.Violations, violation] };
    }
}

/// <summary>
/// A parallel loop over chunks of a range of numbers. After a cancellation, started chunks still finish.
/// </summary>
internal static class Chunks
{
    private const int Size = 256;

    /// <summary>Calls <paramref name="work"/> with the first number and the exclusive end of each chunk.</summary>
    public static void ForEach(long count, int threads, Action<long, long> work, CancellationToken stop) =>
        Parallel.ForEach(
            Partitioner.Create(0, count, Size),
            new ParallelOptions { MaxDegreeOfParallelism = threads },
            (chunk, loop) =>
            {
                if (stop.IsCancellationRequested)
                {
                    loop.Stop();
                }
                else
                {
                    work(chunk.Item1, chunk.Item2);
                }
            });
}
