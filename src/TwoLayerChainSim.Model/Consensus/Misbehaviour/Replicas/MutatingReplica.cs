using TwoLayerChainSim.Engine.Randomness;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>
/// A Byzantine replica that corrupts one field of some messages, independently per receiver, and signs the result.
/// </summary>
internal sealed class MutatingReplica(FaultWindow window, ulong seed) : TamperingReplica(window)
{
    /// <summary>Mean number of messages per corrupted message.</summary>
    private const int MessagesPerMutation = 4;

    public static MisbehaviourEntry Entry { get; } = new(
        "mutate", "Corrupts one message in four: a view or height off by one, another value or kind, or no body",
        MisbehaviourEntry.Byzantine, scene => new MutatingReplica(scene.Fault.Window, scene.Seed))
    {
        Lies = true,
    };

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        foreach (var recipient in outbox.Each(receiver))
        {
            var draw = outbox.Draw(seed);
            if (draw % MessagesPerMutation != 0)
            {
                outbox.Pass(recipient, message);
                continue;
            }

            // Hash the draw, so that the choice of the mutation is independent of the test above.
            var mutated = Mutate(message, StableHash.Mix(draw));
            var signed = outbox.Signer.Restate(original: message, changed: mutated);
            outbox.Pass(recipient, signed);
        }
    }

    private static ConsensusMessage Mutate(in ConsensusMessage message, ulong draw)
    {
        // The lowest bit of the draw chooses between +1 and -1; the other bits choose one of five mutations.
        var step = (draw & 1) == 0 ? 1 : -1;
        return ((draw >> 1) % 5) switch
        {
            0 => message with { View = Math.Max(0, message.View + step) },
            1 => message with { Height = Math.Max(0, message.Height + step) },
            2 => message with { Value = WrongProposal.Corrupt(new Proposal(message.Value, SizeBits: 0)).Value },
            3 => message with { Kind = message.Kind == MessageKind.Prepare ? MessageKind.Commit : MessageKind.Prepare },
            _ => message with { Body = null },
        };
    }
}
