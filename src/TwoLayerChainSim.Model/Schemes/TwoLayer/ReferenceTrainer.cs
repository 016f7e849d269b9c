#pragma warning disable CS1591 // Attributes say what choices are.

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>Who trains the reference of the quality check on the samples of a MEC node.</summary>
public enum ReferenceTrainer
{
    [Choice("Every full device, after it has trained its own update", "[P] nobody has to be trusted")]
    Devices,

    [Choice("The MEC node, while the devices train. Each full device tests that reference on a tenth of the samples and trains "
        + "its own if it fails", "[P] the samples are those of the MEC node")]
    MecNode,
}
