using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>A value together with the certificate that a quorum has prepared it.</summary>
public sealed record PreparedValue(VoteCertificate Certificate, Proposal Proposal)
{
    /// <summary>
    /// Returns true if the certificate proves that the value was prepared at this height before
    /// <paramref name="view"/>.
    /// </summary>
    public bool IsProved(int height, int view, ReplicaSettings settings) =>
        Certificate.Phase == VotePhase.Prepare && Certificate.Height == height && Certificate.View < view
        && Certificate.Value == Proposal.Value && settings.Accepts(Certificate);
}

/// <summary>
/// A replica's signed statement that it abandons all views below <paramref name="View"/> at one height.
/// </summary>
/// <remarks>
/// In PBFT, a view change holds only the digest of the prepared value, and the value is fetched separately. Here the
/// object holds the value itself, but <see cref="SizeBits"/> excludes it. The value counts as transmitted only when a
/// <see cref="NewView"/> proposes it.
/// </remarks>
/// <param name="Prepared">The value that the sender prepared in the highest view; null if there is none.</param>
public sealed record ViewChange(int Sender, int Height, int View, PreparedValue? Prepared, ulong Signature)
    : IMessageBody
{
    /// <inheritdoc/>
    public long SizeBits => Prepared?.Certificate.SizeBits ?? 0;

    /// <summary>Creates the signer's view change.</summary>
    public static ViewChange Sign(VoteSigner signer, int height, int view, PreparedValue? prepared) =>
        new(signer.Replica, height, view, prepared, signer.Sign(Statement(height, view, prepared)));

    /// <summary>
    /// Returns true if the sender's signature and the certificate of the prepared value, if any, are valid.
    /// </summary>
    public bool IsValid(ReplicaSettings settings) =>
        settings.Signer.Verifies(Sender, Statement(Height, View, Prepared), Signature)
        && (Prepared is null || Prepared.IsProved(Height, View, settings));

    /// <summary>
    /// Returns the value prepared in the highest view among the view changes; null if none reports a value.
    /// </summary>
    public static PreparedValue? Highest(ImmutableArray<ViewChange> viewChanges) =>
        viewChanges.Select(change => change.Prepared).MaxBy(prepared => prepared?.Certificate.View ?? -1);

    /// <summary>
    /// Returns the hash that a view change signs. It covers the prepared value and the view of its certificate.
    /// </summary>
    private static ulong Statement(int height, int view, PreparedValue? prepared)
    {
        var statement = VoteSigner.Statement(VotePhase.ViewChange, height, view, prepared?.Proposal.Value ?? default);
        return prepared is null ? statement : StableHash.Combine(statement, (ulong)prepared.Certificate.View);
    }
}

/// <summary>The first proposal of a new view, with the view changes that justify its value.</summary>
/// <param name="ViewChanges">View changes of a quorum, ascending by sender.</param>
public sealed record NewView(int Height, int View, ImmutableArray<ViewChange> ViewChanges, Proposal Proposal)
    : IProposalBody
{
    /// <summary>The digest that replicas vote for, which is that of the proposed value.</summary>
    public Digest Vote => Proposal.Value;

    /// <inheritdoc/>
    public long SizeBits => Proposal.SizeBits
        + ViewChanges.Sum(change => change.SizeBits + Signature.WireBits);

    /// <inheritdoc/>
    public IProposalBody Replace(Proposal proposal) => this with { Proposal = proposal };

    /// <summary>
    /// Returns true if valid view changes for this view from a quorum of distinct replicas are attached.
    /// </summary>
    public bool HasQuorum(ReplicaSettings settings)
    {
        for (var i = 0; i < ViewChanges.Length; i++)
        {
            var change = ViewChanges[i];

            // Strictly ascending senders are distinct.
            var isOrdered = i == 0 || change.Sender > ViewChanges[i - 1].Sender;
            if (!isOrdered || change.Height != Height || change.View != View || !change.IsValid(settings))
            {
                return false;
            }
        }

        return ViewChanges.Length >= settings.Quorum
            && (settings.Weights is null || settings.Weights.IsQuorum(ViewChanges.Select(change => change.Sender)));
    }
}

/// <summary>The latest view change of each replica at one height.</summary>
internal sealed class ViewChangeLog(int replicas)
{
    private readonly ViewChange?[] _latest = new ViewChange?[replicas];

    /// <summary>
    /// The number of entries of <see cref="_latest"/> for each view that has any. Each received view change is followed
    /// by counts, so counting the replicas themselves would take time cubic in the size of the committee.
    /// </summary>
    private readonly Dictionary<int, int> _countByView = [];

    /// <summary>
    /// Records a view change. Returns false if its sender has already announced the same or a later view.
    /// </summary>
    public bool Add(ViewChange change)
    {
        if (_latest[change.Sender] is { } known)
        {
            if (known.View >= change.View)
            {
                return false;
            }

            if (--_countByView[known.View] == 0)
            {
                _countByView.Remove(known.View);
            }
        }

        _countByView[change.View] = Count(change.View) + 1;
        _latest[change.Sender] = change;
        return true;
    }

    public void Clear()
    {
        Array.Clear(_latest);
        _countByView.Clear();
    }

    /// <summary>Returns the latest view that a replica has announced; -1 if there is none.</summary>
    public int GetLatestView(int replica) => _latest[replica]?.View ?? -1;

    public ViewChange? GetLatest(int replica) => _latest[replica];

    /// <summary>Counts the replicas whose latest view change is for <paramref name="view"/>.</summary>
    public int Count(int view) => _countByView.TryGetValue(view, out var count) ? count : 0;

    /// <summary>Returns whether the latest view changes of a quorum are for <paramref name="view"/>.</summary>
    public bool HasQuorum(int view, ReplicaSettings settings) => Count(view) >= settings.Quorum
        && (settings.Weights is null || settings.Weights.IsQuorum(GetByView(view).Select(change => change.Sender)));

    /// <summary>Counts the replicas whose latest view change is for a view below <paramref name="view"/>.</summary>
    public int CountBelow(int view)
    {
        var count = 0;
        foreach (var (announced, senders) in _countByView)
        {
            count += announced < view ? senders : 0;
        }

        return count;
    }

    /// <summary>Returns the view changes for <paramref name="view"/>, ascending by sender.</summary>
    public ImmutableArray<ViewChange> GetByView(int view) =>
        [.. _latest.Where(change => change?.View == view).Select(change => change!)];

    /// <summary>
    /// Returns the lowest announced view above <paramref name="view"/> if more than the tolerated replicas
    /// have announced such views; otherwise null. At least one of these replicas is then correct, so faulty replicas
    /// alone cannot force a view change (Castro and Liskov, OSDI 1999, section 4.5.2).
    /// </summary>
    public int? FindViewToJoin(int view, ReplicaSettings settings)
    {
        var count = 0;
        var lowestView = int.MaxValue;
        foreach (var (announced, senders) in _countByView)
        {
            if (announced > view)
            {
                count += senders;
                lowestView = Math.Min(lowestView, announced);
            }
        }

        var mayAllBeFaulty = count <= settings.Faults || (settings.Weights is { } weights
            && weights.AreTolerated(Enumerable.Range(0, _latest.Length).Where(one => GetLatestView(one) > view)));
        return mayAllBeFaulty ? null : lowestView;
    }
}
