namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Changes fields of some messages, for each receiver by itself, and signs what it then says.</summary>
internal sealed class MutatingReplica(FaultWindow window, ulong seed) : TamperingReplica(window)
{
    private const int OneIn = 4;

    public static MisbehaviourEntry Entry { get; } = new(
        "mutate", "Corrupts one message in four: a view or height off by one, another value or kind, or no body",
        MisbehaviourEntry.Byzantine, scene => new MutatingReplica(scene.Fault.Window, scene.Seed))
    {
        Lies = true,
    };

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        foreach (var one in outbox.Each(receiver))
        {
            var draw = outbox.Draw(seed);
            outbox.Pass(one, draw % OneIn == 0 ? outbox.Signer.Restate(message, Mutated(message, StableHash.Mix(draw))) : message);
        }
    }

    private static ConsensusMessage Mutated(in ConsensusMessage message, ulong draw)
    {
        var step = (draw & 1) == 0 ? 1 : -1;
        return ((draw >> 1) % 5) switch
        {
            0 => message with { View = Math.Max(0, message.View + step) },
            1 => message with { Height = Math.Max(0, message.Height + step) },
            2 => message with { Value = WrongProposal.Spoil(new(message.Value, 0)).Value },
            3 => message with { Kind = message.Kind == MessageKind.Prepare ? MessageKind.Commit : MessageKind.Prepare },
            _ => message with { Body = null },
        };
    }
}
