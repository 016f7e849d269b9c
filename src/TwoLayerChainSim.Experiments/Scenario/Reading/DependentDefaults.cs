using TwoLayerChainSim.Experiments.Scenario.Environments;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>
/// The adjustment of defaults that would conflict with values that the user set, so that no error points to a key that
/// the user did not write.
/// </summary>
/// <remarks>
/// It covers minimum and maximum pairs, link delay deviations, the number of generated samples, and the hot spot (the
/// disc in which a cell's devices cluster). These stay unchanged in a scenario that is already valid. It also scales
/// the incentives' frequencies to measured device speeds.
/// </remarks>
internal sealed class DependentDefaults
{
    private const string CellRadius = "network.cell-radius";
    private const string HotSpotRadius = "network.hot-spot-radius";
    private const string MinDistance = "network.min-distance";
    private const string HotSpotDistanceMin = "network.hot-spot-distance-min";
    private const string HotSpotDistanceMax = "network.hot-spot-distance-max";
    private const string StackelbergPace = "stackelberg.pace";
    private const string ContractFrequencyUnit = "contract.frequency-unit";

    /// <summary>The adjusted values by key, in SI units.</summary>
    private readonly Dictionary<string, double> _changed = [];
    private readonly ResolvedScenario _scenario;

    private DependentDefaults(ResolvedScenario scenario)
    {
        _scenario = scenario;
        FitLimits("devices.cpu-min", "devices.cpu-max");
        FitLimits("reputation.success-probability-min", "reputation.success-probability-max");
        FitDeviation("backbone");
        FitDeviation("d2d");
        FitHotSpot(scenario.Settings.World.Placement.Kind == PlacementKind.HotSpot);
        FitIncentives(scenario.Settings.World);

        // Generate enough training samples for all devices and validation sets, unless that exceeds the limit.
        var learning = scenario.Settings.World.Learning;
        if (learning.Data == ImageOrigin.Generated && learning.Mode == LearningMode.Real
            && ScenarioWork.SamplesNeeded(scenario.Settings.World) is var needed
            && needed <= ScenarioWork.MaxGeneratedSamples)
        {
            Set("learning.train-samples", Math.Max(Number("learning.train-samples"), needed));
        }
    }

    /// <summary>
    /// The keys that take part in such dependencies: those that this class adjusts, those that an environment sets, and
    /// those that switch off an environment's value when a scenario sets them (<c>Unless</c>).
    /// </summary>
    public static ImmutableHashSet<string> Keys { get; } =
    [
        HotSpotRadius, MinDistance, HotSpotDistanceMin, HotSpotDistanceMax, "learning.train-samples",
        "reputation.success-probability-min", "reputation.success-probability-max",
        StackelbergPace, ContractFrequencyUnit,
        .. EnvironmentCatalog.Entries.SelectMany(entry => entry.Values)
            .SelectMany(value => value.Unless.Add(value.Key)),
    ];

    /// <summary>Returns the scenario with its conflicting defaults adjusted.</summary>
    public static ResolvedScenario Apply(ResolvedScenario scenario)
    {
        scenario = RestorePortOfEnvironment(scenario);
        var changed = new DependentDefaults(scenario)._changed;
        return changed.Count == 0 ? scenario : new ResolvedScenario([.. scenario.Values.Select(Adjust)]);

        ResolvedValue Adjust(ResolvedValue value) => changed.TryGetValue(value.Key.Path, out var number)
            ? value with { Value = CreateValue(value.Key, number) }
            : value;
    }

    /// <summary>
    /// Gives a list of sites the environment's value of <c>backbone.port</c>. Any <c>backbone.file</c> switches that
    /// value off, because a network has routers, but the sites of a list have the environment's links.
    /// </summary>
    private static ResolvedScenario RestorePortOfEnvironment(ResolvedScenario scenario)
    {
        var port = scenario["backbone.port"];
        var environment = EnvironmentCatalog.Entries.First(entry => entry.Name == scenario.Settings.Environment);
        if (port.Origin != ValueOrigin.Default
            || environment.Values.FirstOrDefault(value => value.Key == port.Key.Path) is not { } preset
            || !PositionFiles.IsSiteList(scenario["backbone.file"].Value))
        {
            return scenario;
        }

        var restored = port with
        {
            Value = new ScenarioValue(Yaml: preset.Value, Text: preset.Value, Number: 0, Items: []),
            Environment = preset,
        };
        return new ResolvedScenario(scenario.Values.Replace(port, restored));
    }

