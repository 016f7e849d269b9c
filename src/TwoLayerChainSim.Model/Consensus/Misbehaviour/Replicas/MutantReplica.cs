using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Protocols;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>A Byzantine replica that runs a modified protocol.</summary>
/// <remarks>
/// Variants 0 to 3 change the replica's settings; see <see cref="Build"/>. Variants 4 and above change its messages:
/// after a view change it proposes its own value, although the protocol requires the value that a quorum has prepared.
/// The even ones among them also hide the prepared value in view-change messages.
/// </remarks>
/// <param name="window">The period in which its messages are changed. Its settings are changed throughout.</param>
internal sealed class MutantReplica(FaultWindow window, int variant) : TamperingReplica(window)
{
    private const int TimeoutDivisor = 16;

    /// <summary>The first of the variants that change messages instead of settings.</summary>
    private const int FirstMessageVariant = 4;

    public static MisbehaviourEntry Entry { get; } = new(
        "mutant", "Runs changed code: variants 0 to 3 count or wait wrongly, 4 to 7 ignore what was prepared",
        Source: MisbehaviourEntry.Byzantine,
        Behaviour: scene => new MutantReplica(scene.Fault.Window, scene.Fault.Variant))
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
                // The replica treats a single vote as a quorum.
                0 => settings with { Quorum = 1 },
                // The replica accepts one vote too few, and assumes that no replica is faulty.
                1 => settings with { Quorum = Math.Max(1, settings.Quorum - 1), Faults = 0 },
                // The replica times out too early.
                2 => settings with
                {
                    BaseTimeout = new SimDuration(Math.Max(1, settings.BaseTimeout.Nanoseconds / TimeoutDivisor)),
                },
                // The replica assumes that it is the first leader.
                3 => settings with { FirstLeader = settings.Index },
                _ => settings,
            },
        });
    }

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        var changesMessages = variant >= FirstMessageVariant;
        if (changesMessages && variant % 2 == 0 && message.Body is ViewChange change)
        {
            var forgetful = ViewChange.Sign(outbox.Signer, change.Height, change.View, prepared: null);
            outbox.Pass(receiver, message with { Value = default, Signature = forgetful.Signature, Body = forgetful });
        }
        else if (changesMessages && message.Body is IProposalBody body && message.View > 0)
        {
            var ownProposal = outbox.Parts.Application.Propose(message.Height);
            outbox.Pass(receiver, outbox.Signer.Restate(message, body.Replace(ownProposal)));
        }
        else
        {
            outbox.Pass(receiver, message);
        }
    }
}
