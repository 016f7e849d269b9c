using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The parties that must be honest for a design to compute the correct model.</summary>
/// <param name="Parties">The words that complete "must trust".</param>
/// <param name="IncludesSingleNode">True if one dishonest node can forge the model or its cell's share of it.</param>
internal sealed record Trust(string Parties, bool IncludesSingleNode)
{
    public static Trust Server { get; } = new("the server", IncludesSingleNode: true);

    public static Trust EveryMecNode { get; } = new("every MEC node", IncludesSingleNode: true);

    public static Trust MiningMajority { get; } = new("most mining power", IncludesSingleNode: false);

    /// <summary>Returns the trust in the committees of a design, which the weakest protocol determines.</summary>
    /// <param name="members">The words that complete "2/3 of".</param>
    public static Trust OfCommittees(string members, params string[] protocols)
    {
        FaultModel[] models = [.. protocols.Select(protocol => ConsensusCatalog.Find(protocol).FaultModel)];
        if (models.Contains(FaultModel.Crash))
        {
            return new Trust("every leader", IncludesSingleNode: true);
        }

        var parties = models.Contains(FaultModel.None) ? "most miners, 2/3 of voters" : $"2/3 of {members}";
        return new Trust(parties, IncludesSingleNode: false);
    }
}
