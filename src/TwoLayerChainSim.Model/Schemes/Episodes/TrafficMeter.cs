using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The traffic counters of one episode.</summary>
public sealed class TrafficMeter
{
    private readonly SortedDictionary<int, long> _d2dBits = [];
    private long _backboneBits;

    /// <summary>Bits that devices sent to base stations.</summary>
    public long UplinkBits { get; set; }

    /// <summary>Bits that base stations sent; a multicast counts once.</summary>
    public long DownlinkBits { get; set; }

    /// <summary>Bits that devices broadcast to devices; a broadcast counts once.</summary>
    public long D2dBits => _d2dBits.Values.Sum();

    /// <summary>The bits that each device broadcast over D2D, ordered by device number.</summary>
    public IReadOnlyDictionary<int, long> D2dBitsBy => _d2dBits;

    /// <summary>Total airtime of the D2D transmissions.</summary>
    public SimDuration D2dAirtime { get; set; }

    /// <summary>Bits between MEC nodes.</summary>
    public long BackboneBits
    {
        get => _backboneBits;
        set
        {
            var latest = this;
            while (latest.Successor is not null)
            {
                latest = latest.Successor;
            }

            latest._backboneBits += value - _backboneBits;
        }
    }

    /// <summary>The meter of the next episode, which counts what slow sites send after this one has ended.</summary>
    internal TrafficMeter? Successor { get; set; }

    /// <summary>The part of <see cref="BackboneBits"/> that carried models from one shard to another.</summary>
    public long CrossingBits { get; set; }

    /// <summary>
    /// Total size of the updates that were broadcast to all members of the chain before their block is proposed. A
    /// proposal may then carry the digests of these updates instead of the updates.
    /// </summary>
    internal long SpreadBits { get; set; }

    /// <summary>Bits that the episode added to the ledgers, for one copy of each ledger.</summary>
    internal long LedgerBits { get; set; }

    /// <summary>What the keepers of the ledgers must store for the episode.</summary>
    internal StorageMeter Storage { get; } = new();

    /// <summary>Consensus messages of local chains.</summary>
    public long LocalChainMessages { get; private set; }

    /// <summary>Consensus messages of the global chain.</summary>
    public long GlobalChainMessages { get; private set; }

    /// <summary>Counts consensus messages.</summary>
    public void AddMessages(ChainLayers layer, long messages)
    {
        LocalChainMessages += layer == ChainLayers.Local ? messages : 0;
        GlobalChainMessages += layer == ChainLayers.Global ? messages : 0;
    }

    /// <summary>Counts a D2D broadcast by a device.</summary>
    public void AddD2d(int device, long sizeBits) => _d2dBits[device] = _d2dBits.GetValueOrDefault(device) + sizeBits;
}
