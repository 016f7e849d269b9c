using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The money in a device's terms.</summary>
/// <param name="Offer">The payment for an update that is used.</param>
internal sealed record Quote(Tokens Offer)
{
    /// <summary>The device's type in a contract, from 1 for the worst data.</summary>
    public int? ContractType { get; init; }

    /// <summary>The item of the contract that the device took.</summary>
    public (double Hz, Tokens Reward)? Item { get; init; }

    /// <summary>The tokens per minute in the Stackelberg game.</summary>
    public (double Training, double Consensus)? Prices { get; init; }

    /// <summary>The device's costs in tokens by a contract's model; null if they follow from its cycles.</summary>
    public (double Training, double Other)? Costs { get; init; }
}

/// <summary>An incentive whose paper defines the utility of the task's publisher.</summary>
internal interface IPublisherUtility
{
    /// <summary>Returns the utility in tokens of the updates that the last episode used, for some payment.</summary>
    double ComputeUtility(IEnumerable<int> used, double paid);
}
