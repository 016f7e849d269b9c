namespace TwoLayerChainSim.Model.World;

/// <summary>A transfer that is in the air (or waits in outage) on a radio channel.</summary>
internal struct Transmission
{
    private const double LongestTransferSeconds = 1e8;

    private readonly ChannelOptions _options;
    private double _remainingBits;
    private double _bitsPerSecond;
    private double _shareHz;
    private long _gainBlock;
    private SimTime _updatedAt;
    private bool _endsAtEvent;
    private double _secondsAlone;

    /// <summary>The transfer of <paramref name="queue"/> that begins now.</summary>
    /// <param name="slowness">How many times as long it takes as its size says.</param>
    public Transmission(int queue, in Transfer transfer, ChannelOptions options, SimTime now, double slowness)
    {
        (Queue, Transfer, _options, _remainingBits) = (queue, transfer, options, transfer.SizeBits * slowness);
        Draw(now);
    }

    /// <summary>The event at which it could begin, and once it has ended its end; null when causes are not remembered.</summary>
    public CausalStep? Follows { get; set; }

    public int Queue { get; }

    public Transfer Transfer { get; }

    /// <summary>When it ends, when its gain changes, or when its outage ends; whichever comes first.</summary>
    public SimTime EventAt { get; private set; }

    /// <summary>When it came into the air.</summary>
    public SimTime StartedAt { get; private set; }

    /// <summary>True while it waits for a better gain.</summary>
    public bool InOutage { get; private set; }

    /// <summary>The first instant after the present gain.</summary>
    private readonly SimTime GainEnds =>
        _options.Fading == FadingMode.Block ? _options.BlockStart(_gainBlock + 1) : SimTime.MaxValue;

    /// <summary>True from its end on.</summary>
    public readonly bool HasEnded(SimTime now) => _endsAtEvent && EventAt <= now;

    /// <summary>It takes the gain of this coherence block, or waits one coherence time in outage.</summary>
    public void Draw(SimTime now)
    {
        _updatedAt = StartedAt = now;
        _gainBlock = _options.BlockAt(now);
        InOutage = _options.Fading == FadingMode.PerTransfer
            && Transfer.Path.WorstGain(_gainBlock) < _options.OutageGain;
        EventAt = InOutage ? now + _options.CoherenceTime : now;
    }

    /// <summary>It continues with this share of the bandwidth, and with the gain of this instant.</summary>
    public void Reschedule(double shareHz, SimTime now)
    {
        _secondsAlone += Follows is null ? 0 : SecondsAlone(now);
        _remainingBits = Math.Max(0, _remainingBits - SentBits(now, _shareHz));
        (_shareHz, _updatedAt) = (shareHz, now);
        if (_options.Fading == FadingMode.Block)
        {
            _gainBlock = _options.BlockAt(now);
        }

        _bitsPerSecond = _options.BitsPerSecond(Transfer.Path, shareHz, _gainBlock);
        var seconds = _remainingBits / _bitsPerSecond;
        EventAt = seconds < LongestTransferSeconds ? now + SimDuration.FromSeconds(seconds) : SimTime.MaxValue;
        _endsAtEvent = EventAt <= GainEnds;
        if (!_endsAtEvent)
        {
            EventAt = NextRateChange(_remainingBits - (_bitsPerSecond * (GainEnds - now).TotalSeconds));
        }
    }

    /// <summary>
    /// The end of the present gain, or of all coherence blocks in which it certainly does not send so much.
    /// </summary>
    private readonly SimTime NextRateChange(double bits)
    {
        var coherence = _options.CoherenceTime;
        var blocks = FadingSum.BlocksBelow(
            Transfer.Path.MeanWorstSnr(_shareHz), bits / (_shareHz * coherence.TotalSeconds));
        return blocks * coherence.TotalSeconds < LongestTransferSeconds
            ? GainEnds + (coherence * (long)blocks)
            : SimTime.MaxValue;
    }

    /// <summary>The part of its time that is due to others on the band.</summary>
    public readonly SimDuration DueToOthers(SimTime now) =>
        SimDuration.Max(SimDuration.Zero, now - StartedAt - SimDuration.FromSeconds(_secondsAlone + SecondsAlone(now)));

    /// <summary>How long what it sent at its present share takes in the same coherence blocks with the whole band.</summary>
    private readonly double SecondsAlone(SimTime now) => now == _updatedAt || _bitsPerSecond == 0
        ? 0
        : (now - _updatedAt).TotalSeconds * SentBits(now, _shareHz) / SentBits(now, _options.BandwidthHz);

    private readonly double SentBits(SimTime now, double shareHz)
    {
        var path = Transfer.Path;
        var bitsPerSecond = shareHz == _shareHz ? _bitsPerSecond : _options.BitsPerSecond(path, shareHz, _gainBlock);
        if (now <= GainEnds)
        {
            return bitsPerSecond * (now - _updatedAt).TotalSeconds;
        }

        var block = _options.BlockAt(now);
        return (bitsPerSecond * (GainEnds - _updatedAt).TotalSeconds)
            + _options.Bits(path, shareHz, _gainBlock + 1, block - _gainBlock - 1)
            + (_options.BitsPerSecond(path, shareHz, block) * (now - _options.BlockStart(block)).TotalSeconds);
    }
}
