using TwoLayerChainSim.Engine.Randomness;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// The named random streams of one replication. A stream depends only on seed, replication, purpose and entity. Adding
/// a consumer therefore changes no other draws, and compared schemes get the same draws from streams of the same name.
/// </summary>
/// <param name="replication">Index of the replication, from 0.</param>
public sealed class RandomStreams(ulong seed, int replication)
{
    private readonly ulong _root = StableHash.Combine(StableHash.Mix(seed), (ulong)replication);

    /// <summary>Seed of the experiment.</summary>
    public ulong Seed { get; } = seed;

    /// <summary>Index of the replication, from 0.</summary>
    public int Replication { get; } = replication;

    /// <summary>Returns the seed of one <see cref="RandomStream"/>: a hash of all values that identify it.</summary>
    /// <param name="purpose">The name of the stream, such as "placement".</param>
    /// <param name="entity">Stable number of the entity that draws, e.g. a device.</param>
    /// <param name="part">A second number where one entity has several streams, e.g. the episode.</param>
    public ulong Key(string purpose, long entity = 0, long part = 0) => unchecked(
        StableHash.Combine(
            StableHash.Combine(StableHash.Combine(_root, StableHash.Of(purpose)), (ulong)entity), (ulong)part));

    /// <summary>Creates a stream at its start. Two calls with the same arguments give the same draws.</summary>
    public RandomStream Stream(string purpose, long entity = 0, long part = 0) => new(Key(purpose, entity, part));
}
