using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// The reproduction of Fig. 3 of Wang et al. 2022: the utilities of the clients and of the model owner, who prices
/// their work, by the amount of training work μ and mining work ψ.
/// </summary>
/// <remarks>
/// The game is played under three readings:
/// <list type="number">
/// <item>As published, with complete information: the owner knows the work and prices it by Theorem 3.2.</item>
/// <item>As published, with incomplete information: clients report their work, and Theorem 4.1 prices it.</item>
/// <item>Exact: both sides play their true optimum instead of the paper's formulas.</item>
/// </list>
/// In the first two, clients choose their CPU frequencies by Theorem 3.1. The function f gives the worth of a model
/// that is trained with work x; here f(x) = x.
/// </remarks>
internal sealed class Fig3() : Reproduction(
    "wang2022/fig3", "Utilities by the work of training and of mining", $"{WangSetting.Paper}, Fig. 3")
{
    /// <summary>
    /// The game's parameters. The work that is not swept defaults to 2.5 GHz min, the middle of the swept range.
    /// </summary>
    public WangSetting Setting { get; init; } = new() { Training = 2.5, Mining = 2.5 };

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var byTraining = Sweep(work => Setting with { Training = work });
        var byMining = Sweep(work => Setting with { Mining = work });
        return new ReproductionResult(
            [
                PlotUtilities("training", WangSetting.TrainingWork, byTraining),
                PlotUtilities("mining", WangSetting.MiningWork, byMining),
            ],
            [.. CheckClaims(byTraining, byMining), CheckTruthfulness()],
            "50 clients with the same work share the budget equally; the work that is not swept is 2.5 GHz min; f(x) = "
                + "x. The paper states none of them for this figure. Client utilities are those of all clients "
                + "together.");
    }

    /// <summary>Computes the three readings for amounts of work up to 5 GHz min.</summary>
    private static Reading<Utilities>[] Sweep(Func<double, WangSetting> withWork)
    {
        return
        [
            Play(Finding.AsPublished, ClientRule.Published, LeaderRule.PublishedComplete),
            Play("as published, incomplete information", ClientRule.Published, LeaderRule.PublishedIncomplete),
            Play(Finding.Exact, ClientRule.Exact, LeaderRule.Exact),
        ];

        Reading<Utilities> Play(string name, ClientRule client, LeaderRule owner) => new(
            name, WangSetting.Positions(last: 5, count: 25), work => Utilities.Compute(withWork(work), client, owner));
    }

    private static Figure PlotUtilities(string name, FigureAxis x, Reading<Utilities>[] readings) => CurveChart.Create(
        $"wang2022-fig3-{name}",
        $"Utilities by the work of {name}",
        $"Utilities of all clients and of the model owner against the work of {name} of each client: Theorems 3.1 and "
            + "3.2 (complete information), Theorem 4.1 (incomplete information), and exact play.",
        x,
        WangSetting.Utility,
        readings[0].Curve("owner, complete", color: 0, CurveLine.Solid, utilities => utilities.Owner),
        readings[1].Curve("owner, incomplete", color: 1, CurveLine.Solid, utilities => utilities.Owner),
        readings[2].Curve("owner, exact", color: 0, CurveLine.Dashed, utilities => utilities.Owner),
        readings[0].Curve("clients, complete", color: 2, CurveLine.Solid, utilities => utilities.Clients),
        readings[1].Curve("clients, incomplete", color: 3, CurveLine.Solid, utilities => utilities.Clients),
        readings[2].Curve("clients, exact", color: 2, CurveLine.Dashed, utilities => utilities.Clients));

    private static Claim[] CheckClaims(Reading<Utilities>[] byTraining, Reading<Utilities>[] byMining)
    {
        const int Complete = 0, Incomplete = 1, Exact = 2;

        // The owner's utility with incomplete information minus that with complete information, at every point of both
        // sweeps. If knowledge never harms the owner, none of these is positive.
        var gains = new[] { byTraining, byMining }
            .SelectMany(readings => readings[Complete].Points.Zip(
                readings[Incomplete].Points, (complete, incomplete) => incomplete.At.Owner - complete.At.Owner))
            .ToArray();

        return
        [
            byTraining.Claim(
                "Fig. 3, left", "The utility of the model owner rises with the work of training", Course.Rises,
                at => at.Owner),
            // Without the model's worth f, the owner's utility is minus its costs of time and payments ("what time and
            // money leave"). This curve therefore rises only if more work really lowers these costs.
            new[] { byTraining[Complete], byTraining[Exact] }.Claim(
                "Sec. 5.2", "More work of training shortens the round, and that raises the utility of the model owner",
                Course.Rises,
                at => at.Owner - at.ModelWorth) with
            {
                Statistic = "shape of the utility of the model owner without f: what time and money leave",
            },
            byMining.Claim(
                "Fig. 3, right", "The utility of the model owner rises with the work of mining", Course.Rises,
                at => at.Owner),
            new[]
            {
                byTraining[Complete] with { Name = "as published, training" },
                byMining[Complete] with { Name = "as published, mining" }, byTraining[Exact],
            }.Claim(
                "Fig. 3", "Clients get less with more work of training, and with more work of mining", Course.Falls,
                at => at.Clients) with
            {
                Statistic = "shape of the total utility of the clients",
            },
            // The statistic's text describes the utility with complete minus that with incomplete information. The
            // finding prints the opposite difference, which it calls "the gain of not knowing".
            new Claim(
                "Theorems 3.2, 4.1",
                "Knowing the clients does not harm the model owner",
                "utility with complete minus that with incomplete information, least over both sweeps",
                Judge.That(
                    Finding.AsPublished, gains.Max() <= 0,
                    $"the gain of not knowing is {Judge.Text(gains.Min())} to {Judge.Text(gains.Max())}")),
        ];
    }

    /// <summary>
    /// Checks Eq. (18): whether a client gains by misreporting its training work. It is checked for the prices of
    /// Theorem 4.1 and for a posted price, which is the same whatever a client reports.
    /// </summary>
    private static Claim CheckTruthfulness()
    {
        var client = new WangSetting { Training = 5 }.Client;
        var bounds = new PaymentBounds(Training: 25, Mining: 5); // The paper calls the bound for training R_t.
        return new Claim(
            "Theorem 4.1, Eq. (18)",
            "No client gains by reporting another work than its own",
            "greatest gain over the truth for reports of 0.8 to 3 times the work (μ = ψ = 5, R_t = 25), within 1e-9",
            CheckGain("as published, client of Theorem 3.1", LeaderRule.PublishedIncomplete, ClientRule.Published),
            CheckGain("as published, exact client", LeaderRule.PublishedIncomplete, ClientRule.Exact),
            CheckGain("posted price, exact client", LeaderRule.PostedPrice, ClientRule.Exact));

        Finding CheckGain(string reading, LeaderRule pricing, ClientRule strategy)
        {
            // Returns the utility of a client that reports its true work times a factor. The prices depend on the
            // reported work. The client's reply, its choice of CPU frequencies, depends on the true work.
            double Utility(double factor)
            {
                // The true work is 5 GHz min. The posted price is set to suit a work of up to 10; if there is no price
                // for the report, the client earns nothing.
                var reported = client with { TrainingGhzMinutes = factor * 5 };
                if (pricing.Quote(reported, bounds, largestGhzMinutes: 10) is not { } prices)
                {
                    return 0;
                }

                var reply = strategy.Reply(client, prices, bounds);
                return reply.TakesPart ? reply.Utility : 0;
            }

            // The most profitable factor among 0.8, 0.9, ..., 3.0.
            var best = Enumerable.Range(8, 23).Select(i => i / 10.0).MaxBy(Utility);
            var gain = Utility(best) - Utility(1);
            return Judge.That(
                reading, gain <= 1e-9,
                gain <= 1e-9
                    ? "no report gains"
                    : $"a report of {Judge.Text(best)} times the work gains {Judge.Text(gain)}");
        }
    }

    /// <summary>The total utility of the clients, the utility of the model owner, and the worth of the model.</summary>
    private readonly record struct Utilities(double Clients, double Owner, double ModelWorth)
    {
        public static Utilities Compute(WangSetting setting, ClientRule clientRule, LeaderRule ownerRule)
        {
            var work = setting.Client;
            var count = setting.Clients;
            var bounds = setting.EqualBounds(count);

            // Quote returns null if no prices within the bounds let a client meet its deadline. This figure assumes
            // that such prices exist at all its points.
            var reply = clientRule.Reply(work, ownerRule.Quote(work, bounds)!.Value, bounds);

            // With f(x) = x, the model is worth the total training work.
            return new Utilities(
                count * WangSetting.ClientUtility(reply), count * setting.OwnerUtility(work, reply),
                count * setting.Training);
        }
    }
}
