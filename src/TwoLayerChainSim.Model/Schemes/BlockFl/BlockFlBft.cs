using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Outages;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>
/// BlockFL with one committee of all devices, the baseline of Feng et al. 2022, Fig. 5b. The MEC nodes pass every
/// update to every device. The devices then agree on a block (by PBFT by default), and MEC nodes relay each message.
/// </summary>
/// <remarks>The proposal carries only digests, because the devices already hold the updates.</remarks>
internal sealed class BlockFlBft : IScheme, ITracksExposure
{
    /// <summary>The scheme's catalogue entry.</summary>
    public static SchemeEntry Entry { get; } = new(
        "blockfl-bft", "BlockFL on one chain: consensus of all devices, relayed by the MEC nodes",
        "Kim 2020 as compared in Feng 2022, Fig. 5b; [P] PBFT relayed by the MEC nodes",
        context => context.Tasks.Select(task => new BlockFlBft(context.World, task, context.Options.BlockFlConsensus)
        {
            Download = context.Options.BlockFl.Download,
        }))
    {
        Style = new("BlockFL (BFT)", PlotStyle.Green, Dash: "6 2 1.5 2 1.5 2", Marker.TriangleDown, IsOpen: true),
        Keys =
        [
            .. SharedKeys.Aggregation, .. SharedKeys.Committee, "blockfl.consensus", "blockfl.download",
            "consensus.early-broadcast", "consensus.relay", "consensus.relay-processing", "attacks.malicious-votes",
        ],
        TrainsAll = true,
        TakesDeviceRules = _ => true,
        EarlyBroadcast = plan => (plan.World.CellsPerTask - 1, IsOneMessage: false),

        // A device that has not seen the updates cannot verify the model.
        Trust = (_, schemes) => schemes.BlockFl.Download == BlockFlDownload.Model
            ? Trust.EveryMecNode
            : Trust.OfCommittees("devices", schemes.BlockFlConsensus),
        Committees =
        [
            new CommitteeOf(ChainLayers.Global, "blockfl.consensus", FaultTarget.Devices)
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
    private readonly BlockPeriod _period;

    /// <summary>Creates the scheme for one task.</summary>
    /// <param name="consensus">The name of the committee protocol.</param>
    public BlockFlBft(SimulatedWorld world, FederatedTask task, string consensus)
    {
        _world = world;
        _task = task;
        _consensus = consensus;
        _devices = world.DevicesOf(task);
        _chain = new Chain(world, $"blockfl-{task.Index}");
        _period = new BlockPeriod(world);
        Model = task.Learning.InitialModel;
    }

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [_chain.Certified];

    internal BlockFlDownload Download { get; init; }

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        Model = episode.ChooseBranch(Model);
        episode.SelectByOwnRule(episode.Number, Model);
        var devicesAggregate = Download == BlockFlDownload.Updates;
        await episode.FetchAndComputeUpdates(
            Model, _devices, consensusCycles: _ => ExpectedWork.OfMessages(_world, _consensus, _devices.Length));

        // The uplinks may still carry late votes on the previous block.
        var updates = await BlockFlSharing.CollectAndExchange(_world, episode, uplinksAreIdle: false);

        var informed = devicesAggregate ? await SendToDevices(episode, updates) : null;
        await _period.Wait();
        var recorded = await Decide(episode, updates, informed);
        if (recorded is not null)
        {
            _period.Start();

            // The MEC nodes validate and aggregate the updates of the block. Every device also aggregates them (Kim et
            // al. 2020, step 7). The result is the same, so only the cost of the devices' work is simulated.
            var aggregate = await episode.AggregateAt(episode.MecNodesUp, Model, recorded);
            if (devicesAggregate)
            {
                await episode.Processing.AggregateOnDevices(
                    _task.Cells.SelectMany(cell => episode.DevicesIn(cell)), recorded);
            }

            Model = aggregate.Model;
            episode.Aggregated(aggregate.Used);
            episode.Rewards.AddRange(episode.ComputeOwnRewards(episode.Work));
            if (informed is not null)
            {
                var findPrevious = episode.Copies.Publish(Model);
                episode.Copies.AddHolders(informed.Where(
                    device => !BlockFlSharing.NeedsPreviousModel(episode) || findPrevious(device) is not null));
            }
        }
        else if (_world.Faults.HasOutages)
        {
            episode.SiteCopies.Quorums.Add(FindQuorum(episode));
        }

        episode.Clock.Finish(Stage.GlobalChain);
        if (!devicesAggregate || _task.Book.Own.Selection is not null)
        {
            episode.Handovers.Rejoin();
        }

        episode.RateAndSelectByOwnRules(Model, isRecorded: _ => recorded is not null);
        if (!devicesAggregate)
        {
            await episode.Deliver(BlockFlSharing.CreateDelivery(episode, Model, episode.ModelBits));
        }
    }

    /// <summary>Sends all updates to all devices, and returns those that got them.</summary>
    private async Task<HashSet<int>> SendToDevices(Episode episode, LocalUpdate[] updates)
    {
        var results = new List<DownloadResult>();
        var sizeBits = updates.Length * episode.UpdateBits;
        await _world.ForEach(_task.Cells, async cell =>
        {
            var download =
                new Download(episode.DevicesIn(cell), sizeBits, episode.Number + 1, Stage.CrossChain, Stage.Recovery);
            results.AddRange(await episode.Distribute(cell, download));
        });

        // The devices of a failed site vote through another one.
        HashSet<int> informed = [.. results.SelectMany(result => result.Reached)];
        var running = _task.Cells.RemoveAll(site => !episode.IsUp(site));
        foreach (var device in _task.Cells.Except(running).SelectMany(site => episode.DevicesIn(site)))
        {
            if (informed.Contains(device) && _world.CanAnyServe(running, device))
            {
                _world.Cellular.Attach(device, _world.BestCellInReach(device, running));
            }
        }

        BlockFlSharing.RevealToDevices(episode, updates);
        return informed;
    }

    /// <summary>Lets the devices agree on a block.</summary>
    /// <param name="informed">The devices that have received the updates; null if devices vote without them.</param>
    /// <returns>The updates in the decided block, or null if there was no decision.</returns>
    private async Task<LocalUpdate[]?> Decide(Episode episode, LocalUpdate[] updates, HashSet<int>? informed)
    {
        // Only a quorum can leave the devices that an outage has cut off out of the committee. Otherwise they stay in
        // it, and the episode waits for the committee's timeout and loses the block.
        var quorum = _world.Faults.HasOutages ? FindQuorum(episode) : null;
        bool CanVote(int device) => _world.CellOf(device) is var cell and not CellularNetwork.Nowhere
            && episode.IsUp(cell) && (informed?.Contains(device) ?? !episode.SiteCopies.Unreached.Contains(cell));
        int[] missing = quorum is null ? [] : [.. ListMissingVoters(episode, quorum, CanVote)];
        var lacksQuorum = episode.MecNodesUp.IsEmpty || quorum?.IsReachedWithout(missing) == false;
        ImmutableArray<int> devices =
            [.. _devices.Where(device => !episode.Participation.IsOut(device) && (lacksQuorum || CanVote(device)))];
        if (devices.IsEmpty)
        {
            if (!episode.HasNoWorkers)
            {
                _chain.RecordLoss(episode, submitted: []);
            }

            return null;
        }

        var leader = LeaderChoice.GetDeviceTurn(_world, episode.Number)
            % ConsensusCatalog.FindCommittee(_consensus).CountLeaders(devices.Length);
        var honest = Propose(episode, devices[leader], updates);
        var options = episode.FitTimeoutsToRunningSites(
            _task.Cells, quorum, sites => CreateCommitteeOptions(sites, leader, devices.Length, honest.SizeBits));
        if (lacksQuorum)
        {
            options = quorum is null ? options : episode.LimitWait(quorum, missing, options);
            await _world.Simulator.Delay(options.LongestWait, EpisodeCauses.NobodyConnected);
            _chain.RecordLoss(episode, submitted: []);
            return null;
        }

        // Colluding malicious devices propose a block with only their own updates.
        LocalUpdate[] malicious = [.. updates.Where(update => _world.IsMalicious[update.Device])];
        var block = await _chain.Decide(episode, new DecisionRequest
        {
            Layer = ChainLayers.Global,
            Options = options,
            Members = devices.Select(device =>
                new CommitteeMember(_world.NodeOfDevice(device), new AgreedProposal(honest))
                {
                    ProcessingFactor = episode.Participation.ProcessingFactor(device),
                }),
            Transport = _world.Options.Chain.Relay == RelayedCopies.Once
                ? new OneCopyTransport(_world, devices, episode.Traffic)
                : new RelayTransport(_world, devices, episode.Traffic),
            Poisoned = _ => Propose(episode, devices[leader], malicious),
            Submitted = _chain.ListSubmitted(updates),
        });
        if (block is null)
        {
            return null;
        }

        var chain = _world.Options.Chain;
        var entryBits = block.Transactions.Sum(entry => Transaction.RecordBits + entry.PayloadBits);
        episode.Traffic.Storage.AddAtDevices(chain.BlockHeaderBits + chain.CertificateBits(block) + entryBits);

        // The colluders have won (captured the block) if it has only as many entries as they have updates.
        var isCaptured = malicious.Length < updates.Length && block.Transactions.Length == malicious.Length;
        episode.Counts = episode.Counts with { Captured = episode.Counts.Captured + (isCaptured ? 1 : 0) };
        _world.LedgerLog?.FindBlock(block.Digest)?.IsCaptured = isCaptured;
        return isCaptured ? malicious : updates;
    }

    /// <summary>Represents each device by the site that can serve it first.</summary>
    /// <remarks>Absent and unhired devices count too, because the next episode may have others.</remarks>
    private SiteQuorum FindQuorum(Episode episode)
    {
        SimTime FindReturn(int site) =>
            _world.Faults.FindReturn([site], episode.Number + 1, _world.Simulator.Now) ?? FaultWindow.Never;
        int[] inOrder = [.. _task.Cells.OrderByDescending(episode.IsUp).ThenBy(FindReturn)];
        int FindSite(int device) =>
            inOrder.FirstOrDefault(site => _world.CanServe(site, device), _world.Topology.Devices[device].Cell);
        int[] sites = [.. _devices.Select(FindSite)];
        if (sites.Length == 0)
        {
            return new(sites, Size: 0);
        }

        // Some protocols let only a part of the members vote.
        var protocol = ConsensusCatalog.FindCommittee(_consensus);
        return new(sites, protocol.Quorum(sites.Length) * sites.Length / protocol.Voters(sites.Length));
    }

    /// <summary>Lists the site of each device that an outage has cut off, or has kept from the updates.</summary>
    private IEnumerable<int> ListMissingVoters(Episode episode, SiteQuorum quorum, Predicate<int> canVote) =>
        from voter in _devices.Zip(quorum.Voters, (device, site) => (Device: device, Site: site))
        let cell = _world.CellOf(voter.Device)
        let hasMissedUpdates = cell != CellularNetwork.Nowhere && !episode.Participation.IsOut(voter.Device)
            && !canVote(voter.Device) && episode.WasInterrupted(cell, episode.StartedAt)
        where hasMissedUpdates || episode.IsMissedBy(voter.Site)
        select hasMissedUpdates ? cell : voter.Site;

    private Proposal Propose(Episode episode, int leaderDevice, LocalUpdate[] updates)
    {
        var block = _chain.Propose(_world.NodeOfDevice(leaderDevice), _chain.CreateUpdateEntries(updates, episode));
        return block.ToProposal(_world.Options.Chain.BlockHeaderBits + ((long)updates.Length * Transaction.RecordBits));
    }

    /// <summary>
    /// Chooses the first leader, the seed and the timeouts. The timeouts allow for the worst case, in which one MEC
    /// node relays everything at the estimated rate of the slowest link.
    /// </summary>
    private CommitteeOptions CreateCommitteeOptions(
        ImmutableArray<int> sitesInUse, int leader, int members, long proposalBits)
    {
        var protocol = ConsensusCatalog.FindCommittee(_consensus);
        var radio = _world.Options.Radio;
        var sendsCopyPerReceiver =
            _world.Options.Chain.Relay == RelayedCopies.Each || radio.Downlink == DownlinkMode.Unicast;
        int[] nodes = [.. sitesInUse.DefaultIfEmpty(_task.Cells[0]).Select(_world.BackboneNode)];
        var backboneRate = nodes.Min(node => _world.Backbone.BroadcastRate(nodes[0], [node]));

        // With one copy per receiver, the relaying MEC node handles every message of the decision. Otherwise, the
        // estimate is the number of messages that the busiest member receives.
        var load = new DecisionLoad(
            Messages: sendsCopyPerReceiver ? protocol.Messages(members) : protocol.MaxMessagesReceived(members),
            ProposalBits: (members - 1) * proposalBits,
            RateBitsPerSecond: Math.Min(_world.Cellular.EstimateSlowestRate(_devices), backboneRate))
        {
            SlowStart = _world.Backbone.EstimateSlowStart(nodes[0], nodes, proposalBits),
        };
        return _world.Options.Chain.Committee(_consensus, _world.Options.TimeUnit, load) with
        {
            FirstLeader = leader,
            Seed = _world.Streams.Key("blockfl-consensus", leader, _task.Index),
        };
    }
}