    /// <summary>
    /// Repairs a minimum that exceeds its maximum: the limit that the user did not set takes the other's value.
    /// </summary>
    private void FitLimits(string smaller, string larger)
    {
        if (Number(smaller) > Number(larger))
        {
            // Set ignores a key that the user set, so it is safe to try both.
            Set(smaller, Number(larger));
            Set(larger, Number(smaller));
        }
    }

    /// <summary>
    /// Sets the deviation to half the mean if it is too large for the mean. If the user set the deviation, raises the
    /// mean instead.
    /// </summary>
    private void FitDeviation(string section)
    {
        var (mean, deviation) = ($"{section}.delay-mean", $"{section}.delay-deviation");
        if (Number(deviation) > ScenarioRules.MaxDeviationRatio * Number(mean))
        {
            Set(deviation, Number(mean) / 2);
        }

        // The deviation is still too large only if the user set it, so that Set left it unchanged.
        if (Number(mean) > 0 && Number(deviation) > ScenarioRules.MaxDeviationRatio * Number(mean))
        {
            Set(mean, Number(deviation) * 2);
        }
    }

    /// <summary>
    /// Shrinks the hot spot, and the minimum distance of a device from its base station, until they fit into the cell.
    /// </summary>
    /// <param name="isUsed">Whether devices are placed in a hot spot.</param>
    private void FitHotSpot(bool isUsed)
    {
        // HotSpotDistanceMin and HotSpotDistanceMax limit the distance of the disc's centre from the base station.
        var cellRadius = Number(CellRadius);
        var hotSpotIsInvalid = isUsed
            && (Number(HotSpotDistanceMax) + Number(HotSpotRadius) > cellRadius
                || Number(HotSpotDistanceMin) > Number(HotSpotDistanceMax));
        if (Number(MinDistance) > cellRadius || hotSpotIsInvalid)
        {
            // The fractions 1/2 and 1/4 leave a margin, so that there is room to place the disc.
            Set(MinDistance, Math.Min(Number(MinDistance), cellRadius / 2));
            if (isUsed)
            {
                Set(HotSpotRadius, Math.Min(Number(HotSpotRadius), (cellRadius - Number(MinDistance)) / 4));
                Set(HotSpotDistanceMax, Math.Min(Number(HotSpotDistanceMax), cellRadius - Number(HotSpotRadius)));
                Set(HotSpotDistanceMin, Math.Min(Number(HotSpotDistanceMin), Number(HotSpotDistanceMax)));
            }
        }
    }

    /// <summary>
    /// Scales the frequencies that incentives ask for so that the slowest device can take part. Their own defaults suit
    /// the paper's environment with uniformly drawn speeds, and are kept there.
    /// </summary>
    private void FitIncentives(WorldOptions world)
    {
        if (!world.IsMeasured && world.Devices.Speeds.IsEmpty)
        {
            return;
        }

        // Both keys range from 1 kHz to 1000 GHz. A contract's items ask for up to 0.7 frequency units, so the slowest
        // device can take any item if a unit is 1.4 times its speed.
        const double minHz = 1e3, maxHz = 1e12, unitPerSlowestSpeed = 1.4;
        var slowestHz = Math.Max(minHz, Math.Round(world.Devices.SlowestHz));
        Set(StackelbergPace, slowestHz);
        Set(ContractFrequencyUnit, Math.Min(Math.Round(unitPerSlowestSpeed * slowestHz), maxHz));
    }

    /// <summary>Returns the current value of a key, including any adjustment so far.</summary>
    private double Number(string key) =>
        _changed.TryGetValue(key, out var number) ? number : _scenario[key].Value.Number;

    /// <summary>Changes the value of a key, unless the user set it.</summary>
    private void Set(string key, double number)
    {
        if (_scenario[key].Origin == ValueOrigin.Default && number != Number(key))
        {
            _changed[key] = number;
        }
    }

    private static ScenarioValue CreateValue(ScenarioKey key, double number)
    {
        var text = NumberText.FormatShortest(number);
        var yaml = key.Dimension is { } dimension ? $"{text} {dimension.SiUnit}" : text;
        return new ScenarioValue(yaml, text, number, Items: []);
    }
}
