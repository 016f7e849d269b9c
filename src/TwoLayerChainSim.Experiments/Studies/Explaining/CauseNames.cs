using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// The formatter that fills the description template of a <see cref="Cause"/> with the node names of a simulated world.
/// </summary>
/// <remarks>
/// The placeholder {0} takes the cause's <c>Who</c> and {1} its <c>Whom</c> as a plain number. In {n0} the number is a
/// ledger node (MEC nodes first, then devices), and in {b0} it is a backbone node.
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
        return Placeholder().Replace(cause.What, place =>
        {
            var number = place.Groups["end"].Value == "0" ? cause.Who : cause.Whom;
            var noun = place.Groups["noun"].Value;
            if (isKind)
            {
                return $"{(isPair ? "any" : "every")} {(noun.Length > 0 ? noun : "node")}";
            }

            return place.Groups["numbering"].Value switch
            {
                "n" => NameLedgerNode(number),
                "b" => NameBackboneNode(number),
                _ => FormattableString.Invariant($"{noun} {number}"),
            };
        });
    }

    /// <summary>
    /// Describes the what-if change that tests a suspected bottleneck, such as "with instant relaying".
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

    /// <summary>Returns, for each placeholder of a template, a function that maps a cause to a ledger node.</summary>
    /// <returns>Functions that give a negative number for nodes not on the map: routers, clients and miners.</returns>
    public ImmutableArray<Func<Cause, int>> CreateNodeLocators(string words) =>
        [.. Placeholder().Matches(words).Select(CreateLocator)];

    private Func<Cause, int> CreateLocator(Match place)
    {
        Func<int, int> node = (place.Groups["numbering"].Value, place.Groups["noun"].Value) switch
        {
            ("b", _) => number => _cellsByBackboneNode[number].FirstOrDefault(-1),
            ("n", _) or (_, "MEC node" or "edge server") => number => number,
            (_, "device") => world.NodeOfDevice,
            _ => _ => -1,
        };
        return place.Groups["end"].Value == "0" ? cause => node(cause.Who) : cause => node(cause.Whom);
    }

    [GeneratedRegex(@"(?:(?<noun>MEC node|edge server|device|miner) )?\{(?<numbering>[nb]?)(?<end>[01])\}")]
    private static partial Regex Placeholder();

    private string NameLedgerNode(int node) => node switch
    {
        < 0 => "the client",
        _ when node < world.Options.MecNodes => FormattableString.Invariant($"MEC node {node}"),
        _ => FormattableString.Invariant($"device {node - world.Options.MecNodes}"),
    };

    private string NameBackboneNode(int node) =>
        world.Topology.Cells.FirstOrDefault(cell => cell.BackboneNode == node) is { } cell
            ? FormattableString.Invariant($"MEC node {cell.Id}")
            : $"node {world.Topology.Backbone.Nodes[node].Name}";
}
