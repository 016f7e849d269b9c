using TwoLayerChainSim.Model.Incentives.Shapley;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// The reproduction of Fig. 2 of Wang et al. 2022: the utilities of the clients and of the model owner, who prices
/// their training and mining, by the number of clients.
/// </summary>
/// <remarks>
/// A client is a device that trains and mines. Each side plays the paper's strategy (Theorem 3.1 for clients, Theorem
/// 3.2 for the owner), a random one, or its exact optimum.
/// </remarks>
internal sealed class Fig2() : Reproduction(
    "wang2022/fig2", "Utilities for four pairs of strategies, by the number of clients", $"{WangSetting.Paper}, Fig. 2")
{
    /// <summary>The x axis has 5, 10, 15, ... clients.</summary>
    private const int ClientCountStep = 5;

    /// <summary>The game's parameters. Default: those of the paper.</summary>
    public WangSetting Setting { get; init; } = new();

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        int[] clientCounts =
            [.. Enumerable.Range(1, Setting.Clients / ClientCountStep).Select(i => i * ClientCountStep)];

        var pairs = clientCounts.Select(clients => StrategyPairs.Compute(Setting, clients, settings)).ToArray();
        return new ReproductionResult(
            [PlotUtilities(clientCounts, pairs, isOwner: false), PlotUtilities(clientCounts, pairs, isOwner: true)],
            [
                .. CheckRankings(pairs[^1]),
                .. CheckAxisRanges(clientCounts, pairs),
                CheckTheorem32(pairs[^1]),
                CheckMiningBound(),
                CheckIdenticalClients(),
            ],
            // ψ is the mining work, and f(x) the worth of a model trained with work x.
            "ψ = 5 GHz min and f(x) = x: the paper states neither.",
            "Random strategies are uniform over what is feasible, and payments are cut at the bounds of the budget "
                + "unless a row says otherwise: the paper defines neither.");
    }

    private static Figure PlotUtilities(int[] clientCounts, StrategyPairs[] pairs, bool isOwner)
    {
        var who = isOwner ? "the model owner" : "all clients";
        Curve Plot(string label, int color, CurveLine line, Func<StrategyPairs, PairUtility> select) =>
            CurveChart.Curve(
                label, color, line,
                clientCounts.Select(
                    (n, i) => ((double)n, isOwner ? select(pairs[i]).Owner : select(pairs[i]).Clients)));
        return CurveChart.Create(
            isOwner ? "wang2022-fig2-owner" : "wang2022-fig2-clients",
            $"Utility of {who}, client strategy against owner strategy",
            $"Utility of {who} against the number of clients, for pairs of client strategy and model owner strategy: "
                + "Theorems 3.1 and 3.2 as published, random ones, and exact ones. Bands are 95 % intervals of the "
                + "mean over replications.",
            new FigureAxis("clients", "Number of clients", Unit: "1"),
            WangSetting.Utility,
            Plot("Thm 3.1 - Thm 3.2", color: 0, CurveLine.Solid, pair => pair.Published),
            Plot("random - Thm 3.2", color: 1, CurveLine.Dotted, pair => pair.RandomClient),
            Plot("Thm 3.1 - random", color: 2, CurveLine.Dotted, pair => pair.RandomOwner),
            Plot("random - random", color: 3, CurveLine.Dotted, pair => pair.BothRandom),
            Plot("exact - Thm 3.2", color: 1, CurveLine.Dashed, pair => pair.ExactClient),
            Plot("exact - random", color: 2, CurveLine.Dashed, pair => pair.ExactAgainstRandom),
            Plot("exact - exact", color: 0, CurveLine.Dashed, pair => pair.Exact));
    }

    /// <summary>Checks the paper's ranking of the strategy pairs, at the largest number of clients.</summary>
    private IEnumerable<Claim> CheckRankings(StrategyPairs last)
    {
        var at = $"at {Setting.Clients} clients, mean over replications with 95 % interval";
        yield return new Claim(
            "Fig. 2, left",
            "Clients get the most when both sides play their optimal strategies",
            $"total client utility {at}: both optimal against the best of the other pairs",
            Judge.Best(
                Finding.AsPublished, last.Published.Clients,
                ("random clients, optimal owner", last.RandomClient.Clients),
                ("optimal clients, random owner", last.RandomOwner.Clients), ("both random", last.BothRandom.Clients)),
            Judge.Best(
                "as published, payments not cut at the budget", last.Published.Clients,
                ("random clients, optimal owner", last.RandomClientUncapped.Clients)),
            Judge.Best(
                Finding.Exact, last.Exact.Clients, ("optimal clients, random owner", last.ExactAgainstRandom.Clients)));
        yield return new Claim(
            "Fig. 2, left",
            "The optimal strategy of a client beats a random one",
            $"total client utility {at}, minus that of random clients at the same prices (Theorem 3.2)",
            Judge.Positive(
                Finding.AsPublished, Difference(last.Published.Clients, last.RandomClient.Clients), "difference"),
            Judge.Positive(
                Finding.Exact, Difference(last.ExactClient.Clients, last.RandomClient.Clients), "difference"));
        yield return new Claim(
            "Fig. 2, right",
            "The model owner gets the most when both sides play their optimal strategies",
            $"utility of the model owner {at}: both optimal against the best of the other pairs",
            Judge.Best(
                Finding.AsPublished, last.Published.Owner, ("random clients, optimal owner", last.RandomClient.Owner),
                ("optimal clients, random owner", last.RandomOwner.Owner), ("both random", last.BothRandom.Owner)),
            Judge.Best(
                Finding.Exact, last.Exact.Owner, ("optimal clients, random owner", last.ExactAgainstRandom.Owner)));
    }

    /// <summary>
    /// Checks that the utilities reach the values that can be read off the axes of the paper's figure.
    /// </summary>
    private static IEnumerable<Claim> CheckAxisRanges(int[] clientCounts, StrategyPairs[] pairs)
    {
        var last = pairs[^1];

        yield return new Claim(
            "Fig. 2, left",
            "The clients' total utility comes near the top of the axis, 1200",
            $"greatest total utility with both optimal at {clientCounts[^1]} clients, within 1000 to 1200",
            Judge.Level(Finding.AsPublished, last.Published.Clients.Mean!.Value, low: 1000, high: 1200),
            Judge.Level(
                "exact clients, Theorem 3.2 prices, cut at the budget", last.ExactClient.Clients.Mean!.Value, low: 1000,
                high: 1200));
        // The function f gives the worth of the model. Because the paper omits it, a value outside the range does not
        // contradict the paper.
        const string unstated = "f is not stated, f(x) = x here";
        yield return new Claim(
            "Fig. 2, right",
            "The utility of the model owner rises with the number of clients, from about −100 to at most 400",
            $"utility of the model owner with both optimal at {clientCounts[^1]} clients, within 200 to 400",
            Judge.Level(Finding.AsPublished, last.Published.Owner.Mean!.Value, low: 200, high: 400, unstated),
            Judge.Level(Finding.Exact, last.Exact.Owner.Mean!.Value, low: 200, high: 400, unstated));
    }

    /// <summary>Checks whether other prices give the owner more than those of Theorem 3.2.</summary>
    private Claim CheckTheorem32(StrategyPairs last)
    {
        var bounds = Setting.EqualBounds(Setting.Clients);

        // Theorem 4.1 gives the prices of an owner who does not know the clients' work (incomplete information).
        var incomplete = LeaderRule.PublishedIncomplete.Quote(Setting.Client, bounds)!.Value;
        var reply = ClientRule.Published.Reply(Setting.Client, incomplete, bounds);

        // This utility is not random, so the estimate has no interval.
        var incompleteUtility = new Estimate(
            Count: 1, Setting.Clients * Setting.OwnerUtility(Setting.Client, reply), StandardDeviation: null, Low: null,
            High: null);
        return new Claim(
            "Theorem 3.2",
            "The prices of Theorem 3.2 give the model owner the greatest utility",
            $"utility of the model owner at {Setting.Clients} clients against other feasible prices",
            Judge.Best(
                Finding.AsPublished, last.Published.Owner,
                ("Theorem 4.1, which knows less", incompleteUtility), ("the exact prices", last.Exact.Owner)),
            Judge.Best(
                Finding.Exact, last.Exact.Owner,
                ("Theorem 4.1", incompleteUtility), ("Theorem 3.2", last.Published.Owner)));
    }

    /// <summary>
    /// Checks that the payment for mining equals its bound R_m, with Theorem 3.2 as printed and with its misprinted
    /// exponent corrected.
    /// </summary>
    private Claim CheckMiningBound()
    {
        var bounds = Setting.EqualBounds(Setting.Clients);
        return new Claim(
            "Eq. (16)",
            "At the prices of Theorem 3.2 the payment for mining is exactly its bound R_m",
            "payment for mining of a client of Theorem 3.1, relative to R_m, within 1e-9",
            CheckRule("as printed", LeaderRule.PublishedCompleteAsPrinted),
            CheckRule("exponent corrected", LeaderRule.PublishedComplete));

        Finding CheckRule(string reading, LeaderRule pricing)
        {
            var reply =
                ClientRule.Published.Reply(Setting.Client, pricing.Quote(Setting.Client, bounds)!.Value, bounds);
            var share = reply.MiningPaid / bounds.Mining;
            return Judge.That(reading, Math.Abs(share - 1) <= 1e-9, $"{Judge.Text(share)} of R_m");
        }
    }

    /// <summary>
    /// Checks whether the budget can be divided among identical clients whose work equals the target.
    /// </summary>
    /// <remarks>
    /// The budget is divided by Shapley values. The distance of a set of clients is how far its mean work is from the
    /// target g. W is the largest distance of any set, and a set is worth W minus its own distance. The paper considers
    /// only non-empty sets, so W is 0 here. The worth v(N) of the set of all clients is then 0, and every share is 0/0.
    /// The simulator also considers the empty set, which makes W positive.
    /// </remarks>
    private Claim CheckIdenticalClients()
    {
        const int identicalClients = 10;
        var works = Enumerable.Repeat(Setting.Training, identicalClients).ToArray();
        var game = new ContributionGame(works, new ContributionOptions { TargetGhzMin = Setting.Training });
        // These values have a closed form, so the two arguments for random sampling are not used.
        var shapley = ShapleyValues.Of(game, orders: 2, new RandomStream(0));

        // The set of all clients has the distance 0, so v(N) equals W. No non-empty set is farther from the target than
        // the farthest single client.
        var valueAsPrinted = works.Max(work => Math.Abs(work - game.Target));
        return new Claim(
            "Eqs. (5), (6)",
            "Eq. (6) divides the budget among identical clients whose work is the target g, as in Fig. 2",
            "value v(N) of all clients, by which Eq. (6) divides",
            Judge.That(
                "W over non-empty sets, as printed", valueAsPrinted > 0,
                $"v(N) = {Judge.Text(valueAsPrinted)}{(valueAsPrinted > 0 ? "" : ", so each share is 0/0")}"),
            Judge.That(
                "W over all sets", game.Value(works.Length, works.Sum()) > 0,
                $"v(N) = {Judge.Text(game.Value(works.Length, works.Sum()))}, each share is "
                    + $"{Judge.Text(shapley.Shares[0])}"));
    }

    /// <summary>
    /// Subtracts two estimates of which at most one is random; the interval has the width of the random one.
    /// </summary>
    private static Estimate Difference(Estimate one, Estimate other) => new(
        Math.Max(one.Count, other.Count),
        one.Mean - other.Mean,
        one.StandardDeviation ?? other.StandardDeviation,
        (one.Low ?? one.Mean) - (other.High ?? other.Mean),
        (one.High ?? one.Mean) - (other.Low ?? other.Mean));
}
