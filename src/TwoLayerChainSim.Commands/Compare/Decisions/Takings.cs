using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>The pay and utility in each run of a design, in multiples of the cost of an honest device's work.</summary>
internal sealed record Takings(ScenarioSettings Settings, double[] HonestPay, double[] AttackerPay, Earnings Kept)
{
    public double[] PublisherPay { get; private init; } = [];

    public double Accuracy { get; private init; }

    public string Attack => AttackText.Name(Settings.World.Attacks);

    /// <summary>An attacker's pay as a share of an honest device's.</summary>
    public double PayShare => HonestPay.Sum() > 0 ? AttackerPay.Sum() / HonestPay.Sum() : AttackerPay.Sum() > 0 ? 1 : 0;

    /// <summary>Returns null if the design pays nobody, or lacks attackers or honest devices that work.</summary>
    public static Takings? Measure(PointResult point, string design)
    {
        IReadOnlyDictionary<int, double> Read(string name) =>
            point.Find(design, MetricCatalog.EpisodeMetrics.First(one => one.Name == name))?.Values
            ?? ImmutableDictionary<int, double>.Empty;
        var (income, utility, ofAttackers) = (Read("income_honest"), Read("utility_honest"), Read("utility_malicious"));
        int[] runs = [.. utility.Keys.Intersect(ofAttackers.Keys).Where(run => income[run] > utility[run]).Order()];
        if (runs.Length == 0)
        {
            return null;
        }

        var settings = point.GetSettings(design);
        var score = LearningScore.Choose(point.Designs.Select(run => run.Scenario));
        var identities = settings.World.Attacks.SybilIdentities;
        double[] Divide(IReadOnlyDictionary<int, double> tokens, int factor = 1) =>
            [.. runs.Select(run => factor * tokens[run] / (income[run] - utility[run]))];
        var (honestPay, attackerPay) = (Divide(income), Divide(Read("income_malicious"), identities));
        var kept = new Earnings(Divide(ofAttackers, identities), Divide(utility), HonestCost: 1)
        {
            Obstacle = Earnings.FindObstacle(
                point.Find(design, Metrics.Delay)!.Status, isAnyonePaid: honestPay.Sum() + attackerPay.Sum() > 0),
        };
        return new Takings(settings, honestPay, attackerPay, kept)
        {
            PublisherPay = [.. point.Find(design, DeviceMetrics.PaymentRatio)?.Values.Values ?? [0]],
            Accuracy = point.FindMean(design, score.Metric) ?? 0,
        };
    }
}
