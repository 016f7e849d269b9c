using TwoLayerChainSim.Model.World.Radio;

namespace TwoLayerChainSim.Model.World.Traces;

/// <summary>The progress of one transfer at measured rates.</summary>
/// <remarks>
/// Each link of a multicast has the message once its own rate has carried the size. The lowest rate at each instant
/// would be slower than any of the links.
/// </remarks>
internal sealed class MeasuredProgress
{
    private readonly MeasuredLinks _links;
    private readonly RadioPath _path;
    private readonly SimTime _requestedAt;
    private readonly SimTime _startedAt;
    private readonly long _sizeBits;

    /// <summary>The links in the order of their ends. Those before <see cref="_arrived"/> have ended.</summary>
    private readonly Lane[] _lanes;
    private int _arrived;
    private bool _isAborted;
    private double _share;
    private SimTime _updatedAt;

    /// <param name="causes">The source of what-if factors on the links' durations; null for none.</param>
    public MeasuredProgress(MeasuredLinks links, in Transfer transfer, SimTime now, CauseRecorder? causes)
    {
        _links = links;
        _path = transfer.Path;
        _sizeBits = transfer.SizeBits;
        _requestedAt = transfer.PathAt;
        _startedAt = _updatedAt = now;

        // A transfer that was aborted in its queue has no size.
        _isAborted = _sizeBits == 0;
        _lanes = new Lane[_path.Links.Length];
        for (var i = 0; i < _lanes.Length; i++)
        {
            var link = _path.Links[i];
            var slowness = causes?.Slowness(link.Name) ?? 1;
            _lanes[i] = new Lane(i, link.Device, slowness, _sizeBits * slowness, EndsAt: SimTime.MaxValue);
        }
    }

    /// <summary>The time at which the next link has the message.</summary>
    public SimTime NextEnd => _lanes[_arrived].EndsAt;

    public bool IsComplete => _arrived == _lanes.Length;

    /// <summary>The trace of the link that ends next.</summary>
    public DeviceTrace NextTrace => _links.GetTrace(_lanes[_arrived].Device);

    /// <summary>Accounts for the bits sent so far, and continues with a share of the bandwidth.</summary>
    public void SetShare(double shareHz, SimTime now)
    {
        var share = _links.ToShare(shareHz);
        if (share == _share)
        {
            return;
        }

        var pending = _lanes.AsSpan(_arrived);
        foreach (ref var lane in pending)
        {
            lane.RemainingBits = CountRemainingBits(lane, now);
            lane.EndsAt = _links.FindEnd(lane.Device, now, lane.RemainingBits / share);
        }

        pending.Sort();
        _share = share;
        _updatedAt = now;
    }

    /// <summary>Takes the next link that has the message by now; returns null if there is none.</summary>
    public RadioLink? TakeArrived(SimTime now)
    {
        if (IsComplete || NextEnd > now)
        {
            return null;
        }

        var lane = _lanes[_arrived++];
        if (!_isAborted)
        {
            _links.Record(new TimedTransfer(lane.Device, _requestedAt, now));
        }

        return _path.Links[lane.Index];
    }

    /// <summary>Returns the time that the link that has just arrived lost by sharing the bandwidth.</summary>
    public SimDuration GetContentionDelay(SimTime now)
    {
        var lane = _lanes[_arrived - 1];
        return now - SimTime.Min(now, _links.FindEnd(lane.Device, _startedAt, _sizeBits * lane.Slowness));
    }

    /// <summary>Ends the transfer now for all links that lack the message.</summary>
    /// <returns>The bits that the slowest link lacks.</returns>
    public double Abort(SimTime now)
    {
        var unsentBits = 0.0;
        foreach (ref var lane in _lanes.AsSpan(_arrived))
        {
            var bits = lane.Slowness == 0 ? _sizeBits : CountRemainingBits(lane, now) / lane.Slowness;
            unsentBits = Math.Max(unsentBits, bits);
            (lane.RemainingBits, lane.EndsAt) = (0, now);
        }

        _isAborted = true;
        return unsentBits;
    }

    private double CountRemainingBits(in Lane lane, SimTime now) => now == _updatedAt
        ? lane.RemainingBits
        : Math.Max(0, lane.RemainingBits - (_share * _links.CountBits(lane.Device, _updatedAt, now)));

    /// <summary>The progress of one link.</summary>
    /// <param name="Index">The link's place in the path.</param>
    private record struct Lane(int Index, int Device, double Slowness, double RemainingBits, SimTime EndsAt)
        : IComparable<Lane>
    {
        public readonly int CompareTo(Lane other) =>
            EndsAt == other.EndsAt ? Index.CompareTo(other.Index) : EndsAt.CompareTo(other.EndsAt);
    }
}
