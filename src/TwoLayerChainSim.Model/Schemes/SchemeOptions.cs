using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.SmartContract;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The settings of the individual schemes, each in its own section of the scenario file.</summary>
public sealed record SchemeOptions
{
    /// <summary>The two-layer scheme.</summary>
    [Section("two-layer")]
    public TwoLayerOptions TwoLayer { get; init; } = new();

    /// <summary>BlockFL with proof of work.</summary>
    [Section("blockfl")]
    public BlockFlOptions BlockFl { get; init; } = new();

    /// <summary>
    /// The consensus protocol of blockfl-bft. The key, <c>blockfl.consensus</c>, shares a section with the settings
    /// above.
    /// </summary>
    [Section("blockfl")]
    [ConsensusSetting(
        "Consensus protocol among all devices in blockfl-bft", "[P] not given by Feng 2022", Name = "consensus")]
    public string BlockFlConsensus { get; init; } = "pbft";

    /// <summary>FLchain.</summary>
    [Section("flchain")]
    public FlChainOptions FlChain { get; init; } = new();

    /// <summary>BLADE-FL.</summary>
    [Section("blade-fl")]
    public BladeFlOptions BladeFl { get; init; } = new();

    /// <summary>The crowdsensing scheme.</summary>
    [Section("crowdsensing")]
    public CrowdsensingOptions Crowdsensing { get; init; } = new();

    /// <summary>The scheme that a smart contract drives.</summary>
    [Section("smart-contract", When = "scheme=smart-contract")]
    public SmartContractOptions SmartContract { get; init; } = new();

    /// <summary>
    /// Maximum number of voting devices per cell in the scheme two-layer-capped, at least 1. Default 10. It has no
    /// setting here; the scenario reader copies it from <c>compare.capped-committee</c>.
    /// </summary>
    public int CappedCommittee { get; init; } = 10;

    /// <summary>Returns a copy for <see cref="StatedDelays"/>, in which the designs' servers take no time.</summary>
    internal SchemeOptions KeepStatedDelays() => this with
    {
        Crowdsensing = Crowdsensing with { VerificationTime = SimDuration.Zero },
        SmartContract = SmartContract with
        {
            StoreRequest = SimDuration.Zero,
            StoreRateBitsPerSecond = StatedDelays.LinkBitsPerSecond,
        },
    };
}
