using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Baselines;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.SmartContract;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The words for schemes, incentives and stages in the CSV files of figures.</summary>
/// <remarks>They look like labels, but scripts select rows and columns by them, so they never change.</remarks>
internal static class FileWords
{
    private static readonly Dictionary<string, string> Entries = new()
    {
        [TwoLayerScheme.Entry.Name] = "Two-layer",
        [TwoLayerScheme.Capped.Name] = "Two-layer (capped)",
        [FlChainScheme.Entry.Name] = "FLchain",
        [FlChainScheme.EdgeAveraging.Name] = "Edge averaging",
        [BlockFlPow.Entry.Name] = "BlockFL (PoW)",
        [BlockFlBft.Entry.Name] = "BlockFL (BFT)",
        [BladeFlScheme.Entry.Name] = "BLADE-FL",
        [CrowdsensingFl.Entry.Name] = "Crowdsensing",
        [SmartContractScheme.Entry.Name] = "Smart contract",
        [VanillaFl.Ideal.Name] = "Vanilla (ideal)",
        [VanillaFl.Plain.Name] = "Vanilla (plain)",
        [SitesAlone.Entry.Name] = "Sites alone",
        [PooledData.Entry.Name] = "Pooled data",
        [NoIncentive.Entry.Name] = "No incentive",
        [PlainDeadline.Entry.Name] = "Plain deadline",
        [StackelbergIncentive.Entry.Name] = "Stackelberg",
        [ContractIncentive.Entry.Name] = "Contract",
        [CombinedIncentive.Entry.Name] = "Combined",
        [JointIncentive.Entry.Name] = "Joint",
    };

    private static readonly Dictionary<string, string> Stages = new()
    {
        ["delay_collect"] = "collecting data",
        ["delay_train"] = "training",
        ["delay_upload"] = "upload",
        ["delay_lmuc"] = "local chains",
        ["delay_cross_chain"] = "exchange of updates",
        ["delay_recovery"] = "recovery",
        ["delay_gmuc"] = "global chain",
        ["delay_download"] = "download",
        ["delay_restart"] = "restarts",
        ["delay_scoring"] = "scoring",
    };

    /// <summary>Returns the word for a scheme or an incentive. Any other design keeps its given name.</summary>
    public static string Identify(string id) => Entries.GetValueOrDefault(id) ?? SchemeStyle.Get(id).Label;

    public static string IdentifyStage(Metric stage) => Stages.GetValueOrDefault(stage.Name, stage.Name);
}
