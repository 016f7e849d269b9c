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
            // A total of 0 means that the amount of work is not known yet.
            progress.Report(new ExperimentProgress(Done: 0, Total: 0, "preparing the data"));

            // The pipeline supplies "programs", its access to the user's training programs.
            return pipeline.Execute(programs => experiment switch
            {
                // The command stress with its standard suite of attacks.
                { Suite: not null } => new PreparedSuite(experiment, settings, programs, progress, cancellationToken),

                // The command compare --assumptions. Each question is a ranking to test with alternative settings.
                { Questions.IsEmpty: false } =>
                    new PreparedReview(experiment, settings, programs, progress, cancellationToken),
                _ => new PreparedExperiment(experiment, settings, programs, progress, cancellationToken),
            });
        }

        // The task itself is never cancelled: a stopped study still publishes its finished runs.
        return Task.Run(Execute, CancellationToken.None);
    }
}
