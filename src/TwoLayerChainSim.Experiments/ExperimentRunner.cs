using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments;

/// <summary>The runner of studies whose runs are all known in advance: run, compare, sweep, stress and map.</summary>
/// <param name="clock">The wall clock, used only for folder names and timing.json.</param>
internal sealed class ExperimentRunner(TimeProvider clock) : IExperimentRunner
{
    /// <inheritdoc/>
    public Task<ExperimentOutcome> RunAsync(
        Experiment experiment,
        ExperimentSettings settings,
        IProgress<ExperimentProgress> progress,
        CancellationToken cancellationToken)
    {
        var pipeline = new StudyPipeline(settings, clock, progress, cancellationToken);
        ExperimentOutcome Execute()
        {
            progress.Report(new ExperimentProgress(0, 0, "preparing the data"));
            return pipeline.Execute(programs => experiment switch
            {
                { Suite: not null } => new PreparedSuite(experiment, settings, programs, progress, cancellationToken),

                // Only compare --assumptions has questions.
                { Questions.IsEmpty: false } =>
                    new PreparedReview(experiment, settings, programs, progress, cancellationToken),
                _ => new PreparedExperiment(experiment, settings, programs, progress, cancellationToken),
            });
        }

        // The task itself is never cancelled: a stopped study still publishes its finished runs.
        return Task.Run(Execute, CancellationToken.None);
    }
}
