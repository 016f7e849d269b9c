namespace TwoLayerChainSim.Model.Consensus;

/// <summary>The shares of a chain's running members in its stake.</summary>
/// <param name="Spare">The share from which faulty members break the chain.</param>
internal sealed record SpareStake(double[] Shares, double Spare);

/// <summary>The weights of votes with unequal stakes. A decision needs over two thirds of the stake.</summary>
internal sealed class VoteWeights
{
    /// <summary>Keeps a share of exactly one or two thirds from exceeding that through a rounding error.</summary>
    private const double Tolerance = 1e-12;

    private readonly double[] _shares;
    private readonly int[] _largestFirst;

    private VoteWeights(double[] stakes)
    {
        var total = stakes.Sum();
        _shares = Array.ConvertAll(stakes, stake => stake / total);
        _largestFirst = [.. Enumerable.Range(0, stakes.Length).OrderByDescending(GetShare)];
        Quorum = CountToForge(down: []);
        Faults = CountToHalt(down: []) - 1;
    }

    /// <summary>The fewest members that can form a quorum.</summary>
    public int Quorum { get; }

    /// <summary>The number of faulty members that is tolerated even if they have the largest stakes.</summary>
    public int Faults { get; }

    /// <param name="stakes">The stakes by replica index.</param>
    /// <returns>Null if each member has one vote.</returns>
    public static VoteWeights? Find(CommitteeProtocol protocol, IEnumerable<double> stakes) =>
        protocol.WeighsStake && stakes.Distinct().Skip(1).Any() ? new([.. stakes]) : null;

    public double GetShare(int replica) => _shares[replica];

    public bool IsQuorum(IEnumerable<int> replicas) => replicas.Sum(GetShare) > (2.0 / 3) + Tolerance;

    /// <summary>Returns whether all of these replicas may be faulty, because the others form a quorum.</summary>
    public bool AreTolerated(IEnumerable<int> replicas) => replicas.Sum(GetShare) < (1.0 / 3) - Tolerance;

    /// <summary>Returns the stakes that attackers can take while some members are down.</summary>
    public SpareStake FindSpare(int[] down) =>
        new([.. _largestFirst.Except(down).Select(GetShare)], Spare: (1.0 / 3) - Tolerance - down.Sum(GetShare));

    /// <summary>Counts the fewest running members that leave no quorum together with those that are down.</summary>
    public int CountToHalt(int[] down) => CountLargest(down, chosen => !AreTolerated(chosen.Concat(down)));

    /// <summary>Counts the fewest running members that hold a third of the stake.</summary>
    public int CountToFork(int[] down) => CountLargest(down, chosen => !AreTolerated(chosen));

    /// <summary>Counts the fewest running members that form a quorum.</summary>
    public int CountToForge(int[] down) => CountLargest(down, IsQuorum);

    /// <summary>If all running members are too few, those that are down follow, as if they had returned.</summary>
    private int CountLargest(int[] down, Func<IEnumerable<int>, bool> suffice)
    {
        int[] order = [.. _largestFirst.OrderBy(down.Contains)];
        return Enumerable.Range(0, order.Length + 1).First(count => suffice(order.Take(count)));
    }
}
