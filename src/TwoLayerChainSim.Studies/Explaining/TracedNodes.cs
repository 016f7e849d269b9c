using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Files.Inputs;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>The translation of the values of <c>--trace-node</c> into the words of causes.</summary>
internal static partial class TracedNodes
{
    /// <exception cref="InputException">A value is neither a numbered node nor the name of a site.</exception>
    public static string[] Resolve(IEnumerable<string> wanted, CauseNames names, NamedNodes check)
    {
        return [.. wanted.SelectMany(ResolveOne)];

        IEnumerable<string> ResolveOne(string text)
        {
            if (NumberedNode().IsMatch(text))
            {
                // Answers call a MEC node a site.
                return [text.Replace("site ", "MEC node ", StringComparison.Ordinal)];
            }

            var name = names.NamePlace(text).Any() ? text : Noun().Replace(text, "");
            var places = names.NamePlace(name).ToArray();
            if (places.Length == 0 && !EndsWithNumber().IsMatch(text))
            {
                check.CheckOption("--trace-node", name);
            }

            // The causes of a user's design may number other things.
            return places.Length > 0 ? places : [text];
        }
    }

    [GeneratedRegex(@"\A(?:(?:site|MEC node|edge server|device|miner) [0-9]+|[0-9]+|(?:the )?client)\z")]
    private static partial Regex NumberedNode();

    [GeneratedRegex(@"\A(?:site|MEC node|node) ")]
    private static partial Regex Noun();

    [GeneratedRegex(@" [0-9]+\z")]
    private static partial Regex EndsWithNumber();
}
