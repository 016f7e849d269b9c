namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The reason why a candidate of a plan was refused or left out.</summary>
internal enum PlanReason
{
    None,
    TooSlow,
    TooLittleThroughput,
    TooInaccurate,

    /// <summary>The candidate lacks the capacity that the targets require.</summary>
    Overloaded,

    /// <summary>
    /// Even an episode that waits for no chain is late, or a target is missed by far without an overload.
    /// </summary>
    Impossible,

    /// <summary>A site's devices do not even agree on a block in time; see <see cref="CrowdedSites"/>.</summary>
    Crowded,

    NoDecision,
    CommitteeTooSmall,
    TooRisky,
    RiskUnknown,
    StoppedByOutages,

    /// <summary>The outages may hit the site of a server that has no standby.</summary>
    LostServer,

    /// <summary>The candidate has more shards than sites, and so no scenario.</summary>
    TooFewSites,

    /// <summary>A <see cref="SiteScan"/> could neither confirm nor refute the candidate with few runs.</summary>
    TooClose,
}
