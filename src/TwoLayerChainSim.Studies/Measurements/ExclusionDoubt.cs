namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>What a plan did with a run whose score depends on whether the update check catches attackers.</summary>
internal enum ExclusionDoubt
{
    /// <summary>It made the run with training.</summary>
    Trained,

    /// <summary>It kept the worse of both cases, although the other one meets the targets.</summary>
    Open,

    /// <summary>It kept the worse of both cases, and the other one misses a target too.</summary>
    BothMiss,
}
