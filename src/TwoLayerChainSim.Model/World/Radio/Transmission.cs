using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>
/// The progress of a transfer that is being transmitted on a radio channel, or waits in outage (gain too low to start).
/// </summary>
/// <remarks>
/// The <em>share</em> is the sender's current part of the channel bandwidth. The rate changes with the share, and with
/// the fading gain. With <c>FadingMode.Block</c> the gain of a transfer changes with each coherence block. With
/// <c>FadingMode.PerTransfer</c> a transfer keeps the gain of the block in which it starts.
/// </remarks>
internal struct Transmission
{
    /// <summary>A transfer that needs longer than this, about three years, is treated as never ending.</summary>
    private const double LongestTransferSeconds = 1e8;

    private readonly ChannelOptions _options;
    private readonly double _slowness;
    private double _remainingBits;
    private double _bitsPerSecond;
    private double _shareHz;

    /// <summary>The path's <see cref="FadingSum.BoundPerBlock"/> at the current share; null until needed.</summary>
    private double? _boundPerBlock;

    /// <summary>The coherence block whose gain gave the current rate.</summary>
    private long _gainBlock;
    private SimTime _updatedAt;

    /// <summary>True if <see cref="EventAt"/> is the end of the transfer.</summary>
    private bool _endsAtEvent;

    /// <summary>
    /// The time that the bits sent so far would have taken with the whole band. It is kept only if
    /// <see cref="CausedBy"/> is set.
    /// </summary>
    private double _secondsAlone;

    /// <summary>Starts a transfer that was taken from one of the channel's queues.</summary>
    /// <param name="queue">The number of that queue. Each sender has its own, unless all share queue 0.</param>
    /// <param name="causes">The source of a factor on the size, if the run tests a faster or slower link.</param>
    public Transmission(int queue, in Transfer transfer, ChannelOptions options, SimTime now, CauseRecorder? causes)
    {
        Queue = queue;
        Transfer = transfer;
        _options = options;
        _slowness = causes?.Slowness(transfer.Path.Name) ?? 1;
        _remainingBits = transfer.SizeBits * _slowness;
        Measured = options.Measured is { } links ? new MeasuredProgress(links, transfer, now, causes) : null;
        TryStart(now);
    }

    /// <summary>
    /// The event that allowed the transfer to start or, once the transfer has ended, the event of its end. Null unless
    /// causes are recorded.
    /// </summary>
    public CausalStep? CausedBy { get; set; }

    public int Queue { get; }

    /// <summary>The progress at measured rates; null if the radio model gives the rate.</summary>
    public MeasuredProgress? Measured { get; }

    public Transfer Transfer { get; private set; }

    /// <summary>
    /// The time at which this transmission next needs attention: its end, a change of gain, or a retry after an outage.
    /// </summary>
    public SimTime EventAt { get; private set; }

    /// <summary>The time at which transmission started, after any outage.</summary>
    public SimTime StartedAt { get; private set; }

    /// <summary>True while it waits for a better gain.</summary>
    public bool InOutage { get; private set; }

    /// <summary>The time at which the current gain expires.</summary>
    private readonly SimTime GainEndsAt =>
        _options.Fading == FadingMode.Block ? _options.BlockStart(_gainBlock + 1) : SimTime.MaxValue;

    /// <summary>Returns true if the transfer is complete.</summary>
    public readonly bool HasEnded(SimTime now) => Measured?.IsComplete ?? (_endsAtEvent && EventAt <= now);

    /// <summary>
    /// Starts transmitting with the current block's gain or, if that is too low, waits one coherence time.
    /// </summary>
    public void TryStart(SimTime now)
    {
        _updatedAt = StartedAt = now;
        _gainBlock = _options.BlockAt(now);
        // With one gain per transfer, a gain near 0 would make the transfer last almost forever. A transfer to several
        // receivers runs at the rate of the worst link, so that link's gain counts.
        InOutage = _options.Fading == FadingMode.PerTransfer
            && Transfer.Path.WorstGain(_gainBlock) < _options.OutageGain;
        EventAt = InOutage ? now + _options.CoherenceTime : now;
    }

    /// <summary>Ends the transmission now, without delivering it.</summary>
    /// <returns>The bits of the transfer that were not sent, without the factor for a faster or slower link.</returns>
    public long Abort(SimTime now)
    {
        var unsentBits = Measured?.Abort(now) ?? CountUnsentBits(now);
        var wholeUnsentBits = Math.Clamp((long)unsentBits, 0, Transfer.SizeBits);
        Transfer = Transfer.AsAborted();
        StartedAt = InOutage ? now : StartedAt;
        EventAt = now;
        _endsAtEvent = true;
        return wholeUnsentBits;
    }

    /// <summary>Ends the transmission now, so that a callback can send the unsent bits in another way.</summary>
    public void HandOver(SimTime now, Action<long> sendRest)
    {
        var unsentBits = Abort(now);
        Transfer = Transfer with { Done = new Action(() => sendRest(unsentBits)) };
    }

