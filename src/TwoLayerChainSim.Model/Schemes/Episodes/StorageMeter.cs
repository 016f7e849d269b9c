namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// What one episode adds to the disks of those who keep a ledger: its blocks, and the updates and models that their
/// digests stand for.
/// </summary>
internal sealed class StorageMeter
{
    private readonly Dictionary<int, long> _bitsBySite = [];
    private long _deviceBits;

    public IReadOnlyDictionary<int, long> BitsBySite => _bitsBySite;

    /// <summary>The bits of the fullest site, or of a device if devices keep the ledger.</summary>
    public long FullestBits => _bitsBySite.Values.Append(_deviceBits).Max();

    public void AddAtSites(long sizeBits, params ReadOnlySpan<int> sites)
    {
        foreach (var site in sites)
        {
            _bitsBySite[site] = _bitsBySite.GetValueOrDefault(site) + sizeBits;
        }
    }

    /// <summary>Takes back content that was counted twice, because two ledgers of a site refer to it.</summary>
    public void RemoveDuplicate(long sizeBits, int site) => AddAtSites(-sizeBits, site);

    /// <summary>Counts content of a ledger of which every device has a copy.</summary>
    public void AddAtDevices(long sizeBits) => _deviceBits += sizeBits;
}
