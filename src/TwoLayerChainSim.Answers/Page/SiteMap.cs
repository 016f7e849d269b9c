using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>A map of the simulated world on the report page.</summary>
internal interface IReportMap
{
    /// <summary>The caption, which explains the symbols.</summary>
    string Description { get; }

    /// <summary>True if the map shows the user's own network, so that the page does not fold it.</summary>
    bool ShowsOwnNetwork => false;

    /// <summary>Draws the map.</summary>
    string ToSvg(Func<string, string>? reword = null);

    /// <summary>Returns the drawn objects as a table.</summary>
    string ToCsv();
}

/// <summary>
/// A map that shows sites, their shards, the backbone links with their loads, and outages. It shows devices only if the
/// scenario lists them in a file. It is used for large worlds, for worlds with outages, and for a user's network.
/// </summary>
internal sealed class SiteMap : IReportMap
{
    private const int MaxShownDevices = 2000;

    /// <summary>The most nodes that are drawn on a circle, or with their names.</summary>
    private const int MaxReadableNodes = 200;

    private const int MaxShardsInLegend = 6;

    // Sizes are in points.
    private const double Height = 320;
    private const double Margin = 14;

    private static readonly PlotStyle UpStyle =
        new("site", SchemeStyle.Black, Dash: "", Marker.Circle, IsOpen: false);
    private static readonly PlotStyle TakenOverStyle =
        new("down, devices taken over", SchemeStyle.Black, Dash: "", Marker.Square, IsOpen: true);
    private static readonly PlotStyle CutOffStyle =
        new("down, devices cut off", SchemeStyle.Black, Dash: "", Marker.Triangle, IsOpen: false);

    /// <summary>The colours of the shards. The first colour of the stages is the grey of the links.</summary>
    private static readonly string[] ShardColors = [.. SchemeStyle.Colors, .. StageFigures.Colors.Skip(1)];

    private readonly SimulatedWorld _world;
    private readonly IReadOnlyList<int[]> _shards;
    private readonly MapLinks _links;
    private readonly int _episode;
    private readonly Site[] _sites;

    /// <summary>Creates the map of the first episode with an outage, or of episode 1 if there is none.</summary>
    /// <param name="loads">The loads and shards that runs have measured; null if there are none.</param>
    public SiteMap(SimulatedWorld world, int episodes, NetworkLoads? loads)
    {
        var cells = world.Topology.Cells;
        _world = world;
        _shards = loads?.Shards ?? ShardMembers.List(world);
        _links = new MapLinks(world.Topology.Backbone, loads?.Links ?? []);
        var shardsBySite = ShardMembers.GroupBySite(_shards);
        _episode = Enumerable.Range(1, episodes)
            .FirstOrDefault(episode => cells.Any(cell => IsDown(cell.Id, episode)), defaultValue: 1);
        int[][] runningCellsOfTasks =
        [
            .. FederatedTask.CellsOfTasks(world.Options)
                .Select(taskCells => taskCells.Where(cell => !IsDown(cell, _episode)).ToArray()),
        ];
        _sites = [.. cells.Select(CreateSite)];

        Site CreateSite(Cell cell)
        {
            var isDown = IsDown(cell.Id, _episode);
            var displacedDevices = isDown ? world.Topology.DevicesOf(cell.Id) : [];

            // A device can only move to a cell of its own task.
            var hosts = displacedDevices.Select(
                device => world.BestCellInReach(device, runningCellsOfTasks[world.GetTask(device)]));
            return new Site(cell, [.. shardsBySite[cell.Id]], isDown, [.. hosts]);
        }
    }

    public string Description => $"Replication 0, episode {_episode}. A dot is a site, its colour the shard"
        + (ShowsLinks ? "; grey lines are the links of the network." : ".")
        + (ShowsLoads ? $" Their widths show the loads in {DeploymentLoads.LinkFile}.csv." : "")
        + (IsSchematic ? " The sites are drawn on a circle, not at their positions." : "")
        + (_world.Topology.Backbone.IsMeshOfSites ? " Every two sites are linked." : "")
        + DescribeListedDevices()
        + DescribeOutage();

    public bool ShowsOwnNetwork => _world.Options.HasCellsAtSites || IsSchematic;

    private bool IsSchematic => NeedsCircle(_world.Options);

    /// <summary>True if the backbone links are drawn. Those of a full mesh would hide the map.</summary>
    private bool ShowsLinks => ShowsOwnNetwork && !_world.Topology.Backbone.IsMeshOfSites;

