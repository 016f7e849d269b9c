using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The recall of the class that a targeted attack relabels, whose loss the accuracy hides.</summary>
/// <param name="Name">A phrase such as "recall of class 1".</param>
internal sealed record TargetedRecall(Metric Metric, string Name)
{
    public string Heading => Phrases.Capitalise(Name);

    /// <summary>Returns null unless some points were trained under such an attack on one class.</summary>
    public static TargetedRecall? Find(params IEnumerable<PointResult> points) => (
        from point in points
        from run in point.Designs
        let world = run.Scenario.Settings.World
        where world.Attacks.MaliciousFraction > 0 && world.Attacks.LabelAttack == TargetedLabels.Entry.Name
        from metric in MetricCatalog.RunMetrics
        where metric.Name == $"recall_{world.Attacks.TargetFrom}" && point.Measure(metric).Length > 0
        let name = TargetedClasses.NameClass(world, world.Attacks.TargetFrom)
        select new TargetedRecall(metric, $"recall of class {name}")).FirstOrDefault();
}
