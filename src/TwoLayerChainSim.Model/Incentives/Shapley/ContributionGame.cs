using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>The way in which a set of clients is valued: by how close its training work comes to a target.</summary>
/// <remarks>
/// Each choice is one reading (interpretation) of Eq. (5) of Wang et al. 2022 (arXiv:2202.10938), which cannot be used
/// as printed.
/// </remarks>
internal enum ContributionReading
{
    [Choice("By the distance of its mean training work from the target", "arXiv:2202.10938, (5)")]
    Mean,

    // The set's total work is divided by the number of all clients (devices), including those outside the set.
    [Choice("By the distance of its total training work, divided among all devices", "[P]")]
    Sum,

    [Choice("By the squared distance of its mean", "[P]")]
    Squared,
}

/// <summary>Settings for valuing a set of clients. Work is in GHz min: one minute of computing at 1 GHz.</summary>
internal sealed record ContributionOptions
{
    [Setting("Target g of the contribution in GHz min", "arXiv:2202.10938 (10)", 1e-9, 1e9,
        Name = "contribution-target-ghz-min")]
    public double TargetGhzMin { get; init; } = 10;

    [Setting(
        "How to value a set of clients; the resulting Shapley shares cap payments for training", "arXiv:2202.10938",
        Name = "shapley-reading")]
    public ContributionReading Reading { get; init; } = ContributionReading.Mean;
}

/// <summary>
/// The cooperative game whose Shapley values divide the training budget among clients. A set of clients is worth more,
/// the closer its training work is to a target.
/// </summary>
/// <remarks>
/// The value depends only on the size of the set and the sum of its work. Eq. (5) as printed does not depend on the set
/// at all, so every Shapley value would be 0; <see cref="ContributionReading"/> lists the repairs.
/// </remarks>
/// <param name="works">Work μ of each client in GHz min, at least 0; at least one client.</param>
internal sealed class ContributionGame(IReadOnlyList<double> works, ContributionOptions options)
{
    /// <summary>Work μ of each client.</summary>
    public IReadOnlyList<double> Works => works;

    /// <summary>The target work g in GHz min.</summary>
    public double Target => options.TargetGhzMin;

    /// <summary>The way in which a set's distance from the target is measured.</summary>
    public ContributionReading Reading => options.Reading;

    /// <summary>
    /// The largest distance from the target that any set has. A set's value is this ceiling minus its own distance, so
    /// it is never negative.
    /// </summary>
    /// <remarks>
    /// Unlike in the paper, the empty set, whose work is 0, counts as a set. Otherwise, with identical clients, every
    /// set would have the value 0 and the budget shares would be undefined.
    /// </remarks>
    public double Ceiling { get; } = options.Reading switch
    {
        ContributionReading.Sum => Math.Max(options.TargetGhzMin, (works.Sum() / works.Count) - options.TargetGhzMin),
        ContributionReading.Squared => Math.Pow(Math.Max(options.TargetGhzMin, works.Max() - options.TargetGhzMin), 2),
        _ => Math.Max(options.TargetGhzMin, works.Max() - options.TargetGhzMin),
    };

    /// <summary>
    /// Returns the value of a set of <paramref name="size"/> clients with a total of <paramref name="work"/>.
    /// </summary>
    public double Value(int size, double work)
    {
        var meanWork = size == 0 ? 0 : work / size;
        var comparedWork = Reading == ContributionReading.Sum ? work / Works.Count : meanWork;
        var distance = Math.Abs(comparedWork - Target);
        return Ceiling - (Reading == ContributionReading.Squared ? distance * distance : distance);
    }

    /// <summary>Returns the value of the set of clients given as a bit mask; at most 31 clients.</summary>
    public double Value(uint members)
    {
        double work = 0;
        // Visit each set bit; rest &= rest - 1 clears the lowest one.
        for (var rest = members; rest != 0; rest &= rest - 1)
        {
            work += Works[System.Numerics.BitOperations.TrailingZeroCount(rest)];
        }

        return Value(System.Numerics.BitOperations.PopCount(members), work);
    }
}
