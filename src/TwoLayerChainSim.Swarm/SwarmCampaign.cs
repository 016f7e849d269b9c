using System.Collections.Concurrent;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Swarm;

/// <summary>What a campaign does.</summary>
internal sealed record CampaignOptions
{
    public long Scenarios { get; init; } = 20_000;

    /// <summary>Seed of the campaign; with the number of a scenario it gives the seed of its record. Default 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Protocols to draw from; the order matters. Default all of the catalogue.</summary>
    public IReadOnlyList<string> Protocols { get; init; } = SwarmGenerator.AllProtocols;

    /// <summary>The only part of the scenarios that is run: every n-th. Default all.</summary>
    public StudyPart? Part { get; init; }

    /// <summary>Scenarios at the same time; does not affect results. Default all processors.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>One scenario of so many is run twice, and both runs must have the same events; 0 for none. Default 100.</summary>
    public int RepeatOneIn { get; init; } = 100;

    /// <summary>A protocol that runs instead of those of the catalogue, e.g. one with a planted bug. Default none.</summary>
    public CommitteeProtocol? Instead { get; init; }

    /// <summary>Most failures that are kept; all are counted. Default 10.</summary>
    public int FailuresMax { get; init; } = 10;
}

/// <summary>Many scenarios, drawn, run and judged on all processors. The report does not depend on the number of threads.</summary>
internal sealed class SwarmCampaign(CampaignOptions options)
{
    private readonly SwarmGenerator _generator = new(options.Protocols);

    public SwarmRecord Record(long number) => _generator.Draw(StableHash.Combine(options.Seed, (ulong)number));

    /// <summary>Runs the campaign; when it is cancelled, what is done is kept.</summary>
    public CampaignReport Run(IProgress<long>? progress = null, CancellationToken stop = default)
    {
        var total = new CampaignReport(options.FailuresMax);
        Chunks.ForEach(options.Scenarios, options.Threads, (first, end) =>
        {
            var chunk = new CampaignReport(options.FailuresMax);
            for (var number = first; number < end; number++)
            {
                if (options.Part is null || number % options.Part.Count == options.Part.Number - 1)
                {
                    chunk.Add(number, Judge(number, out var record), record);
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

    private SwarmResult Judge(long number, out SwarmRecord record)
    {
        record = Record(number);
        var wanted = new SwarmRunOptions { Instead = options.Instead };
        var result = SwarmRunner.Run(record, wanted);
        if (options.RepeatOneIn == 0 || number % options.RepeatOneIn != 0)
        {
            return result;
        }

        var again = SwarmRunner.Run(record, wanted);
        return again.TraceHash == result.TraceHash ? result : result with
        {
            Verdict = SwarmVerdict.Violation,
            Violations =
            [
                .. result.Violations,
                new("determinism", "two runs of one record differ", $"{result.TraceHash:x16} and {again.TraceHash:x16}"),
            ],
        };
    }
}

/// <summary>Work on all processors, some numbers at a time; when it is cancelled, what has begun is finished.</summary>
internal static class Chunks
{
    private const int Size = 256;

    public static void ForEach(long count, int threads, Action<long, long> work, CancellationToken stop) => Parallel.ForEach(
        Partitioner.Create(0, count, Size), new() { MaxDegreeOfParallelism = threads }, (chunk, loop) =>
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
