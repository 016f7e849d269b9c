using System.Collections.Immutable;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Protocols;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>Planted bug: a non-voting replica accepts a decision without verifying its certificate.</summary>
internal sealed class TrustsTheCommittee(BugParts parts)
    : DecisionFollower(parts.Settings.ForCommittee(ReducedBft.CommitteeSize(parts.Settings.Replicas)), parts.Context)
{
    private int _height;

    public static IConsensusProtocol In(BugParts parts) =>
        parts.Settings.ForCommittee(ReducedBft.CommitteeSize(parts.Settings.Replicas)).Leaders
            .Contains(parts.Settings.Index)
            ? parts.BuildWith(parts.Context)
            : new TrustsTheCommittee(parts);

    protected override Decision? VerifyDecision(in ConsensusMessage message)
    {
        if (message.Body is not Decision decision || decision.Height != _height)
        {
            return null;
        }

        _height++;
        return decision;
    }
}

/// <summary>Decides the ordering of the fastest instance instead of the master's (redundant BFT).</summary>
internal sealed class TakesTheFirstInstance(BugParts parts)
    : RedundantBft(parts.Settings, parts.Context, parts.Application)
{
    private int _height;

    protected override bool IsDecisive(int instance, Decision decision)
    {
        var isFirst = decision.Height == _height;
        _height += isFirst ? 1 : 0;
        return isFirst;
    }
}

/// <summary>Gives the votes of all instances to the master (redundant BFT).</summary>
internal sealed class MixesInstances(BugParts parts) : PlantedReplica(parts)
{
    public override void Receive(in ConsensusMessage message) => Inner.Receive(
        IsPlainVote(message) && message.Instance != 0
            ? Repaired(message, message.From) with { Instance = 0 }
            : message);
}

/// <summary>Ignores the prepared value in a later round, both as leader and as backup (IBFT).</summary>
internal sealed class DropsPreparedInRounds(BugParts parts) : Ibft(parts.Settings, parts.Context, parts.Application)
{
    protected override PreparedValue? FindRequiredValue(ImmutableArray<ViewChange> viewChanges) => null;
}

/// <summary>Includes the decision's view in the checkpoint digest, although it may differ between replicas.</summary>
internal sealed class TellsTheViewInCheckpoints(BugParts parts) : PlantedReplica(parts)
{
    public override void Broadcast(in ConsensusMessage message)
    {
        if (message.Kind != MessageKind.Checkpoint)
        {
            base.Broadcast(message);
            return;
        }

        var state = Digest.Of([.. message.Value.ToString().Select(digit => (byte)digit), (byte)message.View]);
        base.Broadcast(message with
        {
            Value = state,
            Signature = Sign(Settings.Index, VotePhase.Checkpoint, message.Height, 0, state),
        });
    }
}

/// <summary>Discards the decisions up to its own checkpoint before a quorum has made it stable.</summary>
internal sealed class ForgetsAtItsCheckpoint(BugParts parts) : PlantedReplica(parts)
{
    private int _checkpoint = -1;

    public override void Broadcast(in ConsensusMessage message)
    {
        _checkpoint = message.Kind == MessageKind.Checkpoint ? message.Height : _checkpoint;
        base.Broadcast(message);
    }

    public override void Send(int receiver, in ConsensusMessage message)
    {
        if (message.Kind != MessageKind.Decision || message.Height > _checkpoint)
        {
            base.Send(receiver, message);
        }
    }
}
