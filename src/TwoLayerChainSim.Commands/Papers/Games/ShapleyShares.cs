using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.Shapley;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The game kind <c>shapley</c>: divides a budget among clients in proportion to their Shapley values. A set of clients
/// is worth more, the closer its training work is to a target.
/// </summary>
internal sealed class ShapleyShares() : Game(
    "shapley", "Shapley values of clients by their work, and their shares of a budget", Wang)
{
    private const string Wang = "arXiv:2202.10938";

    [Setting("Money to share", Wang + " (1500 less 250 for mining)", 1e-6, 1e12)]
    public double Budget { get; init; } = 1250;

    /// <summary>The target work, and the rule that turns a set's distance from the target into its value.</summary>
    [Section]
    public ContributionOptions Contribution { get; init; } = new();

    // If no exact method is fast enough, the values are estimated from random orders in which the clients join.
    [Setting("Random orders to use when values must be sampled", "[P]", 2, 10_000_000)]
    public int Orders { get; init; } = 4000;

    public override ClientGroup NewClient() => new();

    public override GameResult? Play(GameFile file)
    {
        if (ClientGroup.Expand(file) is not { } clients)
        {
            return null;
        }

        var works = clients.Select(client => client.Training).ToArray();
        var game = new ContributionGame(works, Contribution);
        var shapley = ShapleyValues.Of(game, Orders, new RandomStreams(Seed, replication: 0).Stream("shapley"));
        var table = CreateTable(works, shapley, Budget);
        return new GameResult
        {
            Findings = Summarise(game, shapley),
            Table = table,
            Rounded = ClientGroup.MergeEqualRows(table),
            Figures = [PlotShares(works, shapley)],
        };
    }

    private static ImmutableArray<string> Summarise(ContributionGame game, ShapleyValues shapley)
    {
        var negative = shapley.Values.Count(value => value < 0);
        var method = shapley.Method switch
        {
            ShapleyMethod.ClosedForm => "a formula",
            ShapleyMethod.Enumeration => "all sets of clients",
            ShapleyMethod.SubsetSums => "counts of sets by size and sum",
            _ => "random orders: see the standard errors",
        };
        var valueOfAll = game.Value(size: game.Works.Count, game.Works.Sum());
        return
        [
            $"The values of {game.Works.Count} clients sum to {Judge.Text(shapley.Values.Sum())}, what all of them add "
                + $"to nobody: {Judge.Text(valueOfAll)} minus {Judge.Text(game.Value(size: 0, work: 0))}. "
                + $"Found by {method}.",
            negative == 0
                ? "No value is negative."
                : $"{negative} of the values {(negative == 1 ? "is" : "are")} negative, which gives a share of 0: such "
                    + "a client moves the others away from the target.",
        ];
    }

    private static ResultTable CreateTable(double[] works, ShapleyValues shapley, double budget)
    {
        var shares = shapley.Shares;
        // The column "bound" is the client's share of the budget in money: the most that it can be paid.
        return new ResultTable(
            "clients", "Clients", ["client", "training_ghz_min", "shapley_value", "standard_error", "share", "bound"],
            [
                .. works.Select((work, i) => ImmutableArray.Create<ResultCell>(
                    i + 1, work, shapley.Values[i], shapley.StandardErrors[i], shares[i], shares[i] * budget)),
            ]);
    }

    /// <summary>
    /// Plots each client's share of the budget beside its share of the total work, by increasing work.
    /// </summary>
    private static Figure PlotShares(double[] works, ShapleyValues shapley)
    {
        var shares = shapley.Shares;
        var total = works.Sum();
        var byWork = works.Select((work, i) => (work, i)).OrderBy(pair => pair.work).ThenBy(pair => pair.i).ToArray();
        (double Rank, double Share)[] workShares =
            total > 0 ? [.. byWork.Select((pair, rank) => (rank + 1.0, pair.work / total))] : [];
        var proportional = CurveChart.Curve("work over all work", color: 1, CurveLine.Dotted, workShares);
        return CurveChart.WithBars(CurveChart.Create(
            "shares",
            "Shares of the budget",
            "Share of each client in the budget by its Shapley value, and in the work, with clients in the order of "
                + "their work.",
            new FigureAxis("rank", "Client, by work", Unit: "1"),
            new FigureAxis("share", "Share of the budget", Unit: "1"),
            CurveChart.Curve(
                "Shapley share", color: 0, CurveLine.Solid,
                byWork.Select((pair, rank) => (rank + 1.0, shares[pair.i]))),
            proportional));
    }
}
