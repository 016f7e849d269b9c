using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The caveat of every answer of <c>stress</c> on the designs that attackers never reach.</summary>
internal static class UnattackedText
{
    public static IEnumerable<StudyFinding> List<T>(IEnumerable<T> designs, Func<T, string> getId, Legend legend)
        where T : IOption
    {
        var unattacked = designs.Where(design => design.Status == DesignStatus.Unattacked);

        // The limits and the trials list the designs in different orders, but must give the same sentence.
        string[] names = [.. unattacked.Select(getId).Order(StringComparer.Ordinal).Select(legend.Label)];
        if (names.Length == 0)
        {
            return [];
        }

        var verb = names.Length == 1 ? "ignores" : "ignore";
        var text = $"{Phrases.JoinFirst(names)} {verb} attackers by definition, so no limit can be found.";
        return Caveat.From(CaveatKind.InactiveSetting, text);
    }
}
