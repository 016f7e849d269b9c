using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Papers.Wang2022;

/// <summary>Fig. 3: utilities by the work of training and of mining, with complete and incomplete information.</summary>
internal sealed class Fig3() : Reproduction(
    "wang2022/fig3", "Utilities by the work of training and of mining", $"{WangSetting.Paper}, Fig. 3")
{
    /// <summary>The setting. Default: 2.5 GHz min, the middle of the swept range, for the work that is not swept.</summary>
    public WangSetting Setting { get; init; } = new() { Training = 2.5, Mining = 2.5 };

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var byTraining = Sweep(work => Setting with { Training = work });
        var byMining = Sweep(work => Setting with { Mining = work });
        return new(
            [Figure("training", WangSetting.TrainingWork, byTraining), Figure("mining", WangSetting.MiningWork, byMining)],
            [.. Claims(byTraining, byMining), TruthfulReport()],
            "50 clients with the same work share the budget equally; the work that is not swept is 2.5 GHz min; f(x) = x. The paper "
                + "states none of them for this figure. Client utilities are those of all clients together.");
    }

    /// <summary>Theorems 3.1 and 3.2, Theorem 4.1, and exact play, by a work in GHz min.</summary>
    private static Reading<Utilities>[] Sweep(Func<double, WangSetting> at)
    {
        return
        [
            Of(Finding.AsPublished, ClientRule.Published, LeaderRule.PublishedComplete),
            Of("as published, incomplete information", ClientRule.Published, LeaderRule.PublishedIncomplete),
            Of(Finding.Exact, ClientRule.Exact, LeaderRule.Exact),
        ];

        Reading<Utilities> Of(string name, ClientRule client, LeaderRule owner) => new(
            name, WangSetting.Positions(last: 5, count: 25), work => Utilities.Of(at(work), client, owner));
    }

    private static Figure Figure(string name, FigureAxis x, Reading<Utilities>[] readings) => CurveChart.Of(
        $"wang2022-fig3-{name}",
        $"Utilities by the work of {name}",
        $"Utilities of all clients and of the model owner against the work of {name} of each client: Theorems 3.1 and 3.2 (complete "
            + "information), Theorem 4.1 (incomplete information), and exact play.",
        x,
        WangSetting.Utility,
        readings[0].Curve("owner, complete", 0, CurveLine.Solid, utilities => utilities.Owner),
        readings[1].Curve("owner, incomplete", 1, CurveLine.Solid, utilities => utilities.Owner),
        readings[2].Curve("owner, exact", 0, CurveLine.Dashed, utilities => utilities.Owner),
        readings[0].Curve("clients, complete", 2, CurveLine.Solid, utilities => utilities.Clients),
        readings[1].Curve("clients, incomplete", 3, CurveLine.Solid, utilities => utilities.Clients),
        readings[2].Curve("clients, exact", 2, CurveLine.Dashed, utilities => utilities.Clients));

    private static Claim[] Claims(Reading<Utilities>[] byTraining, Reading<Utilities>[] byMining)
    {
        var gains = new[] { byTraining, byMining }
            .SelectMany(readings => readings[0].Points.Zip(readings[1].Points, (one, other) => other.At.Owner - one.At.Owner))
            .ToArray();
        return
        [
            byTraining.Claim(
                "Fig. 3, left", "The utility of the model owner rises with the work of training", Course.Rises, at => at.Owner),
            new[] { byTraining[0], byTraining[2] }.Claim(
                "Sec. 5.2", "More work of training shortens the round, and that raises the utility of the model owner", Course.Rises,
                at => at.Owner - at.Value) with
            {
                Statistic = "shape of the utility of the model owner without f: what time and money leave",
            },
            byMining.Claim(
                "Fig. 3, right", "The utility of the model owner rises with the work of mining", Course.Rises, at => at.Owner),
            new[]
            {
                byTraining[0] with { Name = "as published, training" }, byMining[0] with { Name = "as published, mining" }, byTraining[2],
            }.Claim(
                "Fig. 3", "Clients get less with more work of training, and with more work of mining", Course.Falls,
                at => at.Clients) with
            {
                Statistic = "shape of the total utility of the clients",
            },
            new(
                "Theorems 3.2, 4.1",
                "Knowing the clients does not harm the model owner",
                "utility with complete minus that with incomplete information, least over both sweeps",
                Judge.That(
                    Finding.AsPublished, gains.Max() <= 0,
                    $"the gain of not knowing is {Judge.Text(gains.Min())} to {Judge.Text(gains.Max())}")),
        ];
    }

    /// <summary>Condition (18): what a client gains by a wrong report of its work, under Theorem 4.1 and under a posted price.</summary>
    private static Claim TruthfulReport()
    {
        var client = new WangSetting { Training = 5 }.Client;
        var bounds = new PaymentBounds(25, 5);
        return new(
            "Theorem 4.1, Eq. (18)",
            "No client gains by reporting another work than its own",
            "greatest gain over the truth for reports of 0.8 to 3 times the work (μ = ψ = 5, R_t = 25), within 1e-9",
            Gain("as published, client of Theorem 3.1", LeaderRule.PublishedIncomplete, ClientRule.Published),
            Gain("as published, exact client", LeaderRule.PublishedIncomplete, ClientRule.Exact),
            Gain("posted price, exact client", LeaderRule.PostedPrice, ClientRule.Exact));

        Finding Gain(string reading, LeaderRule pricing, ClientRule strategy)
        {
            double Utility(double factor) => pricing.Quote(
                client with { TrainingGhzMinutes = factor * 5 }, bounds, largestGhzMinutes: 10) is { } prices
                && strategy.Reply(client, prices, bounds) is { TakesPart: true } reply ? reply.Utility : 0;
            var best = Enumerable.Range(8, 23).Select(i => i / 10.0).MaxBy(Utility);
            var gain = Utility(best) - Utility(1);
            return Judge.That(
                reading, gain <= 1e-9,
                gain <= 1e-9 ? "no report gains" : $"a report of {Judge.Text(best)} times the work gains {Judge.Text(gain)}");
        }
    }

    /// <summary>Utilities of all clients and of the model owner, and what the model is worth.</summary>
    private readonly record struct Utilities(double Clients, double Owner, double Value)
    {
        public static Utilities Of(WangSetting setting, ClientRule client, LeaderRule owner)
        {
            var (work, bounds, number) = (setting.Client, setting.EqualBounds(setting.Clients), setting.Clients);
            var reply = client.Reply(work, owner.Quote(work, bounds)!.Value, bounds);
            return new(number * WangSetting.ClientUtility(reply), number * setting.OwnerUtility(work, reply), number * setting.Training);
        }
    }
}
