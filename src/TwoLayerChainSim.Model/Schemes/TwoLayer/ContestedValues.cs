using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The outcome of a stress trial, one consensus decision with Byzantine members; from best to worst.</summary>
internal enum TrialEnd
{
    /// <summary>The correct members decided on a valid value.</summary>
    Decided,

    /// <summary>The committee reached no decision within the maximum number of views.</summary>
    NoProgress,

    /// <summary>The committee decided on the Byzantine members' poisoned value.</summary>
    Captured,

    /// <summary>Two correct members decided different values.</summary>
    Diverged,
}

/// <summary>
/// The three values that compete in a stress trial: the correct proposal, an equally valid alternative with which a
/// Byzantine leader can equivocate, and an invalid, poisoned one.
/// </summary>
/// <param name="sizeBits">Size of each value in bits.</param>
internal sealed class ContestedValues(long sizeBits)
{
    // The values have no content; any three different digests will do.
    private readonly Proposal _correct = new(Digest.Of([1]), sizeBits);
    private readonly Proposal _alternative = new(Digest.Of([2]), sizeBits);
    private readonly Proposal _poisoned = new(Digest.Of([3]), sizeBits);

    /// <summary>
    /// The application of a correct member: it proposes the correct value and accepts both valid ones.
    /// </summary>
    public IReplicaApplication Correct => new FixedApplication(_correct, [_correct.Value, _alternative.Value]);

    /// <summary>The context in which faults are applied to the trial's committee.</summary>
    /// <remarks>
    /// A trial has no chain name, episode or times, so those are left empty. Its layer is <c>All</c>, so that a fault
    /// of either blockchain layer applies.
    /// </remarks>
    public CommitteeScene Scene => new(
        Ledger: "", ChainLayers.All, Episode: 0, EpisodeStart: default, Now: default, LatestEnd: default)
    {
        Variant = _ => _alternative,
        Poisoned = _ => new FixedApplication(_poisoned, [_poisoned.Value]),
    };

    /// <summary>Maps the outcome of the consensus to the outcome of the trial.</summary>
    public TrialEnd Classify(ConsensusOutcome outcome)
    {
        if (outcome.Status == ConsensusStatus.Diverged)
        {
            return TrialEnd.Diverged;
        }

        if (!outcome.Decisions.IsEmpty && outcome.Decisions[0].Proposal.Value == _poisoned.Value)
        {
            return TrialEnd.Captured;
        }

        return outcome.Status == ConsensusStatus.Decided ? TrialEnd.Decided : TrialEnd.NoProgress;
    }

    private sealed class FixedApplication(Proposal own, ImmutableArray<Digest> valid) : IReplicaApplication
    {
        public Proposal Propose(int height) => own;

        public bool IsValid(int height, Proposal proposal) => valid.Contains(proposal.Value);
    }
}
