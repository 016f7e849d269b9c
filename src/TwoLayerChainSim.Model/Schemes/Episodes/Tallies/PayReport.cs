using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Tallies;

/// <summary>The lowest and the highest of some values.</summary>
internal readonly record struct Extremes(double Low, double High)
{
    /// <summary>Returns the extremes of two sets of values, where null stands for an empty set.</summary>
    public static Extremes? Join(Extremes? first, Extremes? second) => first is { } one && second is { } other
        ? new(Math.Min(one.Low, other.Low), Math.Max(one.High, other.High))
        : first ?? second;

    public static Extremes? Include(Extremes? known, double value) => Join(known, new(value, value));
}

/// <summary>What one device did and earned. All amounts are sums over the episodes in which it worked.</summary>
/// <param name="Cycles">The agreed training and the expected consensus work.</param>
/// <param name="Price">The tokens per minute of training.</param>
/// <param name="Pay">The tokens of the whole run.</param>
internal readonly record struct DeviceTotals(
    int Device, bool IsMalicious, int Samples, int Episodes, int UsedUpdates, double Cycles, double TrainingHz,
    double Price, double Pay)
{
    /// <summary>The user's name of the device; null without one.</summary>
    public string? Name { get; init; }
}

/// <summary>The devices of one type that took the same item of the contract in an episode.</summary>
/// <param name="Pay">Their mean pay, with the rewards for blocks and relaying, and any pay from the game.</param>
internal sealed record SignedItem(
    int Episode, int Type, double Hz, double Reward, int Devices, int Attackers, double Pay);

/// <summary>What an incentive decided in one run. Extremes are over the working devices of all episodes.</summary>
internal sealed record PayReport
{
    /// <summary>The episodes of all tasks.</summary>
    public int Episodes { get; set; }

    /// <summary>The tokens that the incentive paid.</summary>
    public double Paid { get; set; }

    /// <summary>The tokens that the design paid apart from the incentive, less its penalties.</summary>
    public double PaidByDesign { get; set; }

    /// <summary>The local blocks that earn a reward if the incentive has one.</summary>
    public long RewardedBlocks { get; set; }

    /// <summary>The selected and trusted devices that did not work, summed over the episodes.</summary>
    public Dictionary<Refusal, long> Refusals { get; set; } = [];

    /// <summary>The devices that worked, summed over the episodes.</summary>
    public long Hired { get; set; }

    /// <summary>The devices that worked in some episode.</summary>
    public int Workers { get; set; }

    /// <summary>The samples that the workers agreed to train on, summed over the episodes.</summary>
    public double HiredSamples { get; set; }

    /// <summary>The largest <see cref="BudgetPool.BudgetForAll"/> of any episode; null without that budget.</summary>
    public double? BudgetForAll { get; set; }

    /// <summary>The worst excess over a budget of the game or the contract; null for none.</summary>
    public Overspending? Overspending { get; set; }

    public Extremes? Cycles { get; set; }

    public Extremes? TrainingHz { get; set; }

    /// <summary>The tokens per minute of training; null without the game.</summary>
    public Extremes? Price { get; set; }

    /// <summary>The tokens of a device whose update was used and paid.</summary>
    public Extremes? Pay { get; set; }

    /// <summary>The last contract that devices of the first task signed; only in replication 0.</summary>
    public IReadOnlyList<SignedItem> Items { get; set; } = [];

    /// <summary>The devices of the game by rising pay, of many only a sample of workers; in replication 0.</summary>
    public IReadOnlyList<DeviceTotals> Devices { get; set; } = [];
}
