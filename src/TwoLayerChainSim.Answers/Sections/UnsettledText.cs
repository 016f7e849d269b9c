using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;

namespace TwoLayerChainSim.Answers.Sections;

/// <summary>The caveat for an <see cref="UnsettledTraining"/>.</summary>
internal static class UnsettledText
{
    /// <summary>Returns one finding, or none if the training has settled.</summary>
    /// <param name="name">Names the point of a run.</param>
    /// <param name="opening">The words that name the runs, if they are not those of the answer's table.</param>
    /// <param name="advise">Says how to get a number of episodes, if <c>--episodes</c> does not reach the runs.</param>
    public static IEnumerable<StudyFinding> List(
        UnsettledTraining? unsettled, Func<RunKey, string> name, string opening = "", Func<int, string>? advise = null)
    {
        if (unsettled is null)
        {
            return [];
        }

        var advice = advise?.Invoke(unsettled.AdvisedEpisodes) ?? $"try --episodes {unsettled.AdvisedEpisodes}";
        var text = Phrases.Capitalise($"{opening}{Describe(unsettled, name)}; {advice}.");
        return [new Caveat(CaveatKind.Unsettled, text)];
    }

    private static string Describe(UnsettledTraining unsettled, Func<RunKey, string> name)
    {
        if (unsettled.IsEarlyWin)
        {
            return "learning alone is faster per episode, so its lead may not last";
        }

        if (unsettled.Rival is not { } rival)
        {
            return $"learning may only have begun with {name(unsettled.Rising.Run)}";
        }

        var rows = rival.IsOfOwnRows ? " on a site's own data" : "";
        return $"the accuracy{rows} still rises with {name(unsettled.Rising.Run)}, which is catching up with "
            + name(rival.Run);
    }
}
