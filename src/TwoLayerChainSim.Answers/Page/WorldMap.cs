using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>
/// A map of replication 0 before its first episode: cells, shards, devices and device-to-device links.
/// </summary>
internal sealed class WorldMap : IReportMap
{
    public const string Id = "world";

    public const string Title = "Map of the scenario";

    /// <summary>Maximum number of devices and links in a readable map.</summary>
    private const int MaxElements = 2000;

    // Sizes are in points.
    private const double Height = 280;
    private const double Margin = 12;

    private static readonly double _width = Figure.PointsOf(Figure.TwoColumns);

    private readonly SimulatedWorld _world;

    /// <summary>
    /// The numbers of the tasks that have devices in each cell. Unless tasks share MEC nodes, task i runs on shard i,
    /// so these are also shard numbers.
    /// </summary>
    private readonly ImmutableArray<ImmutableArray<int>> _tasksOfCells;
    private readonly (int One, int Other)[] _links;

    /// <summary>Points per metre.</summary>
    private readonly double _scale;

    /// <summary>The world position of the drawing's top left corner.</summary>
    private readonly Position _corner;

    private WorldMap(SimulatedWorld world, (int One, int Other)[] links)
    {
        _world = world;
        _links = links;
        _tasksOfCells = FederatedTask.TasksOfCells(world.Options);
        var stations = world.Topology.Cells.Select(cell => cell.BaseStation).ToArray();
        var radius = world.Options.Placement.CellRadiusMetres;
        _corner = new Position(stations.Min(at => at.XMetres) - radius, stations.Max(at => at.YMetres) + radius);

        _scale = Math.Min(
            (_width - (2 * Margin)) / (stations.Max(at => at.XMetres) + radius - _corner.XMetres),
            Height / (_corner.YMetres - stations.Min(at => at.YMetres) + radius));
    }

    public string Description =>
        "Replication 0 before its first episode. A ring is a cell"
        + (HasSharedNodes ? "; " : ", its colour the shard of its site; ")
        + (_links.Length > 0
            ? "a grey line joins devices that hear each other directly."
            : "devices talk through their base station.");

    /// <summary>True if several tasks share each MEC node, so that a node has no single shard to colour by.</summary>
    private bool HasSharedNodes => _world.Options.Load.Tasks > 0;

    /// <summary>Returns the map of a scenario; null if it would have too many elements to read.</summary>
    /// <remarks>
    /// Three kinds of world get the coarser <see cref="SiteMap"/>: one with outages, one with a user's network or
    /// positions, and a large one whose backbone comes from a file.
    /// </remarks>
    /// <param name="loads">The loads and shards that the scenario's runs have measured. Optional.</param>
    public static IReportMap? Create(ResolvedScenario scenario, NetworkLoads? loads = null)
    {
        var options = scenario.Settings.World;
        var isLarge = options.DeviceCount > MaxElements;

        var hasOutages =
            options.Faults.Faults.Any(fault => fault is { Kind.LastsEpisodes: true, On: FaultTarget.MecNodes });
        if (isLarge && !hasOutages && options.BackboneFile is null)
        {
            return null;
        }

        var world = new RunFactory(scenario, data: null).CreateWorld(replication: 0);
        if (isLarge || hasOutages || world.Options.HasCellsAtSites || SiteMap.NeedsCircle(world.Options))
        {
            return new SiteMap(world, scenario.Settings.Episodes, loads);
        }

        // The positions of devices on cables mean nothing.
        if (options.IsWired)
        {
            return null;
        }

        // One link more than the limit is enough to tell that there are too many.
        var links = options.D2d.Enabled ? ListLinks(world).Take(MaxElements + 1).ToArray() : [];
        return world.Topology.Devices.Length + links.Length > MaxElements ? null : new WorldMap(world, links);
    }

    public string ToCsv() => ResultTable.Of<(string Kind, int Id, int Cell, Position At, bool IsMalicious)>(
        Id,
        Title,
        [
            new("kind", row => row.Kind), new("id", row => row.Id), new("cell", row => row.Cell),
            new("tasks", row => FormatTasks(row.Cell)),
            new("x_m", row => row.At.XMetres), new("y_m", row => row.At.YMetres),
            new("malicious", row => row.IsMalicious ? 1 : 0),
        ],
        [
            .. _world.Topology.Cells.Select(
                cell => (Kind: "mec-node", cell.Id, Cell: cell.Id, At: cell.BaseStation, IsMalicious: false)),
            .. _world.Topology.Devices.Select(device =>
                ("device", device.Id, device.Cell, device.Position, _world.IsMalicious[device.Id])),
        ]).ToCsv();

