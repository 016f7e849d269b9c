using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Deriving;

/// <summary>The sites, devices, model and clean samples that follow from totals and from a table.</summary>
internal static class SizeValues
{
    public const string PlannedModelKey = "plan.model-size";
    public const string OperationsKey = "learning.operations";
    private const string PlannedSitesKey = "plan.sites";
    private const string PlannedDevicesKey = "plan.devices";
    private const string CleanSamplesKey = "learning.validation-samples";

    /// <summary>With fewer clean samples, the update check rejects a quarter of the honest updates.</summary>
    private const int MinCleanSamples = 100;

    /// <summary>With more of a site's rows, the clean copies could train the model by themselves.</summary>
    private const int RowsPerCleanSample = 10;

    public static void Derive(DerivedValues values)
    {
        var table = values[DataFiles.LabelKey].IsSet ? values.World.Learning.Table : null;
        ImplySites(values, DataFiles.LabelKey, table is null ? null : CountSites(table, values.World));
        ImplyDevices(values, Shorthands.Devices);
        if (values[Flag.Devices.Key].IsOpen)
        {
            ImplyDevices(values, PlannedDevicesKey);
        }

        // A plan states the devices per site of each candidate, and its total still holds.
        var planned = values.Scenario.Settings.Plan.Devices;
        if ((values.World with { TotalDevices = planned }).NeedsTotal)
        {
            values.Imply(PlannedDevicesKey, Shorthands.Devices, planned);
        }

        if (table is not null)
        {
            FitToTable(values, table);
        }

        if (values[PlannedModelKey] is { IsSet: true } size)
        {
            var parameters = Question.CountParameters(size.Value.Number);
            if (values[Flag.Parameters.Key].IsOpen && ScaleOperations(values.World.Learning, parameters) is { } scaled)
            {
                values.Replace(PlannedModelKey, OperationsKey, scaled);
            }

            values.Imply(PlannedModelKey, Flag.Parameters.Key, parameters);
        }
    }

    /// <summary>Returns the stated operations for another size, with the same work per parameter; else null.</summary>
    /// <remarks>A program tells its size only later.</remarks>
    public static string? ScaleOperations(LearningOptions learning, int parameters) =>
        learning.Operations > 0 && (learning.Parameters > 0 || learning.Program.IsNone)
            ? NumberText.FormatShortest(learning.Operations * parameters / ScenarioWork.Parameters(learning))
            : null;

    /// <summary>Takes the sites from a file, unless the scenario has its own number.</summary>
    public static void ImplySites(DerivedValues values, string fileKey, int? sites)
    {
        if (values[PlannedSitesKey] is { IsSet: true } planned)
        {
            values.Imply(PlannedSitesKey, Flag.Sites.Key, planned.Value.Text);
        }

        if (sites is not null)
        {
            values.Imply(fileKey, Flag.Sites.Key, sites);
        }
    }

    /// <summary>Returns the devices of a task at each of its sites, rounded up.</summary>
    public static int CountPerCell(WorldOptions world, int devices) =>
        ((devices - 1) / Math.Max(1, world.CellsOfAllTasks)) + 1;

    /// <inheritdoc cref="CountPerCell"/>
    /// <exception cref="InputException">The scenario cannot have that many devices.</exception>
    public static int DivideDevices(WorldOptions world, int devices)
    {
        var cells = Math.Max(1, world.CellsOfAllTasks);
        if (world.DeviceFile is null && devices >= cells)
        {
            return CountPerCell(world, devices);
        }

        var problem = world switch
        {
            { DeviceFile: not null } => "network.device-file lists the devices; leave the option out",
            { Load.Tasks: > 1 } => $"each task needs a device at each of its {world.CellsPerTask} sites; give at least "
                + $"{cells} devices, fewer tasks, or fewer sites per task with --set {FlagTranslator.TaskCellsKey}=N",
            _ => $"it is the total, and each site needs a device; give at least {cells}",
        };
        throw new InputException(
            [new(Severity.Error, new(Flag.Devices.Option), Key: "", $"found {devices}, but {problem}")]);
    }

    private static void ImplyDevices(DerivedValues values, string totalKey)
    {
        if (!values[totalKey].IsSet)
        {
            return;
        }

        var total = (int)values[totalKey].Value.Number;
        if (values.World.DeviceList?.Devices.Length != total)
        {
            values.Read(
                totalKey, () => values.ImplyTwin(totalKey, Flag.Devices.Key, DivideDevices(values.World, total)));
        }
    }

    /// <summary>Returns null if the table says nothing about the sites.</summary>
    private static int? CountSites(EncodedTable table, WorldOptions world)
    {
        if (!table.Sites.IsEmpty)
        {
            return table.Sites.Length;
        }

        return table.DeviceCount > 0 ? Math.Min(world.MecNodes, table.DeviceCount) : null;
    }

    private static void FitToTable(DerivedValues values, EncodedTable table)
    {
        var world = values.World;
        if (table.DeviceCount > 0)
        {
            // Several tasks divide the table's devices anew, so only a total keeps their number.
            var isDivided = values[Flag.Devices.Key].IsOpen && world is { DeviceFile: null, Load.Tasks: > 1 };
            values.Read(DataFiles.DeviceKey, () => values.Imply(
                DataFiles.DeviceKey, Flag.Devices.Key,
                isDivided ? DivideDevices(world, table.DeviceCount) : CountPerCell(world, table.DeviceCount)));
            if (isDivided && values.World.DeviceCount > table.DeviceCount)
            {
                values.Imply(DataFiles.DeviceKey, Shorthands.Devices, table.DeviceCount);
            }
        }
        else if (!table.Sites.IsEmpty)
        {
            var fewestRows = table.Sites.Min(site => site.Samples.Length);
            values.Fill(Flag.Devices.Key, $"{Math.Min(world.DevicesPerMec, fewestRows)}");
        }

        var tenth = table.Data.Train.Count / world.MecNodes / RowsPerCleanSample;
        values.Fill(CleanSamplesKey, $"{Math.Clamp(tenth, MinCleanSamples, new LearningOptions().ValidationSamples)}");
    }
}
