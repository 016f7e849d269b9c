using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// The aggregation of one run by a program's own rule. The rule may keep state between episodes, so the run reserves
/// one process of the program until it ends.
/// </summary>
/// <param name="run">A number that is unique to this run.</param>
/// <param name="isUnderAttack">Whether attacks, faults or privacy noise can corrupt the model in this run.</param>
internal sealed class ProgramAggregation(LearningProgram program, ProgramRequests requests, int run, bool isUnderAttack)
{
    private readonly Lock _gate = new();
    private readonly ProcessPool _pool = program.OpenPool();
    private ProgramProcess? _process;
    private float[]? _initialModel;

    /// <summary>Returns the next global model of a learning task.</summary>
    /// <param name="task">Index of the learning task within the run.</param>
    public float[] Aggregate(int task, GlobalModel model, IReadOnlyList<ModelUpdate> updates)
    {
        lock (_gate)
        {
            _initialModel ??= model.Parameters;
            _process ??= _pool.Reserve(model.Parameters);
            try
            {
                return AggregateAndValidate(_process, task, model, updates);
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

    /// <summary>Releases the reserved process.</summary>
    public void End()
    {
        if (_process is { } process)
        {
            _pool.Return(process);
        }

        _pool.Release();
    }

    private float[] AggregateAndValidate(
        ProgramProcess process, int task, GlobalModel model, IReadOnlyList<ModelUpdate> updates)
    {
        var episode = model.Version + 1;
        var next = requests.Aggregate(process, (run, task, episode), model.Parameters!, updates);
        var isValid = TensorPrimitives.IsFiniteAll<float>(next)
            || HasDiverged(model.Parameters)
            || updates.Any(update => HasDiverged(update.Delta.Span));
        return isValid
            ? next
            : throw process.CreateFailure($"aggregation of episode {episode}", ProgramTrainer.DescribeNonFinite(next));
    }

    private bool HasDiverged(ReadOnlySpan<float> parameters) =>
        isUnderAttack && Divergence.IsReached(parameters, _initialModel);
}
