using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>An incentive in which the Stackelberg game prices a device's work.</summary>
internal interface IPricesWork
{
    /// <summary>Returns the game's pay for a job at the deadline of the last offer, at any speed.</summary>
    Tokens PriceWork(DeviceJob job);
}
