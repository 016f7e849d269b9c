using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The studies that time variants with their own sites or tasks at the totals of <c>--devices</c>.</summary>
/// <remarks>The study of delay gives all designs the same devices per site. Equal runs are shared with it.</remarks>
internal static class ListedTotals
{
    /// <summary>Creates a study for each total and design, named by the total; empty without such variants.</summary>
    /// <param name="delays">The study of delay by devices per site.</param>
    public static IEnumerable<NamedStudy> Create(Study delays)
    {
        var (scenario, designs, sizes) = (delays.Base, delays.Axes[0], delays.Axes[1]);
        if (!scenario.Settings.Compare.HasDesigns)
        {
            yield break;
        }

        var variants = scenario.Settings.Compare.Variants;
        var totals = variants.Select(ListTotals).FirstOrDefault(list => IsSourceOfSizes(list, scenario), []);
        foreach (var total in totals)
        {
            foreach (var variant in designs.Variants)
            {
                // Only a flag keeps the total, as it does for a single number of devices.
                var keepsTotal = variant.Flags.Any(flag => Flag.Find(flag.Key)?.ChangesSize == true);
                var divided = keepsTotal ? scenario.WithVariant(variants.First(one => one.Id == variant.Id)) : scenario;
                var size = $"{FlagTranslator.CountPerCell(divided.Settings.World, total)}";
                if (FlagAxes.Resolve(scenario, variant, [new(sizes.Key, size)]).Scenario is not null)
                {
                    var axes = delays.Axes.SetItem(0, designs.Only([variant.Id])).SetItem(1, sizes.Only([size]));
                    var grid = delays with { Axes = axes };
                    yield return new NamedStudy(StudyKind.ListedTotal, Metrics.Delay, grid) { Name = $"{total}" };
                }
            }
        }
    }

    private static int[] ListTotals(Variant variant) =>
        [.. new Question().WithFlags(variant.Flags).Devices.Distinct().Order()];

    /// <summary>Returns whether the scenario's sizes per site follow from a list of totals.</summary>
    private static bool IsSourceOfSizes(int[] totals, ResolvedScenario scenario) => totals.Length > 1
        && totals.Select(total => FlagTranslator.CountPerCell(scenario.Settings.World, total)).ToHashSet()
            .SetEquals(scenario.Settings.Compare.DelayDevices);
}
