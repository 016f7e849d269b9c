using System.Runtime.CompilerServices;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The test of whether a run meets a plan's targets only because of its assumed exclusions.</summary>
/// <remarks>
/// An untrained run is made with the attackers caught and uncaught. If their scores differ, a trained run replaces
/// both. If that is not possible, the worse one counts, so that no deadline is confirmed by an assumption.
/// </remarks>
internal sealed class ExclusionTest(ImmutableArray<PlanTarget> targets)
{
    /// <summary>The most episodes of all devices in a trained run. A plan may need hundreds of such runs.</summary>
    private const int MaxTrainedWork = 2000;

    private readonly ConditionalWeakTable<RunFactory, RunFactory?> _trained = [];
    private Preparation? _lastPrepared;

    /// <summary>Returns a candidate with training; null if none of its runs may or can train for this test.</summary>
    public static ResolvedScenario? Train(ResolvedScenario point)
    {
        var settings = point.Settings;
        var mayTrain = (long)settings.World.DeviceCount * settings.Episodes <= MaxTrainedWork
            && point[TrainingNeed.ModeKey].Overlay == Overlay.Chosen
            && settings.Plan.Targets.Any(target => !PlanTarget.IsCaptureLimit(target));
        return mayTrain && AppliesTo(point) ? TrainingNeed.Train(point) : null;
    }

    /// <summary>Returns the result that counts for one replication.</summary>
    /// <param name="execute">Executes that replication with a factory.</param>
    public ReplicationResult Measure(RunFactory factory, Func<RunFactory, ReplicationResult> execute)
    {
        var assumed = execute(factory);
        if (targets.IsEmpty || !AppliesTo(factory.Scenario))
        {
            return assumed;
        }

        var opposite = execute(factory.WithOppositeVerdicts);
        var (assumedMargins, oppositeMargins) = (ListMargins(assumed), ListMargins(opposite));
        if (assumedMargins.SequenceEqual(oppositeMargins))
        {
            return assumed;
        }

        if (PrepareTraining(factory, assumed.Run) is { } trained)
        {
            // The other runs of the candidate have no scores of a model.
            var result = execute(trained);
            var times = result.Measurements.Where(one => !LearningScore.IsScore(one.Metric)
                && one.Metric != Metrics.BackdoorSuccess);
            return Mark(result.WithMeasurements([.. times]), ExclusionDoubt.Trained);
        }

        var (own, other) = (assumedMargins.Min(), oppositeMargins.Min());
        var doubt = Math.Max(own, other) >= 0 ? ExclusionDoubt.Open : ExclusionDoubt.BothMiss;
        return Mark(own <= other ? assumed : opposite, doubt);
    }

    private static ReplicationResult Mark(ReplicationResult run, ExclusionDoubt doubt) =>
        run with { Activity = run.Activity! with { Doubt = doubt } };

    private static bool AppliesTo(ResolvedScenario point) => TrainingNeed.AssumesExclusions(point)
        && point.Settings.World.Attacks is { MaliciousFraction: > 0, HasFixedDetection: false };

    private double[] ListMargins(ReplicationResult run)
    {
        var sample = PlanSample.FromResult(run);
        return [.. targets.Select(target => target.Score(sample) - target.Least)];
    }

    private RunFactory? PrepareTraining(RunFactory untrained, RunKey key)
    {
        // Runs execute in parallel, and all candidates share one copy of the data.
        lock (_trained)
        {
            return _trained.GetOrAdd(untrained, _ => Train(untrained.Scenario) is { } trained ? Load(trained) : null);
        }

        RunFactory? Load(ResolvedScenario trained)
        {
            try
            {
                var run = new PlannedRun(key, trained, WorkEstimate.EstimateRun(trained));
                _lastPrepared = Preparation.Create(trained, [run], earlier: _lastPrepared);
                return _lastPrepared.Factories[trained];
            }
            catch (InputException)
            {
                return null;
            }
        }
    }
}
