namespace TwoLayerChainSim.Model.World;

/// <summary>
/// An assignment of device-to-device channels to the members of a group, with the resulting interference. Immutable.
/// </summary>
/// <remarks>
/// A group is the devices of one cell's local chain. A member's <em>hearers</em> are the members in its radio range;
/// without any, it does not transmit. Two members conflict if they hear each other or have a common hearer. Members on
/// one channel that are connected by a chain of conflicts form a <em>turn set</em>, and send one at a time. Other turn
/// sets on that channel are assumed to interfere all the time, which is conservative. Their signals count at the mean
/// channel gain, without random fading.
/// </remarks>
public sealed class D2dSchedule
{
    /// <summary>Computes the turn sets and broadcast paths of a channel assignment.</summary>
    /// <param name="channels">The channel of each member, from 0.</param>
    /// <param name="bandwidthHz">Bandwidth of a channel in Hz.</param>
    public D2dSchedule(D2dGroup group, ImmutableArray<int> channels, double bandwidthHz)
    {
        Group = group;
        Channels = channels;
        var load = new D2dChannelLoad(group, bandwidthHz);
        var turns = new int[channels.Length];
        var paths = new RadioPath?[channels.Length];
        var transmittersByChannel = Enumerable.Range(0, channels.Length)
            .Where(member => !group.Hearers[member].IsEmpty)
            .GroupBy(member => channels[member])
            .Select(members => members.ToArray());
        foreach (var transmitters in transmittersByChannel)
        {
            // Label each transmitter with its turn set. A label is the index, in this array of transmitters, of the
            // set's first member.
            var labels = new int[transmitters.Length];
            D2dChannelLoad.AssignTurnSets(group, transmitters, labels);
            SlowestSecondsPerBit = Math.Max(SlowestSecondsPerBit, load.SlowestSecondsPerBit(transmitters));
            for (var i = 0; i < transmitters.Length; i++)
            {
                var member = transmitters[i];
                turns[member] = transmitters[labels[i]];
                var links = group.Hearers[member].Select(hearer => group.Link(member, hearer) with
                {
                    // The power (W) that the hearer receives from the other turn sets, divided by the noise density
                    // (W/Hz). The quotient has the unit Hz.
                    InterferenceToNoiseHz =
                        D2dChannelLoad.InterferenceHz(group, hearer, transmitters, labels, labels[i]),
                });
                paths[member] = new RadioPath([.. links]);
            }
        }

        Turns = [.. turns];
        BroadcastPaths = [.. paths];
    }

    /// <summary>The group.</summary>
    public D2dGroup Group { get; }

    /// <summary>The channel of each member, from 0.</summary>
    public ImmutableArray<int> Channels { get; }

    /// <summary>
    /// For each transmitting member, the identifier of its turn set: the lowest member number in that set.
    /// </summary>
    public ImmutableArray<int> Turns { get; }

    /// <summary>
    /// For each member, its radio links to its hearers, in ascending order of the hearers; null if it has none.
    /// </summary>
    public ImmutableArray<RadioPath?> BroadcastPaths { get; }

    /// <summary>
    /// Seconds that the slowest turn set needs for one bit from each of its members, at mean gains; 0 if no member
    /// transmits. The scheduler minimises this value.
    /// </summary>
    public double SlowestSecondsPerBit { get; }
}
