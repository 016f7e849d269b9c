using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>A map of the simulated world on the report page.</summary>
internal interface IReportMap
{
    /// <summary>The caption, which explains the symbols.</summary>
    string Description { get; }

    /// <summary>Draws the map.</summary>
    string ToSvg(Func<string, string>? reword = null);

    /// <summary>Returns the drawn objects as a table.</summary>
    string ToCsv();
}

/// <summary>
/// A map that shows sites, their shards, the backbone links and outages. It shows devices only if the scenario lists
/// them in a file. It is used for large worlds, for worlds with outages, and for sites at real geographic positions.
/// </summary>
internal sealed class SiteMap : IReportMap
{
    private const int MaxShownDevices = 2000;

    // Sizes are in points.
    private const double Height = 320;
    private const double Margin = 14;

    private static readonly PlotStyle UpStyle =
        new("site", SchemeStyle.Black, Dash: "", Marker.Circle, IsOpen: false);
    private static readonly PlotStyle TakenOverStyle =
        new("down, devices taken over", SchemeStyle.Black, Dash: "", Marker.Square, IsOpen: true);
    private static readonly PlotStyle CutOffStyle =
        new("down, devices cut off", SchemeStyle.Black, Dash: "", Marker.Triangle, IsOpen: false);

    private readonly SimulatedWorld _world;
    private readonly int _episode;
    private readonly Site[] _sites;

