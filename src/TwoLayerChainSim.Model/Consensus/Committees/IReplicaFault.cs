namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>
/// A misbehaviour of a replica. It decorates the replica's state machine, its context, or both, so that protocols need
/// no code for faults.
/// </summary>
public interface IReplicaFault
{
    /// <summary>Builds the state machine that replaces a correct replica.</summary>
    IConsensusProtocol Build(ReplicaParts parts);
}

/// <summary>The components from which a replica's state machine is built.</summary>
/// <param name="Application">The layer above the protocol, which creates and validates proposals.</param>
/// <param name="Simulator">The simulator, for faults that begin or end at a given time.</param>
public sealed record ReplicaParts(
    CommitteeProtocol Protocol, ReplicaSettings Settings, IReplicaContext Context, IReplicaApplication Application,
    Simulator Simulator)
{
    /// <summary>Builds the state machine from these components.</summary>
    public IConsensusProtocol Build() => Protocol.Create(Settings, Context, Application);

    /// <summary>Builds the state machine from these components, but with another context.</summary>
    public IConsensusProtocol BuildWith(IReplicaContext context) => Protocol.Create(Settings, context, Application);
}

/// <summary>Two faults applied to one replica.</summary>
/// <param name="outer">The fault nearer to the network; it acts on the output of the inner fault.</param>
/// <param name="inner">The fault nearer to the protocol.</param>
public sealed class CombinedFault(IReplicaFault outer, IReplicaFault inner) : IReplicaFault
{
    /// <inheritdoc/>
    public IConsensusProtocol Build(ReplicaParts parts)
    {
        // The outer fault treats the replica with the inner fault as its protocol.
        var innerProtocol = parts.Protocol with
        {
            Create = (settings, context, application) =>
                inner.Build(parts with { Settings = settings, Context = context, Application = application }),
        };
        return outer.Build(parts with { Protocol = innerProtocol });
    }
}
