namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>
/// What episodes add to the disks of those who keep a ledger: their blocks, and the updates and models that the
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

    /// <summary>Adds an episode that has ended, and returns the growth of <see cref="FullestBits"/>.</summary>
    /// <remarks>The site that stores most can change, so the episodes' own maxima would add up to too much.</remarks>
    public long Append(StorageMeter episode, Predicate<int> isMissedBy)
    {
        var before = FullestBits;
        foreach (var (site, bits) in episode.BitsBySite)
        {
            AddAtSites(isMissedBy(site) ? 0 : bits, site);
        }

        AddAtDevices(episode._deviceBits);
        return FullestBits - before;
    }
}
