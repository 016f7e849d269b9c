namespace TwoLayerChainSim.Model.Schemes.Chains.Loads;

/// <summary>The traffic of one link per episode.</summary>
/// <param name="Link">The index of the link in the backbone graph.</param>
/// <param name="ForwardBytes">The bytes from the link's end <c>From</c> to its end <c>To</c>.</param>
/// <param name="BackwardBytes">The bytes in the other direction.</param>
/// <param name="BusyShare">The share of the time in which the busier direction transmits.</param>
internal sealed record LinkLoad(int Link, double ForwardBytes, double BackwardBytes, double BusyShare)
{
    public double Bytes => ForwardBytes + BackwardBytes;
}

/// <summary>The traffic and storage of one site per episode.</summary>
/// <param name="Site">The number of the site's MEC node.</param>
/// <param name="Node">The backbone node that hosts it. Sites at one node get equal parts of its traffic.</param>
/// <param name="SentBytes">The bytes that it sends to other sites, without those that it only forwards.</param>
/// <param name="StorageBytes">What it keeps for the ledgers of all tasks; null in a design without a ledger.</param>
/// <param name="PortBusyShare">The share of the time in which its port transmits; null without shared ports.</param>
internal sealed record SiteLoad(
    int Site, int Node, int Devices, double SentBytes, double ReceivedBytes, double? StorageBytes,
    double? PortBusyShare)
{
    public double Bytes => SentBytes + ReceivedBytes;
}

/// <summary>The loads of the sites and links of one deployment. The journal stores them.</summary>
/// <param name="Sites">All sites, by number.</param>
/// <param name="Links">The links that carried traffic, the busiest first.</param>
/// <param name="Shards">The sites of each shard; see <see cref="ShardMembers"/>.</param>
/// <param name="OmitsLinks">True if the backbone is a mesh of which only the busiest links are listed.</param>
internal sealed record NetworkLoads(
    IReadOnlyList<SiteLoad> Sites, IReadOnlyList<LinkLoad> Links, IReadOnlyList<int[]> Shards, bool OmitsLinks)
{
    /// <summary>The most links that are listed for a mesh, whose 1,000 sites would have 500,000.</summary>
    public const int MaxMeshLinks = 100;

    /// <summary>The number of runs of which these loads are the mean.</summary>
    public int Runs { get; init; } = 1;

    /// <summary>Returns the mean of the runs that place sites and devices as the first one does.</summary>
    /// <param name="runs">The loads of one deployment, by replication; null for a run without any.</param>
    /// <returns>Null if no run has loads.</returns>
    public static NetworkLoads? Average(IEnumerable<NetworkLoads?> runs)
    {
        NetworkLoads[] measured = [.. runs.OfType<NetworkLoads>()];
        if (measured.Length == 0)
        {
            return null;
        }

        // A link that one run omits is not idle, so such lists have no mean.
        var first = measured[0];
        NetworkLoads[] alike = [.. measured.Where(first.HasSameLayout)];
        return first with
        {
            Sites = [.. first.Sites.Select(site => AverageSite([.. alike.Select(run => run.Sites[site.Site])]))],
            Links = first.OmitsLinks ? first.Links : AverageLinks(alike),
            Runs = alike.Length,
        };
    }

    /// <summary>Orders links by their share of time busy, then by their traffic.</summary>
    public static IEnumerable<LinkLoad> Rank(IEnumerable<LinkLoad> links) => links
        .OrderByDescending(link => link.BusyShare).ThenByDescending(link => link.Bytes).ThenBy(link => link.Link);

    private static SiteLoad AverageSite(SiteLoad[] runs) => runs[0] with
    {
        SentBytes = runs.Average(site => site.SentBytes),
        ReceivedBytes = runs.Average(site => site.ReceivedBytes),
        StorageBytes = runs.Average(site => site.StorageBytes),
        PortBusyShare = runs.Average(site => site.PortBusyShare),
    };

    private static LinkLoad[] AverageLinks(NetworkLoads[] runs) =>
    [
        .. Rank(runs.SelectMany(run => run.Links).GroupBy(load => load.Link).Select(link => new LinkLoad(
            link.Key,
            link.Sum(load => load.ForwardBytes) / runs.Length,
            link.Sum(load => load.BackwardBytes) / runs.Length,
            link.Sum(load => load.BusyShare) / runs.Length))),
    ];

    private bool HasSameLayout(NetworkLoads other) => Sites.Select(site => (site.Node, site.Devices))
        .SequenceEqual(other.Sites.Select(site => (site.Node, site.Devices)));
}
