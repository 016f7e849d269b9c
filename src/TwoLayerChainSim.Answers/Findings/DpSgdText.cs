using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The statements on what the epsilon of DP-SGD covers.</summary>
internal static class DpSgdText
{
    public static IEnumerable<StudyFinding> List(IEnumerable<ObservedPoint> points)
    {
        var all = points.Where(point => !point.LacksAskedNoise).Select(point => point.Settings)
            .Where(one => one.World.Privacy.Noise == PrivacyNoise.DpSgd);
        if (all.Max(one => (double?)one.World.Privacy.Delta) is not { } delta)
        {
            yield break;
        }

        yield return new(
            "dp-sgd", Importance.Setup,
            $"DP-SGD's epsilon (delta {delta:0.##e0}) covers one sample in all updates, but no sample counts or "
                + "reported losses. Its extra work is not timed.");

        var tables = all.Where(one => one.World.Learning.Table is not null).ToArray();
        if (tables.Length > 0)
        {
            var copies = tables.Any(one => one.UsesValidationSets) ? ", and the rows that sites copy for checks" : "";
            yield return new Caveat(
                CaveatKind.BeyondEpsilon,
                $"Epsilon treats as public the table's scaling, categories and class shares{copies}.");
        }
    }
}
