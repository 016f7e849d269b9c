namespace TwoLayerChainSim.Model.World.D2d;

/// <summary>
/// The scheduler that assigns channels to the members of a <see cref="D2dGroup"/> (Feng et al. 2022, "D2D resource
/// scheduling").
/// </summary>
/// <remarks>
/// <para>
/// A member transmits only if it has hearers. <see cref="D2dChannelLoad"/> defines turn sets.
/// </para>
/// <para>
/// The <em>time</em> of a turn set is the number of seconds in which each of its transmitters sends one bit. Different
/// turn sets send simultaneously, so a channel's time is that of its slowest turn set.
/// </para>
/// </remarks>
internal sealed class D2dScheduler(D2dOptions options)
{
    /// <summary>
    /// Assigns a channel to each member. Deterministic except for <see cref="D2dScheduling.Random"/>.
    /// </summary>
    /// <param name="stream">Used by random scheduling only.</param>
    public D2dSchedule Assign(D2dGroup group, RandomStream stream)
    {
        int[] channels = options.Scheduling switch
        {
            D2dScheduling.MinMax => AssignMinMax(group),
            D2dScheduling.RoundRobin => AssignRoundRobin(group),
            _ => [.. group.Members.Select(_ => stream.NextInt(options.Channels))],
        };
        return new D2dSchedule(group, [.. channels], options.ChannelBandwidthHz);
    }

    private int[] AssignRoundRobin(D2dGroup group) =>
        [.. Enumerable.Range(0, group.Members.Length).Select(i => i % options.Channels)];

    /// <summary>
    /// Minimises the time of the slowest channel by local search from two starts, greedy and round robin, and returns
    /// the better result. The greedy start takes the transmitters from slowest to fastest and puts each on the channel
    /// whose time is then lowest.
    /// </summary>
    private int[] AssignMinMax(D2dGroup group)
    {
        var load = new D2dChannelLoad(group, options.ChannelBandwidthHz);
        var transmitters =
            Enumerable.Range(0, group.Members.Length).Where(member => !group.Hearers[member].IsEmpty).ToArray();
        var greedy = new Assignment(load, options.Channels, group.Members.Length);
        foreach (var member in transmitters.OrderByDescending(member => load.SlowestSecondsPerBit([member])))
        {
            greedy.Add(member, greedy.FindBestChannel(member));
        }

        greedy.Improve();
        var roundRobin = new Assignment(load, options.Channels, group.Members.Length);
        for (var i = 0; i < transmitters.Length; i++)
        {
            roundRobin.Add(transmitters[i], transmitters[i] % options.Channels);
        }

        roundRobin.Improve();
        return (greedy.SlowestTime <= roundRobin.SlowestTime ? greedy : roundRobin).GetChannelOfEachMember();
    }

    /// <summary>
    /// A tentative assignment: the transmitters of each channel and the channel's time per bit (see
    /// <see cref="D2dChannelLoad.SlowestSecondsPerBit"/>).
    /// </summary>
    private sealed class Assignment(D2dChannelLoad load, int channels, int members)
    {
        private const int NoMember = -1;
        private const int MaximumSteps = 1000;
        private const double MinimumRelativeImprovement = 1e-12;
        private readonly List<int>[] _members = [.. Enumerable.Range(0, channels).Select(_ => new List<int>())];
        private readonly double[] _seconds = new double[channels];

        /// <summary>A buffer for the transmitters that a channel would have after a change.</summary>
        private readonly int[] _candidate = new int[members];

        public double SlowestTime => _seconds.Max();

        public void Add(int member, int channel) => Replace(channel, leaving: NoMember, joining: member);

        /// <summary>Returns the channel that is fastest after adding a member; ties go to the lowest channel.</summary>
        public int FindBestChannel(int member) =>
            Enumerable.Range(0, channels).MinBy(channel => SecondsAfter(channel, leaving: NoMember, joining: member));

        /// <summary>
        /// Repeatedly moves or swaps a transmitter of the slowest channel, as long as both affected channels end up
        /// faster than the slowest was.
        /// </summary>
        public void Improve()
        {
            // The search ends by itself, because each step replaces the largest channel time by two smaller ones. The
            // step limit only guards against rounding errors.
            for (var step = 0; step < MaximumSteps; step++)
            {
                var slowest = Array.IndexOf(_seconds, _seconds.Max());
                if (FindBestSwap(slowest) is not { } swap)
                {
                    return;
                }

                Replace(slowest, swap.Leaving, swap.Joining);
                Replace(swap.OtherChannel, leaving: swap.Joining, joining: swap.Leaving);
            }
        }

        /// <summary>Returns each member's channel. A member that does not transmit gets channel 0.</summary>
        public int[] GetChannelOfEachMember()
        {
            var result = new int[members];
            for (var channel = 0; channel < channels; channel++)
            {
                foreach (var member in _members[channel])
                {
                    result[member] = channel;
                }
            }

            return result;
        }

        /// <summary>
        /// Returns the best swap; null if no swap beats the slowest channel's current time. A swap changes two channels
        /// and is rated by the larger of their new times.
        /// </summary>
        private Swap? FindBestSwap(int slowest)
        {
            Swap? best = null;
            var bestSeconds = _seconds[slowest] * (1 - MinimumRelativeImprovement);
            foreach (var leaving in _members[slowest])
            {
                for (var channel = 0; channel < channels; channel++)
                {
                    if (channel == slowest)
                    {
                        continue;
                    }

                    Consider(channel, leaving, joining: NoMember);
                    foreach (var joining in _members[channel])
                    {
                        Consider(channel, leaving, joining);
                    }
                }
            }

            return best;

            void Consider(int otherChannel, int leaving, int joining)
            {
                var seconds = SecondsAfter(slowest, leaving, joining);
                if (seconds < bestSeconds)
                {
                    seconds = Math.Max(seconds, SecondsAfter(otherChannel, leaving: joining, joining: leaving));
                    if (seconds < bestSeconds)
                    {
                        bestSeconds = seconds;
                        best = new Swap(otherChannel, leaving, joining);
                    }
                }
            }
        }

        private void Replace(int channel, int leaving, int joining)
        {
            _seconds[channel] = SecondsAfter(channel, leaving, joining);
            _members[channel].Remove(leaving);
            if (joining != NoMember)
            {
                _members[channel].Add(joining);
            }
        }

        /// <summary>
        /// Returns a channel's time per bit if one transmitter leaves and another joins; either may be
        /// <see cref="NoMember"/>.
        /// </summary>
        private double SecondsAfter(int channel, int leaving, int joining)
        {
            var count = 0;
            foreach (var member in _members[channel])
            {
                if (member != leaving)
                {
                    _candidate[count++] = member;
                }
            }

            if (joining != NoMember)
            {
                _candidate[count++] = joining;
            }

            return load.SlowestSecondsPerBit(_candidate.AsSpan(0, count));
        }

        /// <summary>An exchange of transmitters between the slowest channel and another.</summary>
        /// <param name="Leaving">The member that leaves the slowest channel.</param>
        /// <param name="Joining">The member that joins it in return; <see cref="NoMember"/> for a plain move.</param>
        private readonly record struct Swap(int OtherChannel, int Leaving, int Joining);
    }
}
