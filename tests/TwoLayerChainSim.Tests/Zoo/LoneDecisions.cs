using TwoLayerChainSim.Commands.Swarm;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>
/// Directed scenarios with four replicas and one decision. During a time window only one replica receives messages, so
/// it may prepare or decide alone, unnoticed by the others. Bugs in carrying values between views show only in such
/// runs.
/// </summary>
internal static class LoneDecisions
{
    private const int Replicas = 4;
    private const long Hop = 100_000;
    private const long Timeout = 10 * Hop;

    /// <summary>Generates one scenario.</summary>
    /// <param name="record">The record that supplies the seed and the protocol.</param>
    /// <param name="windows">Number of windows; the second one is in view 1.</param>
    /// <param name="liars">Faulty replicas.</param>
    public static SwarmRecord In(SwarmRecord record, int windows, params ReplicaFaultRecord[] liars)
    {
        var draws = new SwarmDraws(new(record.Seed));
        return new()
        {
            Seed = record.Seed,
            Protocol = record.Protocol,
            LossPermille = draws.IsOn() ? draws.NextInt(0, 200) : 0,
            HealUs = 4 * Timeout,
            BaseTimeoutUs = Timeout,
            Faults = [.. liars],
            Partitions = [.. Enumerable.Range(0, windows).SelectMany(view => Window(draws, view))],
        };
    }

    private static IEnumerable<PartitionPeriod> Window(SwarmDraws draws, int view)
    {
        var lone = draws.NextInt(0, Replicas - 1);
        var start = (view * Timeout) + draws.NextLong(0, 10 * Hop);
        var stop = start + draws.NextLong(Hop / 2, 3 * Hop);
        yield return new(start, stop, true, 1UL << lone);
        yield return new(stop, Math.Max(stop, (view + 1) * Timeout * draws.NextInt(1, 4)), draws.IsOn(), 1UL << lone);
        foreach (var other in Enumerable.Range(0, Replicas).Where(replica => replica != lone))
        {
            yield return new(start, stop, true, (1UL << lone) | (1UL << other));
        }
    }
}
