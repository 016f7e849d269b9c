using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The result of validating one update on a local chain.</summary>
internal enum UpdateStatus
{
    /// <summary>The update passed the update check and is aggregated.</summary>
    Accepted,

    /// <summary>
    /// The update passed, but its device is on probation for a low reputation. The device earns reputation, but the
    /// update is not aggregated.
    /// </summary>
    Cleared,

    /// <summary>The update failed the update check.</summary>
    Rejected,
}

/// <summary>A device's model update together with its validation result.</summary>
internal readonly record struct ValidatedUpdate(LocalUpdate Update, UpdateStatus Status)
{
    /// <summary>The device that computed the update.</summary>
    public int Device => Update.Device;

    /// <summary>True if the update passed the update check, whether or not it is aggregated.</summary>
    public bool HasPassed => Status != UpdateStatus.Rejected;

    /// <summary>True if the update is aggregated.</summary>
    public bool IsAccepted => Status == UpdateStatus.Accepted;
}