    /// <summary>Creates the map of the first episode with an outage, or of episode 1 if there is none.</summary>
    public SiteMap(SimulatedWorld world, int episodes)
    {
        var cells = world.Topology.Cells;
        _world = world;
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
            return new Site(cell, FindShard(cell.Id), isDown, [.. hosts]);
        }
    }

    public string Description => $"Replication 0, episode {_episode}. A dot is a site, its colour the shard"
        + (ShowsLinks ? "; grey lines are the links of the network." : ".")
        + (_world.Topology.Backbone.IsMeshOfSites ? " Every two sites are linked." : "")
        + DescribeListedDevices()
        + DescribeOutage();

    /// <summary>
    /// True if the backbone links are drawn. The cells must lie at the geographic positions of backbone nodes, and the
    /// backbone must not be a full mesh, whose links would hide the map.
    /// </summary>
    private bool ShowsLinks => _world.Options.HasCellsAtSites && !_world.Topology.Backbone.IsMeshOfSites;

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

    public string ToCsv() => ResultTable.Of(
        WorldMap.Id, WorldMap.Title,
        [
            new("site", site => site.Cell.Id), new("shard", site => site.Shard),
            new("x_m", site => site.Cell.BaseStation.XMetres), new("y_m", site => site.Cell.BaseStation.YMetres),
            new("down", site => site.IsDown ? 1 : 0),
            new("devices", site => _world.Topology.DevicesOf(site.Cell.Id).Length),
            new("taken_over", site => site.TakenOver), new("cut_off", site => site.CutOff),
        ],
        _sites).ToCsv();

    public string ToSvg(Func<string, string>? reword = null)
    {
        var graph = _world.Topology.Backbone;
        var width = Figure.PointsOf(Figure.TwoColumns);
        var top = 3.5 * FigureText.Size; // Leaves room for the legend above the map.

        var nodes = ShowsLinks ? SiteLayout.Project(graph) : [];
        var area = Area.Around(
            [
                .. _sites.Select(site => site.Cell.BaseStation), .. nodes.OfType<Position>(),
                .. ShownDevices.Select(device => device.Position),
            ],
            _world.Options.Placement.CellRadiusMetres);
        var scale = Math.Min((width - (2 * Margin)) / area.WidthMetres, Height / area.HeightMetres);
        var canvas = new SvgCanvas(WorldMap.Id, WorldMap.Title, Description, Figure.TwoColumns) { Reword = reword };

        // Converts metres to points on the canvas, whose y axis points down.
        (double X, double Y) Place(Position at) => (
            (width / 2) + ((at.XMetres - area.Centre.XMetres) * scale),
            top + (Height / 2) - ((at.YMetres - area.Centre.YMetres) * scale));
        void Join(Position from, Position to, string color) =>
            canvas.Line(Place(from).X, Place(from).Y, Place(to).X, Place(to).Y, color);

        canvas.Begin(width, top + Height + Margin);
        canvas.BeginGroup("links");
        foreach (var link in nodes.IsEmpty ? [] : graph.Links)
        {
            if ((nodes[link.From], nodes[link.To]) is ({ } from, { } to))
            {
                Join(from, to, SchemeStyle.Grid);
            }
        }

        foreach (var device in ShownDevices)
        {
            Join(device.Position, _sites[device.Cell].Cell.BaseStation, SchemeStyle.Grid);
        }

        // Sites that are down are drawn last, on top, with a line to each site that takes over some of their devices.
        canvas.BeginGroup("sites");
        foreach (var site in _sites.OrderBy(site => site.IsDown))
        {
            foreach (var host in site.Hosts.Where(host => host != CellularNetwork.Nowhere).Distinct())
            {
                Join(site.Cell.BaseStation, _sites[host].Cell.BaseStation, SchemeStyle.Black);
            }

            DrawSite(canvas, site, Place(site.Cell.BaseStation));
        }

        // The scale bar is the largest power of ten in metres that fits into 100 points.
        var metres = Math.Pow(10, Math.Floor(Math.Log10(100 / scale)));
        PlotStyle[] styles = _sites.Any(site => site.IsDown) ? [UpStyle, TakenOverStyle, CutOffStyle] : [UpStyle];
        MapLegend.Draw(canvas, Margin, styles, metres * scale, $"{metres / 1000} km");
        return canvas.ToString();
    }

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
        var node = _world.Topology.Backbone.Nodes[site.Cell.BackboneNode];
        var style = site switch
        {
            { CutOff: > 0 } => CutOffStyle,
            { IsDown: true } => TakenOverStyle,
            _ => UpStyle with { Color = SchemeStyle.Colors[site.Shard % SchemeStyle.Colors.Count] },
        };
        canvas.Marker(at.X, at.Y, style);
        if (site.IsDown)
        {
            canvas.Circle(at.X, at.Y, Margin / 2, SchemeStyle.Black, fill: null);
        }

        canvas.AddTooltip(at.X, at.Y, $"site {site.Cell.Id} at {node.Label ?? node.Name}, shard {site.Shard}"
            + (_world.Options.DeviceList is null ? "" : $", devices: {_world.Topology.DevicesOf(site.Cell.Id).Length}")
            + (site.IsDown ? $"; down: {site.TakenOver} devices taken over, {site.CutOff} cut off" : ""));
    }

    private bool IsDown(int cell, int episode) => _world.Faults.IsDown(cell, episode, SimTime.Zero);

    /// <summary>Returns the number of the shard to which a cell's MEC node belongs.</summary>
    private int FindShard(int cell)
    {
        var options = _world.Options;

        // With 0 tasks, each shard has its own task and its own MEC nodes.
        var tasksShareNodes = options.Load.Tasks != 0;
        if (!tasksShareNodes)
        {
            // Consecutive cells form a shard. Any cells left over get the number after the last shard.
            return Math.Min(cell / options.ShardSize, options.Shards);
        }

        if (options.Gmuc.Chains == ChainMembers.Area)
        {
            // The cells are divided evenly into areas with one chain each.
            return cell * options.Shards / options.MecNodes;
        }

        // Each task has its own chain, so a node belongs to no single shard. All sites get the same colour.
        return 0;
    }

    /// <summary>A site in the episode that the map shows.</summary>
    /// <param name="Hosts">
    /// If the site is down, the cell that takes over each of its devices, or <see cref="CellularNetwork.Nowhere"/> for
    /// a device that is cut off. Empty if the site is up.
    /// </param>
    private sealed record Site(Cell Cell, int Shard, bool IsDown, ImmutableArray<int> Hosts)
    {
        public int CutOff => Hosts.Count(host => host == CellularNetwork.Nowhere);

        public int TakenOver => Hosts.Length - CutOff;
    }
}
