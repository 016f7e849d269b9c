namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The means of a group of devices in one episode. Each is null where it does not apply.</summary>
internal readonly record struct GroupMeans(double? Reputation, double? Utility, double? ExcludedShare);

/// <summary>The effect of reputations and payments on each party in one episode.</summary>
internal sealed record DeviceSummary(GroupMeans Honest, GroupMeans Malicious, double? PublisherUtility)
{
    /// <summary>All payments divided by the cost of the honest devices' work; null without such costs.</summary>
    public double? PaymentRatio { get; init; }
}
