using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;
using TwoLayerChainSim.Model.Consensus.ProofOfWork;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The consensus step of a cell's local chain: the full devices and, by default, the MEC node decide on a block with a
/// committee protocol such as PBFT, or with proof of work.
/// </summary>
internal sealed class LocalAgreement(SimulatedWorld world, int cell, TwoLayerOptions options)
{
    /// <summary>Maximum number of mining races, or of mined blocks, before a proposal is given up.</summary>
    private const int MaxMiningAttempts = 1_000;

    public bool UsesProofOfWork => ConsensusCatalog.Find(options.LocalConsensus).Committee is null;

    /// <summary>The rate of a D2D channel at 1 bit/s/Hz; null without D2D.</summary>
    private double? D2dRate => world.Options.D2d.Enabled ? world.D2d.GetOptions(cell).ChannelBandwidthHz : null;

    /// <summary>Estimates the processor cycles that one full device spends on one decision.</summary>
    public double EstimateCycles(CellSelection selection) => UsesProofOfWork
        ? ExpectedWork.OfRace(world, options.LocalMiningRateHz, CountMembers(selection))
        : ExpectedWork.OfMessages(world, options.LocalConsensus, CountMembers(selection));

    /// <summary>Wraps a block for the consensus. Members already hold the updates, so it carries digests.</summary>
    public Proposal ToProposal(Block block) => block.ToProposal(GetSizeBits(block));

    /// <summary>Returns the size of a block without its certificate.</summary>
    public long GetSizeBits(Block block) =>
        world.Options.Chain.BlockHeaderBits + ((long)block.Transactions.Length * Transaction.RecordBits);

    /// <summary>Runs the consensus and appends the decided block to the chain.</summary>
    /// <param name="proposal">The block that correct members propose.</param>
    /// <param name="proposePoisoned">Builds the block that a coalition of malicious devices proposes instead.</param>
    /// <param name="submitted">The updates submitted for this block; the ledger audit checks it against them.</param>
    /// <returns>
    /// The decided block, or null if there is none; and the full devices that the MEC node blames for a stalled vote.
    /// </returns>
    public async Task<(Block? Block, ImmutableArray<int> Blockers)> Decide(
        Chain chain, LocalRound round, Block proposal, Func<Block> proposePoisoned,
        ImmutableArray<RelayedEntry> submitted)
    {
        if (UsesProofOfWork)
        {
            Block? mined = null;
            if (await Mine(round, proposal) is { } winner)
            {
                var chosen = Colludes(round.Episode, winner) ? proposePoisoned() : proposal;
                mined = chosen with { Header = chosen.Header with { Proposer = winner, Time = proposal.Header.Time } };
            }

            return (await chain.AppendMined(round.Episode, mined, ToProposal(proposal).SizeBits, submitted), []);
        }

        var honest = ToProposal(proposal);

        // A voting MEC node can record which devices did not vote for the honest block, to blame them for a stall.
        var mecReplicaIndex = round.FullDevices.Length;
        var votes = options.VoteRecord && options.HasMecVotes ? new VoteRecord(mecReplicaIndex, honest.Value) : null;
        var members = CreateMembers(round, honest);
        var leaders = LeaderHistory.ListLeaders(options.LocalConsensus, members);
        var leader = chain.Leaders.FindElected(leaders)
            ?? (round.Turn % Math.Min(leaders.Length, round.FullDevices.Length));
        var block = await chain.Decide(round.Episode, new DecisionRequest
        {
            Layer = ChainLayers.Local,
            Options = CreateCommitteeOptions(round, leader, honest.SizeBits),
            Members = members,
            Transport = new LocalTransport(round.Radio, [.. round.FullDevices, LocalRadio.Mec]),
            Poisoned = _ => ToProposal(proposePoisoned()),
            Votes = votes,
            Submitted = submitted,
            StoredAt = [cell],
        });
        var blamedIndices = votes?.Blamed ?? [];
        return (block, [.. blamedIndices.Select(index => round.FullDevices[index])]);
    }

    /// <summary>Returns true for a miner that would vote for the attackers' block in a committee.</summary>
    private bool Colludes(Episode episode, int node) => node == SimulatedWorld.NodeOfMec(cell)
        ? world.MaliciousMecNodes.Colludes(cell)
        : world.Options.Attacks.Votes().Any() && episode.Attacks.Strikes(node - world.Options.MecNodes);

    private int CountMembers(CellSelection selection) => selection.FullDevices.Length + (options.HasMecVotes ? 1 : 0);

    /// <summary>Chooses the seed, and timeouts that are long enough for the slowest device.</summary>
    private CommitteeOptions CreateCommitteeOptions(LocalRound round, int leader, long proposalBits)
    {
        var protocol = ConsensusCatalog.FindCommittee(options.LocalConsensus);
        var messages = protocol.MaxMessagesReceived(CountMembers(round.Selection));

        // A device that needs k times as long per message as a MEC node is treated as receiving k times the messages.
        var slowdown = Math.Max(1, round.FullDevices.Max(round.Episode.Participation.ProcessingFactor));
        var load = new DecisionLoad(messages * slowdown, proposalBits, EstimateRate(round.FullDevices));
        var chainOptions = options.ApplyLocalTimeout(world.Options.Chain, world.DevicePositions.AreFixed);
        return chainOptions.Committee(options.LocalConsensus, world.Options.TimeUnit, load) with
        {
            FirstLeader = leader,
            Seed = world.Streams.Key("lmuc-consensus", cell, round.Episode.Number),
        };
    }

    /// <summary>Returns the rate at which a message reaches all voters on the slower kind of link in use.</summary>
    private double EstimateRate(ImmutableArray<int> voters) =>
        Math.Min(D2dRate ?? double.PositiveInfinity, EstimateCellularRate(voters));

