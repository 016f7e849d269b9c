using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// Finds the alternative learning programs of a scenario: those that a variant, a what-if or an axis sets in place of
/// the scenario's own program.
/// </summary>
internal static class ProgramAlternatives
{
    /// <summary>The scenario keys that hold axes. An axis is written as <c>varied-key=a,b,c</c>.</summary>
    private static readonly string[] AxisKeys = ["sweep.axes", "plan.vary", "map.x", "map.y"];

    /// <summary>
    /// Returns one copy of the scenario for each alternative program, with that program set. The list covers the
    /// alternatives of all commands, such as sweep and plan. Invalid scenarios are left out.
    /// </summary>
    public static IEnumerable<ResolvedScenario> List(ResolvedScenario scenario)
    {
        var fromVariants = ListVariantChanges(scenario)
            .Where(change => change.Key.Path == ProgramRecord.ProgramKey)
            .Select(change => scenario.WithChanges([change], overrides: []).Scenario)
            .OfType<ResolvedScenario>();
        var fromAxes = AxisKeys.SelectMany(key => ListAxisValues(scenario, key));
        return fromVariants.Concat(fromAxes);
    }

    /// <summary>Returns one copy of the scenario for each value of each axis that varies the program.</summary>
    /// <remarks>
    /// An axis may change several keys together, as in <c>a+b=1+2,3+4</c>. Each value, such as <c>1+2</c>, is then
    /// split into one value per key.
    /// </remarks>
    /// <param name="key">The scenario key that holds the axes, such as <c>plan.vary</c>.</param>
    public static IEnumerable<ResolvedScenario> ListAxisValues(ResolvedScenario scenario, string key) =>
        from axis in ParseProgramAxes(scenario, key)
        from value in axis.Values
        let changes =
            axis.Keys.Zip(axis.SplitValue(value), (name, part) => new ScenarioOverride(name, part, axis.Source))
        let changed = scenario.With(changes).Scenario
        where changed is not null
        select changed;

    /// <summary>
    /// Returns true if the key's value in a run's scenario comes from a variant, a what-if or an axis.
    /// </summary>
    public static bool SetsKey(ResolvedScenario scenario, string key)
    {
        // The origin says where a value was written. A value from an axis has the source "--axis" (the command line),
        // or a source that ends in the key that holds the axis, such as ": sweep.axes".
        var origin = scenario[key].Origin;
        return ListVariantChanges(scenario).Any(change => change.Key.Path == key && change.Origin == origin)
            || origin.Source == "--axis"
            || AxisKeys.Any(axisKey => origin.Source.EndsWith($": {axisKey}", StringComparison.Ordinal));
    }

    /// <summary>Lists the values that any variant or what-if of the scenario sets.</summary>
    private static IEnumerable<ResolvedValue> ListVariantChanges(ResolvedScenario scenario) =>
        scenario.Values.SelectMany(value => value.Value.Variants).SelectMany(variant => variant.Changes);

    /// <summary>Parses the axes that a scenario key holds, and returns those that vary the program.</summary>
    private static IEnumerable<Axis> ParseProgramAxes(ResolvedScenario scenario, string key)
    {
        var (_, value, origin) = scenario[key];

        foreach (var text in value.Items.DefaultIfEmpty(value.Text))
        {
            Axis axis;
            try
            {
                axis = Axis.Parse(text, origin, key);
            }
            catch (InputException)
            {
                // The text is no axis: the key is unset or malformed. A malformed axis is reported by the command that
                // uses it.
                continue;
            }

            if (axis.Keys.Contains(ProgramRecord.ProgramKey))
            {
                yield return axis;
            }
        }
    }
}
