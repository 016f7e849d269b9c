using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Programs.Sources;

/// <summary>
/// Finds the alternative learning programs of a scenario: those that a variant, a what-if or an axis sets in place of
/// the scenario's own program.
/// </summary>
internal static class ProgramAlternatives
{
    /// <summary>
    /// Returns one copy of the scenario for each alternative program, with that program set. The list covers the
    /// alternatives of all commands, such as sweep and plan. Invalid scenarios are left out.
    /// </summary>
    public static IEnumerable<ResolvedScenario> List(ResolvedScenario scenario)
    {
        var fromVariants = scenario.ListVariantChanges()
            .Where(change => change.Key.Path == ProgramRecord.ProgramKey)
            .Select(change => scenario.WithChanges([change], overrides: []).Scenario)
            .OfType<ResolvedScenario>();
        var fromAxes = ScenarioChanges.AxisKeys.SelectMany(key => ListAxisValues(scenario, key));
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
            axis.Keys.Zip(axis.SplitValue(value), axis.Set)
        let changed = scenario.With(changes).Scenario
        where changed is not null
        select changed;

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
                // The text is not an axis: the key is unset or malformed. A wrong axis is reported by the command that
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
