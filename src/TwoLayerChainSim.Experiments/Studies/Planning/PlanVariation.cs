using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using static System.FormattableString;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>One change to the scenario of an operator's question, for the sensitivity analysis of a plan.</summary>
/// <param name="Name">The label of its runs in the column <see cref="Column"/>.</param>
/// <param name="Words">The description of the change, worded to follow "with".</param>
internal sealed record PlanVariation(string Name, string Words, params ImmutableArray<ScenarioOverride> Changes)
{
    public const string Column = "variation";

    /// <summary>
    /// Returns the variation in which <c>plan.outages</c> sites are down, drawn anew in each replication.
    /// </summary>
    public static PlanVariation Outage(ResolvedScenario scenario)
    {
        var count = scenario.Settings.Plan.Outages;
        var others = scenario["faults"].Value.Yaml.Trim()[1..^1]; // The user's faults, without the list's brackets.
        return new(
            "outages", count == 1 ? "1 site down" : $"{count} sites down",
            new ScenarioOverride(
                "faults", $"[{others}{(others.Length > 0 ? ", " : "")}{{kind: mec-down, count: {count}}}]"));
    }

    /// <summary>Returns one variation per assumption, changed by about as much as real deployments differ.</summary>
    /// <param name="areWorse">True for changes that slow episodes down, false for changes that speed them up.</param>
    public static IEnumerable<PlanVariation> OfAssumptions(ResolvedScenario scenario, bool areWorse)
    {
        var world = scenario.Settings.World;
        double By(double factor) => areWorse ? factor : 1 / factor;
        ScenarioOverride Scaled(string key, double factor) =>
            new(key,
                Invariant($"{scenario[key].Value.Number * By(factor):0.#########} ")
                    + ScenarioKeys.Get(key).Dimension!.SiUnit);
        PlanVariation Of(string name, string what, string key, double factor, double unit, string symbol)
        {
            var now = scenario[key].Value.Number / unit;
            return new(
                name, Invariant($"{what} {now * By(factor):0.###} {symbol} instead of {now:0.###}"),
                Scaled(key, factor));
        }

        if (scenario.Settings.Plan.ModelSizeBits == 0)
        {
            var now = ScenarioWork.Parameters(world.Learning);
            yield return new(
                "model-size",
                $"a model of {OperatorQuestion.FormatModelSize(now * By(4))} instead of "
                    + $"{OperatorQuestion.FormatModelSize(now)}",
                new ScenarioOverride("learning.parameters", Invariant($"{Math.Ceiling(now * By(4))}")));
        }

        if (!world.HasNetwork)
        {
            var delay = Of("link-delay", "links of", "backbone.delay-mean", 10, 1e-3, "ms");
            yield return delay with { Changes = delay.Changes.Add(Scaled("backbone.delay-deviation", 10)) };
        }

        yield return Of("link-rate", world.BackboneFile is null
            ? "links of"
            : "unrated links of", "backbone.rate", 0.1, 1e6, "Mbit/s");
        yield return Of("uplink", "an uplink of", "radio.uplink-bandwidth", 0.25, 1e6, "MHz");
        yield return Of("processing", "votes processed in", "consensus.processing", 10, 1e-3, "ms");
        yield return new(
            "training", areWorse ? "10 times the training work" : "a tenth of the training work",
            new ScenarioOverride(
                "devices.cycles-per-operation", NumberText.FormatShortest(world.Devices.CyclesPerOperation * By(10))));
    }
}