    private bool ShowsLoads => ShowsLinks && _links.HasLoads;

    /// <summary>
    /// The drawn devices: an evenly spaced sample if the scenario lists its devices in a file; otherwise none.
    /// </summary>
    private IEnumerable<Device> ShownDevices
    {
        get
        {
            var devices = _world.Options.DeviceList is null ? [] : _world.Topology.Devices;
            var stride = (int)Math.Ceiling((double)devices.Length / MaxShownDevices);
            return devices.Where(device => device.Id % stride == 0);
        }
    }

    /// <summary>Returns true for a user's network of links that is small, and whose cells are not on a map.</summary>
    public static bool NeedsCircle(WorldOptions options) => DeploymentLoads.HasOwnLinks(options)
        && !options.HasCellsAtSites && options.BackboneGraph!.Nodes.Length <= MaxReadableNodes;

    public string ToCsv() => ResultTable.Of(
        WorldMap.Id, WorldMap.Title,
        [
            new("site", site => site.Cell.Id), new("shard", site => GetShard(site)),
            new("x_m", site => site.Cell.BaseStation.XMetres), new("y_m", site => site.Cell.BaseStation.YMetres),
            new("down", site => site.IsDown ? 1 : 0),
            new("devices", site => _world.Topology.DevicesOf(site.Cell.Id).Length),
            new("taken_over", site => site.TakenOver), new("cut_off", site => site.CutOff),
            new("name", site => GetName(site)),
        ],
        _sites).ToCsv();

    public string ToSvg(Func<string, string>? reword = null)
    {
        var graph = _world.Topology.Backbone;
        var width = Figure.PointsOf(Figure.TwoColumns);
        var top = (ShowsLoads ? 5.5 : 3.5) * FigureText.Size; // Leaves room for the legend above the map.

        var nodes = LocateNodes();
        Position Locate(Site site) => IsSchematic ? nodes[site.Cell.BackboneNode]!.Value : site.Cell.BaseStation;
        var area = Area.Around(
            [.. _sites.Select(Locate), .. nodes.OfType<Position>(), .. ShownDevices.Select(device => device.Position)],
            _world.Options.Placement.CellRadiusMetres);
        var scale = Math.Min((width - (2 * Margin)) / area.WidthMetres, Height / area.HeightMetres);

        // A user's name stays as it is, even if it contains a word that the page replaces.
        var names = _sites.Select(GetName).ToHashSet();
        var canvas = new SvgCanvas(WorldMap.Id, WorldMap.Title, Description, Figure.TwoColumns)
        {
            Reword = text => reword is null || names.Contains(text) ? text : reword(text),
        };

        // Converts metres to points on the canvas, whose y axis points down.
        (double X, double Y) Place(Position at) => (
            (width / 2) + ((at.XMetres - area.Centre.XMetres) * scale),
            top + (Height / 2) - ((at.YMetres - area.Centre.YMetres) * scale));
        void Join(Position from, Position to, string color) =>
            canvas.Line(Place(from).X, Place(from).Y, Place(to).X, Place(to).Y, color);

        canvas.Begin(width, top + Height + Margin);
        canvas.BeginGroup("links");
        if (ShowsLinks)
        {
            _links.Draw(canvas, [.. nodes.Select(node => node is { } at ? Place(at) : ((double, double)?)null)]);
        }

        foreach (var device in ShownDevices)
        {
            Join(device.Position, Locate(_sites[device.Cell]), SchemeStyle.Grid);
        }

        // Sites that are down are drawn last, on top, with a line to each site that takes over some of their devices.
        canvas.BeginGroup("sites");
        foreach (var site in _sites.OrderBy(site => site.IsDown))
        {
            foreach (var host in site.Hosts.Where(host => host != CellularNetwork.Nowhere).Distinct())
            {
                Join(Locate(site), Locate(_sites[host]), SchemeStyle.Black);
            }

            DrawSite(canvas, site, Place(Locate(site)));
        }

        var named = _sites.DistinctBy(GetName)
            .OrderByDescending(site => graph.Edges.AdjacentDegree(site.Cell.BackboneNode))
            .Select(site => (GetName(site), Place(Locate(site)).X, Place(Locate(site)).Y));
        MapLabels.Draw(canvas, ShowsOwnNetwork && names.Count <= MaxReadableNodes ? [.. named] : [], width);
        DrawLegend(canvas, scale);
        return canvas.ToString();
    }

