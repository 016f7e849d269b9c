using TwoLayerChainSim.Model.Consensus.ProofOfWork;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>
/// BlockFL (Kim et al. 2020) with the MEC nodes as miners. Devices train and upload to their miner. The miners exchange
/// the updates and race by proof of work. Devices download the winning block and aggregate its updates locally.
/// </summary>
/// <remarks>
/// A fork starts a new attempt, beginning with local training, unless the longest-chain rule is set. The paper's miners
/// verify only the training time, not the quality of an update. Unlike in the paper, a device keeps its own MEC node as
/// its miner instead of drawing one in every episode.
/// </remarks>
internal sealed class BlockFlPow : IScheme, ITracksExposure
{
    /// <summary>The scheme's catalogue entry.</summary>
    public static SchemeEntry Entry { get; } = new(
        "blockfl-pow", "BlockFL: miners verify, race by proof of work, restart on a fork", "Kim 2020",
        context => context.Tasks.Select(task => new BlockFlPow(context.World, task, context.Options.BlockFl)))
    {
        Style = new("BlockFL (PoW)", PlotStyle.Green, Dash: "6 2 1.5 2", Marker.Triangle, IsOpen: false),
        Keys =
        [
            .. SharedKeys.Aggregation, .. SharedKeys.Blocks, .. SharedKeys.Broadcast, "blockfl", "blockfl.download",
            SharedKeys.ServersFail,
        ],
        TrainsAll = true,
        TakesDeviceRules = _ => true,
        EarlyBroadcast = plan => (plan.World.CellsPerTask - 1, IsOneMessage: false),
        Trust = (_, _) => Trust.MiningMajority,
        Cost = plan => EstimateAttempts(plan) * EpisodeCost.Relaying(plan),
    };

    /// <summary>Lower rates are raised to this one, so that a race ends within the range of the clock.</summary>
    private const double MinimumRateHz = 1e-6;

    private readonly SimulatedWorld _world;
    private readonly Dictionary<(int Finder, BackboneRoutes Routes, string Down), double[]> _sharingDelays = [];
    private readonly FederatedTask _task;
    private readonly BlockFlOptions _options;
    private readonly Chain _chain;

    /// <summary>Creates the scheme for one task.</summary>
    /// <param name="task">The task; its MEC nodes are the miners.</param>
    public BlockFlPow(SimulatedWorld world, FederatedTask task, BlockFlOptions options)
    {
        _world = world;
        _task = task;
        _options = options;
        _chain = new Chain(world, $"blockfl-{task.Index}");
        Model = task.Learning.InitialModel;
    }

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [_chain.Certified];

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        Model = episode.ChooseBranch(Model);
        episode.SelectByOwnRule(episode.Number, Model);
        var updates = await episode.FetchAndComputeUpdates(Model, _world.DevicesOf(_task));
        var (outcome, collected) = await CollectAndMine(episode, updates.Count);
        episode.Counts = episode.Counts with { Forks = outcome.Forks };
        var isCaptured = outcome.Winner is { } miner && IsMalicious(miner);
        if (isCaptured)
        {
            // The malicious miner cannot forge signed updates, but it omits the honest ones.
            collected = [.. collected.Where(update => _world.IsMalicious[update.Device])];
            episode.Counts = episode.Counts with { Captured = 1 };
        }

        var block = outcome.Winner is { } winner
            ? _chain.ProposeMined(
                SimulatedWorld.NodeOfMec(_task.Cells[winner]), outcome.Found,
                _chain.CreateUpdateEntries(collected, episode))
            : null;

        var blockBits = GetMinedBits(_world.Options, collected.Length, _task.Learning.ParameterCount);
        var appended = await _chain.AppendMined(episode, block, blockBits, _chain.ListSubmitted(collected));
        if (appended is not null)
        {
            _world.LedgerLog?.FindBlock(appended.Digest)?.IsCaptured = isCaptured;
            var referencedBits = _world.Options.ProposesDigests ? collected.Sum(episode.SizeOf) : 0;
            episode.Traffic.Storage.AddAtSites(blockBits + referencedBits, _task.Cells.AsSpan());
            episode.NoteMissedBlock(_task.Cells, blockBits, skippedBits: referencedBits);
            var aggregate = await episode.AggregateAt(episode.MecNodesUp, Model, collected);
            Model = aggregate.Model;
            episode.Aggregated(aggregate.Used);
            episode.Rewards.AddRange(episode.ComputeOwnRewards(episode.Work));
        }

