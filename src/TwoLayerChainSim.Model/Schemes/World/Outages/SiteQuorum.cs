namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>The sites that vote on a model while they are up, and the number of votes that a decision needs.</summary>
/// <param name="Voters">Where devices vote, a site appears once for each of them.</param>
internal sealed record SiteQuorum(IReadOnlyList<int> Voters, int Size)
{
    public bool IsReachedWithout(int missing) => Voters.Count - missing >= Size;
}
