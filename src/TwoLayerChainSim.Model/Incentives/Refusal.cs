namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The reason why a trusted device does not work under an incentive.</summary>
internal enum Refusal
{
    /// <summary>Its highest frequency misses the game's deadline.</summary>
    TooSlow,

    /// <summary>Its Shapley value is not positive, so no budget would give it a share.</summary>
    NoShare,

    /// <summary>Its share of the budget for training does not cover its cost.</summary>
    SmallBudget,

    /// <summary>It costs the publisher more than it adds to the model's value.</summary>
    Unprofitable,

    /// <summary>Its share of the mining budget does not cover its work on consensus.</summary>
    SmallMiningBudget,

    /// <summary>The common budget was spent on other devices.</summary>
    NotHired,

    /// <summary>Its highest frequency is below all items of the contract.</summary>
    NoItem,

    /// <summary>Its highest frequency misses the scenario's deadline for training.</summary>
    MissesTrainingDeadline,

    /// <summary>Each item of the contract within its speed misses that deadline, or does not pay.</summary>
    NoItemInTime,
}
