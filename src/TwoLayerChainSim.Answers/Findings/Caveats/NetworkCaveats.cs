using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The statements that a real network would differ from the simulated one.</summary>
internal static class NetworkCaveats
{
    private const long LinuxWindowBits = 4L * 8 << 20;

    /// <summary>The share of a route's rate below which a window matters.</summary>
    private const double BindingShare = 0.8;

    /// <summary>The most sites whose routes to all others are checked. Each costs one search of the graph.</summary>
    private const int CheckedSites = 8;

    /// <summary>Returns at most one caveat of each kind.</summary>
    /// <param name="points">The simulated scenarios, and their worlds with the files loaded.</param>
    public static IEnumerable<StudyFinding> List(IEnumerable<(ResolvedScenario Scenario, WorldOptions World)> points)
    {
        IEnumerable<StudyFinding> FindFirst(CaveatKind kind, Func<ResolvedScenario, WorldOptions, string> describe) =>
            Caveat.From(kind, points
                .Where(point => point.Scenario.Settings.Delays == CountedDelays.All)
                .Select(point => describe(point.Scenario, point.World))).Take(1);
        return
        [
            .. FindFirst(CaveatKind.TcpWindow, DescribeWindow),
            .. FindFirst(CaveatKind.CloseSites, DescribeCloseSites),
        ];
    }

    private static string DescribeWindow(ResolvedScenario scenario, WorldOptions world)
    {
        var modelBits = ScenarioWork.Parameters(world.Learning) * ChainOptions.ModelBits(parameterCount: 1);
        if (world.Backbone.TcpWindowBits > 0 || modelBits <= LinuxWindowBits)
        {
            return string.Empty;
        }

        var graph = world.BackboneGraph!;
        var routes = graph.IntactRoutes;
        var sites = world.Sites.In(graph, world.MecNodes, new RandomStreams(scenario.Seed, 0)).Distinct().ToArray();
        var slowest = (
            from receiver in sites.Take(CheckedSites)
            from sender in sites
            where sender != receiver && routes.AreConnected(sender, receiver)
            let rate = routes.ComputeWindowRate(sender, receiver, LinuxWindowBits)
            where rate < BindingShare * routes.FindSlowestRate(sender, receiver)
            select (double?)rate).Min();
        return slowest is null
            ? string.Empty
            : $"With Linux's default TCP window, one connection carries as little as {slowest / 1e6:0} Mbit/s "
                + $"between these sites; try {KeyAdvice.Format("backbone.tcp-window", "4MiB", scenario)}.";
    }

    private static string DescribeCloseSites(ResolvedScenario scenario, WorldOptions world)
    {
        if (world is not { IsWired: false, MeasuredRates: null, Radio.NeighbourLoad: > 0, HasCellsAtSites: true })
        {
            return string.Empty;
        }

        var cells = WorldLayout.CreateCellsAtSites(world, new RandomStreams(scenario.Seed, 0));
        var metres = cells.SelectMany(
            cell => cells.Take(cell.Id), (a, b) => (double?)a.BaseStation.DistanceMetres(b.BaseStation)).Min();
        return metres < 0.9 * world.Placement.CellRadiusMetres
            ? $"Two sites are only {metres:0} m apart, so their interference is overstated. Lower network.cell-radius, "
                + "or radio.neighbour-load if they use different carriers."
            : string.Empty;
    }
}
