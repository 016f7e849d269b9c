namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The transmission times and interference on one device-to-device (D2D) channel that several group members share.
/// </summary>
/// <remarks>
/// A group is the devices of one cell's local chain. Two transmitters conflict if they are in range of each other or
/// of a common member. Transmitters that conflict, directly or through others, form a <em>turn set</em> and send one
/// at a time. Different turn sets send simultaneously and interfere. A member's <em>hearers</em> are the members in
/// its range. Powers are divided by the noise density N₀, which gives them the unit Hz.
/// </remarks>
/// <param name="bandwidthHz">Bandwidth of a channel in Hz.</param>
internal sealed class D2dChannelLoad(D2dGroup group, double bandwidthHz)
{
    /// <summary>For each member, the time per bit without interference.</summary>
    private readonly double[] _aloneSecondsPerBit =
    [
        .. Enumerable.Range(0, group.Members.Length)
            .Select(member => SecondsPerBit(group, member, bandwidthHz, members: [], turns: [], ownTurn: 0)),
    ];

    /// <summary>Labels each transmitter of a channel with the index of the first transmitter in its turn set.</summary>
    /// <param name="members">The members that transmit on the channel.</param>
    /// <param name="turns">Receives one label per element of <paramref name="members"/>.</param>
    public static void AssignTurnSets(D2dGroup group, ReadOnlySpan<int> members, Span<int> turns)
    {
        for (var i = 0; i < members.Length; i++)
        {
            turns[i] = i;
            for (var j = 0; j < i; j++)
            {
                if (turns[j] != turns[i] && group.Conflict(members[i], members[j]))
                {
                    // Merge the two turn sets under the lower label.
                    var kept = Math.Min(turns[i], turns[j]);
                    var merged = Math.Max(turns[i], turns[j]);
                    turns[..(i + 1)].Replace(merged, kept);
                }
            }
        }
    }

    /// <summary>
    /// Returns interference power over noise density (I/N₀, in Hz) at a receiver. All transmitters of other turn sets
    /// count as always on, at their mean gains.
    /// </summary>
    /// <param name="members">The members that transmit on the channel.</param>
    /// <param name="turns">The label of each of these members' turn set.</param>
    /// <param name="ownTurn">The label of the turn set whose signal the receiver wants.</param>
    public static double InterferenceHz(
        D2dGroup group, int receiver, ReadOnlySpan<int> members, ReadOnlySpan<int> turns, int ownTurn)
    {
        var sum = 0.0;
        for (var i = 0; i < members.Length; i++)
        {
            // CarrierToNoiseHz is the mean power received over that link.
            sum += turns[i] == ownTurn ? 0 : group.Link(members[i], receiver).CarrierToNoiseHz;
        }

        return sum;
    }

    /// <summary>
    /// Returns the seconds that the slowest turn set needs for one bit from each of its transmitters, at mean gains.
    /// </summary>
    public double SlowestSecondsPerBit(ReadOnlySpan<int> members)
    {
        Span<int> turns = stackalloc int[members.Length];
        Span<double> seconds = stackalloc double[members.Length];
        AssignTurnSets(group, members, turns);
        var isSingleTurnSet = !turns.ContainsAnyExcept(0); // If so, nothing interferes.
        for (var i = 0; i < members.Length; i++)
        {
            seconds[turns[i]] += isSingleTurnSet
                ? _aloneSecondsPerBit[members[i]]
                : SecondsPerBit(group, members[i], bandwidthHz, members, turns, turns[i]);
        }

        var slowest = 0.0;
        foreach (var secondsOfTurnSet in seconds)
        {
            slowest = Math.Max(slowest, secondsOfTurnSet);
        }

        return slowest;
    }

    /// <summary>Returns the seconds per bit from a member to its worst hearer; 0 if it has none.</summary>
    private static double SecondsPerBit(
        D2dGroup group,
        int member,
        double bandwidthHz,
        ReadOnlySpan<int> members,
        ReadOnlySpan<int> turns,
        int ownTurn)
    {
        // Signal over noise plus interference (SINR). Divided by N₀, the noise power is the bandwidth.
        var worstSinr = double.PositiveInfinity;
        foreach (var hearer in group.Hearers[member])
        {
            var interference = InterferenceHz(group, hearer, members, turns, ownTurn);
            worstSinr = Math.Min(worstSinr, group.Link(member, hearer).CarrierToNoiseHz / (bandwidthHz + interference));
        }

        return 1 / ShannonRate.BitsPerSecond(bandwidthHz, worstSinr);
    }
}
