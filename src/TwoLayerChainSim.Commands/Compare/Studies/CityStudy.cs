using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The delay of one task in a city that grows by sites, each with the same number of devices.</summary>
internal static class CityStudy
{
    public const string SitesKey = "compare.city-sites";

    /// <summary>The result column with the devices of the whole city.</summary>
    public const string DevicesColumn = "devices";

    private const string DevicesKey = "compare.city-devices";

    /// <summary>The keys that must have their default, because they lay out the deployment in another way.</summary>
    public static readonly string[] LayoutKeys =
        ["network.device-file", "movement.trace-file", "gmuc.shards", "load.tasks"];

    public static bool IsPlanned(ResolvedScenario scenario) =>
        scenario.Settings.Compare is { CitySites.IsEmpty: false, DelayReplications: > 0, Incentives.Length: < 2 };

    /// <summary>Creates the study. Its axes are the designs and the sites.</summary>
    /// <exception cref="InputException">The scenario has a layout that cannot grow by sites.</exception>
    public static Study Create(ResolvedScenario scenario)
    {
        if (LayoutKeys.FirstOrDefault(key => !scenario.HasDefault(key)) is { } key)
        {
            throw new InputException([new ScenarioDiagnostic(
                Severity.Error, scenario[SitesKey].Origin, SitesKey, $"a city cannot grow by sites with {key}",
                $"[], or a scenario without {key}")]);
        }

        var compare = scenario.Settings.Compare;
        var sites = compare.CitySites;
        var sizes = new Axis("network.mec-nodes", [.. sites.Select(count => $"{count}")])
        {
            Source = $"{scenario[SitesKey].Origin}: {SitesKey}",
            Column = new Axis(DevicesColumn, [.. sites.Select(count => $"{count * compare.CityDevices}")]),
        };
        var city = scenario.Changed(
            TrainingNeed.Off,
            new("network.devices-per-mec", $"{compare.CityDevices}", DevicesKey),
            new("gmuc.shard-mec-nodes", "all", SitesKey));
        var designs = AddEdgeAveraging(Axis.FromDesigns(scenario, "compare.delay-schemes"));
        var withoutMalfunctions = new ScenarioOverride(ScenarioSettings.MalfunctionsKey, "0");
        return TimingStudies.CreateTimingStudy(city, [designs, sizes], withoutMalfunctions) with
        {
            Purpose = RunPurpose.City,
        };
    }

    /// <summary>Returns the designs whose shared ledger records every update; all if fewer than two do.</summary>
    public static string[] SelectRivals(IEnumerable<PlannedRun> runs)
    {
        PlannedRun[] designs = [.. runs.DistinctBy(run => run.Key.Scheme)];
        PlannedRun[] equal = [.. designs.Where(run =>
            run.Scenario.Settings.Trust is null or { IncludesSingleNode: false, RecordsOnlyMeans: false })];
        return [.. (equal.Length > 1 ? equal : designs).Select(run => run.Key.Scheme)];
    }

    /// <summary>Adds FLchain with edge averaging, which shows what it costs to record every update.</summary>
    private static Axis AddEdgeAveraging(Axis designs) =>
        designs.Variants.IsEmpty && designs.Values.Contains(FlChainScheme.Entry.Name)
            ? designs.Only(designs.Values.Union([FlChainScheme.EdgeAveraging.Name]))
            : designs;
}
