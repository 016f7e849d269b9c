using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>
/// BlockFL on a single chain over all devices (the comparator of Feng et al. 2022, Fig. 5b): updates are shared through the
/// MEC nodes, then all devices decide, by PBFT unless said otherwise, with every message relayed by MEC nodes.
/// </summary>
/// <remarks>
/// The proposal carries digests, since the updates were shared before.
/// </remarks>
public sealed class BlockFlBft : IScheme
{
    /// <summary>The scheme in the catalogue.</summary>
    public static SchemeEntry Entry { get; } = new(
        "blockfl-bft", "BlockFL on one chain: consensus of all devices, relayed by the MEC nodes",
        "Kim 2020 as compared in Feng 2022, Fig. 5b; [P] PBFT relayed by the MEC nodes",
        context => context.Tasks.Select(task => new BlockFlBft(context.World, task, context.Options.BlockFlConsensus)))
    {
        Style = new("BlockFL (BFT)", PlotStyle.Green, "6 2 1.5 2 1.5 2", Marker.TriangleDown, IsOpen: true),
        TrainsAll = true,
        Committees =
        [
            new(ChainLayers.Global, "blockfl.consensus", FaultTarget.Devices)
            {
                Sizes = plan => (plan.World.Tasks, plan.Devices / plan.World.Tasks),
                IsRelayed = true,
            },
        ],
    };

    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly ImmutableArray<int> _devices;
    private readonly string _consensus;
    private readonly Chain _chain;

    /// <summary>The chain of one task.</summary>
    public BlockFlBft(SimulatedWorld world, FederatedTask task, string consensus)
    {
        (_world, _task, _consensus) = (world, task, consensus);
        _devices = world.DevicesOf(task);
        _chain = new(world, $"blockfl-{task.Index}");
        Model = task.Learning.InitialModel;
    }

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [_chain.Certified];

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        episode.ComputeUpdates(
            Model, _devices, _ => ExpectedWork.OfMessages(_world, _consensus, _devices.Length));

        // Late votes about the last block may still be on their way.
        var updates = await BlockFlSharing.CollectAndExchange(_world, episode, uplinksAreIdle: false);

        // Every device gets the updates of all others, one distribution in each cell, and checks them against the digests of the block.
        await _world.ForEach(_task.Cells, cell => episode.DistributeChecked(
            cell, episode.DevicesIn(cell), updates.Length * episode.UpdateBits, Stage.CrossChain, Stage.Recovery));
        if (await Decide(episode, updates) is { } recorded)
        {
            // Every device aggregates the updates of the block locally (Kim et al. 2020, step 7).
            (Model, var used) = episode.Aggregate(Model, recorded);
            episode.Aggregated(used);
        }

        episode.Clock.Finish(Stage.GlobalChain);
    }

    /// <summary>The updates that the devices decide to record; null without a decision.</summary>
    private async Task<LocalUpdate[]?> Decide(Episode episode, LocalUpdate[] updates)
    {
        ImmutableArray<int> devices = [.. _devices.Where(device => !episode.Participation.IsOut(device)
            && (episode.MecNodesUp.IsEmpty || _world.CellOf(device) != CellularNetwork.Nowhere))];
        if (devices.IsEmpty)
        {
            _chain.Lose(episode, []);
            return null;
        }

        var leader = episode.Number % devices.Length;
        Proposal Proposed(LocalUpdate[] recorded) => _chain.Propose(
            _world.NodeOfDevice(devices[leader]), _chain.Updates(recorded, episode)).ToProposal(
                _world.Options.Chain.BlockHeaderBits + ((long)recorded.Length * Transaction.RecordBits));

        var right = Proposed(updates);
        var options = CommitteeOptions(leader, devices.Length, right.SizeBits);
        if (episode.MecNodesUp.IsEmpty)
        {
            // Nobody reaches anybody.
            await _world.Simulator.Delay(options.LongestWait, EpisodeCauses.NobodyConnected);
            _chain.Lose(episode, []);
            return null;
        }

        // A coalition wants nothing but the updates of malicious devices in the block.
        LocalUpdate[] malicious = [.. updates.Where(update => _world.IsMalicious[update.Device])];
        var block = await _chain.Decide(episode, new()
        {
            Layer = ChainLayers.Global,
            Options = options,
            Members = devices.Select(device => new CommitteeMember(_world.NodeOfDevice(device), new AgreedProposal(right))
            {
                ProcessingFactor = episode.Participation.ProcessingFactor(device),
            }),
            Transport = _world.Options.Chain.Relay == RelayedCopies.Once
                ? new OneCopyTransport(_world, devices, episode.Traffic)
                : new RelayTransport(_world, devices, episode.Traffic),
            Poisoned = _ => Proposed(malicious),
            Relayed = _chain.Relayed(updates),
        });
        if (block is null)
        {
            return null;
        }

        var isCaptured = malicious.Length < updates.Length && block.Transactions.Length == malicious.Length;
        episode.Counts = episode.Counts with { Captured = episode.Counts.Captured + (isCaptured ? 1 : 0) };
        return isCaptured ? malicious : updates;
    }

    /// <summary>One relay may have to pass on all messages or, in one copy each, all broadcasts, over a radio link of 1 bit/s/Hz.</summary>
    private CommitteeOptions CommitteeOptions(int leader, int members, long proposalBits)
    {
        var protocol = ConsensusCatalog.FindCommittee(_consensus);
        var radio = _world.Options.Radio;
        var hasCopies = _world.Options.Chain.Relay == RelayedCopies.Each || radio.Downlink == DownlinkMode.Unicast;
        var messages = hasCopies ? protocol.Messages(members) : protocol.MaxMessagesReceived(members);
        var load = new DecisionLoad(
            messages, (members - 1) * proposalBits, Math.Min(radio.UplinkBandwidthHz, radio.DownlinkBandwidthHz));
        return _world.Options.Chain.Committee(_consensus, _world.Options.TimeUnit, load) with
        {
            FirstLeader = leader,
            Seed = _world.Streams.Key("blockfl-consensus", leader, _task.Index),
        };
    }
}
