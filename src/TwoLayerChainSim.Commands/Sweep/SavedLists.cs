using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Sweep;

/// <summary>The lists of a saved question, which <c>new</c> writes into the section <c>compare</c>, as axes.</summary>
internal static class SavedLists
{
    /// <summary>Returns the axes of a sweep that has none of its own; empty if the file has no list.</summary>
    public static ImmutableArray<Axis> ListAxes(ResolvedScenario scenario)
    {
        // Variants beside the curves of a comparison are a complete sweep.
        var hasVariants = !scenario.Settings.Compare.Variants.IsEmpty;
        var lists = Read(scenario);
        if (lists.IsEmpty || (hasVariants && scenario.Settings.Compare.Axes.IsEmpty))
        {
            return [];
        }

        return hasVariants ? lists : lists.Add(Axis.FromDesigns(scenario, CompareSettings.DesignsKey));
    }

    /// <summary>Warns of each list that none of a sweep's axes varies.</summary>
    public static ScenarioDiagnostic[] ListWarnings(ResolvedScenario scenario, ImmutableArray<Axis> axes)
    {
        var varied = axes.SelectMany(axis => axis.Keys).SelectMany(Flag.GetKeys);
        return
        [
            .. from list in Read(scenario)
               where !list.Keys.SelectMany(Flag.GetKeys).Intersect(varied).Any()
               let problem = "sweep varies only its own axes; to add this list, write "
                   + $"--axis \"{SweepStudy.FormatAxis(list)}\""
               select new ScenarioDiagnostic(Severity.Warning, new(list.Source), Key: "", problem),
        ];
    }

    public static ImmutableArray<Axis> Read(ResolvedScenario scenario)
    {
        var (world, compare) = (scenario.Settings.World, scenario.Settings.Compare);
        if (!compare.HasDesigns)
        {
            return [];
        }

        List<Axis> axes = [.. Axis.FromSweep(scenario, CompareSettings.AxesKey)];
        void Add(Flag flag, string key, Func<double, string> format)
        {
            if (scenario.IsSet(key) && scenario[key].Value.Items.Length > 1)
            {
                var values = scenario[key].Value.Items.Select(item => double.Parse(item, CultureInfo.InvariantCulture));
                var text = $"{flag.Name}={string.Join(',', values.Select(format))}";
                axes.Add(Axis.Parse(text, scenario[key].Origin, key));
            }
        }

        var cells = world.CellsOfAllTasks;
        Add(Flag.Devices, CompareSettings.SizesKey, perCell => $"{perCell * cells:0}");
        if (axes.Count > 0 && scenario.IsSet(CompareSettings.DelayAttackersKey))
        {
            var count = scenario[CompareSettings.DelayAttackersKey].Value.Yaml;
            axes[^1] = axes[^1] with { Fixed = [$"{Flag.Attackers.Name}={count}"] };
        }

        static string FormatShare(double share) => $"{NumberText.FormatShortest(Math.Round(share * 100, 10))}%";
        Add(Flag.Attackers, CompareSettings.SharesKey, FormatShare);
        if (compare.Incentives.Length > 1)
        {
            axes.Add(Axis.FromList("incentive", scenario, "compare.incentives"));
        }

        return [.. axes];
    }
}
