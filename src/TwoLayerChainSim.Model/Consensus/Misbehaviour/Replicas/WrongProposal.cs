using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>A Byzantine replica that proposes an invalid value whenever it leads, e.g. a wrong aggregate.</summary>
internal sealed class WrongProposal(FaultWindow window) : TamperingReplica(window)
{
    public static MisbehaviourEntry Entry { get; } = new(
        "wrong-aggregate", "As leader, proposes a block with a wrong result", "Feng 2022: malfunctioning MEC nodes",
        scene => new WrongProposal(scene.Fault.Window))
    {
        Lies = true,
    };

    /// <summary>Returns a corrupted proposal, which has a wrong digest and no content.</summary>
    /// <remarks>The wrong digest is the hash of the true one, so every receiver gets the same wrong value.</remarks>
    public static Proposal Corrupt(Proposal proposal)
    {
        Span<byte> bytes = stackalloc byte[Digest.Bytes];
        proposal.Value.CopyTo(bytes);
        return proposal with { Value = Digest.Of(bytes), Content = null };
    }

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        var sent = message.Body is IProposalBody body
            ? outbox.Signer.Restate(message, body.Replace(Corrupt(body.Proposal)))
            : message;
        outbox.Pass(receiver, sent);
    }
}
