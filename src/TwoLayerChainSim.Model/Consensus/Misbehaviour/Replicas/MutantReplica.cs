using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Protocols;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// Runs changed code of the protocol. Variants: 0 a quorum of one, 1 a quorum that is one too small, 2 a short timer, 3 itself as
/// the first leader; from 4 on it proposes what it likes in every view, and the even ones hide what they have prepared.
/// </summary>
/// <param name="window">When its messages are changed; its numbers always are.</param>
internal sealed class MutantReplica(FaultWindow window, int variant) : TamperingReplica(window)
{
    private const int Impatience = 16;

    public static MisbehaviourEntry Entry { get; } = new(
        "mutant", "Runs changed code: variants 0 to 3 count or wait wrongly, 4 to 7 ignore what was prepared",
        MisbehaviourEntry.Byzantine, scene => new MutantReplica(scene.Fault.Window, scene.Fault.Variant))
    {
        Takes = ["variant"],
        Lies = true,
    };

    public override IConsensusProtocol Build(ReplicaParts parts)
    {
        var settings = parts.Settings;
        return base.Build(parts with
        {
            Settings = variant switch
            {
                0 => settings with { Quorum = 1 },
                1 => settings with { Quorum = Math.Max(1, settings.Quorum - 1), Faults = 0 },
                2 => settings with { BaseTimeout = new(Math.Max(1, settings.BaseTimeout.Nanoseconds / Impatience)) },
                3 => settings with { FirstLeader = settings.Index },
                _ => settings,
            },
        });
    }

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        if (variant >= 4 && variant % 2 == 0 && message.Body is ViewChange change)
        {
            var forgetful = ViewChange.Sign(outbox.Signer, change.Height, change.View, null);
            outbox.Pass(receiver, message with { Value = default, Signature = forgetful.Signature, Body = forgetful });
        }
        else
        {
            outbox.Pass(receiver, variant >= 4 && message.Body is IProposalBody body && message.View > 0
                ? outbox.Signer.Restate(message, body.Replace(outbox.Parts.Application.Propose(message.Height)))
                : message);
        }
    }
}
