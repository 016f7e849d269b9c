namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>The effects of the settings in <see cref="CollectionOptions"/> on one episode.</summary>
/// <param name="DroppedOut">The number of selected devices that dropped out.</param>
/// <param name="IsAbandoned">True if too few updates arrived, so that none was used.</param>
/// <param name="UsedBySpeed">
/// For the slowest, middle and fastest third of the task's devices, the share whose updates were aggregated. An item is
/// null if that third has no device, or if devices do not train.
/// </param>
/// <param name="MaliciousShare">
/// The share of the aggregated updates that came from malicious devices; null if no update was aggregated.
/// </param>
internal sealed record CollectionReport(
    int DroppedOut, bool IsAbandoned, ImmutableArray<double?> UsedBySpeed, double? MaliciousShare);
