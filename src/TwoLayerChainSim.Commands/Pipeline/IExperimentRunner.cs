using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The service through which commands run an <see cref="Experiment"/>.</summary>
internal interface IExperimentRunner
{
    /// <summary>Runs an experiment and writes its result folder.</summary>
    /// <param name="cancellationToken">Stops the runs. Finished runs are kept and published.</param>
    /// <exception cref="InputException">The input is invalid; nothing was written.</exception>
    Task<ExperimentOutcome> RunAsync(
        Experiment experiment,
        ExperimentSettings settings,
        IProgress<ExperimentProgress> progress,
        CancellationToken cancellationToken);
}
