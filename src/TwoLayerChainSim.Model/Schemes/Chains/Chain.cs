using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// A blockchain in the simulation. It runs the consensus on each block, counts the traffic, the energy and the blocks
/// that fail, remembers the certifying committees, and audits each block as it is appended.
/// </summary>
/// <remarks>
/// Ledgers identify MEC nodes and devices by one node number: the MEC nodes come first, then the devices.
/// </remarks>
/// <param name="mecNodes">The MEC nodes of the committee; null unless a fixed set of them decides.</param>
/// <param name="sites">The sites that such a committee serves, including its own.</param>
internal class Chain(
    SimulatedWorld world, string name, IReadOnlyList<int>? mecNodes = null, IReadOnlyList<int>? sites = null)
{
    private readonly Blockchain _blocks = new(name);
    private readonly List<Committee?> _committees = [];
    private readonly LedgerAudit _audit = new();
    private readonly Dictionary<int, int> _consensusRunsByEpisode = [];

    /// <summary>The chain with its committees, for verification.</summary>
    public CertifiedChain Certified => new(_blocks, _committees, _audit) { MecNodes = mecNodes, Sites = sites ?? [] };

    public LeaderHistory Leaders { get; protected init; } = new(world.Options.Chain.Leader);

    /// <summary>The voters without a lasting fault at the latest decision; null unless MEC nodes decide.</summary>
    public SiteQuorum? Quorum { get; protected set; }

    /// <summary>The simulated world.</summary>
    protected SimulatedWorld World => world;

    /// <summary>Builds a block on top of the last appended one, with the current time.</summary>
    /// <param name="proposer">The node number of the proposer, such as the expected leader of a committee.</param>
    /// <param name="entries">Lists of entries, which the block holds one after the other.</param>
    public Block Propose(int proposer, params ImmutableArray<Transaction>[] entries) =>
        ProposeAfter(null, proposer, entries);

    /// <summary>Builds a block on top of the last appended one, with the time at which a miner found it.</summary>
    public Block ProposeMined(int miner, SimTime found, params ImmutableArray<Transaction>[] entries) =>
        Block.Propose(name, _blocks.Head, miner, found, Concatenate(entries));

    /// <summary>Builds a block on top of a parent that may still be undecided.</summary>
    /// <param name="parent">The parent; null for the last appended block.</param>
    protected Block ProposeAfter(Block? parent, int proposer, params ImmutableArray<Transaction>[] entries) =>
        Block.Propose(name, parent ?? _blocks.Head, proposer, world.Simulator.Now, Concatenate(entries));

    /// <summary>Runs the consensus on the next block, then stores and appends it.</summary>
    /// <returns>
    /// The block with its certificate. Null if the committee reached no decision, or if the block is orphaned because
    /// its parent did not make it onto the chain.
    /// </returns>
    public async Task<Block?> Decide(Episode episode, DecisionRequest request)
    {
        if (world.Checkers.AreUsed)
        {
            request = AddEntryChecks(request);
        }

        var members = world.Options.Chain.WithStakes(request.Members);
        if (world.Faults.HasOutages && Quorum is not null)
        {
            var wait = episode.WaitForQuorum(Quorum, request.Options.LongestWait);
            await (request.Pipeline?.ReserveDuring(wait) ?? wait);
            int[] missing = [.. Quorum.Voters.Where(episode.CannotVote)];
            request = request with { Options = episode.LimitWait(Quorum, missing, request.Options) };
        }

        // Otherwise a chained protocol's rotation would carry the office to each dead or slow member in turn.
        if (Leaders.Order == LeaderOrder.Elected && (Leaders.Elections > 0 || world.Options.Transactions.Total > 0))
        {
            request = request with { Options = request.Options with { HasLastingLeader = true } };
        }

        request.LateCopies?.ChooseReceivers();
        var faults = new List<FaultScene>();
        var wiring = ApplyFaults(episode, request, members, faults);
        if (mecNodes is not null && request.FindLongerWait(world, wiring) is { } longerWait)
        {
            // The longer wait may reach faults that begin later.
            request = request with { Options = longerWait };
            faults.Clear();
            wiring = ApplyFaults(episode, request, members, faults);
        }

        request = request with { Options = HealthyCommittee.ExtendLimits(world, request, wiring) };
        _consensusRunsByEpisode[episode.Number] = _consensusRunsByEpisode.GetValueOrDefault(episode.Number) + 1;
        var startedAt = world.Simulator.Now;
        var consensus = RunConsensus(request, wiring, members);
        request.LateCopies?.Send();
        var (committeeRun, heightInRun, outcome) = await consensus;
        var hadToleratedFaults = mecNodes is not null && wiring.HasFaults && committeeRun.HasFaultlessQuorum;
        faults.ForEach(fault => fault.Finish(world.Simulator.Now, hasJoinedRun: heightInRun > 0));
        if (Leaders.Order == LeaderOrder.Elected && request is { Pipeline: null, InFlight: { } inFlight }
            && !await inFlight.SettleElection(outcome.HasLeaderFailed))
        {
            return null;
        }

        var vote = mecNodes is null ? null : SiteVote.Count(world, request.Options.Protocol, wiring, members);
        _audit.NoteVote(vote, faults);
        episode.Observer?.Invoke(new VoteHeld(
            name, request.Layer, [.. members.Select(member => member.Node)], startedAt, outcome.ViewChanges));
        if (Leaders.Record(request.Options, members, outcome) is { } change)
        {
            var located = change with { Layers = request.Layer };
            (episode.Task.Learning as ICountsActivity)?.Activity.AddLeaderChange(located);
        }

        Leaders.NoteDisturbance(request.Options, faults, outcome, length: world.Simulator.Now - startedAt);
        if (mecNodes is not null && world.Faults.HasOutages)
        {
            Leaders.NoteOutages(request.Options, members, outcome, episode);
            var voters = committeeRun.Voters.Except(faults.SelectMany(fault => fault.ListLastingFailures()));
            var sound = voters.Select(replica => mecNodes[replica]).ToHashSet();
            var all = SiteQuorum.Create(world.Options.Chain, request.Options.Protocol, mecNodes);
            Quorum = all with { Voters = [.. all.Voters.Where(sound.Contains)] };
        }

        if (request.IsChargedToEpisode)
        {
            CountCosts(episode, request, wiring, outcome);
        }

        if (outcome.Status != ConsensusStatus.Decided)
        {
            // Wait until the earlier blocks have ended. If this block is orphaned by then, it is proposed again and
            // does not count as lost.
            if (await WaitForEarlierBlocks(request))
            {
                RecordFailure(episode, request, wiring, committeeRun, outcome);
                TimeoutCheck.NoteIfShort(episode, request.Layer == ChainLayers.Local, request.Options, wiring, outcome);
                if (hadToleratedFaults)
                {
                    TimeoutCheck.NoteIfImpatient(episode, request.Options, outcome);
                }
            }

            return null;
        }

        if (request.Layer == ChainLayers.Global && request.IsChargedToEpisode)
        {
            // The episode reports the latencies of its last decision on the global chain.
            episode.Counts = episode.Counts with
            {
                Decided = DecisionTimes.Of(
                    outcome, request.Options.FirstLeader, committeeRun.Committee.Quorum, request.Client),
            };
        }

        if (request is { LateCopies: { } lateCopies, Transport: BackboneTransport transport } && wiring.HasFaults)
        {
            await lateCopies.WaitForArrivals(outcome.Decisions[0], committeeRun.Voters, transport);
        }

        await episode.Store(request.StoredAt);
        if (!await WaitForEarlierBlocks(request))
        {
            return null;
        }

        var proposal = outcome.Decisions[0].Proposal;
        request.InFlight?.Decided = (Block)proposal.Content!;
        var block = BlockAuthorship.Complete(proposal, parent: _blocks.Head);
        var certified = block with { Certificate = committeeRun.Certify(heightInRun, block.Digest) };
        if (request.IsChargedToEpisode)
        {
            episode.Traffic.LedgerBits +=
                proposal.SizeBits + world.Options.Chain.CertificateBits(certified) - request.ForeignBits;
            episode.Observer?.Invoke(new BlockEnded(name, certified.Header.Height));
        }

        return Append(episode, certified, committeeRun.Committee, request.Submitted, request.FurtherCheck);
    }

    /// <summary>Waits until all blocks proposed before this one have been appended or lost.</summary>
    /// <returns>False if this block is orphaned.</returns>
    private static Task<bool> WaitForEarlierBlocks(DecisionRequest request) =>
        request.InFlight?.WaitForTurn() ?? Task.FromResult(true);

    /// <summary>
    /// Makes each member check the block's entries once. The timeouts grow by twice the slowest member's time for that,
    /// so that the checks alone cause no view change.
    /// </summary>
    private DecisionRequest AddEntryChecks(DecisionRequest request)
    {
        CommitteeMember[] members = [.. request.Members];

        var block = (Block)members[0].Application.Propose(height: 0).Content!;
        var entries = block.Transactions.Length + request.UnlistedEntries;

        // A slower member is modelled as one that has proportionally more entries to check.
        double ScaleEntries(CommitteeMember member) => entries * member.ProcessingFactor;

        var slowestCheck = members.Max(
            member => world.Checkers.Backlog(member.Node) + world.Checkers.GetCheckTime(ScaleEntries(member)));

        // A member queues its check when it first validates the block. Later views reuse the end time of that check.
        var checkedAt = new SimTime?[members.Length];
        return request with
        {
            Members = members.Select((member, i) => member with
            {
                StartValidation = _ => checkedAt[i] ??= world.Checkers.Check(member.Node, ScaleEntries(member)),
            }),
            Options = world.Options.Chain.ExtendTimeouts(request.Options, slowestCheck * 2),
        };
    }

    /// <summary>Returns the committee and its links with the faults that are active during this decision.</summary>
    /// <param name="applied">Receives those faults.</param>
    private CommitteeWiring ApplyFaults(
        Episode episode, DecisionRequest request, ImmutableArray<CommitteeMember> members, List<FaultScene> applied)
    {
        var now = world.Simulator.Now;
        var isGlobal = request.Layer == ChainLayers.Global;
        var longestWait = request.Options.WaitsWithQuorum ? request.Options.AllTimeouts : request.Options.LongestWait;
        var scene = new CommitteeScene(name, request.Layer, episode.Number, episode.StartedAt, now, now + longestWait)
        {
            EarlierRuns = _consensusRunsByEpisode.GetValueOrDefault(episode.Number),
            FirstLeader = request.Options.FirstLeader,
            Misbehaves = node => Misbehaves(episode, node),
            GetSite = node => isGlobal && node >= world.Options.MecNodes
                ? world.CellOf(node - world.Options.MecNodes)
                : node,
            IsBehind = node => isGlobal && episode.IsBehind(node),
            Variant = BlockProposals.CreateVariant,
            Poisoned = strength => new AgreedProposal(request.Poisoned(strength)),
        };
        var observer = request.Votes ?? (ICommitteeObserver?)request.Watch;
        var wiring = world.Faults.Apply(
            new CommitteeWiring(members, request.Transport, world.Keys) { Observer = observer }, scene, applied);

        bool IsOutOfReach(int site) => !episode.IsUp(site) || request.LateCopies?.IsLeftOut(site) == true;
        var mayLackSites = mecNodes is not null && world.Faults.HasOutages;
        return wiring.HasFaults
            ? wiring with
            {
                IsDown = mayLackSites ? IsOutOfReach : null,
                WasInterrupted = mayLackSites && world.Faults.HasTimedOutages ? episode.WasInterrupted : null,
            }
            : wiring with { Transport = request.FaultlessTransport ?? request.Transport };
    }

    /// <summary>Decides on the block in a consensus run of its own, or in the chained protocol's pipeline.</summary>
    /// <param name="originalMembers">The members before faults were applied.</param>
    private Task<BlockOutcome> RunConsensus(
        DecisionRequest request, CommitteeWiring wiring, ImmutableArray<CommitteeMember> originalMembers)
    {
        var tracked = BlockAuthorship.Track(wiring, world.Simulator);
        if (request.Pipeline is null)
        {
            return BlockPipeline.DecideAlone(world.Simulator, request.Options, tracked, request.InFlight);
        }

        // The block is attacked if applying the faults has replaced a member by an incorrect one.
        var isAttacked = wiring.Members.Where((member, i) => !member.IsCorrect && member != originalMembers[i]).Any();
        return request.Pipeline.Decide(request.Options, tracked, isAttacked);
    }

    /// <summary>Adds a decision's messages, energy, traffic and view changes to the episode.</summary>
    private void CountCosts(Episode episode, DecisionRequest request, CommitteeWiring wiring, ConsensusOutcome outcome)
    {
        episode.Traffic.AddMessages(request.Layer, outcome.Messages);

        // The processing time is divided between devices and MEC nodes by their shares of the committee.
        int[] devices = [.. wiring.Members.Select(member => member.Node - world.Options.MecNodes).Where(id => id >= 0)];
        episode.Log.Voters.AddRange(devices);
        var deviceShare = devices.Length / (double)wiring.Members.Count;
        var processingSeconds = outcome.Messages * world.Units(world.Options.Chain.ProcessingUnits).TotalSeconds;
        episode.Energy.Process(
            deviceSeconds: processingSeconds * deviceShare * world.Options.Chain.DeviceProcessing,
            mecSeconds: processingSeconds * (1 - deviceShare));
        if (request.Transport is BackboneTransport)
        {
            // The other transports count their own traffic.
            episode.Traffic.BackboneBits += outcome.Bits;
        }

        episode.Counts = episode.Counts with { ViewChanges = episode.Counts.ViewChanges + outcome.ViewChanges };
    }

    /// <summary>Records a failed decision and lets the vote log blame members for it.</summary>
    private void RecordFailure(
        Episode episode, DecisionRequest request, CommitteeWiring wiring, CommitteeRun run, ConsensusOutcome outcome)
    {
        var hasMaliciousVoters = world.Options.Attacks.MaliciousVotes
            && wiring.Members.Any(member => IsAttackingDevice(episode, member.Node));

        // The base timeout is set to at least twice the time that a decision needs. A proposal younger than half of it
        // left too little time to vote, so nobody is blamed for not voting on it.
        request.Votes?.AssignBlame(
            ConsensusCatalog.FindCommittee(request.Options.Protocol),
            run.Voters,
            request.Options.FirstLeader,
            latestProposal: world.Simulator.Now - request.Options.BaseTimeout.Scale(0.5));
        if (request.IsChargedToEpisode)
        {
            RecordLoss(episode, request.Submitted, outcome, isOutvoted: hasMaliciousVoters);
        }
        else
        {
            _audit.Undecided(_blocks.Blocks.Count, entries: 0, outcome, isOutvoted: hasMaliciousVoters);
            world.LedgerLog?.AddStall(_blocks, episode.Key);
        }
    }

    private bool Misbehaves(Episode episode, int node) => node < world.Options.MecNodes
        ? episode.Forwarding[node].Malfunctions
        : IsAttackingDevice(episode, node);

    /// <summary>
    /// Checks whether a node number belongs to a malicious device that attacks in this episode. A MEC node gives a
    /// negative device number, which matches no attacker.
    /// </summary>
    private bool IsAttackingDevice(Episode episode, int node) => episode.Attacks.Strikes(node - world.Options.MecNodes);

    /// <summary>Stores and appends a block that was decided by proof of work.</summary>
    /// <param name="block">The block, or null if the miners gave up.</param>
    /// <param name="sizeBits">The size of the block as the miners send it, by which the ledger grows.</param>
    /// <param name="submitted">The entries submitted for this block.</param>
    /// <returns>The appended block, or null if there is none.</returns>
    public async Task<Block?> AppendMined(
        Episode episode, Block? block, long sizeBits, ImmutableArray<RelayedEntry> submitted)
    {
        if (block is null)
        {
            _audit.KeptForking = episode.Counts.Forks > 0 && world.Options.Chain.ForkPolicy == ForkPolicy.Restart;
            return RecordLoss(episode, submitted);
        }

        await episode.Store();
        episode.Traffic.LedgerBits += sizeBits;
        episode.Observer?.Invoke(new BlockEnded(name, block.Header.Height));
        return Append(episode, block, committee: null, submitted);
    }

    /// <summary>Appends a block on which no simulated committee has voted, and which takes no time to store.</summary>
    protected void AppendUncertified(Episode episode, Block block, ImmutableArray<RelayedEntry> submitted) =>
        Append(episode, block, committee: null, submitted);

    /// <summary>Records that a block was due but not decided.</summary>
    /// <param name="submitted">The entries submitted for the block, which are lost.</param>
    /// <param name="outcome">The outcome of the consensus; null if no committee ran.</param>
    /// <param name="isOutvoted">True if malicious devices had a vote, and so may have prevented the decision.</param>
    /// <returns>Always null, so that callers can return it in place of the block.</returns>
    public Block? RecordLoss(
        Episode episode, ImmutableArray<RelayedEntry> submitted, ConsensusOutcome? outcome = null,
        bool isOutvoted = false)
    {
        _audit.Undecided(_blocks.Blocks.Count, submitted.Length, outcome, isOutvoted);
        world.LedgerLog?.AddStall(_blocks, episode.Key);
        episode.Counts = episode.Counts with { Lost = episode.Counts.Lost + 1 };
        episode.Observer?.Invoke(new BlockEnded(name, Height: null));
        return null;
    }

    /// <summary>Lists updates as entries for the audit, in the order of <see cref="CreateUpdateEntries"/>.</summary>
    public ImmutableArray<RelayedEntry> ListSubmitted(IEnumerable<LocalUpdate> updates) =>
        [
            .. updates.OrderBy(update => update.Device)
                .Select(update => new RelayedEntry(GetSenderNode(update), update.Digest)),
        ];

    /// <summary>Concatenates lists. A single list is not copied, because it may have a million items.</summary>
    protected static ImmutableArray<T> Concatenate<T>(ImmutableArray<T>[] lists) =>
        lists is [var only] ? only : [.. lists.SelectMany(list => list)];

    /// <summary>Creates a block entry for each update, ordered by device.</summary>
    public ImmutableArray<Transaction> CreateUpdateEntries(IEnumerable<LocalUpdate> updates, Episode episode) =>
        [.. updates.OrderBy(update => update.Device).Select(update => new Transaction(
            TransactionKind.LocalUpdate, GetSenderNode(update), episode.SizeOf(update), update.Digest))];

    /// <summary>Returns the node number of the device, or of the MEC node, that sent an update.</summary>
    private int GetSenderNode(LocalUpdate update)
    {
        var isCellMean = !update.MeanOf.IsDefault;
        return isCellMean ? SimulatedWorld.NodeOfMec(world.CellOf(update)) : world.NodeOfDevice(update.Device);
    }

    private Block Append(
        Episode episode, Block block, Committee? committee, ImmutableArray<RelayedEntry> submitted,
        Func<Block, string?>? furtherCheck = null)
    {
        _blocks.Append(block);
        _committees.Add(committee);
        world.LedgerLog?.AddBlock(_blocks, block, episode.Key);
        var problem = CommitAudit.Check(block, committee, world.Keys, submitted) ?? furtherCheck?.Invoke(block);
        _audit.Committed(world.Simulator.Now, block.Header.Height, problem);
        return block;
    }
}
