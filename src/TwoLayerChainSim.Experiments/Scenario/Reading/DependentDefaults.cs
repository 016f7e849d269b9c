using TwoLayerChainSim.Experiments.Scenario.Environments;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>
/// Defaults that follow what they depend on where they would not fit it, so that nobody is sent to a key that he did not write: limits
/// in pairs, the number of generated samples, and the hot spot of a small cell. Whatever is valid without it stays as it is.
/// </summary>
internal sealed class DependentDefaults
{
    private const string Cell = "network.cell-radius", Radius = "network.hot-spot-radius", Nearest = "network.min-distance";
    private const string From = "network.hot-spot-distance-min", To = "network.hot-spot-distance-max";
    private readonly Dictionary<string, double> _changed = [];
    private readonly ResolvedScenario _scenario;

    private DependentDefaults(ResolvedScenario scenario)
    {
        _scenario = scenario;
        InOrder("devices.cpu-min", "devices.cpu-max");
        InOrder("reputation.success-probability-min", "reputation.success-probability-max");
        FitDeviation("backbone");
        FitDeviation("d2d");
        FitHotSpot(scenario.Settings.World.Placement.Kind == PlacementKind.HotSpot);
        var learning = scenario.Settings.World.Learning;
        if (learning.Data == ImageOrigin.Generated && learning.Mode == LearningMode.Real
            && ScenarioWork.SamplesNeeded(scenario.Settings.World) is var needed && needed <= ScenarioWork.MostGeneratedSamples)
        {
            Set("learning.train-samples", Math.Max(Number("learning.train-samples"), needed));
        }
    }

    /// <summary>The keys whose defaults follow other keys or the environment, and those that keep an environment from acting.</summary>
    public static ImmutableHashSet<string> Keys { get; } =
    [
        Radius, Nearest, From, To, "learning.train-samples", "reputation.success-probability-min", "reputation.success-probability-max",
        .. EnvironmentCatalog.Entries.SelectMany(entry => entry.Values).SelectMany(value => value.Unless.Add(value.Key)),
    ];

    /// <summary>The scenario with such defaults as fit.</summary>
    public static ResolvedScenario In(ResolvedScenario scenario)
    {
        var changed = new DependentDefaults(scenario)._changed;
        return changed.Count == 0 ? scenario : new([.. scenario.Values.Select(
            value => changed.TryGetValue(value.Key.Path, out var number) ? value with { Value = ValueOf(value.Key, number) } : value)]);
    }

    /// <summary>A limit that was not written gives way to the other one.</summary>
    private void InOrder(string smaller, string larger)
    {
        if (Number(smaller) > Number(larger))
        {
            Set(smaller, Number(larger));
            Set(larger, Number(smaller));
        }
    }

    /// <summary>A small mean delay has half of it as deviation, and a large deviation a mean of twice as much.</summary>
    private void FitDeviation(string section)
    {
        var (mean, deviation) = ($"{section}.delay-mean", $"{section}.delay-deviation");
        if (Number(deviation) > ScenarioRules.LargestDeviation * Number(mean))
        {
            Set(deviation, Number(mean) / 2);
        }

        if (Number(mean) > 0 && Number(deviation) > ScenarioRules.LargestDeviation * Number(mean))
        {
            Set(mean, Number(deviation) * 2);
        }
    }

    private void FitHotSpot(bool isUsed)
    {
        var cell = Number(Cell);
        if (Number(Nearest) > cell || (isUsed && (Number(To) + Number(Radius) > cell || Number(From) > Number(To))))
        {
            Set(Nearest, Math.Min(Number(Nearest), cell / 2));
            if (isUsed)
            {
                Set(Radius, Math.Min(Number(Radius), (cell - Number(Nearest)) / 4));
                Set(To, Math.Min(Number(To), cell - Number(Radius)));
                Set(From, Math.Min(Number(From), Number(To)));
            }
        }
    }

    private double Number(string key) => _changed.TryGetValue(key, out var number) ? number : _scenario[key].Value.Number;

    /// <summary>Changes a default; what was written stays.</summary>
    private void Set(string key, double number)
    {
        if (_scenario[key].Origin == ValueOrigin.Default && number != Number(key))
        {
            _changed[key] = number;
        }
    }

    private static ScenarioValue ValueOf(ScenarioKey key, double number)
    {
        var text = NumberText.Shortest(number);
        return key.Dimension is { } dimension ? new($"{text} {dimension.SiUnit}", text, number, []) : new(text, text, number, []);
    }
}
