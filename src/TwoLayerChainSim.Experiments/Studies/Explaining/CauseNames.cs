using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// Writes causes with the names of a world. Their words have places for plain numbers ({0}), for nodes as ledgers number them
/// ({n0}) and for nodes of the backbone ({b0}).
/// </summary>
internal sealed partial class CauseNames(SimulatedWorld world)
{
    private readonly ILookup<int, int> _cellsAt = world.Topology.Cells.ToLookup(cell => cell.BackboneNode, cell => cell.Id);

    /// <summary>The words of a cause; one without numbers stands for all of its kind.</summary>
    public string Of(Cause cause)
    {
        if (cause.What is null)
        {
            return "time without a name";
        }

        var isKind = cause is { Who: Cause.Any, Whom: Cause.Any };
        var isPair = Place().Count(cause.What) > 1;
        return Place().Replace(cause.What, place =>
        {
            var number = place.Groups["end"].Value == "0" ? cause.Who : cause.Whom;
            var (noun, numbering) = (place.Groups["noun"].Value, place.Groups["numbering"].Value);
            return isKind ? $"{(isPair ? "any" : "every")} {(noun.Length > 0 ? noun : "node")}"
                : numbering == "n" ? OnLedger(number)
                : numbering == "b" ? InBackbone(number)
                : FormattableString.Invariant($"{noun} {number}");
        });
    }

    /// <summary>What would have to hold for a suspect to be none.</summary>
    public string Condition(Suspect suspect) => !suspect.IsKind ? $"with {Of(suspect.Resource)} at median speed"
        : CauseKind.PluralOf(suspect.Resource) is { } all ? $"with instant {all}"
        : $"if {Of(suspect.Resource)} took no time";

    /// <summary>For each node that some words name, in order, how to find its number on ledgers.</summary>
    /// <returns>Functions that give a negative number for what has no place on the map: routers, clients and miners.</returns>
    public ImmutableArray<Func<Cause, int>> NodesIn(string words) => [.. Place().Matches(words).Select(Locator)];

    private Func<Cause, int> Locator(Match place)
    {
        Func<int, int> node = (place.Groups["numbering"].Value, place.Groups["noun"].Value) switch
        {
            ("b", _) => number => _cellsAt[number].FirstOrDefault(-1),
            ("n", _) or (_, "MEC node" or "edge server") => number => number,
            (_, "device") => world.NodeOfDevice,
            _ => _ => -1,
        };
        return place.Groups["end"].Value == "0" ? cause => node(cause.Who) : cause => node(cause.Whom);
    }

    [GeneratedRegex(@"(?:(?<noun>MEC node|edge server|device|miner) )?\{(?<numbering>[nb]?)(?<end>[01])\}")]
    private static partial Regex Place();

    private string OnLedger(int node) => node < 0 ? "the client"
        : node < world.Options.MecNodes ? FormattableString.Invariant($"MEC node {node}")
        : FormattableString.Invariant($"device {node - world.Options.MecNodes}");

    private string InBackbone(int node) => world.Topology.Cells.FirstOrDefault(cell => cell.BackboneNode == node) is { } cell
        ? FormattableString.Invariant($"MEC node {cell.Id}")
        : $"node {world.Topology.Backbone.Nodes[node].Name}";
}
