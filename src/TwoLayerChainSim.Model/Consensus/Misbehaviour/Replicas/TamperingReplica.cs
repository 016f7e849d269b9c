using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Follows the protocol, but changes what it sends while its fault is on.</summary>
public abstract class TamperingReplica(FaultWindow window) : IReplicaFault
{
    /// <summary>The receiver of a message to all others.</summary>
    protected const int All = -1;

    /// <inheritdoc/>
    public virtual IConsensusProtocol Build(ReplicaParts parts) => parts.BuildWith(new Outbox(this, parts, window));

    /// <summary>Sends something, or nothing, instead of a message.</summary>
    /// <param name="receiver">Index of the receiver, or <see cref="All"/>.</param>
    protected abstract void Tamper(Outbox outbox, int receiver, in ConsensusMessage message);

    /// <summary>What a faulty replica sends with.</summary>
    protected sealed class Outbox(TamperingReplica replica, ReplicaParts parts, FaultWindow window)
        : ReplicaContextDecorator(parts.Context)
    {
        private ulong _draws;

        /// <summary>What the replica is built of.</summary>
        public ReplicaParts Parts { get; } = parts;

        /// <summary>Signs for the replica.</summary>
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

        /// <summary>Sends a message as it is.</summary>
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

        /// <summary>The receivers of a message one by one.</summary>
        public IEnumerable<int> Each(int receiver) => receiver != All
            ? [receiver]
            : Enumerable.Range(0, Parts.Settings.Replicas).Where(other => other != Parts.Settings.Index);

        /// <summary>True when a message is a signed vote without a proposal.</summary>
        public bool IsVote(in ConsensusMessage message) =>
            message.Body is not IProposalBody && message.Value != default(Digest)
            && Signer.PhaseOf(message) is { } phase && phase != VotePhase.ViewChange;

        /// <summary>The next draw of this replica.</summary>
        public ulong Draw(ulong seed) =>
            StableHash.Combine(StableHash.Combine(seed, (ulong)Parts.Settings.Index), ++_draws);
    }
}
