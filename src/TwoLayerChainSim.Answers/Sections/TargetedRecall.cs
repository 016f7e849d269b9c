using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Answers.Sections;

/// <summary>The recall of the class that attackers relabel. Accuracy hides most of that harm.</summary>
/// <param name="Class">Words such as "class 3" or "class 'walk'".</param>
internal sealed record TargetedRecall(Metric Metric, string Class)
{
    public string Name => $"recall of {Class}";

    /// <summary>Gives the range of the recall over the designs under such an attack; empty for none.</summary>
    public static string Describe(params IEnumerable<PointResult> points)
    {
        PointResult[] attacked = [.. points.Where(point => Find(point) is not null)];
        if (Find(attacked) is not { } recall)
        {
            return string.Empty;
        }

        var means =
            from point in attacked
            from design in point.Measure(recall.Metric).ExceptBy(point.Baselines, design => design.Id)
            select design.Mean;
        return $"Under the targeted attack, the {recall.Name} is {Phrases.FormatRange(means, format: "0.00")}.";
    }

    /// <summary>Returns that of the first design with such an attack; null for none.</summary>
    public static TargetedRecall? Find(params IEnumerable<PointResult> points) => points
        .SelectMany(point => point.Designs.Where(run => run.ReportsScores))
        .Select(run => Find(new ObservedPoint(Label: string.Empty, run, Counts: [])))
        .FirstOrDefault(recall => recall is not null);

    /// <summary>Returns null without a targeted attack, or if no metric has the recall of its class.</summary>
    public static TargetedRecall? Find(ObservedPoint point)
    {
        var position = point.Attacks.TargetFrom;
        var metric = MetricCatalog.RunMetrics.FirstOrDefault(known => known.Name == $"recall_{position}");
        if (metric is null || !point.HasLabelAttack || point.Attacks.LabelAttack != TargetedLabels.Entry.Name)
        {
            return null;
        }

        return new(metric, $"class {TargetedClasses.NameClass(point.Settings.World, position)}");
    }
}