    /// <summary>Returns the position of each backbone node; nothing if the links are not drawn.</summary>
    private ImmutableArray<Position?> LocateNodes()
    {
        var graph = _world.Topology.Backbone;
        if (IsSchematic)
        {
            // The map's border is one cell radius, which leaves room for the names around this circle.
            return MapLinks.ArrangeInCircle(graph, radiusMetres: 12 * _world.Options.Placement.CellRadiusMetres);
        }

        return ShowsLinks ? SiteLayout.Project(graph) : [];
    }

    /// <param name="scale">The points per metre.</param>
    private void DrawLegend(SvgCanvas canvas, double scale)
    {
        PlotStyle[] outages = _sites.Any(site => site.IsDown) ? [TakenOverStyle, CutOffStyle] : [];

        // The labels of the outages take the room of four shards.
        var namesShards = _shards.Count > 1 && _shards.Count + (2 * outages.Length) <= MaxShardsInLegend;
        var shards = namesShards ? _shards.Select((_, shard) => GetShardStyle(shard)) : [UpStyle];

        // The scale bar is the largest power of ten in metres that fits into 100 points.
        var metres = Math.Pow(10, Math.Floor(Math.Log10(100 / scale)));
        var barPoints = IsSchematic ? 0 : metres * scale;
        MapLegend.Draw(canvas, Margin, [.. shards, .. outages], barPoints, $"{metres / 1000} km");
        if (ShowsLoads)
        {
            _links.DrawLegend(canvas, Margin, 2.75 * FigureText.Size);
        }
    }

    private static PlotStyle GetShardStyle(int shard) =>
        UpStyle with { Label = $"shard {shard}", Color = ShardColors[shard % ShardColors.Length] };

    private string GetName(Site site) => _world.Topology.Backbone.Names[site.Cell.BackboneNode];

    /// <summary>Returns a site's first shard. A site without one gets the number after the last shard.</summary>
    private int GetShard(Site site) => site.Shards.IsEmpty ? _shards.Count : site.Shards[0];

    private string DescribeListedDevices()
    {
        if (_world.Options.DeviceList is null)
        {
            return string.Empty;
        }

        int[] cellSizes = [.. _sites.Select(site => _world.Topology.DevicesOf(site.Cell.Id).Length)];
        var sample = cellSizes.Sum() > MaxShownDevices ? $" ({ShownDevices.Count()} of them are drawn)" : "";
        return $" Grey lines join the devices to their sites{sample}. "
            + $"A site has {cellSizes.Min()} to {cellSizes.Max()} devices.";
    }

    private string DescribeOutage()
    {
        var down = _sites.Count(site => site.IsDown);
        return down == 0
            ? string.Empty
            : $" Sites down: {down}; neighbours take over {_sites.Sum(site => site.TakenOver)} of their devices, "
                + $"and {_sites.Sum(site => site.CutOff)} are cut off.";
    }

    private void DrawSite(SvgCanvas canvas, Site site, (double X, double Y) at)
    {
        var shards = site.Shards.IsEmpty ? "no shard" : $"shard {string.Join(", ", site.Shards)}";
        var style = site switch
        {
            { CutOff: > 0 } => CutOffStyle,
            { IsDown: true } => TakenOverStyle,
            _ => GetShardStyle(GetShard(site)),
        };
        canvas.Marker(at.X, at.Y, style);
        if (site.IsDown)
        {
            canvas.Circle(at.X, at.Y, Margin / 2, SchemeStyle.Black, fill: null);
        }

        canvas.AddTooltip(at.X, at.Y, $"site {site.Cell.Id} at {GetName(site)}, {shards}"
            + (_world.Options.DeviceList is null ? "" : $", devices: {_world.Topology.DevicesOf(site.Cell.Id).Length}")
            + (site.IsDown ? $"; down: {site.TakenOver} devices taken over, {site.CutOff} cut off" : ""));
    }

    private bool IsDown(int cell, int episode) => _world.Faults.IsDown(cell, episode, SimTime.Zero);

    /// <summary>A site in the episode that the map shows.</summary>
    /// <param name="Hosts">
    /// If the site is down, the cell that takes over each of its devices, or <see cref="CellularNetwork.Nowhere"/> for
    /// a device that is cut off. Empty if the site is up.
    /// </param>
    private sealed record Site(Cell Cell, ImmutableArray<int> Shards, bool IsDown, ImmutableArray<int> Hosts)
    {
        public int CutOff => Hosts.Count(host => host == CellularNetwork.Nowhere);

        public int TakenOver => Hosts.Length - CutOff;
    }
}
