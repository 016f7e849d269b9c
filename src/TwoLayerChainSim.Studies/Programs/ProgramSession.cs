using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>One learning task of one run, served by a program that keeps state, such as a Flower app.</summary>
/// <remarks>
/// The task has a process of its own, which starts with the first request and serves nothing else. State therefore
/// cannot pass between runs. Only the update checks of the task's cells call concurrently. Their requests, for a
/// reference update or a validation loss, change no state. Results thus do not depend on the number of threads.
/// </remarks>
/// <param name="data">The data set whose samples the requests name by index.</param>
/// <param name="devices">Number of devices in the run.</param>
/// <param name="isUnderAttack">Whether attacks, faults or privacy noise can corrupt the model in this run.</param>
internal sealed class ProgramSession(
    LearningProgram program, ProgramFacts facts, DigitData data, int devices, bool isUnderAttack) : ITrainer
{
    private readonly Lock _gate = new();
    private readonly ProgramRequests _requests = new(facts, data);
    private ulong _modelSeed;
    private float[] _initialModel = [];
    private ProgramProcess? _process;
    private int _episode;

    /// <inheritdoc/>
    public IModelSize Model => facts;

    /// <summary>The task's process, started on first use.</summary>
    /// <remarks>
    /// The program's strategy may keep a copy of the initial model. The process therefore gets the seed from which the
    /// run's initial model was created.
    /// </remarks>
    private ProgramProcess Process => _process ??= program.StartWithSeed(_modelSeed, devices).Process;

    /// <inheritdoc/>
    public void Initialise(Span<float> parameters, RandomStream stream)
    {
        _modelSeed = ProgramTrainer.DrawModelSeed(stream);
        _initialModel = program.GetInitialModel(_modelSeed);
        _initialModel.CopyTo(parameters);
    }

    /// <inheritdoc/>
    public TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, float[] parameters)
    {
        lock (_gate)
        {
            return [.. tasks.Select(task => TrainOne(task, parameters))];
        }
    }

    /// <inheritdoc/>
    /// <remarks>Scores the test set. The accuracy is NaN if the program does not evaluate in this episode.</remarks>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages test)
    {
        lock (_gate)
        {
            var result =
                _requests.Score(Process, parameters, indices: []) with { HasDiverged = HasDiverged(parameters) };
            if (result.Accuracy is < 0 or > 1)
            {
                throw Process.CreateFailure(
                    ProgramRequests.Scoring, ProgramTrainer.DescribeInvalidAccuracy(result.Accuracy));
            }

            return result is { HasDiverged: true, Accuracy: double.NaN }
                ? result with { Accuracy = data.Profile.ChanceLevel }
                : result;
        }
    }

    /// <inheritdoc/>
    /// <remarks>The caller reuses its array for other models, and a sent array must not change.</remarks>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages train, ReadOnlySpan<int> indices)
    {
        lock (_gate)
        {
            return _requests.Score(Process, [.. parameters], indices);
        }
    }

    /// <summary>Returns the next global model according to the program's strategy.</summary>
    public OwnAggregate Aggregate(GlobalModel model, IReadOnlyList<ModelUpdate> updates)
    {
        lock (_gate)
        {
            // The process serves only this task, so the numbers of the run and the task do not matter.
            var next = _requests.Aggregate(Process, (Run: 0, Task: 0, _episode), model.Parameters!, updates);
            RequireFinite(next.Parameters, $"aggregation of episode {_episode}");
            return next;
        }
    }

    /// <summary>Ends the process, and with it the program's state.</summary>
    public void End()
    {
        if (_process is { } process)
        {
            program.Remove(process);
        }
    }

    private TrainingReport TrainOne(TrainingTask task, float[] globalModel)
    {
        if (task.Episode > _episode)
        {
            _episode = task.Episode;
            _requests.BeginEpisode(Process, _episode, globalModel);
        }

        var initialParameters = task.Start ?? globalModel;
        var samples = _requests.Train(Process, task, seed: task.Stream.NextUInt64(), start: initialParameters);
        if (samples < 1)
        {
            throw Process.CreateFailure(ProgramRequests.Describe(task), $"it reports using {samples} samples");
        }

        RequireFinite(task.Update.Span, ProgramRequests.Describe(task));
        return new TrainingReport(samples, double.NaN); // A program reports no training loss.
    }

    /// <summary>
    /// Fails the run if an answer holds NaN or infinity. In a run under attack, such values are accepted as the effect
    /// of the attack.
    /// </summary>
    private void RequireFinite(ReadOnlySpan<float> answer, string activity)
    {
        if (!isUnderAttack && !TensorPrimitives.IsFiniteAll(answer))
        {
            throw Process.CreateFailure(activity, "its model is not finite; try a lower learning rate");
        }
    }

    private bool HasDiverged(float[] parameters) => isUnderAttack && Divergence.IsReached(parameters, _initialModel);
}
