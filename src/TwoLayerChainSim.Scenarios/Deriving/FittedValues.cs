using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Validation;

namespace TwoLayerChainSim.Scenarios.Deriving;

/// <summary>The fit of open keys to the values that are set, so that no error points to an open key.</summary>
/// <remarks>
/// It repairs pairs of minimum and maximum, the deviations of link delays, the number of generated samples, and the hot
/// spot, each only if it would be invalid. It also scales the CPU frequencies that incentives ask for to the measured
/// speeds of the devices, and lets BLADE-FL tune its block time.
/// </remarks>
internal sealed class FittedValues
{
    private const string CellRadius = "network.cell-radius";
    private const string HotSpotRadius = "network.hot-spot-radius";
    private const string MinDistance = "network.min-distance";
    private const string HotSpotDistanceMin = "network.hot-spot-distance-min";
    private const string HotSpotDistanceMax = "network.hot-spot-distance-max";
    private const string StackelbergPace = "stackelberg.pace";
    private const string ContractFrequencyUnit = "contract.frequency-unit";
    private const string BladeBlockTime = "blade-fl.block-time";
    private const string Margin = "stackelberg.margin";
    private const string MiningBudget = "stackelberg.mining-budget";
    private const string ViewsMax = "consensus.views-max";
    private const string TrainSamples = "learning.train-samples";

    /// <summary>The adjusted values by key, in SI units.</summary>
    private readonly Dictionary<string, double> _changed = [];
    private readonly ResolvedScenario _scenario;

    private FittedValues(ResolvedScenario scenario) => _scenario = scenario;

    public static void Derive(DerivedValues values)
    {
        foreach (var (key, number) in new FittedValues(values.Scenario).FitAll())
        {
            values.Store(values[key] with { Value = CreateValue(values[key].Key, number) });
        }
    }

    /// <summary>Computes all adjustments and returns the new values by key.</summary>
    private Dictionary<string, double> FitAll()
    {
        var world = _scenario.Settings.World;
        FitLimits("devices.cpu-min", "devices.cpu-max");
        FitLimits("reputation.success-probability-min", "reputation.success-probability-max");
        FitDeviation("backbone");
        FitDeviation("d2d");
        WidenHotSpot(world);
        FitHotSpot(world.Placement.Kind == PlacementKind.HotSpot);
        FitIncentives(world);
        FitPayments();
        FitTrainingSamples(world);
        FitWaitLimits(world);
        if (!world.Load.Parameters.IsEmpty)
        {
            // Estimates and checks before a run are then made for the largest task.
            Set(Flag.Parameters.Key, world.Load.Parameters.Max());
        }

        if (_scenario.Settings.Scheme == BladeFlScheme.Entry.Name)
        {
            Set(BladeBlockTime, 0);
        }

        return _changed;
    }

    private void FitPayments()
    {
        var (budget, usual) = (Number("stackelberg.budget"), new StackelbergIncentiveOptions());
        if (Number(MiningBudget) > budget)
        {
            Set(MiningBudget, budget * usual.MiningBudget / usual.Budget);
        }

        if (_scenario.Settings.Incentive == JointIncentive.Entry.Name)
        {
            Set(Margin, JointIncentive.Margin);
        }
    }

    private void FitWaitLimits(WorldOptions world)
    {
        // All faulty sites may lead in a row, and then ask for one more view, without stopping their committee.
        var faultyLeaders = CountFaultyLeaders(world);
        Set(ViewsMax, Math.Max(Number(ViewsMax), Math.Max(faultyLeaders, world.Attacks.MaliciousMecNodes) + 1));
    }

    /// <summary>Returns an upper bound on the faulty leaders in a row of a chain of sites that has a quorum.</summary>
    private int CountFaultyLeaders(WorldOptions world)
    {
        var victims = _scenario.Settings.Faults.Sum(fault => fault.Spec.CountFaultySites(world.MecNodes));
        var faulty = victims + world.Attacks.MaliciousMecNodes + world.Attacks.MalfunctioningMecNodes;
        if (faulty == 0)
        {
            return 0;
        }

        var repeatedDraws = Flag.Consensus.Keys.Max(
            key => ConsensusCatalog.FindCommittee(_scenario[key].Value.Text).MaxConsecutiveFaultyLeaders);
        return Math.Min(faulty, world.MecNodes / 2) + repeatedDraws;
    }

    /// <summary>Generates enough samples for all devices and validation sets, unless that exceeds the limit.</summary>
    private void FitTrainingSamples(WorldOptions world)
    {
        var generatesSamples = world.Learning.Data == ImageOrigin.Generated && world.Learning.Mode == LearningMode.Real;
        var needed = ScenarioWork.SamplesNeeded(world);
        if (generatesSamples && needed <= ScenarioWork.MaxGeneratedSamples && needed > Number(TrainSamples))
        {
            // Even a stated number grows, because it was meant for another size.
            _changed[TrainSamples] = needed;
        }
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

    /// <summary>Gives a crowded hot spot the room that random placement needs: half of it stays free.</summary>
    private void WidenHotSpot(WorldOptions world)
    {
        var needed = Math.Ceiling(Number("network.device-spacing") * Math.Sqrt(world.MostDevicesPerMec / 2.0));
        if (world.Placement.Kind == PlacementKind.HotSpot && needed > Number(HotSpotRadius))
        {
            Set(HotSpotRadius, needed);
        }
    }

    /// <summary>
    /// Shrinks the hot spot, and the minimum distance of a device from its base station, until they fit into the cell.
    /// </summary>
    /// <param name="isUsed">Whether devices are placed in a hot spot.</param>
    private void FitHotSpot(bool isUsed)
    {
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
        var isOfPaper = _scenario.Settings.Environment == EnvironmentCatalog.Feng2022.Name;
        if (isOfPaper && world.Devices.Speeds.IsEmpty && !ProcessorSpeeds.AreListed(world))
        {
            return;
        }

        // Both keys range from 1 kHz to 1000 GHz. A contract asks for up to 0.7 frequency units, so the slowest device
        // can accept any contract if one unit is 1.4 times its speed (0.7 × 1.4 < 1).
        const double minHz = 1e3, maxHz = 1e12, unitPerSlowestSpeed = 1.4;
        var slowestHz = Math.Max(minHz, Math.Round(ProcessorSpeeds.GetSlowestHz(world)));

        // A valid pace is at most FastestHz, the maximum of the speed distribution. The devices in a device file may
        // all be faster than that, so the pace is capped.
        Set(StackelbergPace, Math.Min(slowestHz, Math.Max(minHz, world.Devices.FastestHz)));
        Set(ContractFrequencyUnit, Math.Min(Math.Round(unitPerSlowestSpeed * slowestHz), maxHz));
    }

    /// <summary>Returns the current value of a key, including any adjustment so far.</summary>
    private double Number(string key) =>
        _changed.TryGetValue(key, out var number) ? number : _scenario[key].Value.Number;

    /// <summary>Changes the value of a key, if it is open.</summary>
    private void Set(string key, double number)
    {
        if (_scenario[key].IsOpen && number != Number(key))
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
