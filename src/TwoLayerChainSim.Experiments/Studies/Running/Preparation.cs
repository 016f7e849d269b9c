using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// What a verb needs before its first run. Making it finds whatever is wrong with a scenario beyond its text, before
/// anything is written: <c>validate</c> stops here, and the verbs that run go on.
/// </summary>
/// <param name="Data">The sets of images; none when nothing is learned, several when an axis of a study changes them.</param>
/// <param name="Factories">Build the runs of each point.</param>
internal sealed record Preparation(
    IReadOnlyList<DataSource> Data, IReadOnlyDictionary<ResolvedScenario, RunFactory> Factories)
{
    /// <param name="programs">Train in the runs, which know them; null where no run is executed.</param>
    /// <exception cref="InputException">A run is too large or cannot be built from the scenario.</exception>
    public static Preparation Of(
        ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, Func<Engine.IEventCalendar>? calendar = null,
        LearningPrograms? programs = null)
    {
        WorkLimits.Check(scenario, runs);
        var learning = runs.Where(run => run.Trains && DataSource.IsKnown(run.Scenario));
        var data = learning.DistinctBy(run => DataSource.IdentityOf(run.Scenario)).ToDictionary(
            run => DataSource.IdentityOf(run.Scenario),
            run => At(run.Scenario, () => DataSource.Load(run.Scenario), "learning.data-directory"));
        var alike = runs.Where(run => run.Trains && SchemeCatalog.Find(run.Scenario.Settings.Scheme).TrainsAll)
            .Select(run => run.Key.Scheme);
        var common = alike.Distinct().Count() > 1 ? new CommonTraining() : null;
        var factories = runs.Select(run => run.Scenario).Distinct().ToDictionary(point => point, point => At(
            point,
            () => new RunFactory(point, data.GetValueOrDefault(DataSource.IdentityOf(point))?.Images, calendar, common, programs),
            "backbone.file"));

        // Devices stand at other places in each replication, and the first of many stand where few do.
        var schemes = runs.Where(run => run.Trials is null).ToArray();
        foreach (var same in schemes.GroupBy(run => (run.Key.Replication, factories[run.Scenario].Sites)))
        {
            var most = same.MaxBy(run => run.Scenario.Settings.World.DevicesPerMec)!;
            At(
                most.Scenario,
                () =>
                {
                    factories[most.Scenario].CheckRoom(most.Key.Replication);
                    return true;
                },
                "network.devices-per-mec", "network.min-distance", "network.device-spacing", "network.cell-radius",
                "network.hot-spot-radius", "network.hot-spot-distance-min", "network.hot-spot-distance-max");
        }

        foreach (var point in schemes.Select(run => run.Scenario).Distinct())
        {
            // Where nothing is learned, one device shows as well as a thousand what is wrong.
            var first = At(
                point,
                () => factories[point].Create(0, change: point.Trains ? null : new(0, world => world with { DevicesPerMec = 1 })),
                "learning.samples-per-device", "learning.data-directory");
            factories[point].Overload = Overload.Of(first);
            factories[point].HeavyLoad = Overload.NearlyOf(first);
        }

        if (schemes.Length == runs.Count && schemes.All(run => factories[run.Scenario].Overload is not null)
            && schemes is [{ Scenario: var refused }, ..])
        {
            throw Overload.Refusal(refused, factories[refused].Overload!);
        }

        return new([.. data.Values], factories);
    }

    /// <summary>Does a step; a failure without a key is reported for the first one, at the first that was written.</summary>
    private static T At<T>(ResolvedScenario scenario, Func<T> step, params IEnumerable<string> keys)
    {
        try
        {
            return step();
        }
        catch (ProgramException exception)
        {
            const string Key = "learning.program";
            throw new InputException([new ScenarioDiagnostic(Severity.Error, scenario[Key].Origin, Key, exception.Message)], exception);
        }
        catch (Exception exception) when (
            exception is InputException { Diagnostics.Count: 0 } or NotEnoughSamplesException or ArgumentException)
        {
            var origin = keys.Select(key => scenario[key].Origin)
                .FirstOrDefault(origin => origin != ValueOrigin.Default, ValueOrigin.Default);
            throw new InputException(
                [new ScenarioDiagnostic(Severity.Error, origin, keys.First(), exception.Message)], exception);
        }
    }
}
