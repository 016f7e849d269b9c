using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>A map in the report.</summary>
internal interface IReportMap
{
    string Description { get; }

    string ToSvg();

    string ToCsv();
}

/// <summary>A map too wide to show devices: sites with their shards, the links between them, and what an outage does.</summary>
internal sealed class SiteMap : IReportMap
{
    private const double Height = 320;
    private const double Margin = 14;

    private static readonly PlotStyle Up = new("site", SchemeStyle.Black, "", Marker.Circle, IsOpen: false);
    private static readonly PlotStyle TakenOver = new("down, devices taken over", SchemeStyle.Black, "", Marker.Square, IsOpen: true);
    private static readonly PlotStyle CutOff = new("down, devices cut off", SchemeStyle.Black, "", Marker.Triangle, IsOpen: false);

    private readonly SimulatedWorld _world;
    private readonly int _episode;
    private readonly Site[] _sites;

    /// <summary>The map of the first episode that has an outage, or else of the first one.</summary>
    public SiteMap(SimulatedWorld world, int episodes)
    {
        var cells = world.Topology.Cells;
        _world = world;
        _episode = Enumerable.Range(1, episodes).FirstOrDefault(episode => cells.Any(cell => IsDown(cell.Id, episode)), 1);
        var (tasks, cellsOfTasks) = (FederatedTask.TasksOfCells(world.Options), FederatedTask.CellsOfTasks(world.Options));
        int[][] up = [.. cellsOfTasks.Select(own => own.Where(cell => !IsDown(cell, _episode)).ToArray())];
        _sites =
        [
            .. cells.Select(cell => new Site(cell, ShardOf(cell.Id), IsDown(cell.Id, _episode),
            [
                .. (IsDown(cell.Id, _episode) ? world.Topology.DevicesOf(cell.Id) : []).Select(
                    (device, i) => world.BestCellInReach(device, up[tasks[cell.Id][i / world.Options.DevicesPerMec]])),
            ])),
        ];
    }

    public string Description => $"Replication 0, episode {_episode}. A dot is a site, its colour the shard"
        + (_world.Options.HasCellsAtSites ? "; grey lines are the links of the network." : ".")
        + (_sites.Count(site => site.IsDown) is > 0 and var down
            ? $" Sites down: {down}; neighbours take over {_sites.Sum(site => site.TakenOver)} of their devices, "
                + $"and {_sites.Sum(site => site.CutOff)} are cut off."
            : "");

    public string ToCsv() => ResultTable.Of(
        WorldMap.Id, WorldMap.Title,
        [
            new("site", site => site.Cell.Id), new("shard", site => site.Shard),
            new("x_m", site => site.Cell.BaseStation.XMetres), new("y_m", site => site.Cell.BaseStation.YMetres),
            new("down", site => site.IsDown ? 1 : 0), new("devices", site => _world.Topology.DevicesOf(site.Cell.Id).Length),
            new("taken_over", site => site.TakenOver), new("cut_off", site => site.CutOff),
        ],
        _sites).ToCsv();

    public string ToSvg()
    {
        var (graph, width, top) = (_world.Topology.Backbone, Figure.PointsOf(Figure.TwoColumns), 3.5 * FigureText.Size);
        var nodes = _world.Options.HasCellsAtSites ? SiteLayout.Project(graph) : [];
        var area = Area.Around(
            [.. _sites.Select(site => site.Cell.BaseStation), .. nodes.OfType<Position>()], _world.Options.Placement.CellRadiusMetres);
        var scale = Math.Min((width - (2 * Margin)) / area.WidthMetres, Height / area.HeightMetres);
        (double X, double Y) Place(Position at) => (
            (width / 2) + ((at.XMetres - area.Centre.XMetres) * scale), top + (Height / 2) - ((at.YMetres - area.Centre.YMetres) * scale));
        var canvas = new SvgCanvas(WorldMap.Id, WorldMap.Title, Description, Figure.TwoColumns);
        void Join(Position from, Position to, string color) => canvas.Line(Place(from).X, Place(from).Y, Place(to).X, Place(to).Y, color);

        canvas.Begin(width, top + Height + Margin);
        canvas.Part("links");
        foreach (var link in nodes.IsEmpty ? [] : graph.Links)
        {
            if ((nodes[link.From], nodes[link.To]) is ({ } from, { } to))
            {
                Join(from, to, SchemeStyle.Grid);
            }
        }

        canvas.Part("sites");
        foreach (var site in _sites.OrderBy(site => site.IsDown))
        {
            foreach (var host in site.Hosts.Where(host => host != CellularNetwork.Nowhere).Distinct())
            {
                Join(site.Cell.BaseStation, _sites[host].Cell.BaseStation, SchemeStyle.Black);
            }

            Draw(canvas, site, Place(site.Cell.BaseStation));
        }

        canvas.Part(string.Empty);
        DrawLegend(canvas, scale);
        return canvas.ToString();
    }

    private void Draw(SvgCanvas canvas, Site site, (double X, double Y) at)
    {
        var node = _world.Topology.Backbone.Nodes[site.Cell.BackboneNode];
        canvas.Marker(at.X, at.Y, site.CutOff > 0 ? CutOff
            : site.IsDown ? TakenOver
            : Up with { Color = SchemeStyle.Colors[site.Shard % SchemeStyle.Colors.Count] });
        if (site.IsDown)
        {
            canvas.Circle(at.X, at.Y, Margin / 2, SchemeStyle.Black, fill: null);
        }

        canvas.Note(at.X, at.Y, $"site {site.Cell.Id} at {node.Label ?? node.Name}, shard {site.Shard}"
            + (site.IsDown ? $"; down: {site.TakenOver} devices taken over, {site.CutOff} cut off" : ""));
    }

    private void DrawLegend(SvgCanvas canvas, double scale)
    {
        var x = Margin;
        foreach (var look in _sites.Any(site => site.IsDown) ? new[] { Up, TakenOver, CutOff } : [Up])
        {
            canvas.Marker(x, FigureText.Size, look);
            canvas.CentredText(x + 6, FigureText.Size, look.Label, TextAnchor.Start);
            x += 24 + FigureText.Width(look.Label);
        }

        var metres = Math.Pow(10, Math.Floor(Math.Log10(100 / scale)));
        canvas.Line(x, FigureText.Size, x + (metres * scale), FigureText.Size, SchemeStyle.Black);
        canvas.CentredText(x + (metres * scale) + 4, FigureText.Size, FormattableString.Invariant($"{metres / 1000} km"), TextAnchor.Start);
    }

    private bool IsDown(int cell, int episode) => _world.Faults.IsDown(cell, episode, SimTime.Zero);

    private int ShardOf(int cell) => _world.Options switch
    {
        { Load.Tasks: 0 } options => Math.Min(cell / options.ShardSize, options.Shards),
        { Gmuc.Chains: ChainMembers.Area } options => cell * options.Shards / options.MecNodes,
        _ => 0,
    };

    /// <param name="Hosts">The cell that each of its devices turns to while it is down.</param>
    private sealed record Site(Cell Cell, int Shard, bool IsDown, ImmutableArray<int> Hosts)
    {
        public int CutOff => Hosts.Count(host => host == CellularNetwork.Nowhere);

        public int TakenOver => Hosts.Length - CutOff;
    }
}
