using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What devices that move did in an episode.</summary>
/// <param name="Count">Changes from one base station to another since the episode before.</param>
/// <param name="UpdatesLost">Updates that were lost by them.</param>
public sealed record HandoverReport(int Count, int UpdatesLost);

/// <summary>
/// How the devices of a task find their base stations in one episode. Those that move take the best one when the episode begins, when
/// they have trained, when their local chain begins to decide, and when the new model is distributed.
/// </summary>
internal sealed class Handovers
{
    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly int _episode;
    private readonly int _before;
    private readonly HashSet<int> _silent = [];
    private int _updatesLost;

    /// <summary>Attaches the devices for an episode that begins now.</summary>
    public Handovers(SimulatedWorld world, FederatedTask task, int episode)
    {
        (_world, _task, _episode) = (world, task, episode);
        _before = IsReported ? Count() : 0;
        MecNodesUp = world.Attach(task, episode);
    }

    /// <summary>MEC nodes of the task that are up in this episode, in order.</summary>
    public ImmutableArray<int> MecNodesUp { get; }

    /// <summary>What happened so far; null where devices neither move nor leave.</summary>
    public HandoverReport? Report => IsReported ? new(Count() - _before, _updatesLost) : null;

    /// <summary>For a device that has trained: whether it has an update to send, as it is not late and no handover lost it.</summary>
    public bool Sends(int device) => !_silent.Contains(device);

    /// <summary>A device takes the best base station; it may have gone away from the last one.</summary>
    /// <returns>True when it is another one than before.</returns>
    public bool Reattach(int device)
    {
        if (_world.DevicePositions.AreFixed)
        {
            return false;
        }

        var former = _world.CellOf(device);
        _world.Cellular.Attach(device, _world.Cellular.BestCell(device, MecNodesUp));
        return _world.CellOf(device) != former;
    }

    /// <summary>The same after the training, when a handover may lose the update.</summary>
    public void Trained(int device, bool isLate)
    {
        var isLost = Reattach(device) && _world.Options.Movement.Handover == HandoverPolicy.Drop;
        if (isLate || isLost)
        {
            _silent.Add(device);
        }
        else
        {
            // It may have trained in vain before.
            _silent.Remove(device);
        }

        _updatesLost += isLost && !isLate ? 1 : 0;
    }

    /// <summary>
    /// Before the new model is distributed all look again, and those that are back for the next episode join: they get the model with
    /// the others.
    /// </summary>
    public void Rejoin()
    {
        if (IsReported)
        {
            _world.Attach(_task, _episode + 1);
        }
    }

    private bool IsReported => _world.Options.Movement is not { Moves: false, Churn: 0 };

    private int Count() => _world.DevicesOf(_task).Sum(_world.Cellular.Handovers);
}
