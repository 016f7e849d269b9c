using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The transport of a committee that spreads transactions before it votes on them: blocks name batches, which every member sends
/// to all others when they are full. A block that names what has not arrived waits for it.
/// </summary>
/// <param name="nodes">Nodes of the backbone by replica index.</param>
/// <param name="isOver">When this is true, no further batch is made.</param>
public sealed class TransactionLoad(
    Simulator simulator, BackboneNetwork backbone, ImmutableArray<int> nodes, TransactionOptions options, Func<bool> isOver)
    : BackboneTransport(backbone, nodes), IEventHandler
{
    private readonly (SimDuration Interval, long Bits) _batch = options.BatchesOf(nodes.Length);
    private readonly HashSet<long>[] _onTheWay = [.. nodes.Select(_ => new HashSet<long>())];
    private readonly List<NamingBlock>[] _waiting = [.. nodes.Select(_ => new List<NamingBlock>())];
    private long _batches;

    /// <summary>Has a member check some transactions and says when it is done; null where that takes no time.</summary>
    internal Func<int, double, SimTime>? Check { get; init; }

    private double TransactionsPerBatch => (double)_batch.Bits / options.SizeBits;

    private int Members => _onTheWay.Length;

    /// <summary>Begins to make batches, the members one after the other.</summary>
    public void Start()
    {
        for (var i = 0; i < Members; i++)
        {
            var member = i;
            simulator.After(_batch.Interval.Scale((double)member / Members), () => SpreadBatches(member));
        }
    }

    /// <inheritdoc/>
    public override void Transmit(in Consensus.Committees.Transmission transmission)
    {
        if (transmission.Kind is not (MessageKind.PrePrepare or MessageKind.NewView or MessageKind.AppendEntries))
        {
            base.Transmit(transmission);
            return;
        }

        var count = transmission.Receivers.Length;
        for (var (k, i) = (0, FirstPlace(transmission)); k < count; k++, i = (i + 1) % count)
        {
            var (from, to) = (transmission.From, transmission.Receivers[i]);
            long[] named = [.. _onTheWay[to].Except(_onTheWay[from])];
            Send(from, to, transmission.SizeBits, new NamingBlock(this, to, named, transmission.ArrivalAt(i)), 0);
        }
    }

    /// <summary>A batch has arrived.</summary>
    void IEventHandler.Handle(long token)
    {
        var (batch, member) = Math.DivRem(token, Members);
        if (Check is null)
        {
            Hold(batch, member);
        }
        else
        {
            simulator.After(Check((int)member, TransactionsPerBatch) - simulator.Now, () => Hold(batch, member));
        }
    }

    private void Hold(long batch, long member)
    {
        _onTheWay[member].Remove(batch);
        foreach (var block in _waiting[member].Where(block => block.HasAll).ToArray())
        {
            _waiting[member].Remove(block);
            block.Handle(0);
        }
    }

    private void SpreadBatches(int member)
    {
        if (isOver())
        {
            return;
        }

        var batch = _batches++;
        Check?.Invoke(member, TransactionsPerBatch);
        foreach (var other in Enumerable.Range(0, Members).Where(other => other != member))
        {
            _onTheWay[other].Add(batch);
            Send(member, other, _batch.Bits, this, (batch * Members) + other);
        }

        simulator.After(_batch.Interval, () => SpreadBatches(member));
    }

    /// <summary>A block on its way to a member, with the batches that it names and that were not there then.</summary>
    private sealed class NamingBlock(TransactionLoad load, int member, long[] named, Arrival arrival) : IEventHandler
    {
        public bool HasAll => !load._onTheWay[member].Overlaps(named);

        public void Handle(long token)
        {
            if (HasAll)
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
