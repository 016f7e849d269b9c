using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The adapter that carries a local chain's consensus messages over the cell's radio links.</summary>
/// <param name="radio">The links of the cell.</param>
/// <param name="members">The device number (or <see cref="LocalRadio.Mec"/>) of each replica, by replica index.</param>
internal sealed class LocalTransport(LocalRadio radio, ImmutableArray<int> members) : ICommitteeTransport
{
    public void Transmit(in Transmission transmission)
    {
        var receivers = new int[transmission.Receivers.Length];
        var arrivals = new Arrival[receivers.Length];
        for (var i = 0; i < receivers.Length; i++)
        {
            receivers[i] = members[transmission.Receivers[i]];
            arrivals[i] = transmission.ArrivalAt(i);
        }

        // The radio reports each delivery by device number. Sort both arrays by device number, so that a binary search
        // finds the receiver's arrival.
        Array.Sort(receivers, arrivals);
        radio.Send(
            members[transmission.From],
            receivers,
            transmission.SizeBits,
            onDelivered: member => arrivals[Array.BinarySearch(receivers, member)].Deliver());
    }
}
