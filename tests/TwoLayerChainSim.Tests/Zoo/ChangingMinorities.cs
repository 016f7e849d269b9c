using TwoLayerChainSim.Commands.Swarm;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>
/// Directed scenarios with three replicas and one decision. Each time window isolates another replica, and the last
/// window is long. Leaders thus store an entry that no other replica has, and are elected again later.
/// </summary>
internal static class ChangingMinorities
{
    private const int Replicas = 3;
    private const int Windows = 3;
    private const long Hop = 100_000;
    private const long Timeout = 2 * Hop;

    /// <summary>Generates one scenario.</summary>
    /// <param name="record">The record that supplies the seed and the protocol.</param>
    public static SwarmRecord In(SwarmRecord record)
    {
        var draws = new SwarmDraws(new(record.Seed));
        var partitions = new List<PartitionPeriod>();
        var (start, lone) = (0L, 0);
        for (var window = 1; window <= Windows; window++)
        {
            var stop = start + (window < Windows ? draws.NextLong(Hop, 10 * Timeout) : 100 * Timeout);
            partitions.Add(new(start, stop, IsOneWay: false, 1UL << lone));
            (start, lone) = (stop, (lone + draws.NextInt(1, Replicas - 1)) % Replicas);
        }

        return new()
        {
            Seed = record.Seed,
            Protocol = record.Protocol,
            Replicas = Replicas,
            HealUs = partitions[^1].StopUs,
            BaseTimeoutUs = Timeout,
            Partitions = [.. partitions],
        };
    }
}