        episode.Clock.Finish(Stage.GlobalChain);

        // Attach the devices for the next episode, so that those that come back online also download the block.
        episode.Handovers.Rejoin();
        episode.RateAndSelectByOwnRules(Model, isRecorded: _ => appended is not null);
        await Download(episode, collected);
    }

    /// <summary>Gives every device the new model.</summary>
    private async Task Download(Episode episode, LocalUpdate[] updates)
    {
        if (_options.Download == BlockFlDownload.Model)
        {
            var sizeBits = _world.Options.Chain.BlockHeaderBits + episode.ModelBits;
            await episode.Deliver(BlockFlSharing.CreateDelivery(episode, Model, sizeBits));
            return;
        }

        var delivery = BlockFlSharing.CreateDelivery(
            episode, Model, _world.Options.BlockBits(updates.Length, _task.Learning.ParameterCount));
        await episode.Deliver(delivery with { NeedsPreviousModel = BlockFlSharing.NeedsPreviousModel(episode) });
        BlockFlSharing.RevealToDevices(episode, updates);
        await episode.Processing.AggregateOnDevices(BlockFlSharing.ListReceivers(episode), updates);

        // The devices' aggregation is timed as part of the download. That is a second download if a MEC node corrupted
        // the first one, which shows as recovery time.
        var hadToRetry = episode.Clock.Parts().Recovery > SimDuration.Zero;
        episode.Clock.Finish(hadToRetry ? Stage.SecondDownload : Stage.Download);
    }

    /// <summary>Repeats training, upload and mining until a block wins or the miners give up.</summary>
    /// <returns>The outcome of mining and the updates of the last attempt.</returns>
    private async Task<(MiningOutcome Outcome, LocalUpdate[] Collected)> CollectAndMine(
        Episode episode, int updateCount)
    {
        LocalUpdate[] collected = [];
        var energyCountedFrom = SimTime.Zero;
        var start = _world.Simulator.Now;
        var firstStarts = await PrepareAttempt(0);
        var timeBeforeMining = _world.Simulator.Now - start;
        var mining = new Mining(_world, DescribeMiners(episode, updateCount, timeBeforeMining), Attacker);
        var outcome = await mining.Run(
            attempt => attempt == 0 ? Task.FromResult(firstStarts) : PrepareAttempt(attempt), _options.AttemptsMax);
        CountMiningEnergy();
        var hasMiner = ListRunning(episode).Length > 0;
        return (hasMiner ? outcome : outcome with { Winner = null }, collected);

        // Returns the time at which each miner starts.
        async Task<IReadOnlyList<SimTime>> PrepareAttempt(int attempt)
        {
            if (attempt > 0)
            {
                CountMiningEnergy();
                episode.Clock.Restart();
            }

            // The minimum wait before mining counts from the beginning of the attempt (Kim et al. 2020, Sec. II-B).
            var endOfWait = _world.Simulator.Now + _options.Wait;

            collected = await BlockFlSharing.CollectAndExchange(_world, episode, uplinksAreIdle: true);
            if (endOfWait > _world.Simulator.Now)
            {
                await _world.Simulator.Delay(endOfWait - _world.Simulator.Now, EpisodeCauses.WaitedToMine);
            }

            var miningStart = _world.Simulator.Now;

            // A real miner draws no power while it waits for late updates.
            energyCountedFrom = _world.Options.Devices.Power == PowerModel.Radiated ? endOfWait : miningStart;
            return [.. _task.Cells.Select(_ => miningStart)];
        }

        void CountMiningEnergy()
        {
            var seconds = Math.Max(0, (_world.Simulator.Now - energyCountedFrom).TotalSeconds);
            var miners = _world.Options.ServersFail ? episode.MecNodesUp : _task.Cells;
            episode.Energy.Process(deviceSeconds: 0, mecSeconds: seconds * miners.Length);
        }
    }

    /// <summary>
    /// Estimates the attempts per episode. An attempt succeeds if no other miner finds a block while the first one
    /// propagates. That has probability exp(-rate of the others × propagation time); the mean count is its inverse.
    /// </summary>
    private static double EstimateAttempts(EpisodePlan plan)
    {
        var world = plan.World;
        if (world.Chain.ForkPolicy == ForkPolicy.LongestChain)
        {
            return 1;
        }

        var options = plan.Schemes.BlockFl;
        var blockBits = GetMinedBits(world, plan.Devices / world.Tasks, plan.ParameterCount);
        var propagationSeconds = world.Backbone.Delay.MeanSeconds + (blockBits / world.Backbone.RateBitsPerSecond);
        var otherMinersRateHz = options.MiningRateHz * (world.CellsPerTask - 1);
        return Math.Min(options.AttemptsMax, Math.Exp(otherMinersRateHz * propagationSeconds));
    }

    /// <summary>Index of the malicious miner; null if there is none or the task has only one miner.</summary>
    private int? Attacker => _options.AttackerShare > 0 && _task.Cells.Length > 1 ? 0 : null;

    private bool IsMalicious(int miner) => miner == Attacker || _world.MaliciousMecNodes.Colludes(_task.Cells[miner]);

    /// <summary>A miner that lacks blocks or updates cannot build the next block.</summary>
    private bool IsRunning(Episode episode, int miner) =>
        IsImmune(episode, miner) || episode.CanSupply(_task.Cells[miner]);

    private bool CanPassOn(Episode episode, int miner, long blockBits) =>
        IsImmune(episode, miner) || episode.CanPassOn(_task.Cells[miner], ListCopies(episode, miner, blockBits));

    /// <summary>Even a miner that outlasts its site needs a way to the others.</summary>
    private bool IsImmune(Episode episode, int miner) => !_world.Options.ServersFail
        && _world.Faults.Cuts?.IsCutOff(_task.Cells[miner], episode.Number, _world.Simulator.Now) != true;

    private CopyList ListCopies(Episode episode, int finder, long blockBits) => () =>
    {
        var stream = _world.Streams.Stream("first-block-copy", _task.Cells[finder], episode.Number);
        return ListRunning(episode).Except([finder])
            .Select(other => (_task.Cells[other], SampleDelay(episode, finder, other, blockBits, stream)));
    };

    private int[] ListRunning(Episode episode) =>
        [.. Enumerable.Range(0, _task.Cells.Length).Where(miner => IsRunning(episode, miner))];

    /// <summary>Returns a miner's blocks per second. The honest miners share what the attacker leaves.</summary>
    private double GetRateHz(int miner, double meanRateHz)
    {
        if (Attacker is null)
        {
            return meanRateHz;
        }

        var miners = _task.Cells.Length;
        var share = miner == Attacker ? _options.AttackerShare : (1 - _options.AttackerShare) / (miners - 1);
        return meanRateHz * miners * share;
    }

    /// <summary>Returns the size of the block that a miner sends to the others.</summary>
    private static long GetMinedBits(WorldOptions world, int updateCount, int parameterCount) => world.ProposesDigests
        ? world.Chain.BlockHeaderBits + ((long)updateCount * Transaction.RecordBits)
        : world.BlockBits(updateCount, parameterCount);

    /// <summary>Returns the rate per miner that minimises the expected duration of an episode.</summary>
    /// <remarks>
    /// With n miners of rate λ, an attempt takes T + 1/(nλ), where T is the time for training, upload and exchange.
    /// It is free of forks with probability exp(-aλ), where a is the sum of the block's delays to the other miners. The
    /// expected duration (T + 1/(nλ)) exp(aλ) has its minimum where n a T λ² + a λ = 1.
    /// </remarks>
    private double TuneRateHz(Episode episode, long blockBits, double secondsBeforeMining)
    {
        const double maximumRateHz = 1000;
        var miners = ListRunning(episode);
        if (miners.Length < 2)
        {
            return maximumRateHz;
        }

        // Any miner may find the block. A random ring samples the pairs with each miner as finder and as receiver.
        var stream = _world.Streams.Stream("mining-rate", _task.Index, episode.Number);
        stream.Shuffle(miners.AsSpan());
        var meanDelaySeconds = miners.Zip(miners.Skip(1).Append(miners[0]))
            .Average(pair => SampleDelay(episode, pair.First, pair.Second, blockBits, stream).TotalSeconds);
        var delaySumSeconds = (miners.Length - 1) * meanDelaySeconds;

        // This form of the quadratic's positive root stays valid when T is 0.
        var discriminant = delaySumSeconds * (delaySumSeconds + (4 * miners.Length * secondsBeforeMining));
        var rateHz = 2 / (delaySumSeconds + Math.Sqrt(discriminant));
        return Math.Min(rateHz, maximumRateHz);
    }

    /// <summary>Draws a block's delay between two miners.</summary>
    private SimDuration SampleDelay(Episode episode, int finder, int receiver, long blockBits, RandomStream stream) =>
        SimDuration.FromSeconds(ComputeWaitForCopies(episode, finder, receiver, blockBits))
        + _world.Backbone.SampleTime(
            _world.BackboneNode(_task.Cells[finder]), _world.BackboneNode(_task.Cells[receiver]), blockBits, stream);

    /// <summary>Returns the seconds that a copy of a block loses to those for the other miners.</summary>
    private double ComputeWaitForCopies(Episode episode, int finder, int receiver, long blockBits)
    {
        var backbone = _world.Options.Backbone;
        var miners = _task.Cells.Length;
        int[] down = _world.Faults.HasOutages ? [.. Enumerable.Range(0, miners).Except(ListRunning(episode))] : [];
        if (backbone.Transfer == TransferModel.Flows)
        {
            var key = (finder, _world.Backbone.Routes, string.Join(',', down));
            if (!_sharingDelays.TryGetValue(key, out var secondsPerBit))
            {
                int[] nodes = [.. _task.Cells.Select(_world.BackboneNode)];

                // A copy to the finder's own node takes no link.
                Array.ForEach(down, miner => nodes[miner] = nodes[finder]);
                secondsPerBit = _sharingDelays[key] = _world.Backbone.EstimateSharingDelays(nodes[finder], nodes);
            }

            return blockBits * secondsPerBit[receiver];
        }

        // The finder serves the miners in order, starting with its successor.
        int GetPlace(int miner) => (miner - finder - 1 + miners) % miners;
        var earlierCopies = _world.Options.CountsOverheads && backbone.Port == PortSharing.Shared
            ? GetPlace(receiver) - down.Count(miner => GetPlace(miner) < GetPlace(receiver))
            : 0;
        return earlierCopies * blockBits / backbone.RateBitsPerSecond;
    }

    /// <summary>Returns each miner's block rate and random stream, and the propagation delays among them.</summary>
    private PowMiners DescribeMiners(Episode episode, int updateCount, SimDuration timeBeforeMining)
    {
        ImmutableArray<RandomStream> CreateStreams(string name) =>
            [.. _task.Cells.Select(cell => _world.Streams.Stream(name, cell, episode.Number))];

        var blockBits = GetMinedBits(_world.Options, updateCount, _task.Learning.ParameterCount);
        var propagationStreams = CreateStreams("block-propagation");

        // A configured rate of 0 selects the rate with the shortest expected episode.
        var rateHz = _options.MiningRateHz > 0
            ? Math.Max(_options.MiningRateHz, MinimumRateHz)
            : TuneRateHz(episode, blockBits, timeBeforeMining.TotalSeconds);

        // Nobody waits for a miner that is down or goes down.
        SimDuration Propagate(int finder, int receiver)
        {
            if (!IsRunning(episode, receiver))
            {
                return SimDuration.Zero;
            }

            var delay = SampleDelay(episode, finder, receiver, blockBits, propagationStreams[receiver]);
            if (!_world.Options.ServersFail || !_world.Faults.HasTimedOutages)
            {
                return delay;
            }

            var listCopies = ListCopies(episode, finder, blockBits);
            return episode.EndCopyAtOutage(_task.Cells[finder], _task.Cells[receiver], delay, listCopies);
        }

        return new PowMiners(
            [.. _task.Cells.Select((_, miner) => GetRateHz(miner, rateHz))], Propagate, CreateStreams("mining"))
        {
            IsRunning = miner => IsRunning(episode, miner) && CanPassOn(episode, miner, blockBits),
            CountBlock = finder => Array.ForEach(
                ListRunning(episode),
                miner => episode.CountBetweenMecNodes(_task.Cells[finder], _task.Cells[miner], blockBits)),
        };
    }
}
