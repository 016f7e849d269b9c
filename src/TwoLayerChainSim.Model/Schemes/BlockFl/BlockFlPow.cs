using TwoLayerChainSim.Model.Consensus.ProofOfWork;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>
/// BlockFL (Kim et al. 2020) with the MEC nodes as miners: devices train and upload to their miner, miners exchange
/// and verify updates, race by proof of work, propagate the block and begin again from local training when it forks, unless the
/// longest chain counts; devices download the block and aggregate locally. No filter but the verified training time.
/// </summary>
/// <remarks>Deviation: a device keeps its miner (its own MEC node) instead of drawing one in every epoch.</remarks>
public sealed class BlockFlPow : IScheme
{
    /// <summary>The scheme in the catalogue.</summary>
    public static SchemeEntry Entry { get; } = new(
        "blockfl-pow", "BlockFL: miners verify, race by proof of work, restart on a fork", "Kim 2020",
        context => context.Tasks.Select(task => new BlockFlPow(context.World, task, context.Options.BlockFl)))
    {
        Style = new("BlockFL (PoW)", PlotStyle.Green, "6 2 1.5 2", Marker.Triangle, IsOpen: false),
        TrainsAll = true,
        Cost = plan => Attempts(plan) * EpisodeCost.Relaying(plan),
    };

    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly BlockFlOptions _options;
    private readonly Chain _chain;

    /// <summary>The chain of one task.</summary>
    /// <param name="task">The task; its MEC nodes are the miners.</param>
    public BlockFlPow(SimulatedWorld world, FederatedTask task, BlockFlOptions options)
    {
        (_world, _task, _options) = (world, task, options);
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
        var (before, updates) = (Model, episode.ComputeUpdates(Model, _world.DevicesOf(_task)));
        LocalUpdate[] collected = [];
        var waited = SimTime.Zero;
        void Mined() => episode.Energy.Process(0, Math.Max(0, (_world.Simulator.Now - waited).TotalSeconds) * _task.Cells.Length);
        var outcome = await new Mining(_world, Miners(episode, updates.Count), Attacker).Run(
            async attempt =>
            {
                if (attempt > 0)
                {
                    Mined();
                    episode.Clock.Restart();
                }

                // The waiting time counts from the beginning of the attempt (Kim et al. 2020, Sec. II-B).
                waited = _world.Simulator.Now + _options.Wait;
                collected = await BlockFlSharing.CollectAndExchange(_world, episode, uplinksAreIdle: true);
                return [.. _task.Cells.Select(_ => SimTime.Max(waited, _world.Simulator.Now))];
            },
            _options.AttemptsMax);
        Mined();
        if (outcome.Winner is not null && outcome.Winner == Attacker)
        {
            // It cannot forge what devices signed.
            collected = [.. collected.Where(update => _world.IsMalicious[update.Device])];
            episode.Counts = episode.Counts with { Captured = 1 };
        }

        var block = outcome.Winner is { } winner
            ? _chain.Propose(SimulatedWorld.NodeOfMec(_task.Cells[winner]), _chain.Updates(collected, episode))
            : null;
        if (await _chain.Record(episode, block, _chain.Relayed(collected)) is not null)
        {
            // Every device aggregates the updates of the block locally (step 7).
            (Model, var used) = episode.Aggregate(Model, collected);
            episode.Aggregated(used);
        }

        episode.Clock.Finish(Stage.GlobalChain);
        episode.Handovers.Rejoin();
        await episode.DistributeRecorded(
            before, _world.Options.BlockBits(collected.Length, _task.Learning.ParameterCount));
        episode.Counts = episode.Counts with { Forks = outcome.Forks };
    }

    /// <summary>
    /// An attempt succeeds when no other miner finds a block while the first one is on its way, so their number is geometric.
    /// </summary>
    private static double Attempts(EpisodePlan plan)
    {
        var (world, options) = (plan.World, plan.Schemes.BlockFl);
        var blockBits = world.BlockBits(plan.Devices / world.Tasks, plan.ParameterCount);
        var onItsWay = world.Backbone.Delay.MeanSeconds + (blockBits / world.Backbone.RateBitsPerSecond);
        return world.Chain.ForkPolicy == ForkPolicy.LongestChain
            ? 1
            : Math.Min(options.AttemptsMax, Math.Exp(options.MiningRateHz * (world.CellsPerTask - 1) * onItsWay));
    }

    /// <summary>Position of the malicious miner; null for none, and for one that is alone.</summary>
    private int? Attacker => _options.AttackerShare > 0 && _task.Cells.Length > 1 ? 0 : null;

    private double RateHz(int miner) => Attacker is not { } attacker ? _options.MiningRateHz
        : _options.MiningRateHz * _task.Cells.Length
            * (miner == attacker ? _options.AttackerShare : (1 - _options.AttackerShare) / (_task.Cells.Length - 1));

    private PowMiners Miners(Episode episode, int updates)
    {
        var size = _world.Options.BlockBits(updates, _task.Learning.ParameterCount);
        ImmutableArray<RandomStream> propagation = [.. _task.Cells.Select(
            cell => _world.Streams.Stream("block-propagation", cell, episode.Number))];
        return new(
            [.. _task.Cells.Select((_, miner) => RateHz(miner))],
            (finder, other) => _world.Backbone.SampleTime(
                _world.BackboneNode(_task.Cells[finder]), _world.BackboneNode(_task.Cells[other]), size, propagation[other]),
            [.. _task.Cells.Select(cell => _world.Streams.Stream("mining", cell, episode.Number))]);
    }
}