    public string ToSvg(Func<string, string>? reword = null)
    {
        var canvas = new SvgCanvas(Id, Title, Description, Figure.TwoColumns) { Reword = reword };
        var top = 2.5 * FigureText.Size;
        canvas.Begin(_width, top + Height + Margin);

        // Converts metres to points on the canvas, whose y axis points down.
        (double X, double Y) Place(Position at) =>
            (Margin + ((at.XMetres - _corner.XMetres) * _scale), top + ((_corner.YMetres - at.YMetres) * _scale));

        canvas.BeginGroup("device-to-device links");
        foreach (var (one, other) in _links)
        {
            var (from, to) =
                (Place(_world.Topology.Devices[one].Position), Place(_world.Topology.Devices[other].Position));
            canvas.Line(from.X, from.Y, to.X, to.Y, SchemeStyle.Grid);
        }

        canvas.BeginGroup("cells");
        foreach (var cell in _world.Topology.Cells)
        {
            DrawCell(canvas, cell, Place(cell.BaseStation));
        }

        canvas.BeginGroup("devices");
        foreach (var device in _world.Topology.Devices)
        {
            var (x, y) = Place(device.Position);
            var metres = device.Position.DistanceMetres(_world.Topology.Cells[device.Cell].BaseStation);
            var suffix = _world.IsMalicious[device.Id] ? ", malicious" : "";
            canvas.Marker(x, y, GetStyle(device));
            canvas.AddTooltip(x, y, FormattableString.Invariant(
                $"device {device.Id}, {metres:0} m from its base station{suffix}"));
        }

        DrawLegend(canvas);
        return canvas.ToString();
    }

    /// <summary>Lists the pairs of devices in one cell that are within device-to-device range.</summary>
    private static IEnumerable<(int One, int Other)> ListLinks(SimulatedWorld world) =>
        from cell in world.Topology.Cells
        let devices = world.Topology.DevicesOf(cell.Id)
        from one in devices
        from other in devices
        where one < other && world.Topology.Devices[one].Position.DistanceMetres(world.Topology.Devices[other].Position)
            <= world.Options.D2d.RangeMetres
        select (one, other);

    private void DrawCell(SvgCanvas canvas, Cell cell, (double X, double Y) at)
    {
        canvas.Circle(at.X, at.Y, _world.Options.Placement.CellRadiusMetres * _scale, GetColor(cell.Id), fill: null);
        canvas.Marker(at.X, at.Y, CreateStyle(SchemeStyle.Black, Marker.Square));
        canvas.AddTooltip(
            at.X, at.Y, $"site {cell.Id}, {(HasSharedNodes ? "tasks" : "shard")} {FormatTasks(cell.Id)}");
        canvas.CentredText(at.X, at.Y - FigureText.Size, $"{cell.Id}", TextAnchor.Middle);
    }

    private void DrawLegend(SvgCanvas canvas)
    {
        (string Label, Marker Marker)[] kinds =
            [("site", Marker.Square), ("device", Marker.Circle), ("malicious device", Marker.Triangle)];
        var styles = kinds.Where(kind => kind.Marker != Marker.Triangle || _world.IsMalicious.Contains(true))
            .Select(kind => CreateStyle(SchemeStyle.Black, kind.Marker) with { Label = kind.Label });
        var radius = _world.Options.Placement.CellRadiusMetres;
        MapLegend.Draw(canvas, Margin, styles, radius * _scale, $"{radius:0.##} m");
    }

    /// <summary>Returns a marker style without a label or line. Only circles (honest devices) are open.</summary>
    private static PlotStyle CreateStyle(string color, Marker marker) =>
        new(Label: string.Empty, color, Dash: string.Empty, marker, IsOpen: marker == Marker.Circle);

    private PlotStyle GetStyle(Device device) =>
        CreateStyle(GetColor(device.Cell), _world.IsMalicious[device.Id] ? Marker.Triangle : Marker.Circle);

    /// <summary>Returns the colour of a cell's shard; black if the cell has no single shard.</summary>
    private string GetColor(int cell) => HasSharedNodes || _tasksOfCells[cell].IsEmpty
        ? SchemeStyle.Black
        : SchemeStyle.Colors[_tasksOfCells[cell][0] % SchemeStyle.Colors.Count];

    private string FormatTasks(int cell) =>
        _tasksOfCells[cell].IsEmpty ? "none" : string.Join(' ', _tasksOfCells[cell]);
}
