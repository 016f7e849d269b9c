namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The overheads of TCP in <see cref="TransferModel.Flows"/>.</summary>
/// <param name="UsableShare">The share of a link's rate that flows can use.</param>
internal sealed record FlowOptions(double UsableShare, bool StartsSlowly)
{
    /// <summary>The pause beyond one round trip after which Linux starts slowly again.</summary>
    public const double RestartSeconds = 0.2;
}
