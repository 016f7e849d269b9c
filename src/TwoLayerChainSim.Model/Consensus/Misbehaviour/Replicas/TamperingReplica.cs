using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The base class of faults that run the correct protocol but intercept its outgoing messages while the fault is
/// active.
/// </summary>
public abstract class TamperingReplica(FaultWindow window) : IReplicaFault
{
    /// <summary>The receiver index that represents a broadcast.</summary>
    protected const int All = -1;

    /// <inheritdoc/>
    public virtual IConsensusProtocol Build(ReplicaParts parts) => parts.BuildWith(new Outbox(this, parts, window));

    /// <summary>Handles an outgoing message by passing, changing or dropping it.</summary>
    /// <param name="receiver">Index of the receiver, or <see cref="All"/>.</param>
    protected abstract void Tamper(Outbox outbox, int receiver, in ConsensusMessage message);

    /// <summary>
    /// The faulty replica's context. While the fault is active, it diverts the messages to <see cref="Tamper"/>.
    /// </summary>
    protected sealed class Outbox(TamperingReplica replica, ReplicaParts parts, FaultWindow window)
        : ReplicaContextDecorator(parts.Context)
    {
        private ulong _draws;

        /// <summary>The components of the replica.</summary>
        public ReplicaParts Parts { get; } = parts;

        /// <summary>The replica's signer.</summary>
        public VoteSigner Signer => Parts.Settings.Signer;

        /// <inheritdoc/>
        public override void Send(int receiver, in ConsensusMessage message)
        {
            if (window.Contains(Parts.Simulator.Now))
            {
                replica.Tamper(this, receiver, message);
            }
            else
            {
                base.Send(receiver, message);
            }
        }

        /// <inheritdoc/>
        public override void Broadcast(in ConsensusMessage message)
        {
            if (window.Contains(Parts.Simulator.Now))
            {
                replica.Tamper(this, All, message);
            }
            else
            {
                base.Broadcast(message);
            }
        }

        /// <summary>Sends a message without further tampering.</summary>
        public void Pass(int receiver, in ConsensusMessage message)
        {
            if (receiver == All)
            {
                base.Broadcast(message);
            }
            else
            {
                base.Send(receiver, message);
            }
        }

        /// <summary>Returns the given receiver, or all other replicas for <see cref="All"/>.</summary>
        public IEnumerable<int> Each(int receiver) => receiver != All
            ? [receiver]
            : Enumerable.Range(0, Parts.Settings.Replicas).Where(other => other != Parts.Settings.Index);

        /// <summary>Returns true if a message is a signed vote for a value and carries no proposal.</summary>
        public bool IsVote(in ConsensusMessage message)
        {
            if (message.Body is IProposalBody || message.Value == default(Digest))
            {
                return false;
            }

            // A view change is signed like a vote, but it asks for a new leader instead of supporting a value.
            var phase = Signer.PhaseOf(message);
            return phase is not null && phase != VotePhase.ViewChange;
        }

        /// <summary>
        /// Returns a new pseudorandom number on each call: a hash of the seed, the replica's index and the call count.
        /// </summary>
        public ulong Draw(ulong seed) =>
            StableHash.Combine(StableHash.Combine(seed, (ulong)Parts.Settings.Index), ++_draws);
    }
}
