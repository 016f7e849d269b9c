using TwoLayerChainSim.Scenarios.Deriving;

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
        var totals = ComparedLists.ListTotals(scenario).Distinct().Order().ToArray();
        if (!scenario.Settings.Compare.HasDesigns || totals.Length < 2)
        {
            yield break;
        }

        var worlds = scenario.Settings.Compare.Variants
            .ToDictionary(variant => variant.Id, variant => scenario.WithVariant(variant).Settings.World);
        if (worlds.Values.All(world => world.CellsOfAllTasks == scenario.Settings.World.CellsOfAllTasks))
        {
            yield break;
        }

        foreach (var total in totals)
        {
            foreach (var variant in designs.Variants)
            {
                var size = $"{SizeValues.CountPerCell(worlds[variant.Id], total)}";
                if (FlagAxes.Resolve(scenario, variant, [new(sizes.Key, size)]).Scenario is not null)
                {
                    var axes = delays.Axes.SetItem(0, designs.Only([variant.Id])).SetItem(1, sizes.Only([size]));
                    var grid = delays with { Axes = axes };
                    yield return new NamedStudy(StudyKind.ListedTotal, Metrics.Delay, grid) { Name = $"{total}" };
                }
            }
        }
    }
}
