using TwoLayerChainSim.Model.Incentives.Contracts;

namespace TwoLayerChainSim.Commands.Papers.Kang2019;

/// <summary>
/// The reproduction of the contract results of Kang et al. 2019: a task publisher offers a menu with one item (CPU
/// frequency and reward) for each type of worker, where higher types have better data.
/// </summary>
/// <remarks>
/// Claims are checked for two kinds of menu. The <em>published</em> menu follows the paper's method, which only assumes
/// that a higher type never gets a lower frequency. The <em>ordered</em> menu enforces this.
/// A worker with the data accuracy ε needs log(1/ε) local iterations. The paper does not give the base of this
/// logarithm, so each menu is made for three bases.
/// </remarks>
internal sealed class ContractFigure() : Reproduction(
    "kang2019/contract", "Utility of workers by the item they choose", $"{Paper}, Figs. 5 and 7")
{
    /// <summary>The citation of the paper.</summary>
    public const string Paper = "Kang et al. 2019 (IEEE Internet of Things Journal 6(6))";

    private static readonly (IterationLogarithm Logarithm, string Name)[] Logarithms =
        [(IterationLogarithm.Base10, "log10"), (IterationLogarithm.Natural, "ln"), (IterationLogarithm.Base2, "log2")];

    /// <summary>The parameters. Default: those of Table II.</summary>
    public ContractOptions Setting { get; init; } = new();

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var published = CreateMenus(Finding.AsPublished, Contract.MakeUnironed);
        var ordered = CreateMenus("in order", Contract.Make);
        Menu[] all = [.. published, .. ordered];
        return new ReproductionResult(
            [PlotChoices(ordered[0].Contract, "kang2019-contract-choices"), PlotFrequencies(published, ordered)],
            [
                new Claim(
                    "Eqs. (18), (19), Fig. 5",
                    "No worker loses, and every worker gets the most from the item of its own type",
                    "violations of IR, IC, order, time and budget over all types and items: none",
                    [.. all.Select(CheckConditions)]),
                new Claim(
                    "Sec. VI",
                    "Frequencies do not fall with the type when all types have the same share, without being forced to",
                    "shape of the frequency against the type",
                    [.. all.Select(menu => CheckRises(menu, (item, _) => item.Frequency))]),
                new Claim(
                    "Fig. 5", "A worker with better data gets more",
                    "shape of the utility from the own item against the type",
                    [
                        .. ordered.Select(menu => CheckRises(
                            menu, (item, typeIndex) => menu.Contract.Options.WorkerUtility(typeIndex, item))),
                    ]),
                // θ is the paper's symbol for a type.
                new Claim(
                    "Eq. (19)",
                    "The contract satisfies Eq. (19) as it is printed, with θ of the item in the cost of another item",
                    "pairs of a worker's type and an item that break it: none",
                    [.. ordered.Select(CheckCompatibilityAsPrinted)]),
                CheckPrinted("The profit of the publisher is 498730", printed: 498_730, ordered, contract =>
                    contract.PublisherProfit),
                CheckPrinted("The utility of all workers is 2810", printed: 2_810, ordered, contract =>
                    contract.TotalWorkerUtility),
            ],
            "The paper does not say which logarithm counts the local iterations, nor how the accuracies of the types "
                + "lie in [0.2, 0.92]: evenly spaced here, and each claim is judged for three logarithms.");
    }

    /// <summary>Creates Fig. 5: the utility that workers of selected types get from each item.</summary>
    internal static Figure PlotChoices(Contract contract, string id) => CurveChart.Create(
        id,
        "Utility of workers by the item they choose",
        "Utility of workers of some types against the type for which the chosen item was made. Each is greatest at the "
            + "own type when the contract makes workers choose their own items.",
        new FigureAxis("item", "Item made for type", Unit: "1"),
        new FigureAxis("utility", "Utility of the worker", Unit: "1"),
        // Types are numbered from 1 here. A contract with a single type shows that one.
        new[] { 2, 4, 6, 8 }.Where(type => type <= contract.Items.Count).DefaultIfEmpty(1)
            .Select((type, i) => CurveChart.Curve(
                $"type {type}", color: i, CurveLine.Solid,
                contract.Items.Select(
                    (item, itemIndex) => (itemIndex + 1.0, contract.Options.WorkerUtility(type - 1, item))))));

    private Menu[] CreateMenus(string reading, Func<ContractOptions, Contract> make) =>
        [
            .. Logarithms.Select(
                entry => new Menu($"{reading}, {entry.Name}", make(Setting with { Logarithm = entry.Logarithm }))),
        ];

    private static Figure PlotFrequencies(Menu[] published, Menu[] ordered) => CurveChart.Create(
        "kang2019-contract-frequencies",
        "CPU frequency of each item",
        "CPU frequency of the item of each type, for three logarithms of the number of local iterations: as published, "
            + "and with frequencies kept in order.",
        new FigureAxis("type", "Type", Unit: "1"),
        new FigureAxis("frequency", "CPU frequency", Unit: "1"),
        Logarithms.SelectMany((logarithm, i) => (Curve[])
        [
            CurveChart.Curve(
                $"{logarithm.Name}, published", color: i, CurveLine.Solid,
                ByType(published[i], (item, _) => item.Frequency)),
            CurveChart.Curve(
                $"{logarithm.Name}, in order", color: i, CurveLine.Dashed,
                ByType(ordered[i], (item, _) => item.Frequency)),
        ]));

    private static IEnumerable<(double Type, double Y)> ByType(Menu menu, Func<ContractItem, int, double> quantity) =>
        menu.Contract.Items.Select((item, typeIndex) => (typeIndex + 1.0, quantity(item, typeIndex)));

    private static Finding CheckConditions(Menu menu)
    {
        var violations = ContractCheck.Violations(menu.Contract.Items, menu.Contract.Options);
        return Judge.That(
            menu.Name, violations.Count == 0,
            violations.Count == 0 ? "none" : $"{violations.Count}, first {violations[0]}");
    }

    /// <summary>Checks the claim that a quantity rises with the type, by the shape of its curve.</summary>
    private static Finding CheckRises(Menu menu, Func<ContractItem, int, double> quantity) =>
        new Shape(ByType(menu, quantity)).Judge(menu.Name, Course.Rises);

    /// <summary>
    /// Checks the IC condition, Eq. (19), as printed. It computes the cost of an item with the type that the item was
    /// made for, not the type of the worker that chooses it. The condition then says that no other type earns more from
    /// its own item than this type does, which fails whenever the types' utilities differ.
    /// </summary>
    private static Finding CheckCompatibilityAsPrinted(Menu menu)
    {
        var own = menu.Contract.Items
            .Select((item, typeIndex) => menu.Contract.Options.WorkerUtility(typeIndex, item)).ToArray();
        var broken = own.Sum(mine => own.Count(other => other > mine + 1e-9));
        return Judge.That(menu.Name, broken == 0, $"{broken} of {own.Length * (own.Length - 1)}");
    }

    /// <summary>Checks a number printed in the paper, within 0.1 %.</summary>
    private static Claim CheckPrinted(string says, double printed, Menu[] menus, Func<Contract, double> quantity) =>
        new(
            "Fig. 7", says, "the number, within a thousandth of the printed one",
            [
                .. menus.Select(menu => Judge.Level(
                    menu.Name, quantity(menu.Contract), low: printed * 0.999, high: printed * 1.001,
                    unstated: "accuracies and logarithm are not stated")),
            ]);

    private sealed record Menu(string Name, Contract Contract);
}
