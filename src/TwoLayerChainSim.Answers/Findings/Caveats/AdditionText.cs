using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The statements on what a command added to the user's scenario.</summary>
internal static class AdditionText
{
    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] ListSetBy(string setting, string key) =>
            [.. points.Where(point => point.Run.Scenario[key].Origin == new ValueOrigin(setting))];
        var added = ListSetBy("compare.partition", "learning.partition").Any(point => point.Run.ReportsScores)
            ? "Added: non-IID data (off with compare.partition=iid)."
            : string.Empty;
        var samples = ListSetBy(SampleShares.Origin, SampleShares.Key).Take(1)
            .Select(point => point.Settings.World.Learning.SamplesPerDevice)
            .Select(count => $"The data suffice for only {count} samples per device.");
        return
        [
            .. StudyFinding.From("added", Importance.Setup, added),
            .. StudyFinding.FromSetting("added", string.Concat(samples)),
        ];
    }
}
