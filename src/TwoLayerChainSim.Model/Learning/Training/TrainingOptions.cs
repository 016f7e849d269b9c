using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>Settings of a device's local training, by stochastic gradient descent with mini-batches.</summary>
public sealed record TrainingOptions
{
    [Setting("Step size of stochastic gradient descent", "[P]", 0, 100, When = "learning.mode=real")]
    public float LearningRate { get; init; } = 0.1f;

    [Setting("Samples per gradient step", "[P]", 1, 100_000)]
    public int BatchSize { get; init; } = 32;

    [Setting("Passes over a device's samples per episode", "[P]", 1, 1000)]
    public int LocalEpochs { get; init; } = 2;

    // FedProx's mu: devices add mu / 2 · |local parameters - global parameters|² to their loss.
    [Setting("Weight of half the squared distance to the global model, which devices add to their loss; 0 for none",
        "Li 2020, arXiv 1812.06127 (FedProx); Ma 2022, Algorithm 1", 0, 10, When = "learning.mode=real")]
    public float Proximal { get; init; }

    internal ClassBalance Balance { get; init; }
}
