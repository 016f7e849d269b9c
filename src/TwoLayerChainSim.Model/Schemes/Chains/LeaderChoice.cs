using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The choice of a leader that stays in office. Members are given by their backbone nodes.</summary>
internal static class LeaderChoice
{
    private const int MaxSkippedDeviceTurns = 1_000_000;

    /// <summary>Returns the replica index of the leader at the start of a run.</summary>
    public static int ChooseFirst(SimulatedWorld world, ImmutableArray<int> sites, string protocol)
    {
        var quorum = ConsensusCatalog.FindCommittee(protocol).Quorum(sites.Length);
        var first = ChoosePreferred(world, ImmutableArray.CreateRange(sites, world.BackboneNode), quorum);
        if (!world.Options.StartsAfterElection || world.Options.GetLeaderOrder(protocol) != LeaderOrder.Elected)
        {
            return first;
        }

        return Enumerable.Range(first, sites.Length).Select(turn => turn % sites.Length)
            .Where(seat => !world.Faults.IsDownForGood(sites[seat], seat))
            .OrderBy(seat => world.Options.AvoidsEveryElection && world.Faults.ListSilencing(sites[seat], seat).Any())
            .FirstOrDefault(defaultValue: first);
    }

    /// <summary>Returns an episode's turn among devices. A random start reaches those that a fault names.</summary>
    public static int GetDeviceTurn(SimulatedWorld world, int episode) =>
        world.Options.HasRandomStart && world.Options.Faults.NameVotingDevices
            ? episode + (int)(world.Streams.Stream("first-turn").NextDouble() * MaxSkippedDeviceTurns)
            : episode;

    /// <summary>Returns a first turn that follows the block of a running member, as all later turns do.</summary>
    public static int FollowRunningMember(SimulatedWorld world, ImmutableArray<int> sites, int turn)
    {
        if (!world.Options.StartsAfterElection)
        {
            return turn;
        }

        int[] running =
        [
            .. Enumerable.Range(0, sites.Length)
                .Where(seat => !world.Faults.IsDown(sites[seat], episode: 1, SimTime.Zero)),
        ];
        return running.Length == 0 || running.Contains((turn - 1) % sites.Length)
            ? turn
            : 1 + running[(int)(world.Streams.Stream("first-proposer").NextDouble() * running.Length)];
    }

    /// <summary>Returns the replica index of the named leader, the best connected member or else the first.</summary>
    private static int ChoosePreferred(SimulatedWorld world, ImmutableArray<int> members, int quorum)
    {
        if (world.Options.Chain.LeaderNode is { } named && world.Topology.Backbone.Names.Find(named) is { } leader)
        {
            return Math.Max(0, members.IndexOf(leader));
        }

        var isChosen = world.Options.Chain.Leader == LeaderOrder.Auto
            || world.Options is { Chain.Leader: LeaderOrder.Elected, Transactions.Total: > 0 };
        return isChosen && world.Options.HasNetwork ? members.IndexOf(Rank(world, members, quorum).First()) : 0;
    }

    /// <summary>Orders members by the time that they need to send a typical block and to hear from a quorum.</summary>
    /// <remarks>The result must not depend on the order of the members, which plan changes.</remarks>
    public static IEnumerable<int> Rank(SimulatedWorld world, IReadOnlyList<int> members, int quorum)
    {
        var (blockBits, blocksPerSecond) = EstimateBlocks(world.Options, FindWeight(world, members[0]));

        // A block also queues behind earlier ones, without bound if the links cannot carry the load.
        return
            from node in members
            let sending = blockBits / world.Backbone.BroadcastRate(node, members)
            let idleShare = Math.Max(0, 1 - (sending * blocksPerSecond))
            let roundTrip = world.Backbone.ListRoundTrips(node, members).Order().Take(quorum).Last()
            orderby (sending / idleShare) + roundTrip, sending, roundTrip, node
            select node;
    }

    /// <summary>Returns the load of a member's shard as a multiple of the mean.</summary>
    private static double FindWeight(SimulatedWorld world, int member)
    {
        var (shards, sites) = (world.Options.Shards, world.Options.MecNodes);
        var site = Enumerable.Range(0, sites).FirstOrDefault(site => world.BackboneNode(site) == member);
        return world.Options.Transactions.GetWeight(ShardLayout.GetArea(site, shards, sites), shards);
    }

    private static (double Bits, double PerSecond) EstimateBlocks(WorldOptions world, double weight)
    {
        var (load, headerBits) = (world.Transactions, world.Chain.BlockHeaderBits);
        if (load.Total == 0)
        {
            return (world.ProposesDigests ? headerBits : world.Gmuc.BlockLimitBits, 0);
        }

        var entriesPerSecond = weight * load.GetRatePerChain(world.Shards) * (1 + load.GetCrossShare(world.Shards));
        var entriesPerBatchTime = entriesPerSecond * world.GatheringTime.TotalSeconds;
        var entries = Math.Clamp(entriesPerBatchTime, 1, world.MaxTransactionsPerBlock);
        return (headerBits + (entries * load.SizeBits), entriesPerSecond / entries);
    }
}
