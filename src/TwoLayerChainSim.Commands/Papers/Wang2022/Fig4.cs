using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// The reproduction of Fig. 4 of Wang et al. 2022: the utilities of a client and of the model owner by the prices per
/// minute of training and of mining.
/// </summary>
/// <remarks>
/// A sweep varies one price and keeps the other fixed. Each sweep is computed under two readings. Reading 0 uses the
/// reply of the paper's Theorem 3.1, and reading 1 uses the client's exact optimum. μ and ψ are the training and mining
/// work. f(x) is the worth of a model trained with the work x.
/// </remarks>
internal sealed class Fig4() : Reproduction(
    "wang2022/fig4", "Utilities by the unit prices of training and of mining", $"{WangSetting.Paper}, Fig. 4")
{
    private const double MaxPrice = 10;

    /// <summary>The game's parameters. Default: those of the paper.</summary>
    public WangSetting Setting { get; init; } = new();

    /// <summary>The price that is not swept, per min. Default 5; the paper does not state it.</summary>
    public double OtherPrice { get; init; } = 5;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var prices = WangSetting.Positions(MaxPrice, count: 40);
        var byTraining = Setting.Client.Replies(prices, price => new Prices(price, OtherPrice));
        var byMining = Setting.Client.Replies(prices, price => new Prices(OtherPrice, price));
        return new ReproductionResult(
            [
                PlotUtilities("training", WangSetting.TrainingPrice, byTraining),
                PlotUtilities("mining", WangSetting.MiningPrice, byMining),
            ],
            [.. CheckClaims(byTraining, byMining), CheckTheorem31()],
            string.Create(
                CultureInfo.InvariantCulture,
                $"One client with μ = 10 and ψ = 5 GHz min, the other price {OtherPrice} per min, f(x) = x: "
                    + $"the paper states none."));
    }

    private Figure PlotUtilities(string name, FigureAxis x, Reading<ClientReply>[] readings) => CurveChart.Create(
        $"wang2022-fig4-{name}",
        $"Utilities by the unit price of {name}",
        $"Utility of a client and what it adds to that of the model owner against the unit price of {name}, with the "
            + "client of Theorem 3.1 and with one that maximises its utility.",
        x,
        WangSetting.Utility,
        readings[0].Curve("client, Thm 3.1", color: 2, CurveLine.Solid, GetClientUtility),
        readings[1].Curve("client, exact", color: 2, CurveLine.Dashed, GetClientUtility),
        readings[0].Curve("owner, Thm 3.1", color: 0, CurveLine.Solid, GetOwnerUtility),
        readings[1].Curve("owner, exact", color: 0, CurveLine.Dashed, GetOwnerUtility));

    private Claim[] CheckClaims(Reading<ClientReply>[] byTraining, Reading<ClientReply>[] byMining) =>
    [
        byTraining.Claim(
            "Fig. 4, left", "The utility of the model owner rises with the unit price of training", Course.Rises,
            GetOwnerUtility),
        new Claim(
            "Fig. 4, left",
            "The utility of a client does not grow much with the unit price of training",
            "share of its growth over the sweep that the second half of the sweep brings, at most 0.25",
            [.. byTraining.Select(CheckSaturation)]),
        byMining.Claim(
            "Fig. 4, right", "The utility of a client rises with the unit price of mining", Course.Rises,
            GetClientUtility),
        byMining.Claim(
            "Fig. 4, right", "The utility of the model owner rises with the unit price of mining", Course.Rises,
            GetOwnerUtility),
        byMining.Claim(
            "Sec. 5.2", "A higher unit price of mining makes clients mine faster", Course.Rises,
            ClientReplies.MiningGhz) with
        {
            Statistic = "shape of the frequency of mining",
        },
    ];

    /// <summary>
    /// Checks how often and by how much Theorem 3.1 misses the best reply, over a grid of both prices.
    /// </summary>
    private Claim CheckTheorem31()
    {
        var grid = WangSetting.Positions(MaxPrice, count: 28);
        // For each pair of prices at which the client can take part: the share of its best utility that it loses by
        // following Theorem 3.1. replies[0] follows the theorem, and replies[1] is the exact optimum.
        var losses =
            (from training in grid
             let replies = Setting.Client.Replies(grid, mining => new Prices(training, mining))
             from pair in replies[0].Points.Zip(
                 replies[1].Points, (published, best) => (Published: published.At, Best: best.At))
             where pair.Best.TakesPart
             select 1 - ((GetClientUtility(pair.Published) ?? 0) / pair.Best.Utility)).ToArray();
        var optimal = losses.Count(loss => loss <= 1e-9);
        var optimalShare = (double)optimal / losses.Length;
        return new Claim(
            "Theorem 3.1",
            "The frequencies of Theorem 3.1 maximise the utility of a client",
            $"share of {losses.Length} pairs of prices up to 10 per min at which no other reply is better "
                + $"(within 1e-9)",
            Judge.That(
                Finding.AsPublished,
                optimal == losses.Length,
                $"at {Judge.Text(optimalShare)} of them; loss {Judge.Text(losses.Average())} of the best on average, "
                    + $"{Judge.Text(losses.Max())} at most"));
    }

    private static double? GetClientUtility(ClientReply reply) => reply.TakesPart ? reply.Utility : null;

    private double? GetOwnerUtility(ClientReply reply) =>
        reply.TakesPart ? Setting.OwnerUtility(Setting.Client, reply) : null;

    /// <summary>
    /// Checks that the utility levels off: the upper half of the price range must bring at most a quarter of its total
    /// growth.
    /// </summary>
    private static Finding CheckSaturation(Reading<ClientReply> reading)
    {
        var points = reading.Points;
        var (first, last) = (points[0].At.Utility, points[^1].At.Utility);
        var middle = points.MinBy(point => Math.Abs(point.X - (MaxPrice / 2))).At.Utility;
        var share = (last - middle) / (last - first);
        return Judge.That(
            reading.Name, share is >= 0 and <= 0.25,
            $"from {Judge.Text(first)} to {Judge.Text(last)}, of which the second half brings a share of "
                + $"{Judge.Text(share)}");
    }
}
