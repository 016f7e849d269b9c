namespace TwoLayerChainSim.Model.Consensus;

/// <summary>
/// The deterministic state machine of one replica. It has no clock, randomness or network of its own and acts only
/// through its <see cref="IReplicaContext"/>.
/// </summary>
public interface IConsensusProtocol
{
    /// <summary>Starts work on the first decision (height 0). Called once, before any input.</summary>
    void Start();

    /// <summary>Handles a received message. Its sender is authenticated.</summary>
    void Receive(in ConsensusMessage message);

    /// <summary>Handles the expiry of a timer that was set and not cancelled.</summary>
    void TimerExpired(int timer);
}

/// <summary>
/// The actions available to a replica: sending messages, setting timers and announcing decisions. A simulated fault
/// wraps this interface to change what the replica does.
/// </summary>
public interface IReplicaContext
{
    /// <summary>Number of timers of a replica.</summary>
    const int Timers = 4;

    /// <summary>Sends to one replica, or to the client.</summary>
    /// <param name="receiver">Index of the receiver. With n replicas, the client has the index n.</param>
    void Send(int receiver, in ConsensusMessage message);

    /// <summary>Sends to all other replicas.</summary>
    void Broadcast(in ConsensusMessage message);

    /// <summary>Sends to some replicas, in one transmission where the medium allows it.</summary>
    /// <param name="receivers">Indices of the receivers, ascending, excluding this replica.</param>
    void Multicast(ReadOnlySpan<int> receivers, in ConsensusMessage message)
    {
        foreach (var receiver in receivers)
        {
            Send(receiver, message);
        }
    }

    /// <summary>Sets a timer, replacing an earlier setting of the same number.</summary>
    /// <param name="timer">Number of the timer, 0 to 3.</param>
    void SetTimer(int timer, SimDuration delay);

    /// <summary>Cancels a timer; nothing happens when it is not set.</summary>
    void CancelTimer(int timer);

    /// <summary>Announces a decision. Call it once per height, in order of height.</summary>
    void Commit(Decision decision);
}

/// <summary>
/// The application above the consensus protocol. It creates a replica's proposals and validates those of others.
/// </summary>
public interface IReplicaApplication
{
    /// <summary>
    /// Returns the value that this replica proposes as leader. Repeated calls for one height return equal values.
    /// </summary>
    Proposal Propose(int height);

    /// <summary>
    /// Returns true if this replica would vote for the proposal, e.g. because it computes the same digest.
    /// </summary>
    bool IsValid(int height, Proposal proposal);
}

/// <summary>
/// A context that forwards its calls to another context. A fault overrides the calls that it changes.
/// </summary>
/// <remarks>
/// <c>Multicast</c> is not forwarded as one call. It keeps the interface's default, which calls <c>Send</c> for each
/// receiver. A fault that overrides <c>Send</c> therefore also affects multicasts.
/// </remarks>
public abstract class ReplicaContextDecorator(IReplicaContext inner) : IReplicaContext
{
    /// <summary>The context to which calls are forwarded.</summary>
    protected IReplicaContext Decorated { get; } = inner;

    /// <inheritdoc/>
    public virtual void Send(int receiver, in ConsensusMessage message) => Decorated.Send(receiver, message);

    /// <inheritdoc/>
    public virtual void Broadcast(in ConsensusMessage message) => Decorated.Broadcast(message);

    /// <inheritdoc/>
    public virtual void SetTimer(int timer, SimDuration delay) => Decorated.SetTimer(timer, delay);

    /// <inheritdoc/>
    public virtual void CancelTimer(int timer) => Decorated.CancelTimer(timer);

    /// <inheritdoc/>
    public virtual void Commit(Decision decision) => Decorated.Commit(decision);
}
