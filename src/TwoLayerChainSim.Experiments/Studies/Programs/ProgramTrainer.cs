using System.Buffers.Binary;
using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>Training and scoring by a program of the user's.</summary>
/// <param name="facts">What it said of itself.</param>
/// <param name="data">The images or labels of which requests name indices.</param>
/// <param name="threads">Devices that train at the same time, at least 1.</param>
internal sealed class ProgramTrainer(LearningProgram program, ProgramFacts facts, DigitData data, int threads) : ITrainer
{
    private const int SeedBytes = 8;

    /// <inheritdoc/>
    public IModelSize Model => facts;

    /// <inheritdoc/>
    /// <remarks>The seed has 31 bits, which every language accepts.</remarks>
    public void Initialise(Span<float> parameters, RandomStream stream) =>
        program.InitialModel(stream.NextUInt64() >> 33).CopyTo(parameters);

    /// <inheritdoc/>
    public TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, float[] parameters) => ParallelLoop.Array(
        tasks.Count, i => Train(tasks[i], tasks[i].Start ?? parameters), small: 1, threads);

    /// <inheritdoc/>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages test) => Score(parameters, [0]);

    /// <inheritdoc/>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages train, ReadOnlySpan<int> indices) =>
        Score([.. parameters], [indices.Length, .. indices]); // A copy: who judges writes the next candidate into the same array.

    private TrainingReport Train(TrainingTask task, float[] start)
    {
        var shard = task.Shard;
        var who = task.Trainer >= 0 ? $"device {task.Trainer}" : $"MEC node {-1 - task.Trainer}";
        var doing = $"training of {who} in episode {task.Episode}";
        var body = new byte[SeedBytes + (3 * sizeof(int)) + (shard.Count * (sizeof(int) + 1))];
        BinaryPrimitives.WriteUInt64LittleEndian(body, task.Stream.NextUInt64());
        LearningProgram.Bytes(task.Episode, task.Trainer, shard.Count).CopyTo(body, SeedBytes);
        var indices = body.AsSpan(SeedBytes + (3 * sizeof(int)));
        MemoryMarshal.AsBytes(shard.Indices).CopyTo(indices);
        shard.Labels.CopyTo(indices[(shard.Count * sizeof(int))..]);
        var used = new byte[sizeof(int)];
        return program.Use(process => process.Holds == start, process =>
        {
            Prepare(process, start, doing);
            process.Tell('T', doing, body);
            process.Hear('T', doing, used, task.Update);
            var samples = BinaryPrimitives.ReadInt32LittleEndian(used);
            if (samples < 1 || samples > shard.Count)
            {
                throw process.Failure(doing, $"it reports using {samples} of {shard.Count} samples");
            }

            Require(process, doing, task.Update.Span, start);
            return new TrainingReport(samples, double.NaN);
        });
    }

    /// <param name="samples">Their number and their indices; 0 for the test set.</param>
    private EvaluationResult Score(float[] parameters, int[] samples)
    {
        const string Doing = "scoring a model";
        return program.Use(process => process.Holds == parameters, process =>
        {
            Prepare(process, parameters, Doing);
            process.Tell('S', Doing, LearningProgram.Bytes(samples));
            var answer = new byte[2 * sizeof(double)];
            process.Hear('S', Doing, answer, default);
            var accuracy = BinaryPrimitives.ReadDoubleLittleEndian(answer);
            return accuracy is >= 0 and <= 1
                ? new EvaluationResult(accuracy, BinaryPrimitives.ReadDoubleLittleEndian(answer.AsSpan(sizeof(double))))
                : throw process.Failure(Doing, $"it reports an accuracy of {accuracy}; expected a share from 0 to 1");
        });
    }

    /// <summary>The global model that the program makes of updates.</summary>
    /// <param name="process">The one that has aggregated for this run before.</param>
    /// <param name="task">Number of the task in the run.</param>
    public float[] Aggregate(ProgramProcess process, long run, int task, GlobalModel model, IReadOnlyList<ModelUpdate> updates)
    {
        var doing = $"aggregation of episode {model.Version + 1}";
        Prepare(process, model.Parameters!, doing);
        var senders = updates.SelectMany(update => (int[])[update.Device, (int)update.Weight]);
        var head = LearningProgram.Bytes([(int)run, task, model.Version + 1, updates.Count, .. senders]);
        process.Tell('A', doing, head, [.. updates.Select(update => update.Delta)]);
        var next = new float[facts.ParameterCount];
        process.Hear('A', doing, [], next);
        Require(process, doing, next, model.Parameters!);
        return next;
    }

    /// <summary>Sees to it that the program has the data and the model.</summary>
    private void Prepare(ProgramProcess process, float[] parameters, string doing)
    {
        if (facts.Data is null && process.Data != data)
        {
            process.Tell('D', doing,
            [
                .. LearningProgram.Bytes(data.Train.Count, data.Test.Count, data.Train.FeatureCount, data.Train.ClassCount),
                .. data.Train.Pixels, .. data.Train.Labels, .. data.Test.Pixels, .. data.Test.Labels,
            ]);
            process.Data = data;
        }

        if (process.Holds != parameters)
        {
            process.Tell('M', doing, [], parameters);
            process.Holds = parameters;
        }
    }

    /// <summary>What comes from finite parameters must be finite; who starts from a spoiled model cannot help it.</summary>
    private static void Require(ProgramProcess process, string doing, ReadOnlySpan<float> answer, float[] start)
    {
        if (!TensorPrimitives.IsFiniteAll(answer) && TensorPrimitives.IsFiniteAll<float>(start))
        {
            var at = answer.ToArray().AsSpan().IndexOf(Array.Find(answer.ToArray(), value => !float.IsFinite(value)));
            throw process.Failure(doing, $"parameter {at} of its answer is {answer[at]}; try a lower learning rate");
        }
    }
}
