using TwoLayerChainSim.Commands.Papers.Kang2019;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The game kind <c>contract</c>: computes the optimal menu of CPU frequencies and rewards that a task publisher offers
/// to workers whose data quality (their type) it cannot see. The menu has one item, a frequency and a reward, per type.
/// </summary>
internal sealed class ContractMenu() : Game(
    "contract", "A task publisher offers workers of hidden types a menu of frequency and reward", Kang)
{
    private const string Kang = "Kang et al. 2019, Table II";

    [Setting("Number of equally common types", Kang + " (10)", 1, 1000)]
    public int Types { get; init; } = 10;

    // The local accuracy epsilon is the paper's measure of data quality. A worker needs log(1/epsilon) local iterations
    // per round. A higher epsilon therefore means fewer iterations and a better type.
    [Setting("Local accuracy epsilon of the worst type", Kang + " (0.2)", 1e-6, 0.999999)]
    public double AccuracyLow { get; init; } = 0.2;

    [Setting("Local accuracy epsilon of the best type", Kang + " (0.92)", 1e-6, 0.999999)]
    public double AccuracyHigh { get; init; } = 0.92;

    // If false, the paper's solution is used, in which a better type may get a lower frequency than a worse one.
    // "Ironing" prevents this by giving such adjacent types one common frequency.
    [Setting(
        "Whether frequencies are kept in order, so that nobody gains by choosing another type's item", "[P] ironing")]
    public bool InOrder { get; init; } = true;

    /// <summary>Costs, budget and time limit. The game file lists their keys beside those above.</summary>
    [Section]
    public ContractOptions Problem { get; init; } = new();

    public override GameResult? Play(GameFile file)
    {
        if (Types > 1 && AccuracyHigh <= AccuracyLow)
        {
            file.Reject(FormattableString.Invariant($"greater than accuracy-low = {AccuracyLow}"), "accuracy-high");
            return null;
        }

        var options = Problem with { Types = ContractOptions.EvenTypes(Types, AccuracyLow, AccuracyHigh) };
        if (options.Objection is var (key, allowed))
        {
            file.Reject(allowed, key);
            return null;
        }

        var contract = InOrder ? Contract.Make(options) : Contract.MakeUnironed(options);
        var violations = ContractCheck.Violations(contract.Items, options);
        return new GameResult
        {
            Findings =
            [
                $"The publisher has a profit of {Judge.Text(contract.PublisherProfit)}, the workers a utility of "
                    + $"{Judge.Text(contract.TotalWorkerUtility)} in sum, for rewards of "
                    + $"{Judge.Text(contract.TotalReward)}{(contract.IsBudgetBinding ? ", the whole budget." : ".")}",
                violations.Count == 0
                    ? "Every worker gets the most from the item of its own type, and none loses."
                    : $"{violations.Count} conditions are violated, first {violations[0]}.",
            ],
            Table = CreateTable(contract),
            Figures = [ContractFigure.PlotChoices(contract, "choices"), PlotRewards(contract)],
        };
    }

    private static ResultTable CreateTable(Contract contract) => new(
        "items", "Items", ["type", "accuracy", "iterations", "frequency", "reward", "time", "utility"],
        [
            .. contract.Items.Select((item, n) => ImmutableArray.Create<ResultCell>(
                n + 1, contract.Options.Types[n].Accuracy, contract.Options.Iterations(n), item.Frequency, item.Reward,
                contract.Options.Time(n, item.Frequency), contract.Options.WorkerUtility(n, item))),
        ]);

    /// <summary>Plots each type's reward and utility.</summary>
    private static Figure PlotRewards(Contract contract) => CurveChart.WithBars(CurveChart.Create(
        "rewards", "Reward and utility by type",
        "Reward of the item of each type, and what is left of it to a worker of that type.",
        new FigureAxis("type", "Type", Unit: "1"), new FigureAxis("money", "Reward and utility", Unit: "1"),
        CurveChart.Curve(
            "reward", color: 0, CurveLine.Solid, contract.Items.Select((item, n) => (n + 1.0, item.Reward))),
        CurveChart.Curve(
            "utility", color: 1, CurveLine.Dashed,
            contract.Items.Select((item, n) => (n + 1.0, contract.Options.WorkerUtility(n, item))))));
}
