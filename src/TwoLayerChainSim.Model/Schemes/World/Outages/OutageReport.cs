namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>What the outages of sites and links did in one run.</summary>
/// <param name="DevicesMoved">The most devices that other sites took over in one episode.</param>
/// <param name="DevicesCutOff">The most devices that an outage left without any site in one episode.</param>
/// <param name="UpdatesLost">The updates that sites lost when they went down within an episode.</param>
/// <param name="SitesCutOff">The names of the sites that lost their route to the others.</param>
/// <param name="CatchUp">The longest catch-up; null if no site returned after it had missed something.</param>
internal sealed record OutageReport(
    int DevicesMoved, int DevicesCutOff, int UpdatesLost, IReadOnlyList<string> SitesCutOff, CatchUpReport? CatchUp)
{
    /// <summary>True if the run ended before a site could fetch what it had missed.</summary>
    public bool IsSiteBehind { get; init; }

    /// <summary>The name of the site whose outage cost a server or a store an episode; null for none.</summary>
    public string? FailedServer { get; init; }

    /// <summary>True if that happened in a task's last episode.</summary>
    public bool HasServerStopped { get; init; }
}

/// <summary>The return of one site.</summary>
/// <param name="Site">The name of the site.</param>
/// <param name="Blocks">The number of blocks that it had missed.</param>
/// <param name="Models">The number of tasks whose latest model it fetched.</param>
/// <param name="FetchedBits">The size of those blocks and models.</param>
/// <param name="SkippedBits">The size of the updates of which those blocks hold only digests.</param>
internal sealed record CatchUpReport(
    string Site, double Seconds, int Blocks, int Models, long FetchedBits, long SkippedBits);
