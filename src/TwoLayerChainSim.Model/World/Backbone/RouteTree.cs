namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>One direction of a link, as a part of a route.</summary>
/// <param name="Link">The index of the link.</param>
internal readonly record struct Hop(int Link, int From, int To)
{
    /// <summary>The index among the directions of all links.</summary>
    public int Direction => (2 * Link) + (From < To ? 0 : 1);
}

/// <summary>A link of a route, with the node that it leads to.</summary>
/// <param name="Next">The index of the following step in the <see cref="RouteTree"/>.</param>
internal readonly record struct RouteStep(int Link, int To, int Next);

/// <summary>The routes from all nodes to one destination. Routes share the steps with which they end.</summary>
/// <param name="firstSteps">The index of each node's first step.</param>
internal sealed class RouteTree(int[] firstSteps, RouteStep[] steps)
{
    /// <summary>The index of a link or step at the destination, or where there is no route.</summary>
    public const int None = -1;

    public int GetFirstLink(int node) => firstSteps[node] == None ? None : steps[firstSteps[node]].Link;

    public RouteWalk Walk(int from) => new(steps, firstSteps[from], from);
}

/// <summary>An enumerator of a route's hops. It does not allocate, because every message needs one.</summary>
internal struct RouteWalk(RouteStep[] steps, int firstStep, int origin)
{
    private int _next = firstStep;

    public Hop Current { get; private set; } = new(RouteTree.None, origin, origin);

    public readonly RouteWalk GetEnumerator() => this;

    public bool MoveNext()
    {
        if (_next == RouteTree.None)
        {
            return false;
        }

        var step = steps[_next];
        Current = new Hop(step.Link, From: Current.To, step.To);
        _next = step.Next;
        return true;
    }
}
