using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Movement;
using TwoLayerChainSim.Scenarios.Files.Networks;
using TwoLayerChainSim.Scenarios.Files.Positions;
using TwoLayerChainSim.Scenarios.Files.Traces;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>
/// The cached content of the files that describe a scenario's sites and devices: <c>backbone.file</c>,
/// <c>network.device-file</c>, <c>devices.trace-file</c> and the ids of <c>movement.trace-file</c>.
/// </summary>
/// <remarks>
/// While a scenario is being read, an invalid file is ignored; its error is reported when the runs are prepared.
/// </remarks>
internal static class PositionFiles
{
    /// <summary>
    /// The word that stands for any list of sites in a setting's <c>When</c> condition, as in
    /// <c>backbone.file=site-list</c>.
    /// </summary>
    public const string SiteListWord = "site-list";

    public const string DeviceKey = "network.device-file";
    public const string MovementKey = "movement.trace-file";

    private static readonly FileCache<NetworkFile> Networks = new(NetworkFile.Read);
    private static readonly FileCache<DeviceList> DeviceLists = new(DeviceListReader.ReadFile);
    private static readonly FileCache<DeviceTraces> Traces = new(DeviceTraceTable.ReadFile);

    private static readonly FileCache<NodeNames?> MovingNodes =
        new((path, names) => MovementTraceReader.ReadFile(path, map: null, names).Ids);

    /// <summary>Returns the content of the file that a value of <c>backbone.file</c> names.</summary>
    /// <exception cref="Exception">An exception for which <see cref="IsFileError"/> is true.</exception>
    public static NetworkFile ReadNetwork(ScenarioValue file) => Networks.Read(file);

    /// <summary>Returns the content of the file that a value of <c>network.device-file</c> names.</summary>
    /// <exception cref="Exception">An exception for which <see cref="IsFileError"/> is true.</exception>
    public static DeviceList ReadDevices(ScenarioValue file) => DeviceLists.Read(file);

    /// <summary>Returns the content of the file that a value of <c>devices.trace-file</c> names.</summary>
    /// <exception cref="Exception">An exception for which <see cref="IsFileError"/> is true.</exception>
    public static DeviceTraces ReadTraces(ScenarioValue file) => Traces.Read(file);

    /// <summary>Returns true for the exceptions that an invalid or unreadable file causes.</summary>
    public static bool IsFileError(Exception exception) => exception
        is GraphMlException or TraceException or FormatException or IOException or UnauthorizedAccessException;

    /// <summary>Returns true if a value of <c>backbone.file</c> names a valid list of sites.</summary>
    public static bool IsSiteList(ScenarioValue file) => TryReadNetwork(file)?.Sites is not null;

    public static NetworkFile? TryReadNetwork(ScenarioValue file) => TryRead(file, ReadNetwork);

    /// <summary>Returns all nodes of <c>backbone.file</c>; null if it is not set or is invalid.</summary>
    public static BackboneGraph? TryListNodes(ScenarioValue file) =>
        TryRead(file, network => ReadNetwork(network).ListNodes());

    /// <summary>Returns the world with its list of devices, and with their mean number per cell.</summary>
    /// <param name="file">The value of <c>network.device-file</c>.</param>
    public static WorldOptions AddDeviceList(WorldOptions world, ScenarioValue file)
    {
        if (TryRead(file, ReadDevices) is not { } list)
        {
            return world;
        }

        // Count at least one cell, to avoid a division by zero.
        var cells = Math.Max(1, world.CellsOfAllTasks);
        return world with { DeviceList = list, DevicesPerMec = (int)Math.Ceiling((double)list.Devices.Length / cells) };
    }

    /// <summary>Returns the world with its devices' traces. Call it after <see cref="AddDeviceList"/>.</summary>
    /// <param name="file">The value of <c>devices.trace-file</c>.</param>
    public static WorldOptions AddTraces(WorldOptions world, ScenarioValue file, CountedDelays delays)
    {
        var traces = TryRead(file, ReadTraces);
        var rates = traces is { HasRates: true } ? traces : world.DeviceList?.Rates;
        return world with
        {
            DeviceTraces = traces,
            MeasuredRates = world.IsWired || delays == CountedDelays.Stated ? null : rates,
            Movement = traces is { HasOnlineTimes: true } ? world.Movement with { Churn = 0 } : world.Movement,
        };
    }

    /// <summary>Returns the world with the ids of its movement trace. It must have all its other files.</summary>
    /// <param name="file">The value of <c>movement.trace-file</c>.</param>
    public static WorldOptions AddMovingNodes(WorldOptions world, ScenarioValue file)
    {
        // A trace may be large, so it is read here only if there is something to join it to.
        var hasNames = world is not { Learning.Table: null, DeviceList: null, DeviceTraces: null, BackboneFile: null };
        return hasNames && world.Movement.Model == MovementModel.Trace
            ? world with { MovingNodes = TryRead(file, MovingNodes.Read) }
            : world;
    }

    /// <summary>Returns a file's content; null if the value names no file or the file is invalid.</summary>
    private static T? TryRead<T>(ScenarioValue file, Func<ScenarioValue, T?> read)
        where T : class
    {
        try
        {
            return file.FileName.Length == 0 ? null : read(file);
        }
        catch (Exception exception) when (IsFileError(exception))
        {
            return null;
        }
    }
}
