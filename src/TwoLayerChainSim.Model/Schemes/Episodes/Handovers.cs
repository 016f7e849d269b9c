using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The handovers of moving devices in one episode.</summary>
/// <param name="Count">The number of changes of base station.</param>
/// <param name="UpdatesLost">The number of updates lost in a handover.</param>
public sealed record HandoverReport(int Count, int UpdatesLost);

/// <summary>The attachment of a task's devices to base stations during one episode.</summary>
/// <remarks>
/// A moving device attaches to the best cell at four moments: when the episode begins, when the device has
/// trained, when its local chain starts the consensus, and when the new model is distributed.
/// </remarks>
internal sealed class Handovers
{
    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly int _episode;
    private readonly int _handoversAtStart;

    /// <summary>The devices that send no update, because they gave up training or lost it in a handover.</summary>
    private readonly HashSet<int> _silent = [];
    private int _updatesLost;

    /// <summary>Attaches the devices for an episode that begins now.</summary>
    public Handovers(SimulatedWorld world, FederatedTask task, int episode)
    {
        _world = world;
        _task = task;
        _episode = episode;
        _handoversAtStart = HasMobility ? CountHandovers() : 0;

        MecNodesUp = world.Attach(task, episode);
    }

    /// <summary>The task's MEC nodes that are running in this episode, in the order of the task's cells.</summary>
    public ImmutableArray<int> MecNodesUp { get; }

    /// <summary>The handovers so far; null if devices neither move nor go offline.</summary>
    public HandoverReport? Report =>
        HasMobility ? new HandoverReport(CountHandovers() - _handoversAtStart, _updatesLost) : null;

    /// <summary>
    /// Returns whether a device sends its update: it has not given up training or lost the update in a handover.
    /// </summary>
    public bool Sends(int device) => !_silent.Contains(device);

    /// <summary>Attaches a moving device to the best running base station for its current position.</summary>
    /// <returns>True if the base station changed.</returns>
    public bool Reattach(int device)
    {
        if (_world.DevicePositions.AreFixed)
        {
            return false;
        }

        var former = _world.CellOf(device);
        var now = _world.Simulator.Now;
        var running = MecNodesUp.Where(cell => !_world.Faults.Interrupts(cell, _episode, now, now));
        _world.Cellular.Attach(device, _world.Cellular.BestCell(device, running.DefaultIfEmpty(former)));
        return _world.CellOf(device) != former;
    }

    /// <summary>
    /// Reattaches a device that has finished training, and notes whether it still has an update to send.
    /// </summary>
    /// <param name="hasGivenUp">True if the device stopped at its training deadline or dropped out.</param>
    public void EndTraining(int device, bool hasGivenUp)
    {
        var hasChangedStation = Reattach(device);
        var isLost = hasChangedStation && _world.Options.Movement.Handover == HandoverPolicy.Drop;
        if (hasGivenUp || isLost)
        {
            _silent.Add(device);
        }
        else
        {
            // A fork of a mined chain makes devices train again. The earlier attempt may have marked this device as
            // silent.
            _silent.Remove(device);
        }

        _updatesLost += isLost && !hasGivenUp ? 1 : 0;
    }

    /// <summary>
    /// Attaches the devices for the next episode before the new model is distributed, so that devices that come back
    /// online receive it too.
    /// </summary>
    public void Rejoin()
    {
        if (HasMobility)
        {
            // A site that has returned during the episode lacks the model.
            var running = MecNodesUp.RemoveAll(cell => _world.Faults.IsDown(cell, _episode, _world.Simulator.Now));
            _world.Attach(_task, _episode + 1, running);

            // A timed outage that has begun by now reroutes the download, so it acts in this episode.
            _world.Faults.CountEpisodeHits(FaultTarget.MecNodes, _task.Cells, _episode, _world.Simulator.Now);
        }
    }

    /// <summary>True if devices move or go offline.</summary>
    private bool HasMobility => _world.Options.Movement is { Moves: true } or { Churn: not 0 }
        || _world.Measured is { HasAbsences: true };

    /// <summary>Returns the handovers of the task's devices since the start of the run.</summary>
    private int CountHandovers() => _world.DevicesOf(_task).Sum(_world.Cellular.Handovers);
}
