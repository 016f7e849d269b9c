namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>A replica's handler for a received message.</summary>
public delegate void MessageHandler(in ConsensusMessage message);

/// <summary>
/// A bounded buffer for messages that arrive before the replica has reached their height, view or phase.
/// </summary>
public sealed class DeferredMessages(ReplicaSettings settings)
{
    /// <summary>The buffer's capacity is this number times the committee size. All senders share it.</summary>
    private const int CapacityPerReplica = 64;

    private List<ConsensusMessage> _waiting = [];
    private List<ConsensusMessage> _replaying = [];

    /// <summary>True if the replica's state has advanced since the last replay.</summary>
    private bool _isDue;

    /// <summary>Buffers a message, unless the buffer is full or the message is for a height beyond the last.</summary>
    public void Add(in ConsensusMessage message)
    {
        if (_waiting.Count < CapacityPerReplica * settings.Replicas && message.Height < settings.Heights)
        {
            _waiting.Add(message);
        }
    }

    /// <summary>Marks the buffered messages for replay because the replica's state has advanced.</summary>
    public void MarkDue() => _isDue = true;

    /// <summary>
    /// Passes the buffered messages to a handler if a replay is due, and repeats while the handler makes it due again.
    /// </summary>
    public void Replay(MessageHandler handle)
    {
        while (_isDue)
        {
            _isDue = false;

            // Swap the lists, because the handler may defer messages again.
            (_waiting, _replaying) = (_replaying, _waiting);
            foreach (ref readonly var message in System.Runtime.InteropServices.CollectionsMarshal.AsSpan(_replaying))
            {
                handle(message);
            }

            _replaying.Clear();
        }
    }
}
