using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>Trains and scores the models of one run with a user's program, and validates its answers.</summary>
/// <remarks>
/// An answer with NaN normally fails the run. Under attack, however, the program may have been sent a corrupted model.
/// A NaN that such a model caused is accepted, and the aggregation drops the update, as it does for built-in models.
/// </remarks>
/// <param name="data">The data set whose samples the requests name by index.</param>
/// <param name="threads">Number of devices that train in parallel, at least 1.</param>
/// <param name="repeatsFirstRequest">Whether <see cref="End"/> tests the program for state between its calls.</param>
/// <param name="isUnderAttack">Whether attacks, faults or privacy noise can corrupt the model in this run.</param>
internal sealed class ProgramTrainer(
    LearningProgram program, ProgramFacts facts, DigitData data, int threads, bool repeatsFirstRequest,
    bool isUnderAttack) : ITrainer
{
    /// <summary>
    /// Bits in the seed of an initial model. With 31 it fits a signed 32-bit integer in any language.
    /// </summary>
    private const int ModelSeedBits = 31;

    private readonly ProgramRequests _requests = new(facts, data);
    private readonly ProcessPool _pool = program.OpenPool();
    private float[] _initialModel = [];
    private AnsweredRequest? _first;
    private volatile bool _hasFailed;

    /// <summary>True if the first request got another answer when it was repeated at the end of the run.</summary>
    public bool HasLeakedState { get; private set; }

    /// <inheritdoc/>
    public IModelSize Model => facts;

    /// <summary>
    /// The score of a diverged model that the program cannot score: the accuracy of guessing, and NaN as the loss.
    /// </summary>
    private EvaluationResult ChanceLevel => new(data.Profile.ChanceLevel, double.NaN)
    {
        HasDiverged = true,
        Recall = facts.ScoresClasses
            ? new([.. Enumerable.Repeat(data.Profile.ChanceLevel, data.Test.ClassCount)])
            : null,
    };

    private ProgramRecalls Recalls => field ??= new(_requests, data.Test);

    /// <summary>Returns the error text for an accuracy outside [0, 1].</summary>
    public static string DescribeInvalidAccuracy(double accuracy) =>
        $"it reports an accuracy of {accuracy}; expected a share from 0 to 1 (not a percentage), then the loss";

    /// <summary>Returns the error text for an answer that holds NaN or infinity.</summary>
    public static string DescribeNonFinite(float[] answer)
    {
        var index = Array.FindIndex(answer, value => !float.IsFinite(value));
        return $"parameter {index} of its answer is {answer[index]}";
    }

    /// <summary>Draws the seed from which the program creates its initial model.</summary>
    public static ulong DrawModelSeed(RandomStream stream) => stream.NextUInt64() >> (64 - ModelSeedBits);

    /// <inheritdoc/>
    public void Initialise(Span<float> parameters, RandomStream stream)
    {
        _initialModel = program.GetInitialModel(DrawModelSeed(stream));
        _initialModel.CopyTo(parameters);
    }

    /// <inheritdoc/>
    public TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, float[] parameters)
    {
        TrainingReport TrainTask(int index) => TrainDevice(tasks[index], tasks[index].Start ?? parameters);
        return ParallelLoop.Array(tasks.Count, TrainTask, small: 1, threads);
    }

    /// <inheritdoc/>
    /// <remarks>The program already has the test set.</remarks>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages test) => Score(parameters, indices: []);

    /// <inheritdoc/>
    /// <remarks>The caller reuses its array for other models, and a sent array must not change.</remarks>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages train, ReadOnlySpan<int> indices) =>
        Score([.. parameters], [.. indices]);

    /// <inheritdoc/>
    /// <remarks>True labels are not sent, because a program that never asks for others may not expect any.</remarks>
    public EvaluationResult Evaluate(float[] parameters, TrainingShard shard) =>
        Score([.. parameters], [.. shard.Indices], shard.HasTrueLabels ? null : [.. shard.Labels]);

    /// <summary>Ends the run's use of the program.</summary>
    public void End()
    {
        if (_first is { } first && !_hasFailed)
        {
            HasLeakedState = !IsRepeatable(first);
        }

        _pool.Release();
    }

    private bool IsRepeatable(AnsweredRequest request)
    {
        var task = request.Task with { Update = new float[facts.ParameterCount] };
        try
        {
            _pool.Run(request.Start, process => _requests.Train(process, task, request.Seed, request.Start));
            return ProgramSelfCheck.AreClose(request.Task.Update.Span, task.Update.Span);
        }
        catch (ProgramException)
        {
            return false; // For example, a learning-rate schedule that has run out of steps.
        }
    }

    private T RunOnProcess<T>(float[] model, Func<ProgramProcess, T> request)
    {
        try
        {
            return _pool.Run(model, request);
        }
        catch
        {
            _hasFailed = true;
            throw;
        }
    }

    private TrainingReport TrainDevice(TrainingTask task, float[] start)
    {
        var seed = task.Stream.NextUInt64();
        try
        {
            var samples = RunOnProcess(start, process => TrainAndValidate(process, task, seed, start));
            if (repeatsFirstRequest && _first is null)
            {
                _first = new AnsweredRequest(task with { Update = task.Update.ToArray() }, seed, start);
            }

            return new TrainingReport(samples, double.NaN); // A program reports no training loss.
        }
        catch (ProgramException) when (HasDiverged(start))
        {
            // Many libraries raise an error on overflow instead of returning NaN.
            task.Update.Span.Fill(float.NaN);
            return new TrainingReport(task.Shard.Count, double.NaN);
        }
    }

    /// <summary>Trains one device and returns the number of samples used.</summary>
    private int TrainAndValidate(ProgramProcess process, TrainingTask task, ulong seed, float[] start)
    {
        var samples = _requests.Train(process, task, seed, start);
        if (samples < 1 || samples > task.Shard.Count)
        {
            throw process.CreateFailure(
                ProgramRequests.Describe(task),
                $"it reports using {samples} of {task.Shard.Count} samples; an integer that train returns is read as "
                    + "this number, so return nothing, or a loss as a float");
        }

        var isValid = TensorPrimitives.IsFiniteAll<float>(task.Update.Span)
            || HasDiverged(start)
            || (isUnderAttack && IsFiniteFromInitialModel(process, task, seed));
        return isValid ? samples : throw process.CreateFailure(
            ProgramRequests.Describe(task), $"{DescribeNonFinite(task.Update.ToArray())}; try a lower learning rate");
    }

    /// <summary>
    /// Repeats a training from the initial model. A finite update shows that the program works, so that the attacked
    /// model caused the earlier NaN.
    /// </summary>
    private bool IsFiniteFromInitialModel(ProgramProcess process, TrainingTask task, ulong seed)
    {
        var update = new float[facts.ParameterCount];
        _requests.Train(process, task with { Update = update }, seed, _initialModel);
        return TensorPrimitives.IsFiniteAll<float>(update);
    }

    /// <summary>
    /// Scores a model on the training samples with the given indices, or on the test set if there are none.
    /// </summary>
    private EvaluationResult Score(float[] parameters, int[] indices, byte[]? labels = null)
    {
        try
        {
            return RunOnProcess(parameters, process => ScoreAndValidate(process, parameters, indices, labels));
        }
        catch (ProgramException) when (HasDiverged(parameters))
        {
            return ChanceLevel;
        }
    }

    private EvaluationResult ScoreAndValidate(ProgramProcess process, float[] parameters, int[] indices, byte[]? labels)
    {
        var result = _requests.Score(process, parameters, indices, labels);
        var hasDiverged = HasDiverged(parameters);
        if (result.Accuracy is >= 0 and <= 1)
        {
            var recall = facts.ScoresClasses && indices is [] ? Recalls.Measure(process, parameters) : null;
            return result with { HasDiverged = hasDiverged, Recall = recall };
        }

        return hasDiverged
            ? ChanceLevel
            : throw process.CreateFailure(ProgramRequests.Scoring, DescribeInvalidAccuracy(result.Accuracy));
    }

    /// <summary>Returns whether an attack has driven a model or an update beyond any plausible size.</summary>
    private bool HasDiverged(ReadOnlySpan<float> parameters) =>
        isUnderAttack && Divergence.IsReached(parameters, _initialModel);

    private sealed record AnsweredRequest(TrainingTask Task, ulong Seed, float[] Start);
}
