#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>How the contribution of a set of clients is read from Eq. (5) of arXiv:2202.10938.</summary>
public enum ContributionReading
{
    [Choice("By the distance of its mean training work from the target", "arXiv:2202.10938, (5)")]
    Mean,

    [Choice("By the distance of its total training work, divided among all devices", "[P]")]
    Sum,

    [Choice("By the squared distance of its mean", "[P]")]
    Squared,
}

/// <summary>How the contribution of a set of clients is valued.</summary>
public sealed record ContributionOptions
{
    [Setting("Target g of the contribution in GHz min", "arXiv:2202.10938 (10)", 1e-9, 1e9,
        Name = "contribution-target-ghz-min")]
    public double TargetGhzMin { get; init; } = 10;

    [Setting("How to value a set of clients; the resulting Shapley shares cap payments for training", "arXiv:2202.10938",
        Name = "shapley-reading")]
    public ContributionReading Reading { get; init; } = ContributionReading.Mean;
}

/// <summary>
/// The contribution of a set of clients by how close its work is to a target. It depends on the number of its members and the
/// sum of their works only. As printed, G in Eq. (5) does not depend on S at all and every Shapley value would be 0.
/// </summary>
/// <param name="works">Work μ of each client in GHz min, at least 0; at least one client.</param>
public sealed class ContributionGame(IReadOnlyList<double> works, ContributionOptions options)
{
    /// <summary>Work μ of each client.</summary>
    public IReadOnlyList<double> Works => works;

    /// <summary>Target g.</summary>
    public double Target => options.TargetGhzMin;

    /// <summary>How a set is valued.</summary>
    public ContributionReading Reading => options.Reading;

    /// <summary>
    /// W, the greatest distance from the target over all sets, so that no value is negative. Deviation: the empty set is
    /// included; without it identical clients would have shares of 0/0.
    /// </summary>
    public double Ceiling { get; } = options.Reading switch
    {
        ContributionReading.Sum => Math.Max(options.TargetGhzMin, (works.Sum() / works.Count) - options.TargetGhzMin),
        ContributionReading.Squared => Math.Pow(Math.Max(options.TargetGhzMin, works.Max() - options.TargetGhzMin), 2),
        _ => Math.Max(options.TargetGhzMin, works.Max() - options.TargetGhzMin),
    };

    /// <summary>v(S) for a set of <paramref name="size"/> clients with <paramref name="work"/> in sum.</summary>
    public double Value(int size, double work)
    {
        var reached = Reading == ContributionReading.Sum ? work / Works.Count : size == 0 ? 0 : work / size;
        var distance = Math.Abs(reached - Target);
        return Ceiling - (Reading == ContributionReading.Squared ? distance * distance : distance);
    }

    /// <summary>v(S) for the clients whose bits are set; at most 31 clients.</summary>
    public double Value(uint members)
    {
        double work = 0;
        for (var rest = members; rest != 0; rest &= rest - 1)
        {
            work += Works[System.Numerics.BitOperations.TrailingZeroCount(rest)];
        }

        return Value(System.Numerics.BitOperations.PopCount(members), work);
    }
}
