using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Transfers;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// A transport that carries a committee's consensus messages over the backbone, one copy per receiver.
/// </summary>
/// <param name="nodes">The backbone node of each replica, by replica index.</param>
internal class BackboneTransport(BackboneNetwork backbone, ImmutableArray<int> nodes) : ICommitteeTransport
{
    private readonly HashSet<CopyInTransit> _inTransit = [];

    /// <summary>
    /// True if a broadcast is sent in cyclic order of replica index, starting after the sender. Leaders rotate in that
    /// order, so the next leader gets the block early. If false (the default), the copies are sent in the order in
    /// which the receivers are listed.
    /// </summary>
    public bool IsNextFirst { get; init; }

    /// <inheritdoc/>
    public virtual void Transmit(in Consensus.Committees.Transmission transmission)
    {
        var count = transmission.Receivers.Length;
        var first = FirstPlace(transmission);
        for (var sent = 0; sent < count; sent++)
        {
            var i = (first + sent) % count;
            var (receiver, arrival) = (transmission.Receivers[i], transmission.ArrivalAt(i));
            var sink = transmission.SizeBits > BackboneMessage.PacketBits
                ? Track(transmission, receiver, arrival.Sink)
                : arrival.Sink;
            Send(transmission.From, receiver, transmission.SizeBits, sink, arrival.Token);
        }
    }

    /// <summary>Returns an upper bound on the time for the messages in transit among some replicas.</summary>
    internal SimDuration EstimateBacklog(Predicate<int> isConcerned) => SimDuration.FromSeconds(_inTransit
        .Where(copy => isConcerned(copy.From) && isConcerned(copy.To))
        .Sum(copy => copy.SizeBits / backbone.BroadcastRate(nodes[copy.From], [nodes[copy.To]])));

    internal CopyInTransit[] ListCopiesInTransit() => [.. _inTransit];

    /// <summary>Returns the index, in the transmission's list of receivers, of the one that is served first.</summary>
    protected int FirstPlace(in Consensus.Committees.Transmission transmission)
    {
        if (!IsNextFirst)
        {
            return 0;
        }

        // Receivers are in ascending order. Find the first one after the sender, or wrap around to the start.
        var first = 0;
        while (first < transmission.Receivers.Length && transmission.Receivers[first] < transmission.From)
        {
            first++;
        }

        return first < transmission.Receivers.Length ? first : 0;
    }

    /// <summary>
    /// Sends data between two members, given by replica index. On arrival, the simulator calls <paramref name="done"/>
    /// with <paramref name="token"/>.
    /// </summary>
    protected void Send(int from, int to, long sizeBits, IEventHandler done, long token) =>
        backbone.Send(nodes[from], nodes[to], sizeBits, done, token);

    private CopyInTransit Track(in Consensus.Committees.Transmission transmission, int to, IEventHandler sink)
    {
        var copy = new CopyInTransit(transmission.From, to, transmission.SizeBits, sink, _inTransit)
        {
            IsDecision = transmission.Kind == MessageKind.Decision,
        };
        _inTransit.Add(copy);
        return copy;
    }
}
