using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>
/// A type of worker (training device) in the contract of Kang et al. 2019. All workers of a type have the same data
/// quality.
/// </summary>
/// <param name="Accuracy">
/// Local accuracy ε, (0, 1). A worker needs log(1/ε) local iterations per round, so a higher ε stands for better data.
/// </param>
/// <param name="Share">Share p of the workers that are of this type, (0, 1]; all shares sum to 1.</param>
internal readonly record struct ContractType(double Accuracy, double Share);

/// <summary>A contract's offer to one type: a reward for training at a given CPU frequency.</summary>
/// <param name="Frequency">CPU frequency f in cycles per time unit of the contract, positive.</param>
/// <param name="Reward">Reward R for one global iteration.</param>
internal readonly record struct ContractItem(double Frequency, double Reward);

/// <summary>The base of the logarithm in log(1/ε), which the paper leaves open.</summary>
/// <remarks>
/// A contract must give types with better data at least as high a CPU frequency. With some bases, the types' optimal
/// frequencies break this order. Adjacent types are then <em>pooled</em>: they get one common frequency.
/// </remarks>
internal enum IterationLogarithm
{
    [Choice("Frequencies of items come out in order", "[P]")]
    Base10,

    [Choice("Frequencies may have to be pooled", "[P]")]
    Natural,

    [Choice("Frequencies may have to be pooled", "[P]")]
    Base2,
}
