using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The unit prices of <c>plan.prices</c>.</summary>
/// <exception cref="InputException">A price is malformed.</exception>
internal sealed class PlanPrices(ResolvedScenario scenario)
{
    private const string Key = "plan.prices";

    private readonly ImmutableArray<(string Key, double Each)> _prices =
        [.. scenario.Settings.Plan.Prices.Select(text => Parse(text, scenario[Key].Origin))];

    public double Compute(PlannedRun point) =>
        _prices.Sum(price => price.Each * point.Scenario[price.Key].Value.Number);

    /// <summary>Parses <c>key=price</c>, where the key has a numeric value and the price is not negative.</summary>
    private static (string Key, double Each) Parse(string text, ValueOrigin origin)
    {
        string[] parts = [.. text.Split('=').Select(part => part.Trim())];
        if (parts is [var writtenKey, var priceText])
        {
            var key = ScenarioKeys.GetCurrentName(writtenKey);
            var index = ScenarioKeys.IndexOf(key);
            var isNumericKey =
                index >= 0 && ScenarioKeys.All[index].Kind is KeyKind.Quantity or KeyKind.Number or KeyKind.Whole;
            var isWellFormed = isNumericKey && NumberText.FindProblem(priceText) is null;
            if (isWellFormed && CsvNumbers.TryParse(priceText) is { } price && price >= 0)
            {
                return (key, price);
            }
        }

        const string Allowed = "key=price, such as network.mec-nodes=1, with a key that has a number";
        throw new InputException([new ScenarioDiagnostic(Severity.Error, origin, Key, $"found '{text}'", Allowed)]);
    }
}
