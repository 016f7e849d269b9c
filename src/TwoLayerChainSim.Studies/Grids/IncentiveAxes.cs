using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The keys of budgets and of reputation thresholds, and the metrics that a sweep over them shows.</summary>
internal static class IncentiveAxes
{
    public const string GameBudget = "stackelberg.budget";
    public const string MiningBudget = "stackelberg.mining-budget";
    public const string ContractBudget = "contract.budget-per-device";

    public static ImmutableArray<string> Thresholds { get; } =
        ["two-layer.selection-threshold", "contract.reputation-min"];

    /// <summary>Lists the keys of the thresholds that can keep a device of a scenario out.</summary>
    public static IEnumerable<string> ListActiveThresholds(ResolvedScenario scenario) =>
        Thresholds.Where(key => scenario.Uses(key) && scenario[key].Value.Number > 0);

    /// <exception cref="InputException">A study has <c>--budget</c>, but no incentive that pays.</exception>
    public static void RequirePayer(ResolvedScenario scenario, IEnumerable<ResolvedScenario> points)
    {
        if (scenario.IsSet(Flag.Budget.Key)
            && !points.Append(scenario).Any(point => IncentiveCatalog.Pays(point.Settings.Incentive)))
        {
            throw new InputException(
                $"{scenario[Flag.Budget.Key].Origin}: nobody is paid; add --incentive with joint, stackelberg, "
                + "contract or combined");
        }
    }

    public static bool IsBudget(string axis) =>
        axis.Split('+').All(key => key is GameBudget or MiningBudget or ContractBudget);

    public static bool IsThreshold(string axis) => axis.Split('+').All(Thresholds.Contains);

    /// <summary>Lists the metrics that precede the default ones if the user names none.</summary>
    public static Metric[] ListOpening(string[] axes)
    {
        if (axes.Contains(Flag.Budget.Key))
        {
            return [MetricCatalog.Find("devices_selected"), Metrics.Payment];
        }

        if (axes.Any(IsBudget))
        {
            return [Metrics.Payment, Metrics.TrainingFrequency, MetricCatalog.Find("income_honest")];
        }

        Metric[] excluded = [MetricCatalog.Find("excluded_malicious"), MetricCatalog.Find("excluded_honest")];
        return axes.Any(IsThreshold) ? [Metrics.Accuracy, Metrics.Delay, .. excluded] : [];
    }
}
