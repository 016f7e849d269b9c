using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// A backbone transport for a committee that also orders background transactions. Every member sends batches of
/// transactions to all others at a fixed interval, and blocks refer to batches instead of containing them.
/// </summary>
/// <remarks>A proposal is held back at a receiver until that receiver has every batch that the leader had.</remarks>
/// <param name="nodes">The backbone node of each replica, by replica index.</param>
/// <param name="isOver">Returns true once no further batches should be created.</param>
internal sealed class TransactionLoad(
    Simulator simulator, BackboneNetwork backbone, ImmutableArray<int> nodes, TransactionOptions options,
    Func<bool> isOver)
    : BackboneTransport(backbone, nodes), IEventHandler
{
    private readonly (SimDuration Interval, long Bits) _batch = options.GetBatching(nodes.Length);

    /// <summary>For each member, the batches sent to it that it has not yet received and checked.</summary>
    private readonly HashSet<long>[] _pendingBatches = [.. nodes.Select(_ => new HashSet<long>())];

    /// <summary>For each member, the proposals that have arrived and wait for batches.</summary>
    private readonly List<ProposalInTransit>[] _waiting = [.. nodes.Select(_ => new List<ProposalInTransit>())];
    private long _batchCount;

    /// <summary>
    /// A function that queues a member's check of a batch and returns the time at which the check ends. Its arguments
    /// are the replica index and the number of transactions. Null if checking takes no time.
    /// </summary>
    internal Func<int, double, SimTime>? Check { get; init; }

    /// <summary>Returns true while a member, given by its replica index, can exchange no batch with others.</summary>
    internal Func<int, bool> IsCutOff { get; init; } = _ => false;

    private double TransactionsPerBatch => (double)_batch.Bits / options.SizeBits;

    private int Members => _pendingBatches.Length;

    /// <summary>Starts the members' batch timers, staggered evenly over one interval.</summary>
    public void Start()
    {
        for (var i = 0; i < Members; i++)
        {
            var member = i;
            simulator.After(_batch.Interval.Scale((double)member / Members), () => SendBatch(member));
        }
    }

    /// <inheritdoc/>
    public override void Transmit(in Consensus.Committees.Transmission transmission)
    {
        var carriesProposal =
            transmission.Kind is MessageKind.PrePrepare or MessageKind.NewView or MessageKind.AppendEntries;
        if (!carriesProposal)
        {
            base.Transmit(transmission);
            return;
        }

        // Send the copies in the base class's order. Each must wait for the batches that the leader has and its
        // receiver lacks.
        var count = transmission.Receivers.Length;
        var first = FirstPlace(transmission);
        for (var sent = 0; sent < count; sent++)
        {
            var i = (first + sent) % count;
            var receiver = transmission.Receivers[i];
            long[] missing = [.. _pendingBatches[receiver].Except(_pendingBatches[transmission.From])];
            var proposal = new ProposalInTransit(this, receiver, missing, transmission.ArrivalAt(i));

            Send(transmission.From, receiver, transmission.SizeBits, proposal, token: 0);
        }
    }

    /// <summary>Handles the arrival of a batch. The token is batch number × members + receiver.</summary>
    void IEventHandler.Handle(long token)
    {
        var (batch, member) = Math.DivRem(token, Members);
        if (Check is null)
        {
            AcceptBatch(batch, member);
        }
        else
        {
            var checkedAt = Check((int)member, TransactionsPerBatch);
            simulator.After(checkedAt - simulator.Now, () => AcceptBatch(batch, member));
        }
    }

    /// <summary>Marks a batch as available at a member and delivers the proposals that waited only for it.</summary>
    private void AcceptBatch(long batch, long member)
    {
        _pendingBatches[member].Remove(batch);
        foreach (var proposal in _waiting[member].Where(proposal => proposal.HasAllBatches).ToArray())
        {
            _waiting[member].Remove(proposal);
            proposal.Handle(token: 0);
        }
    }

    /// <summary>Sends a member's next batch to all others and schedules the one after it.</summary>
    private void SendBatch(int member)
    {
        if (isOver())
        {
            return;
        }

        var batch = _batchCount++;

        // Checking its own batch occupies the sender too, but it does not wait for the result.
        Check?.Invoke(member, TransactionsPerBatch);
        var receivers = Enumerable.Range(0, Members).Where(other => other != member && !IsCutOff(other));
        foreach (var other in IsCutOff(member) ? [] : receivers)
        {
            _pendingBatches[other].Add(batch);
            var token = (batch * Members) + other;
            Send(member, other, _batch.Bits, this, token);
        }

        simulator.After(_batch.Interval, () => SendBatch(member));
    }

    /// <summary>
    /// A proposal on its way to a member, with the batches that the member still lacked when it was sent.
    /// </summary>
    private sealed class ProposalInTransit(TransactionLoad load, int member, long[] missing, Arrival arrival)
        : IEventHandler
    {
        public bool HasAllBatches => !load._pendingBatches[member].Overlaps(missing);

        /// <summary>Delivers the arrived proposal, or holds it back until the missing batches are there.</summary>
        public void Handle(long token)
        {
            if (HasAllBatches)
            {
                arrival.Deliver();
            }
            else
            {
                load._waiting[member].Add(this);
            }
        }
    }
}
