using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>Factories for the transports that carry the consensus messages of a chain of MEC nodes.</summary>
internal static class ChainTransports
{
    /// <summary>
    /// Creates the transport over the backbone. If the members also exchange batches of other users' (background)
    /// transactions, the transport carries those too, and this method starts them.
    /// </summary>
    /// <param name="mecNodes">The MEC nodes of the committee, by replica index.</param>
    /// <param name="isNextFirst">True if a broadcast goes to the next leader first.</param>
    public static BackboneTransport CreateBackbone(SimulatedWorld world, ImmutableArray<int> mecNodes, bool isNextFirst)
    {
        ImmutableArray<int> backboneNodes = [.. mecNodes.Select(world.BackboneNode)];
        var transactions = world.Options.Transactions;
        var hasBatches = transactions.Rate != 0 && !world.Options.HasSingleTransactions;
        if (!hasBatches)
        {
            return new BackboneTransport(world.Backbone, backboneNodes) { IsNextFirst = isNextFirst };
        }

        var load = new TransactionLoad(world.Simulator, world.Backbone, backboneNodes, transactions, () => world.IsOver)
        {
            IsNextFirst = isNextFirst,
            IsCutOff = member => world.Faults.Cuts?.IsCutOff(mecNodes[member], episode: 0, world.Simulator.Now) == true,
            Check = world.Checkers.AreUsed
                ? (member, entries) => world.Checkers.Check(mecNodes[member], entries)
                : null,
        };
        load.Start();

        // Announcing the expected load lets an overload be reported before the run.
        world.Checkers.Announce(mecNodes);
        var (interval, bits) = transactions.GetBatching(backboneNodes.Length);
        var bitsPerSecond = bits / interval.TotalSeconds;
        foreach (var member in backboneNodes)
        {
            foreach (var other in backboneNodes.Where(other => other != member))
            {
                world.Backbone.Announce(member, other, bitsPerSecond, bits);
            }
        }

        return load;
    }

    /// <summary>Creates the client that waits for replies to a block; null if the scenario has none.</summary>
    public static ChainClient? CreateClient(SimulatedWorld world, ImmutableArray<int> nodes, string protocol, int turn)
    {
        var chain = world.Options.Chain;
        if (chain.Client.Length == 0)
        {
            return null;
        }

        var clientNode = world.Topology.Backbone.Names.Find(chain.Client)!.Value;
        var delays = world.Streams.Stream("client", nodes[0], turn);
        return new ChainClient(
            chain.Replies > 0 ? chain.Replies : ConsensusCatalog.FindCommittee(protocol).Faults(nodes.Length) + 1,
            member => world.Backbone.SampleTime(world.BackboneNode(nodes[member]), clientNode, chain.VoteBits, delays));
    }

    /// <summary>
    /// Creates a transport that gives each message a random delay and has no queues, which is faster to simulate. It
    /// replaces the backbone only in a full mesh, where each pair of members has its own link and waiting is
    /// negligible.
    /// </summary>
    /// <param name="mecNodes">The MEC nodes of the committee, by replica index.</param>
    /// <param name="turn">The number of the proposed block, which selects the random delays.</param>
    /// <returns>Null if messages can queue noticeably at processors, ports or links.</returns>
    public static DelayTransport? CreateWithoutQueues(
        SimulatedWorld world, ImmutableArray<int> mecNodes, int turn, CommitteeOptions options)
    {
        var backbone = world.Options.Backbone;
        var hasQueues = options.ProcessingTime != SimDuration.Zero
            || !world.Topology.Backbone.IsFullMesh
            || world.Shared is not null
            || world.Options.Transactions.Rate > 0
            || backbone.Transfer == TransferModel.Flows
            || backbone.TcpWindowBits > 0
            || backbone.Port == PortSharing.Shared;
        if (hasQueues)
        {
            return null;
        }

        var links = new DelayLawLinks(
            backbone.Delay, world.Streams, [.. mecNodes.Select(SimulatedWorld.NodeOfMec)], purpose: "backbone-round",
            turn)
        {
            RateBitsPerSecond = backbone.RateBitsPerSecond,
        };
        return new DelayTransport(
            new CountedMeshLinks(links, world.Backbone.Traffic, [.. mecNodes.Select(world.BackboneNode)]));
    }

    /// <summary>Links of a full mesh that count each message whose delay they draw.</summary>
    /// <param name="nodes">The backbone node of each replica, by replica index.</param>
    private sealed class CountedMeshLinks(IMessageDelays links, BackboneTraffic traffic, int[] nodes) : IMessageDelays
    {
        public void Fill(
            int from, ReadOnlySpan<int> receivers, MessageKind kind, long sizeBits, Span<SimDuration> delays)
        {
            links.Fill(from, receivers, kind, sizeBits, delays);
            foreach (var receiver in receivers)
            {
                traffic.AddInMesh(nodes[from], nodes[receiver], sizeBits);
            }
        }
    }
}
