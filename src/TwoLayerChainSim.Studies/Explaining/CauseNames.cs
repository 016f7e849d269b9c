using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>
/// The formatter that fills the description template of a <see cref="Cause"/> with the node names of a simulated world.
/// </summary>
/// <remarks>
/// A cause has a template, <c>What</c>, such as "device {0} sent to MEC node {1}". The placeholder {0} takes the node
/// number <c>Who</c>, and {1} takes <c>Whom</c>. The noun before a placeholder, such as "device", gives the kind of
/// node. If the kind varies, a letter inside the braces says how the nodes are numbered:
/// <list type="bullet">
/// <item>{n0} is a ledger node. These are numbered with all MEC nodes first, then all devices.</item>
/// <item>{b0} is a backbone node: a MEC node or a router.</item>
/// </list>
/// </remarks>
internal sealed partial class CauseNames(SimulatedWorld world)
{
    private readonly ILookup<int, int> _cellsByBackboneNode =
        world.Topology.Cells.ToLookup(cell => cell.BackboneNode, cell => cell.Id);

    /// <summary>Describes a cause. A cause without node numbers stands for all causes of its kind.</summary>
    public string Describe(Cause cause)
    {
        if (cause.What is null)
        {
            return "time without a name";
        }

        var isKind = cause is { Who: Cause.Any, Whom: Cause.Any };
        var isPair = Placeholder().Count(cause.What) > 1;
        return Placeholder().Replace(cause.What, placeholder =>
        {
            var number = placeholder.Groups["index"].Value == "0" ? cause.Who : cause.Whom;
            var noun = placeholder.Groups["noun"].Value;
            if (isKind)
            {
                // For example "every device trained", or "any device sent to any MEC node".
                return $"{(isPair ? "any" : "every")} {(noun.Length > 0 ? noun : "node")}";
            }

            return placeholder.Groups["numbering"].Value switch
            {
                "n" => NameLedgerNode(number),
                "b" => NameBackboneNode(number),
                _ when noun is "MEC node" or "edge server" => $"{noun} {NumberSite(number)}",
                _ => FormattableString.Invariant($"{noun} {number}"),
            };
        });
    }

    /// <summary>Returns how causes name the MEC nodes at a place, or else the node that only forwards there.</summary>
    public IEnumerable<string> NamePlace(string name)
    {
        var graph = world.Topology.Backbone;
        return FaultTargets.FindNodes(name, graph, hosts: []).SelectMany(node => _cellsByBackboneNode[node]
            .Select(cell => FormattableString.Invariant($"MEC node {cell}"))
            .DefaultIfEmpty(NameRouter(node)));
    }

    /// <summary>Names the kind of a cause. A cause of a user's design has none, and serves as an example.</summary>
    public string DescribeKind(Cause cause) => CauseKind.Find(cause)?.Noun ?? $"steps such as '{Describe(cause)}'";

    /// <summary>
    /// Describes the change with which the episode is run again to test a suspected bottleneck. A single resource, such
    /// as one device's processor, is sped up to the median speed of all such resources. A whole kind of resource is
    /// made to take no time, as in "with instant relaying".
    /// </summary>
    public string DescribeChange(Suspect suspect)
    {
        if (!suspect.IsKind)
        {
            return $"with {Describe(suspect.Resource)} at median speed";
        }

        return CauseKind.FindPlural(suspect.Resource) is { } plural
            ? $"with instant {plural}"
            : $"if {Describe(suspect.Resource)} took no time";
    }

    /// <summary>
    /// Returns one function per placeholder of a template. Given a cause with that template, the function returns the
    /// ledger node that fills the placeholder, or a negative number for a router, a client or a miner.
    /// </summary>
    /// <param name="words">The template.</param>
    public ImmutableArray<Func<Cause, int>> CreateNodeLocators(string words) =>
        [.. Placeholder().Matches(words).Select(CreateLocator)];

    private Func<Cause, int> CreateLocator(Match placeholder)
    {
        var numbering = placeholder.Groups["numbering"].Value;
        var noun = placeholder.Groups["noun"].Value;

        var takesWho = placeholder.Groups["index"].Value == "0";
        return cause => ToLedgerNode(takesWho ? cause.Who : cause.Whom, numbering, noun);
    }

    /// <summary>Converts the number in a placeholder to that of a ledger node; -1 if it is none.</summary>
    private int ToLedgerNode(int number, string numbering, string noun)
    {
        // A cell, its MEC node and that node's ledger node all have the same number.
        if (numbering == "b")
        {
            return _cellsByBackboneNode[number].FirstOrDefault(-1);
        }

        if (numbering == "n" || noun is "MEC node" or "edge server")
        {
            return number;
        }

        return noun == "device" ? world.NodeOfDevice(number) : -1;
    }

    /// <summary>Matches a placeholder together with the noun before it, if any, as in "device {0}" or "{n1}".</summary>
    [GeneratedRegex(@"(?:(?<noun>MEC node|edge server|device|miner) )?\{(?<numbering>[nb]?)(?<index>[01])\}")]
    private static partial Regex Placeholder();

    private string NameLedgerNode(int node) => node switch
    {
        // A negative number stands for the client that requests a block. It is not a ledger node.
        < 0 => "the client",
        _ when node < world.Options.MecNodes => $"MEC node {NumberSite(node)}",
        _ => FormattableString.Invariant($"device {node - world.Options.MecNodes}"),
    };

    private string NameBackboneNode(int node) =>
        world.Topology.Cells.FirstOrDefault(cell => cell.BackboneNode == node) is { } cell
            ? $"MEC node {NumberSite(cell.Id)}"
            : NameRouter(node);

    private string NameRouter(int node)
    {
        var name = world.Topology.Backbone.Names[node];
        return name.StartsWith("node ", StringComparison.Ordinal) ? name : $"node {name}";
    }

    /// <remarks>A user's design may put any number into its causes.</remarks>
    private string NumberSite(int site) => site >= 0 && site < world.Options.MecNodes
        ? world.Topology.NumberSite(site)
        : site.ToString(CultureInfo.InvariantCulture);
}
