using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The choice between device-to-device (D2D) and cellular links in one cell (Feng et al. 2022 allow both). Each message
/// takes the link on which it is expected to reach the voters of the local chain first.
/// </summary>
/// <remarks>
/// The estimate treats the uplink, the downlink and each D2D channel as a queue that works at its mean rate, and keeps
/// the time at which each will be free. If D2D has no band of its own, a busy D2D channel borrows bandwidth from the
/// uplink and so adds to the uplink's queue too. A device that cannot reach all voters over D2D always uses the base
/// station. The base station then delivers the message to all voters, including those in the device's D2D range. All
/// times are simulated seconds.
/// </remarks>
internal sealed class LinkChoice
{
    private readonly Simulator _simulator;
    private readonly Dictionary<int, D2dLink> _d2dLinkByDevice = [];
    private readonly CellAirtimes _airtimes;
    private readonly double _downlinkSecondsPerBit;
    private readonly double _d2dLatency;
    private readonly double _cellularLatency;

    /// <summary>The share of the uplink band that one busy D2D channel takes; 0 if D2D has its own band.</summary>
    private readonly double _borrowedShare;

    /// <summary>
    /// The time at which each turn set will be free. A turn set is a group of devices that take turns on a D2D channel.
    /// </summary>
    private readonly double[] _turnSetFreeAt;

    /// <summary>The devices that have chosen the uplink since it was last free, and so share its band.</summary>
    private readonly HashSet<int> _uploaders = [];

    private double _uplinkFreeAt;
    private double _downlinkFreeAt;

    /// <summary>Estimates the rates of both kinds of link from the devices' current positions.</summary>
    public LinkChoice(SimulatedWorld world, int cell, CellSelection selection, D2dSchedule schedule)
    {
        var radio = world.Options.Radio;
        var d2d = world.D2d.GetOptions(cell);
        var voters = selection.FullDevices;
        _simulator = world.Simulator;
        _d2dLatency = d2d.Propagation.MeanSeconds;
        _cellularLatency = 2 * (radio.Access?.MeanSeconds ?? 0); // One access delay up and one down.
        _borrowedShare = d2d.Spectrum == D2dSpectrumUse.Uplink ? d2d.ChannelBandwidthHz / radio.UplinkBandwidthHz : 0;
        _turnSetFreeAt = new double[schedule.Group.Members.Length];

        var channel = radio.Channel(radio.UplinkBandwidthHz, radio.Contention);
        _airtimes = new CellAirtimes(world, cell);
        _downlinkSecondsPerBit = _airtimes.EstimateDownload(voters);

        var group = schedule.Group;
        int[] voterIndices = [.. voters.Select(voter => group.Members.IndexOf(voter))];
        foreach (var device in selection.Selected)
        {
            var sender = group.Members.IndexOf(device);
            int[] outOfRange = [.. voterIndices.Except(group.Hearers[sender]).Where(voter => voter != sender)];

            // The schedule marks two devices as conflicting if they hear each other or have a common neighbour. For a
            // voter that is out of range, a conflict therefore means that a neighbour can relay.
            bool HasCommonNeighbour(int voter) => group.Conflict(sender, voter);
            var canRelay = d2d.Relays != D2dRelays.None && outOfRange.All(HasCommonNeighbour);
            if (schedule.BroadcastPaths[sender] is { } path && (outOfRange.Length == 0 || canRelay))
            {
                var hops = outOfRange.Length == 0 ? 1 : 2;
                var secondsPerBit = 1 / channel.ComputeMeanRate(path, d2d.ChannelBandwidthHz);
                _d2dLinkByDevice[device] = new D2dLink(schedule.Turns[sender], hops * secondsPerBit);
            }
        }
    }

    /// <summary>Chooses the link for a device's message to the voters, and adds the message to its queues.</summary>
    /// <param name="isForMec">True if the MEC node needs the message too, so that it is uploaded in any case.</param>
    /// <returns>True for D2D, false for the base station.</returns>
    public bool ChooseD2d(int device, long sizeBits, bool isForMec)
    {
        var now = (_simulator.Now - SimTime.Zero).TotalSeconds;
        var uplinkStart = Math.Max(now, _uplinkFreeAt);
        if (_uplinkFreeAt <= now)
        {
            _uploaders.Clear();
        }

        var senders = _uploaders.Count + (_uploaders.Contains(device) ? 0 : 1);
        var uploadTime = sizeBits * _airtimes.EstimateUplinkUse(device, senders);
        var uploadEnd = Math.Max(uplinkStart + uploadTime, now + (sizeBits * _airtimes.EstimateUpload(device)));
        var downloadTime = sizeBits * _downlinkSecondsPerBit;
        var cellularEnd = Math.Max(uploadEnd, _downlinkFreeAt) + downloadTime;
        if (_d2dLinkByDevice.TryGetValue(device, out var link))
        {
            var broadcastTime = sizeBits * link.SecondsPerBit;
            var broadcastEnd = Math.Max(now, _turnSetFreeAt[link.TurnSet]) + broadcastTime;
            var uplinkTimeWithD2d = (isForMec ? uploadTime : 0) + (_borrowedShare * broadcastTime);
            var d2dEnd = Math.Max(Math.Max(broadcastEnd, uplinkStart + uplinkTimeWithD2d), isForMec ? uploadEnd : 0);

            // Over the base station, the slower of upload and download limits the cell's throughput. If D2D occupied
            // the uplink for longer than that, it would lower the throughput. D2D is then not chosen, even if this one
            // message would arrive sooner.
            var keepsThroughput = uplinkTimeWithD2d <= Math.Max(uploadTime, downloadTime);
            if (keepsThroughput && d2dEnd + _d2dLatency < cellularEnd + _cellularLatency)
            {
                _turnSetFreeAt[link.TurnSet] = broadcastEnd;
                _uplinkFreeAt = uplinkStart + uplinkTimeWithD2d;
                return true;
            }
        }

        _uplinkFreeAt = uplinkStart + uploadTime;
        _downlinkFreeAt = cellularEnd;
        _uploaders.Add(device);
        return false;
    }

    /// <summary>A device's D2D path to all voters.</summary>
    private readonly record struct D2dLink(int TurnSet, double SecondsPerBit);
}
