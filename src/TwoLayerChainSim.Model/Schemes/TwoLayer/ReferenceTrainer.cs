using TwoLayerChainSim.Engine.Settings;

#pragma warning disable CS1591 // The Choice attributes document the members.

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The party that trains the reference update: an update on the MEC node's clean samples, with which the update check
/// compares the devices' updates.
/// </summary>
public enum ReferenceTrainer
{
    [Choice("Every full device, after it has trained its own update", "[P] nobody has to be trusted")]
    Devices,

    // The MEC node trains the reference while the devices train their updates. Each full device then tests it. If the
    // reference fails that test, the device uses the reference of a neighbouring MEC node.
    [Choice(
        "The MEC node, while the devices train. Each full device tests that reference on a tenth of the samples "
            + "and fetches a neighbouring node's if it fails",
        "[P] the samples are those of the MEC node")]
    MecNode,
}