    private double EstimateCellularRate(ImmutableArray<int> voters)
    {
        if (world.Measured?.Rates is not null)
        {
            return world.Cellular.EstimateSlowestRate(voters) / voters.Length;
        }

        var airtimes = new CellAirtimes(world, cell);
        return 1 / (voters.Max(airtimes.EstimateUpload) + airtimes.EstimateDownload(voters));
    }

    /// <summary>Lists the committee: the full devices in order, then the MEC node if it votes.</summary>
    private CommitteeMember[] CreateMembers(LocalRound round, Proposal honest)
    {
        var application = new AgreedProposal(honest);
        var devices = round.FullDevices.Select((device, i) =>
            new CommitteeMember(world.NodeOfDevice(device), application)
            {
                Reputation = round.Selection.Reputations[i],
                ProcessingFactor = round.Episode.Participation.ProcessingFactor(device),
            });
        if (!options.HasMecVotes)
        {
            return [.. devices];
        }

        // A malfunctioning MEC node votes for a corrupt block, except in a committee of two, which could then never
        // reach a quorum. In either case it corrupts the block when it relays it to the global chain.
        var votesWrongly = round.Episode.Forwarding[cell].Malfunctions && round.FullDevices.Length > 1;
        var node = SimulatedWorld.NodeOfMec(cell);

        // A corrupt proposal has no block, so it is made only where the members will refuse it.
        var checksProposals = ConsensusCatalog.Find(options.LocalConsensus).FaultModel == FaultModel.Byzantine;
        var proposal = checksProposals ? WrongProposal.Corrupt(honest) : honest;
        var mec = votesWrongly
            ? new CommitteeMember(node, new AgreedProposal(proposal), new MalfunctioningReplica())
            : new CommitteeMember(node, application);

        // The MEC node has the highest possible reputation. If tasks share it, they also share its processor.
        return [.. devices, mec with { Reputation = 1, Processor = world.Shared?.Processors[cell] }];
    }

    /// <summary>Runs proof of work among the full devices and the MEC node.</summary>
    /// <remarks>
    /// A block reaches another miner after the latency and airtime of a device-to-device (D2D) channel or, without
    /// D2D, of the cellular links. A fork repeats the mining race, not the training.
    /// </remarks>
    /// <returns>The node number of the winner; null if the miners gave up.</returns>
    private async Task<int?> Mine(LocalRound round, Block block)
    {
        var episode = round.Episode;

        // These numbers name the miners' random streams. That of the MEC node is negative, unlike any device's.
        long[] minerIds = [.. round.FullDevices.Select(device => world.Topology.Devices[device].StableId), -1 - cell];
        ImmutableArray<RandomStream> CreateStreams(string name) =>
            [.. minerIds.Select(id => world.Streams.Stream(name, id, episode.Number))];

        var sizeBits = GetSizeBits(block);
        var airtime = SimDuration.FromSeconds(sizeBits / (D2dRate ?? EstimateCellularRate(round.FullDevices)));
        var propagationStreams = CreateStreams("lmuc-propagation");

        // The mining share is below 1 if a device divides its power among false (sybil) identities. The mining factor
        // is its slowdown at the CPU frequency that it agreed with the incentive.
        var deviceRatesHz = round.FullDevices.Select(
            device => options.LocalMiningRateHz * world.GetMiningShare(device)
                / episode.Participation.MiningFactor(device));
        var miners = new PowMiners(
            [.. deviceRatesHz, options.LocalMiningRateHz],
            (_, receiver) => airtime + DrawLatency(propagationStreams[receiver]),
            CreateStreams("lmuc-mining"))
        {
            IsRunning = miner => miner < round.FullDevices.Length || episode.IsUp(cell),
            CountBlock = miner => CountMinedBlock(round, miner, sizeBits),
        };

        // All miners start each race at once, because they already hold the updates.
        Task<IReadOnlyList<SimTime>> GetStartTimes() =>
            Task.FromResult<IReadOnlyList<SimTime>>([.. minerIds.Select(_ => world.Simulator.Now)]);

        var start = world.Simulator.Now;
        var outcome = await new Mining(world, miners).Run(_ => GetStartTimes(), MaxMiningAttempts);
        var miningSeconds = (world.Simulator.Now - start).TotalSeconds;
        episode.CountMining(round.FullDevices, miningSeconds);
        episode.Energy.Process(deviceSeconds: 0, mecSeconds: miningSeconds);
        episode.Counts = episode.Counts with { Forks = episode.Counts.Forks + outcome.Forks };
        int[] nodes = [.. round.FullDevices.Select(world.NodeOfDevice), SimulatedWorld.NodeOfMec(cell)];
        return outcome.Winner is { } winner ? nodes[winner] : null;
    }

    private SimDuration DrawLatency(RandomStream stream) => world.Options switch
    {
        { D2d.Enabled: true } => world.Options.D2d.Propagation.Sample(stream),
        { Radio.Access: { } access } => access.Sample(stream) + access.Sample(stream),
        _ => SimDuration.Zero,
    };

    private void CountMinedBlock(LocalRound round, int miner, long sizeBits)
    {
        var traffic = round.Episode.Traffic;
        var isDevice = miner < round.FullDevices.Length;
        var receivers = round.FullDevices.Length - (isDevice ? 1 : 0);
        traffic.UplinkBits += isDevice ? sizeBits : 0;
        if (receivers > 0 && isDevice && world.Options.D2d.Enabled)
        {
            traffic.AddD2d(round.FullDevices[miner], sizeBits);
        }
        else if (receivers > 0)
        {
            traffic.DownlinkBits += sizeBits * (world.Options.Radio.Downlink == DownlinkMode.Multicast ? 1 : receivers);
        }
    }
}
