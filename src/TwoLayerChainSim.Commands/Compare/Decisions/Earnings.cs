namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>The utilities of an attacker and of an honest device in the same runs, and what they show.</summary>
/// <param name="Attacker">For each run, the utility of all identities of one attacker.</param>
/// <param name="HonestCost">The mean cost of an honest device's work, in the unit of the utilities.</param>
internal sealed record Earnings(double[] Attacker, double[] Honest, double HonestCost)
{
    /// <summary>The share of the cost of honest work below which a gain or a loss is negligible.</summary>
    private const double Margin = 0.05;

    /// <summary>The reason why the utilities say nothing about the incentive; null if they do.</summary>
    public string? Obstacle { get; init; }

    /// <summary>True if an attacker makes a profit, and more than an honest device; null if unconfirmed.</summary>
    public bool? HasAttackPaid
    {
        get
        {
            var gain = Estimate.OfMean([.. Attacker.Zip(Honest, (own, honest) => own - Math.Max(0, honest))]);
            var alwaysLoses = Attacker.Length > 1 && Attacker.All(utility => utility < -Margin * HonestCost);
            if (alwaysLoses || gain.High <= Margin * HonestCost)
            {
                return false;
            }

            return gain.Low > 0 ? true : null;
        }
    }

    public bool HasAttackerProfit =>
        Obstacle is null && Attacker.Length > 0 && Attacker.Average() > Margin * HonestCost;

    /// <summary>The words after "paid" for an attack that was not better than honest work.</summary>
    public string Shortfall =>
        (Honest.Average() - Attacker.Average() > Margin * HonestCost ? "less" : "no better") + " than honest work";

    public bool DoesWorkBreakEven => Obstacle is null && Math.Abs(Honest.Average()) <= Margin * HonestCost;

    /// <summary>True if the incentive leaves honest devices with a loss in every run.</summary>
    public bool IsWorkUnderpaid =>
        Obstacle is null && Honest.Length > 0 && Honest.All(utility => utility < -Margin * HonestCost);

    /// <summary>Returns the <see cref="Obstacle"/> of a design. Without new blocks, no work is paid.</summary>
    public static string? FindObstacle(DesignStatus status, bool isAnyonePaid) => status switch
    {
        _ when !isAnyonePaid => "nobody was paid",
        DesignStatus.Stopped => "the design stopped",
        DesignStatus.Idle => "most episodes used no update",
        _ => null,
    };
}
