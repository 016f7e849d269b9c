namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>The test of an update check that an update failed.</summary>
/// <remarks>Journals store the numbers, so new members go last.</remarks>
internal enum RejectionGround
{
    /// <summary>The update passed.</summary>
    None,

    /// <summary>The update is zero or not finite.</summary>
    Unusable,

    TooLong,

    AgainstReference,

    /// <summary>The update is nearly parallel to an earlier one.</summary>
    Copy,

    RaisesLoss,

    AgainstMedian,

    ForeignWatermark,

    /// <summary>The update was in the rejected mean of a group that has an attacker.</summary>
    AttackerInGroup,
}
