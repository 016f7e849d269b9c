using TwoLayerChainSim.Model.Incentives.Shapley;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// The reproduction of Fig. 5 of Wang et al. 2022: the prices that the model owner pays per minute and the clients' CPU
/// frequencies, by the amount of training work.
/// </summary>
/// <remarks>
/// Each client trains and mines, and the owner pays for both. The paper leaves open how the budget is shared among the
/// clients, so there are four readings. Three use the paper's formulas, with equal shares, shares by work, or shares by
/// Shapley value. The fourth, "exact", has equal shares, and the owner and the clients use their true optima instead of
/// the formulas.
/// </remarks>
internal sealed class Fig5() : Reproduction(
    "wang2022/fig5", "Unit prices and CPU frequencies by the work of training", $"{WangSetting.Paper}, Fig. 5")
{
    /// <summary>The largest training work of a client.</summary>
    private const double MaxWorkGhzMinutes = 5;

    /// <summary>The game's parameters. Default: those of the paper.</summary>
    public WangSetting Setting { get; init; } = new();

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // Each client has one of these works, so the clients are the points of the x axis.
        var works = WangSetting.Positions(MaxWorkGhzMinutes, Setting.Clients);
        var (published, exact) = (LeaderRule.PublishedComplete, LeaderRule.Exact);
        Reading<Trade>[] readings =
        [
            Play("as published, equal shares", works, _ => 1.0 / works.Length, published, ClientRule.Published),
            Play("as published, shares by work", works, i => works[i] / works.Sum(), published, ClientRule.Published),
            Play(
                "as published, Shapley shares", works, i => ComputeShapley(works).Shares[i], published,
                ClientRule.Published),
            Play(name: Finding.Exact, works, _ => 1.0 / works.Length, exact, ClientRule.Exact),
        ];
        return new ReproductionResult(
            [
                PlotByWork(
                    "prices", "Unit price of training",
                    new FigureAxis("price", "Unit price of training", "money/min", IsLogarithmic: true),
                    readings, trade => trade.Prices.TrainingPerMinute),
                PlotByWork(
                    "frequencies", "CPU frequency of training", WangSetting.Frequency with { IsLogarithmic = true },
                    readings,
                    trade => trade.Reply.TrainingGhz),
            ],
            [.. CheckClaims(readings), CheckShares(works), CheckContributions()],
            // ψ is the mining work; Eq. (5) defines the value of a set of clients.
            "50 clients with works of training 0.1, 0.2, ..., 5 GHz min and ψ = 5 GHz min. How shares depend on the "
                + "work is open in the paper, so each reading of Eq. (5) is judged.",
            "Clients whose Shapley value is not positive get nothing and have no price; Fig. 5 shows the others.");
    }

    /// <summary>Returns the prices and reply of each client that takes part, given its share of the budget.</summary>
    private Reading<Trade> Play(
        string name, double[] works, Func<int, double> share, LeaderRule owner, ClientRule client)
    {
        // The budget for training: what is left after reserving every client's maximum payment for mining.
        var budget = Setting.Budget - (Setting.Clients * Setting.MiningBound);
        return new Reading<Trade>(
            name,
            [
                .. from i in Enumerable.Range(0, works.Length)
                   let work = (Setting with { Training = works[i] }).Client
                   let bounds = new PaymentBounds(share(i) * budget, Setting.MiningBound)
                   let prices = owner.Quote(work, bounds)
                   where prices is not null
                   let reply = client.Reply(work, prices.Value, bounds)
                   where reply.TakesPart
                   select (works[i], new Trade(prices.Value, reply)),
            ]);
    }

    /// <summary>
    /// Computes the clients' Shapley values. A set of clients is worth more, the closer its mean work is to a target,
    /// by default 10 GHz min. All works are below that target, so a closed form applies. The two arguments for random
    /// sampling are therefore not used.
    /// </summary>
    private static ShapleyValues ComputeShapley(double[] works) =>
        ShapleyValues.Of(new ContributionGame(works, new ContributionOptions()), orders: 2, new RandomStream(0));

    /// <summary>
    /// Checks that no share of the budget is negative: as printed, and with negative values replaced by 0. The printed
    /// share is a client's Shapley value SV divided by the value v(N) of all clients.
    /// </summary>
    private static Claim CheckShares(double[] works)
    {
        var shapley = ComputeShapley(works);
        return new Claim(
            "Eqs. (4)-(6)",
            "Eq. (6) bounds the payment of every client by a share of the budget, in [0, 1]",
            "clients whose share is negative: none",
            CheckNonNegative(
                "as printed, SV / v(N)", [.. shapley.Values.Select(value => value / shapley.Values.Sum())]),
            CheckNonNegative("cut at 0", shapley.Shares));

        static Finding CheckNonNegative(string reading, IReadOnlyList<double> shares)
        {
            var negative = shares.Count(share => share < 0);
            return Judge.That(
                reading, negative == 0, $"{negative} of {shares.Count}, the least share is {Judge.Text(shares.Min())}");
        }
    }

    /// <summary>
    /// Checks whether clients with different work get different Shapley values. In Eq. (5) a set's value depends on a
    /// mean work G. As printed, G is the mean over all clients instead of the set's members, so every set has the same
    /// value and every Shapley value is 0.
    /// </summary>
    private static Claim CheckContributions()
    {
        var works = WangSetting.Positions(MaxWorkGhzMinutes, count: 10);
        var game = new ContributionGame(works, new ContributionOptions());
        return new Claim(
            "Eqs. (4), (5)",
            "Shapley values tell clients with different work apart",
            "greatest minus least value of 10 clients with works up to 5 GHz min: above 0",
            CheckSpread(
                "as printed, G the mean over all clients", _ => game.Value(size: works.Length, work: works.Sum())),
            CheckSpread("G the mean over the set", game.Value));

        // The function gives the value of a set of clients, which is passed as a bit mask.
        Finding CheckSpread(string reading, Func<uint, double> value)
        {
            var values = ShapleyEnumeration.Of(works.Length, value);
            return Judge.That(reading, values.Max() - values.Min() > 1e-9, Judge.Text(values.Max() - values.Min()));
        }
    }

    private static Figure PlotByWork(
        string name, string title, FigureAxis y, Reading<Trade>[] readings,
        Func<Trade, double?> quantity) => CurveChart.Create(
        $"wang2022-fig5-{name}",
        $"{title} by the work of training",
        $"{title} against the work of training of a client: the formulas as published under three readings of the "
            + "shares of the budget, and exact play.",
        WangSetting.TrainingWork,
        y,
        readings[0].Curve("equal shares", color: 1, CurveLine.Solid, quantity),
        readings[1].Curve("shares by work", color: 2, CurveLine.Solid, quantity),
        readings[2].Curve("Shapley shares", color: 3, CurveLine.Solid, quantity),
        readings[3].Curve("exact", color: 0, CurveLine.Dashed, quantity));

    private static Claim[] CheckClaims(Reading<Trade>[] readings) =>
    [
        readings.Claim(
            "Fig. 5, right", "The unit price of training rises with the work of training", Course.Rises,
            trade => trade.Prices.TrainingPerMinute),
        readings.Claim(
            "Fig. 5, left", "The frequency of training rises with the work of training", Course.Rises,
            trade => trade.Reply.TrainingGhz),
        new Claim(
            "Fig. 5, right", "Prices stay within the axis, 0 to 10", "greatest price of training",
            [
                .. readings.Select(reading => Judge.Level(
                    reading.Name, GetRange(reading, trade => trade.Prices.TrainingPerMinute).Max, low: 0, high: 10)),
            ]),
        new Claim(
            "Fig. 5, left", "Frequencies stay within the axis, 0 to 5 GHz", "greatest frequency of training in GHz",
            [
                .. readings.Select(reading => Judge.Level(
                    reading.Name, GetRange(reading, trade => trade.Reply.TrainingGhz).Max, low: 0, high: 5)),
            ]),
        new Claim(
            "Fig. 5", "Price and frequency of mining hardly depend on the work of training",
            "greatest over least price of mining, and frequency of mining, over the sweep: both at most 1.25",
            [.. readings.Select(CheckMiningIsSteady)]),
    ];

    /// <summary>Returns the least and the greatest value of a quantity over all clients.</summary>
    private static (double Min, double Max) GetRange(Reading<Trade> reading, Func<Trade, double> quantity) =>
        (reading.Points.Min(point => quantity(point.At)), reading.Points.Max(point => quantity(point.At)));

    /// <summary>
    /// Checks that the price and the frequency of mining each vary by a factor of at most 1.25 over all clients.
    /// </summary>
    private static Finding CheckMiningIsSteady(Reading<Trade> reading)
    {
        double Ratio(Func<Trade, double> quantity)
        {
            var (min, max) = GetRange(reading, quantity);
            return max / min;
        }

        var price = Ratio(trade => trade.Prices.MiningPerMinute);
        var frequency = Ratio(trade => trade.Reply.MiningGhz);
        return Judge.That(
            reading.Name, Math.Max(price, frequency) <= 1.25,
            $"price × {Judge.Text(price)}, frequency × {Judge.Text(frequency)}");
    }

    /// <summary>The prices offered to a client, and its reply.</summary>
    private readonly record struct Trade(Prices Prices, ClientReply Reply);
}
