using TwoLayerChainSim.Model.World.D2d;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// An assignment of device-to-device channels to the members of a group, with the resulting interference. Immutable.
/// </summary>
/// <remarks>
/// A member without hearers does not transmit. Members on one channel that are connected by a chain of conflicts form a
/// <em>turn set</em>, and send one at a time. Other turn sets on that channel are assumed to interfere all the time,
/// which is conservative. Their signals count at the mean channel gain, without random fading.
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
            var labels = new int[transmitters.Length];
            D2dChannelLoad.AssignTurnSets(group, transmitters, labels);
            SlowestSecondsPerBit = Math.Max(SlowestSecondsPerBit, load.SlowestSecondsPerBit(transmitters));
            for (var i = 0; i < transmitters.Length; i++)
            {
                var member = transmitters[i];
                turns[member] = transmitters[labels[i]];
                var links = group.Hearers[member].Select(hearer => group.Link(member, hearer) with
                {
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
