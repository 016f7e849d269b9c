namespace TwoLayerChainSim.Model.Schemes.World.Shards;

/// <summary>A probability, or an upper bound on it.</summary>
internal readonly record struct Risk(double Probability, bool IsUpperBound = false);
