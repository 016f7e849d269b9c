namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A stage of an episode.</summary>
public enum Stage
{
    /// <summary>Negotiating the sale of sensing data and submitting them (crowdsensing only).</summary>
    Collect,

    /// <summary>Local training.</summary>
    Train,

    /// <summary>Sharing and uploading updates.</summary>
    Upload,

    /// <summary>Consensus of the local chains.</summary>
    LocalChain,

    /// <summary>Exchange between MEC nodes.</summary>
    CrossChain,

    /// <summary>Refetching a block or update that a malfunctioning MEC node corrupted.</summary>
    Recovery,

    /// <summary>Consensus and storage of the global chain.</summary>
    GlobalChain,

    /// <summary>Distribution of the new model.</summary>
    Download,

    /// <summary>Downloading the model again after a MEC node corrupted it; reported as part of the recovery.</summary>
    SecondDownload,

    /// <summary>Fetching and scoring of updates by devices (smart-contract only).</summary>
    Score,
}
