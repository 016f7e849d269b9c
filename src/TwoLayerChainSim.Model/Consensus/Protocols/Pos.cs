using TwoLayerChainSim.Engine.Randomness;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// Proof of stake with immediate finality, in the manner of Tendermint (Buchman, Kwon and Milosevic, "The latest gossip
/// on BFT consensus", arXiv 1807.04938, 2018): <see cref="Ibft"/> whose proposers are chosen in proportion to their
/// stakes.
/// </summary>
/// <remarks>
/// The paper chooses proposers by weighted round-robin. Here each is drawn by a hash that every replica can compute, so
/// successive proposers are independent. Votes count by <see cref="VoteWeights"/>.
/// </remarks>
internal sealed class Pos(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    : Ibft(settings, context, application)
{
    /// <summary>
    /// The number of consecutive faulty proposers that a liveness check allows for. With equal stakes and fewer than a
    /// third of the replicas faulty, 20 in a row have a probability below 3^-20.
    /// </summary>
    public const int MaxConsecutiveFaultyLeaders = 20;

    /// <summary>
    /// Returns the proposer of a view, identically at all replicas. The stakes are laid end to end in index order,
    /// starting at <see cref="ReplicaSettings.FirstLeader"/>. A hash of seed, height and view selects a point on that
    /// line, and the replica whose stake contains the point proposes.
    /// </summary>
    public static int DrawProposer(ReplicaSettings settings, int height, int view)
    {
        var hash = StableHash.Combine(StableHash.Combine(settings.Seed, (ulong)height), (ulong)view);
        var uniform = StableHash.ToUniform(hash);

        double GetStake(int offset) =>
            settings.Stakes.IsEmpty ? 1 : settings.Stakes[(settings.FirstLeader + offset) % settings.Replicas];

        var total = 0.0;
        for (var offset = 0; offset < settings.Replicas; offset++)
        {
            total += GetStake(offset);
        }

        var drawnOffset = 0;
        var point = uniform * total;
        var remaining = point - GetStake(0);
        while (remaining >= 0 && drawnOffset < settings.Replicas - 1)
        {
            drawnOffset++;
            remaining -= GetStake(drawnOffset);
        }

        return (settings.FirstLeader + drawnOffset) % settings.Replicas;
    }

    /// <summary>
    /// Returns the drawn proposer. If the settings have an explicit list of leaders, these take turns instead.
    /// </summary>
    protected override int LeaderOf(int view) =>
        Settings.Leaders.IsEmpty ? DrawProposer(Settings, Height, view) : base.LeaderOf(view);
}