    /// <summary>Accounts for the bits sent so far, and takes a new path. The caller must then reschedule.</summary>
    public void ChangePath(RadioPath path, SimTime now)
    {
        if (!InOutage && now > _updatedAt)
        {
            ChangeGain(now);
        }

        Transfer = Transfer with { Path = path, PathAt = now };
        _boundPerBlock = null;
        _endsAtEvent = false;
        EventAt = InOutage ? EventAt : now;
    }

    /// <summary>Accounts for the bits sent so far, then continues with the same share and the current gain.</summary>
    public void ChangeGain(SimTime now) => Reschedule(_shareHz, now);

    /// <summary>Accounts for the bits sent so far, then continues with a new share and the current gain.</summary>
    public void Reschedule(double shareHz, SimTime now)
    {
        if (Measured is not null)
        {
            Measured.SetShare(shareHz, now);
            EventAt = Measured.NextEnd;
            return;
        }

        if (CausedBy is not null)
        {
            _secondsAlone += SecondsAlone(now);
        }

        _remainingBits = Math.Max(0, _remainingBits - SentBits(now, _shareHz));
        _boundPerBlock = shareHz == _shareHz ? _boundPerBlock : null;
        _shareHz = shareHz;
        _updatedAt = now;
        if (_options.Fading == FadingMode.Block)
        {
            _gainBlock = _options.BlockAt(now);
        }

        _bitsPerSecond = _options.BitsPerSecond(Transfer.Path, shareHz, _gainBlock);
        var seconds = _remainingBits / _bitsPerSecond;
        EventAt = seconds < LongestTransferSeconds ? now + SimDuration.FromSeconds(seconds) : SimTime.MaxValue;
        _endsAtEvent = EventAt <= GainEndsAt;
        if (!_endsAtEvent)
        {
            var bitsAfterBlock = _remainingBits - (_bitsPerSecond * (GainEndsAt - now).TotalSeconds);
            EventAt = NextUpdateTime(bitsAfterBlock);
        }
    }

    /// <summary>
    /// Returns the time of the next update, normally the end of the current block. If the transfer almost certainly
    /// needs many more blocks, the update comes after those blocks, which saves events.
    /// </summary>
    /// <param name="bitsAfterBlock">The bits that remain at the end of the current block.</param>
    private SimTime NextUpdateTime(double bitsAfterBlock)
    {
        var coherence = _options.CoherenceTime;

        // A block's spectral efficiency is its rate per Hz. The transfer ends when the efficiencies of the following
        // blocks add up to this sum.
        var spectralEfficiencySum = bitsAfterBlock / (_shareHz * coherence.TotalSeconds);

        _boundPerBlock ??= FadingSum.BoundPerBlock(Transfer.Path.MeanWorstSnr(_shareHz));
        var skippedBlocks = FadingSum.BlocksBelow(_boundPerBlock.Value, spectralEfficiencySum);
        return skippedBlocks * coherence.TotalSeconds < LongestTransferSeconds
            ? GainEndsAt + (coherence * (long)skippedBlocks)
            : SimTime.MaxValue;
    }

    /// <summary>Returns the part of the elapsed time that was caused by sharing the band.</summary>
    public readonly SimDuration GetContentionDelay(SimTime now) =>
        SimDuration.Max(SimDuration.Zero, now - StartedAt - SimDuration.FromSeconds(_secondsAlone + SecondsAlone(now)));

    /// <summary>
    /// Returns the seconds that the bits sent since the last update would have taken with the whole band.
    /// </summary>
    private readonly double SecondsAlone(SimTime now) => now == _updatedAt || _bitsPerSecond == 0
        ? 0
        : (now - _updatedAt).TotalSeconds * SentBits(now, _shareHz) / SentBits(now, _options.BandwidthHz);

    private readonly double CountUnsentBits(SimTime now)
    {
        var scaledBits = InOutage ? _remainingBits : _remainingBits - SentBits(now, _shareHz);
        return _slowness == 0 ? Transfer.SizeBits : scaledBits / _slowness;
    }

    /// <summary>Returns the bits that a given share carries between the last update and now.</summary>
    private readonly double SentBits(SimTime now, double shareHz)
    {
        var path = Transfer.Path;
        var bitsPerSecond = shareHz == _shareHz ? _bitsPerSecond : _options.BitsPerSecond(path, shareHz, _gainBlock);
        if (now <= GainEndsAt)
        {
            return bitsPerSecond * (now - _updatedAt).TotalSeconds;
        }

        // The rest of the first block, the whole blocks in between, and the start of the current block.
        var block = _options.BlockAt(now);
        return (bitsPerSecond * (GainEndsAt - _updatedAt).TotalSeconds)
            + _options.Bits(path, shareHz, _gainBlock + 1, block - _gainBlock - 1)
            + (_options.BitsPerSecond(path, shareHz, block) * (now - _options.BlockStart(block)).TotalSeconds);
    }
}

internal delegate void TransmissionUpdate(ref Transmission transmission);
