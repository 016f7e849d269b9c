using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The fewest compromised voters of a chain that can do each kind of harm.</summary>
/// <param name="Halt">They withhold their votes, and the others have no quorum.</param>
/// <param name="Fork">They vote for two blocks, and are all that the two quorums have in common.</param>
/// <param name="Forge">They are a quorum, and so need no honest vote for an invalid block.</param>
internal readonly record struct FaultThresholds(int Halt, int Fork, int Forge)
{
    /// <param name="down">The replicas that are down for good. They help to halt a chain, but cast no vote.</param>
    public static FaultThresholds Compute(ChainOptions options, string protocol, int members, int[] down)
    {
        // An attacker takes the largest stakes, of which a third halts a chain or forks it.
        if (options.WeighVotes(protocol, members) is { } weights)
        {
            return new(weights.CountToHalt(down), weights.CountToFork(down), weights.CountToForge(down));
        }

        var committee = ConsensusCatalog.FindCommittee(protocol);
        var (voters, quorum) = (committee.Voters(members), committee.Quorum(members));
        var halt = Math.Max(0, voters - quorum + 1 - down.Count(replica => replica < voters));

        // A protocol for crashes believes whatever its leader says.
        return ConsensusCatalog.Find(protocol).FaultModel == FaultModel.Byzantine
            ? new(halt, Fork: (2 * quorum) - voters, Forge: quorum)
            : new(Math.Min(1, halt), Fork: 1, Forge: 1);
    }

    /// <summary>Returns the thresholds of several chains, of which an attacker chooses the weakest.</summary>
    public static FaultThresholds FindWeakest(FaultThresholds[] chains) =>
        new(chains.Min(chain => chain.Halt), chains.Min(chain => chain.Fork), chains.Min(chain => chain.Forge));
}
