using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>The rules between a user's tables and the other keys.</summary>
internal sealed class DataRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    private readonly DataFiles? _files = DataFiles.Find(scenario);

    public override void Check()
    {
        foreach (var item in Settings.Columns)
        {
            Demand(
                ColumnNames.Split(item) is not null, ScenarioSettings.ColumnsKey,
                $"{TableText.Quote([item])} lacks a name",
                "old=new, such as \"DL=downlink (kbit/s)\" or \"1=time (s)\"");
        }

        var (world, learning) = (Settings.World, Settings.World.Learning);
        var isTable = learning.Columns.Label != TableOptions.NoColumn;
        Demand(
            learning.Data != ImageOrigin.Idx || learning.DataDirectory is not null, DataFiles.PathKey,
            "learning.data is idx",
            isTable
                ? $"the CSV table with the column {TableText.Quote([learning.Columns.Label])}, also as --data FILE"
                : "the folder with the images, also as --data DIR",
            "learning.data");
        if (!isTable)
        {
            var namesNoColumn = learning.Columns
                is { DeviceColumn: TableOptions.NoColumn, SiteColumn: TableOptions.NoColumn, Ignore.IsEmpty: true }
                and { Categories.IsEmpty: true };

            var hint = namesNoColumn || learning.DataDirectory is not { } path ? null : TableReader.AskForLabel(path);
            Demand(
                namesNoColumn, DataFiles.LabelKey, hint ?? "other columns of a table are named",
                "the column to predict", DataFiles.DeviceKey, DataFiles.SiteKey, DataFiles.IgnoreKey,
                DataFiles.CategoriesKey);
            return;
        }

        Demand(
            learning.Data == ImageOrigin.Idx, DataFiles.LabelKey, "there is no table",
            "a column of the CSV file that --data names", "learning.data");
        if (_files?.Problem is { } problem)
        {
            Diagnostics.Error(Origin(DataFiles.PathKey), key: "", problem);
        }

        if (learning.Table is not { } table)
        {
            return;
        }

        Demand(GetYaml("learning.model") != "cnn", "learning.model", "a table has no pixels", "mlp or softmax");

        // A run without training may ask about a deployment of any size, with devices like those of the table.
        if (learning.Mode != LearningMode.Real || table.Sites.IsEmpty)
        {
            return;
        }

        var (key, wayOut) = table.HasFileSites
            ? (DataFiles.PathKey, "join the files into one")
            : (DataFiles.SiteKey, "leave out this column");
        var (difference, repair) = DescribeDifference(world, table);
        Demand(
            world.HasRowsOfSites, key, difference,
            $"training in one task of the table's size; {repair}, {wayOut}, or simulate only delays with "
            + "--set learning.mode=timing-only",
            Flag.Sites.Key, Flag.Devices.Key);
    }

    /// <summary>Names the first size in which a deployment differs from its table.</summary>
    private static (string Difference, string Repair) DescribeDifference(WorldOptions world, EncodedTable table)
    {
        var sites = $"it names {table.Sites.Length} sites";
        if (!world.HasSitesOfTable)
        {
            return ($"{sites}, but the scenario has {world.MecNodes}", "leave out --sites");
        }

        if (world.Load.Tasks > 1)
        {
            return ($"its rows are those of one task, but the scenario has {world.Tasks}", "leave out --tasks");
        }

        if (!world.HasOneTaskPerSite)
        {
            var key = world.Load.Tasks > 0 ? FlagTranslator.TaskCellsKey : "gmuc.shard-mec-nodes";
            return ($"{sites}, but {world.CellsOfAllTasks} take part", $"change {key}");
        }

        return (
            $"the table names {table.DeviceCount} devices, but the scenario has {world.DeviceCount}",
            "leave out --devices");
    }
}
