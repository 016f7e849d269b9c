using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;
using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The record of one ledger's safety violations and stalls, kept up to date during the run. A stall is a period in
/// which blocks are due but not decided.
/// </summary>
public sealed class LedgerAudit
{
    /// <summary>The faults of the latest decision, each with the number of its victims.</summary>
    private (FaultSpec Fault, int Victims)[] _faults = [];

    /// <summary>The appended blocks less the failed decisions since those faults last changed.</summary>
    private int _netBlocks;

    /// <summary>The height and reason of the first safety violation; null while there is none.</summary>
    public (long? Height, string Reason)? Violation { get; private set; }

    /// <summary>Time of the last appended block; 0 s before the first one.</summary>
    public SimTime LastProgress { get; private set; }

    /// <summary>True if the most recent decision failed.</summary>
    public bool IsStalled { get; private set; }

    /// <summary>
    /// True if malicious devices were among the voters of the most recent failed decision. The ledger's verdict then
    /// calls the stall "outvoted". The audit does not check whether their votes caused the failure.
    /// </summary>
    public bool IsOutvoted { get; private set; }

    /// <summary>
    /// True if the miners, the last time that they gave up on a block, did so because of repeated forks.
    /// </summary>
    internal bool KeptForking { get; set; }

    /// <summary>True if the ledger is stalled, unless a random loss of messages explains that.</summary>
    /// <remarks>A chain that decides half of its blocks under the same faults has only lost one by chance.</remarks>
    internal bool HasStopped => IsStalled && !(_netBlocks >= 0 && _faults.Any(one => IsRandomLoss(one.Fault)));

    /// <summary>The decision in which most voting sites were faulty; null if none ever was.</summary>
    internal SiteVote? WorstVote { get; private set; }

    /// <summary>The latest decision; null if no voting site was faulty in it.</summary>
    internal SiteVote? LastVote { get; private set; }

    /// <summary>Number of stalls. Consecutive failed decisions count as one.</summary>
    public int Stalls { get; private set; }

    /// <summary>
    /// Number of entries that were submitted for blocks that were never decided. An entry is an update, or a block of a
    /// lower layer.
    /// </summary>
    public int EntriesLost { get; private set; }

    /// <summary>Records that a block was appended.</summary>
    /// <param name="problem">The safety violation that the block's checks found, or null.</param>
    public void Committed(SimTime now, long height, string? problem)
    {
        LastProgress = now;
        IsStalled = false;
        _netBlocks++;
        if (problem is not null)
        {
            Violation ??= (height, problem);
        }
    }

    /// <summary>Records that a block was due but not decided.</summary>
    /// <param name="height">The height of the missing block.</param>
    /// <param name="entries">The number of entries submitted for it.</param>
    /// <param name="outcome">The outcome of the consensus; null if no committee ran, as when miners gave up.</param>
    /// <param name="isOutvoted">True if malicious devices had a vote.</param>
    public void Undecided(long height, int entries, ConsensusOutcome? outcome, bool isOutvoted)
    {
        Stalls += IsStalled ? 0 : 1;
        EntriesLost += entries;
        IsStalled = true;
        _netBlocks--;
        IsOutvoted = isOutvoted;
        if (outcome is { Status: ConsensusStatus.Diverged, Reason: var reason })
        {
            Violation ??= (height, reason);
        }
    }

    internal void NoteVote(SiteVote? vote, IEnumerable<FaultScene> applied)
    {
        (FaultSpec, int)[] faults = [.. applied.Select(scene => (scene.Fault, scene.Replicas.Length))];
        if (!faults.SequenceEqual(_faults) || vote?.Faulty != LastVote?.Faulty)
        {
            (_faults, _netBlocks) = (faults, 0);
        }

        LastVote = vote;
        if (WorstVote is null || vote?.Excess > WorstVote.Excess)
        {
            WorstVote = vote;
        }
    }

    private static bool IsRandomLoss(FaultSpec fault) => fault.Kind == MessageLoss.Entry && fault.Probability < 1;
}
