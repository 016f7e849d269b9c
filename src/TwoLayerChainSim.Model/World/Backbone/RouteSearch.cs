namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The search for the routes to one destination, by cost and by the rate of their slowest link.</summary>
/// <remarks>
/// A route takes its delay plus the time for a message at its slowest rate. The fastest route need not continue with
/// the fastest one of the next node. So this form of Dijkstra's algorithm keeps every route of a node that is faster
/// than those with less delay (Hansen 1980, "Bicriterion path problems"). If rates are ignored, it keeps one.
/// </remarks>
/// <param name="costs">The cost of each link; nanoseconds if rates count.</param>
/// <param name="messageBits">The size of the message; 0 to ignore rates.</param>
internal sealed class RouteSearch(BackboneGraph graph, LinkBundles bundles, long[] costs, long messageBits)
{
    private static readonly Comparer<Candidate> ByCost = Comparer<Candidate>.Create(Compare);

    private readonly long _minimumCost = costs.DefaultIfEmpty().Min();

    /// <summary>The usable hops that end at each node.</summary>
    private Hop[][] Arrivals =>
        field ??= [.. Enumerable.Range(0, graph.Nodes.Length).Select(node => ListArrivals(node).ToArray())];

    /// <summary>Returns one tree for each <see cref="DetourGain"/>, from a single search.</summary>
    public RouteTree[] BuildTrees(int destination, params double[] gains)
    {
        if (FindDirectRoutes(destination) is { } direct)
        {
            return Array.ConvertAll(gains, _ => direct);
        }

        var routes = Search(destination);
        RouteStep[] steps = [.. routes.Select(route => new RouteStep(route.Link, route.Rest!.Node, route.Rest.Step))];
        return Array.ConvertAll(gains, gain => new RouteTree(ChooseFirstSteps(routes, gain), steps));
    }

    private static int Compare(Candidate one, Candidate other)
    {
        if (one.Cost != other.Cost)
        {
            return one.Cost.CompareTo(other.Cost);
        }

        var order = (one.Hops, one.Node).CompareTo((other.Hops, other.Node));
        return order != 0 ? order : one.LinksDescending.AsSpan().SequenceCompareTo(other.LinksDescending);
    }

    private IEnumerable<Hop> ListArrivals(int node) => graph.Edges.AdjacentEdges(node)
        .Where(edge => bundles.IsUsable(edge.Tag))
        .Select(edge => new Hop(edge.Tag, graph.Links[edge.Tag].OtherEnd(node), node));

    /// <summary>Returns null unless every node has a direct link of minimum cost, as in a uniform mesh.</summary>
    private RouteTree? FindDirectRoutes(int destination)
    {
        if (messageBits > 0)
        {
            return null;
        }

        var firstSteps = Enumerable.Repeat(RouteTree.None, graph.Nodes.Length).ToArray();
        var steps = new List<RouteStep>(firstSteps.Length);
        foreach (var hop in ListArrivals(destination))
        {
            if (costs[hop.Link] == _minimumCost && firstSteps[hop.From] == RouteTree.None)
            {
                firstSteps[hop.From] = steps.Count;
                steps.Add(new RouteStep(hop.Link, destination, Next: RouteTree.None));
            }
        }

        return steps.Count == firstSteps.Length - 1 ? new RouteTree(firstSteps, [.. steps]) : null;
    }

    private int[] ChooseFirstSteps(List<Candidate> routes, double gain)
    {
        var chosen = new Candidate?[graph.Nodes.Length];
        foreach (var route in routes)
        {
            if (chosen[route.Node] is not { } earlier || route.Rate >= gain * earlier.Rate)
            {
                chosen[route.Node] = route;
            }
        }

        return Array.ConvertAll(chosen, route => route?.Step ?? RouteTree.None);
    }

    /// <summary>Returns the kept routes of all other nodes, in the order of their costs.</summary>
    private List<Candidate> Search(int destination)
    {
        var shortestTimes = Enumerable.Repeat(double.PositiveInfinity, graph.Nodes.Length).ToArray();
        var nearest = new Candidate?[graph.Nodes.Length];
        var kept = new List<Candidate>();
        var pending = new PriorityQueue<Candidate, Candidate>(ByCost);
        var start = new Candidate(destination, RouteTree.None, rest: null, cost: 0, double.PositiveInfinity);
        pending.Enqueue(start, start);
        while (pending.TryDequeue(out var route, out _))
        {
            var time = ComputeTime(route.Cost, route.Rate);
            if (time >= shortestTimes[route.Node])
            {
                continue;
            }

            shortestTimes[route.Node] = time;
            if (route != start)
            {
                route.Step = kept.Count;
                kept.Add(route);
            }

            foreach (var hop in Arrivals[route.Node])
            {
                Extend(route, hop);
            }
        }

        return kept;

        // Routes that cannot win stay out of the queue, which would otherwise hold every link of a mesh.
        void Extend(Candidate route, Hop hop)
        {
            var cost = route.Cost + costs[hop.Link];
            var rate = Math.Min(route.Rate, bundles.GetRate(hop));
            var time = ComputeTime(cost, rate);
            var rival = nearest[hop.From];
            var isLonger = rival is not null && rival.Cost < cost;
            if (time >= shortestTimes[hop.From] || (isLonger && time >= ComputeTime(rival!.Cost, rival.Rate)))
            {
                return;
            }

            var extended = new Candidate(hop.From, hop.Link, route, cost, rate);
            nearest[hop.From] = isLonger ? rival : extended;
            pending.Enqueue(extended, extended);
        }
    }

    private double ComputeTime(long cost, double rate) => cost + (1e9 * messageBits / rate);

    /// <summary>A route from a node: its first link, and the route from the other end of that link.</summary>
    private sealed class Candidate(int node, int link, Candidate? rest, long cost, double rate)
    {
        public int Node => node;

        public int Link => link;

        public Candidate? Rest { get; } = rest;

        public long Cost => cost;

        /// <summary>The rate of the slowest hop in bit/s.</summary>
        public double Rate => rate;

        public int Hops { get; } = rest is null ? 0 : rest.Hops + 1;

        /// <summary>The index of its first step in the tree, once the route is kept.</summary>
        public int Step { get; set; } = RouteTree.None;

        public int[] LinksDescending => field ??= [.. ListLinks().OrderDescending()];

        private IEnumerable<int> ListLinks()
        {
            for (var route = this; route.Rest is not null; route = route.Rest)
            {
                yield return route.Link;
            }
        }
    }
}
