using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes.World.Shards;

/// <summary>The risk that some chain has more Byzantine voters than its protocol tolerates.</summary>
internal sealed class CaptureRisk
{
    /// <summary>The most steps for the exact risk of overlapping chains, which take well under a second.</summary>
    private const long MaxSteps = 10_000_000;

    private const double RoundingError = 1e-12;

    private readonly int _nodes;

    /// <remarks>With unequal stakes, a chain tolerates that many voters even if they have the largest.</remarks>
    private readonly (int[] Voters, int Tolerated, SpareStake? Stake)[] _chains;

    /// <param name="nodes">The number of all MEC nodes.</param>
    /// <param name="chains">At least one chain, with its MEC nodes in replica order.</param>
    /// <param name="options">The settings that weigh the votes; null for one vote each.</param>
    /// <param name="failed">The nodes that are down. They use up tolerance, and no attacker is among them.</param>
    public CaptureRisk(
        int nodes, IEnumerable<(ImmutableArray<int> Members, string Protocol)> chains, ChainOptions? options = null,
        params int[] failed)
    {
        // Where only some members vote, they are the first: MEC nodes have equal reputations and falling stakes.
        var committees =
            from chain in chains
            let protocol = ConsensusCatalog.Find(chain.Protocol)
            let voters = chain.Members.Take(protocol.Committee!.Voters(chain.Members.Length)).ToArray()
            let down = ShardLayout.FindReplicas(voters, failed)
            let running = voters.Except(failed).Select(node => node - failed.Count(other => other < node))
            let weights = options?.WeighVotes(chain.Protocol, chain.Members.Length)
            select (Voters: running.Order().ToArray(),
                Tolerated: (weights?.CountToHalt(down) - 1)
                    ?? (protocol.CountToleratedByzantine(chain.Members.Length) - down.Length),
                Stake: weights?.FindSpare(down));
        _nodes = nodes - failed.Length;
        _chains = [.. committees.DistinctBy(chain => (string.Join(',', chain.Voters), chain.Tolerated))];
    }

    /// <summary>The fewest MEC nodes that break a chain if the attacker chooses them.</summary>
    public int NodesToBreakOne => _chains.Min(chain => chain.Tolerated) + 1;

    /// <summary>Computes the risk for Byzantine nodes that are drawn uniformly among all MEC nodes.</summary>
    public Risk Compute(int byzantine, long maxSteps = MaxSteps)
    {
        if (NodesToBreakOne <= 0)
        {
            return new Risk(1);
        }

        if (byzantine < NodesToBreakOne)
        {
            return new Risk(0);
        }

        var byCount = ComputeByCount(byzantine, maxSteps);
        if (_chains.All(chain => chain.Stake is null))
        {
            return byCount;
        }

        // A count takes every attacker for one of the largest stakes, and so only bounds the risk.
        var byStake = ComputeByStake(byzantine);
        return byStake?.Probability <= byCount.Probability + RoundingError
            ? byStake.Value
            : byCount with { IsUpperBound = true };
    }

    private Risk? ComputeByStake(int byzantine)
    {
        SpareStake[] stakes = [.. _chains.Select(chain => chain.Stake).OfType<SpareStake>()];
        if (stakes.Length < _chains.Length)
        {
            return null;
        }

        int[] voters = [.. _chains.SelectMany(chain => chain.Voters)];
        if (voters.Distinct().Count() == voters.Length)
        {
            return StakeRisk.Compute(_nodes, byzantine, stakes);
        }

        // Each chain has the same stakes unless some of its members are down.
        var unionBound = stakes.GroupBy(stake => (stake.Shares.Length, stake.Spare))
            .Sum(equal => equal.Count() * (StakeRisk.Compute(_nodes, byzantine, [equal.First()])?.Probability ?? 1));
        return new Risk(Math.Min(1, unionBound), IsUpperBound: true);
    }

    private Risk ComputeByCount(int byzantine, long maxSteps)
    {
        var chainsByNode = _chains.SelectMany((chain, index) => chain.Voters.Select(node => (node, index)))
            .ToLookup(membership => membership.node, membership => membership.index);
        var sizes = _chains.Select(chain => (Size: chain.Voters.Length, chain.Tolerated));
        if (chainsByNode.All(chains => chains.Count() == 1))
        {
            return new Risk(HypergeometricLaw.SomeHasMore(_nodes, byzantine, sizes));
        }

        if (ComputeWithOverlap(byzantine, chainsByNode, maxSteps) is { } exact)
        {
            return new Risk(Math.Min(1, exact));
        }

        var unionBound = sizes.Sum(chain => HypergeometricLaw.SomeHasMore(_nodes, byzantine, [chain]));
        return new Risk(Math.Min(1, unionBound), IsUpperBound: true);
    }

    /// <summary>Decides node by node whether it is Byzantine; null if that needs too many steps.</summary>
    /// <remarks>
    /// A state has the attackers that are left, and the slack of each chain: how many more it tolerates. The slack is
    /// capped at the number that can still come, which merges most states. A string gives it equality by value.
    /// </remarks>
    private double? ComputeWithOverlap(int byzantine, ILookup<int, int> chainsByNode, long stepsLeft)
    {
        int[] votersLeft = [.. _chains.Select(chain => chain.Voters.Length)];
        var states = new Dictionary<(int Attackers, string Slack), double>
        {
            [(byzantine, new string([.. _chains.Select(chain => (char)chain.Tolerated)]))] = 1,
        };
        var captured = 0.0;
        for (var node = 0; node < _nodes; node++)
        {
            // Storing a state costs about as much as 50 chains.
            stepsLeft -= (long)states.Count * (_chains.Length + 50);
            if (stepsLeft < 0)
            {
                return null;
            }

            int[] own = [.. chainsByNode[node]];
            Array.ForEach(own, chain => votersLeft[chain]--);
            var earlier = states;
            states = [];
            foreach (var ((attackers, slack), probability) in earlier)
            {
                var share = (double)attackers / (_nodes - node);
                AddState(attackers, slack, hit: [], probability * (1 - share));
                if (own.Any(chain => slack[chain] == 0))
                {
                    captured += probability * share;
                }
                else
                {
                    AddState(attackers - 1, slack, hit: own, probability * share);
                }
            }
        }

        return captured;

        void AddState(int attackers, string slack, int[] hit, double probability)
        {
            if (attackers == 0 || probability == 0)
            {
                return;
            }

            var next = slack.ToCharArray();
            Array.ForEach(hit, chain => next[chain]--);
            for (var chain = 0; chain < next.Length; chain++)
            {
                next[chain] = (char)Math.Min(next[chain], Math.Min(attackers, votersLeft[chain]));
            }

            var state = (attackers, new string(next));
            states[state] = states.GetValueOrDefault(state) + probability;
        }
    }
}
