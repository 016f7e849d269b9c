using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// The aggregation of one run by a program's own rule. The rule may keep state between episodes, so the run reserves
/// one process of the program until it ends.
/// </summary>
/// <param name="run">A number that is unique to this run.</param>
internal sealed class ProgramAggregation(LearningProgram program, ProgramTrainer trainer, int run)
{
    private readonly Lock _gate = new();
    private ProgramProcess? _process;

    /// <summary>Returns the next global model of a learning task.</summary>
    /// <param name="task">Index of the learning task within the run.</param>
    public float[] Aggregate(int task, GlobalModel model, IReadOnlyList<ModelUpdate> updates)
    {
        lock (_gate)
        {
            // Take reserves a process. It prefers one that already holds these parameters.
            _process ??= program.Take(model.Parameters);
            try
            {
                return trainer.Aggregate(_process, run, task, model, updates);
            }
            catch
            {
                // End the failed process, so that no other run gets it.
                program.Remove(_process);
                _process = null;
                throw;
            }
        }
    }

    /// <summary>Releases the reserved process for other runs.</summary>
    public void End()
    {
        if (_process is { } process)
        {
            program.Return(process);
        }
    }
}
