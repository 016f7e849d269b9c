namespace TwoLayerChainSim.Scenarios;

/// <summary>The search for the few keys that a scenario must state to have certain values.</summary>
internal static class ScenarioReduction
{
    /// <summary>Returns the scenario that states only the kept keys, and those that its defaults would miss.</summary>
    /// <param name="values">The values that runs of the result must use.</param>
    public static ResolvedScenario Reduce(IEnumerable<ResolvedValue> values, Predicate<string> isKept)
    {
        ResolvedValue[] wanted = [.. values.Select(value => ResolvedValue.State(value.Key, value.Value, value.Origin))];
        var layers = ScenarioLayers.CreateEmpty();
        var stated = Array.FindAll(wanted, value => isKept(value.Key.Path));
        while (true)
        {
            layers.Set(stated);
            var missing = wanted.Except(stated)
                .Where(value => layers.Draft[value.Key.Path].Value.Yaml != value.Value.Yaml).ToArray();
            if (missing.Length == 0)
            {
                return layers.Draft;
            }

            // Each added key may move what is auto, so such keys are added last, and one by one.
            stated = [.. stated, .. missing.Where(value => !value.Key.IsAuto).DefaultIfEmpty(missing[0])];
        }
    }
}
