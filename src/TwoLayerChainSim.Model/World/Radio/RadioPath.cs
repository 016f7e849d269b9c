using TwoLayerChainSim.Model.World.Radio;

namespace TwoLayerChainSim.Model.World;

/// <summary>A radio link from one transmitter to one receiver.</summary>
/// <param name="Key">The seed from which the link's fading gains are derived.</param>
/// <param name="CarrierToNoiseHz">
/// Mean received power over noise density C/N₀ in Hz; over a bandwidth W the mean signal-to-noise ratio is C/(N₀·W).
/// </param>
/// <param name="InterferenceToNoiseHz">Received interference power over noise density I/N₀ in Hz. Default 0.</param>
public readonly record struct RadioLink(ulong Key, double CarrierToNoiseHz, double InterferenceToNoiseHz = 0)
{
    /// <summary>The transmitter: a device number, or -1 - c for the base station of cell c.</summary>
    public int From { get; init; }

    /// <summary>The receiver: a device number, or -1 - c for the base station of cell c.</summary>
    public int To { get; init; }

    /// <summary>The label of a transfer on this link in reports that explain delays.</summary>
    public Cause Name
    {
        get
        {
            if (From < 0)
            {
                var sendingMecNode = -1 - From;
                return new Cause("MEC node {1} sent to device {0}", To, sendingMecNode, CellularLink);
            }

            if (To < 0)
            {
                var receivingMecNode = -1 - To;
                return new Cause("device {0} sent to MEC node {1}", From, receivingMecNode, CellularLink);
            }

            return new Cause("device {0} sent over D2D", From, With: "the D2D radio of device {0}");
        }
    }

    /// <summary>The device of an uplink or a downlink.</summary>
    internal int Device => Math.Max(From, To);

    private const string CellularLink = "the radio link between device {0} and MEC node {1}";

    /// <summary>Returns the mean signal-to-interference-plus-noise ratio over a bandwidth.</summary>
    /// <param name="bandwidthHz">Bandwidth in Hz, positive.</param>
    public double MeanSnr(double bandwidthHz) => CarrierToNoiseHz / (bandwidthHz + InterferenceToNoiseHz);
}

/// <summary>
/// The links of one transmission: to one receiver, or to several at the rate of the worst link (multicast).
/// </summary>
/// <param name="links">The links to the receivers, at least one.</param>
public sealed class RadioPath(ImmutableArray<RadioLink> links)
{
    /// <summary>Creates a path to one receiver.</summary>
    public RadioPath(RadioLink link)
        : this([link])
    {
    }

    private (long Block, double Gain) _cachedGain = (long.MinValue, 0);
    private WorstLinkSearch? _search;

    /// <summary>The links to the receivers.</summary>
    public ImmutableArray<RadioLink> Links { get; } = links;

    internal bool IsUplink => Links[0].To < 0;

    /// <summary>True if a transfer must stay with its base station when the device moves.</summary>
    internal bool IsPinned { get; init; }

    /// <summary>
    /// The label of a transfer in reports that explain delays. For a base station's multicast, it names the receiver
    /// with the weakest link, which sets the rate.
    /// </summary>
    public Cause Name
    {
        get
        {
            if (Links is [var only])
            {
                return only.Name;
            }

            var worst = Links.MinBy(link => link.CarrierToNoiseHz);
            var isFromBaseStation = worst.From < 0;
            return isFromBaseStation
                ? worst.Name with { What = "MEC node {1} sent to its devices, the worst of them device {0}" }
                : worst.Name;
        }
    }

    /// <summary>
    /// Returns the minimum over the receivers of the mean signal-to-noise ratio. <see cref="MeanWorstSnr"/> takes the
    /// minimum first and the mean afterwards.
    /// </summary>
    /// <param name="bandwidthHz">Bandwidth in Hz, positive.</param>
    public double WorstMeanSnr(double bandwidthHz)
    {
        var worst = double.PositiveInfinity;
        foreach (var link in Links)
        {
            worst = Math.Min(worst, link.MeanSnr(bandwidthHz));
        }

        return worst;
    }

    /// <summary>
    /// Returns the mean, over the fading, of the minimum signal-to-noise ratio among the receivers. Under Rayleigh
    /// fading each ratio is exponentially distributed, and so is their minimum: its inverse mean is the sum of their
    /// inverse means.
    /// </summary>
    /// <param name="bandwidthHz">Bandwidth in Hz, positive.</param>
    public double MeanWorstSnr(double bandwidthHz)
    {
        var inverseMeanSum = 0.0;
        foreach (var link in Links)
        {
            inverseMeanSum += 1 / link.MeanSnr(bandwidthHz);
        }

        return 1 / inverseMeanSum;
    }

    /// <summary>Returns the minimum signal-to-noise ratio among the receivers during a coherence block.</summary>
    /// <param name="bandwidthHz">Bandwidth in Hz, positive.</param>
    /// <param name="block">The number of the coherence block.</param>
    public double WorstSnr(double bandwidthHz, long block)
    {
        if (Links.Length == 1)
        {
            // Cache the gain, because this is called again whenever the sender's bandwidth changes within the block.
            if (block != _cachedGain.Block)
            {
                _cachedGain = (block, BlockFading.PowerGain(Links[0].Key, block));
            }

            return Links[0].MeanSnr(bandwidthHz) * _cachedGain.Gain;
        }

        return (_search ??= new WorstLinkSearch(Links)).FindWorstSnr(bandwidthHz, block);
    }

    /// <summary>Returns the minimum fading gain, a factor on the mean received power, among the receivers.</summary>
    /// <param name="block">The number of the coherence block.</param>
    public double WorstGain(long block)
    {
        var worst = double.PositiveInfinity;
        foreach (var link in Links)
        {
            worst = Math.Min(worst, BlockFading.PowerGain(link.Key, block));
        }

        return worst;
    }
}
