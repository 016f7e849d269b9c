using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>The requests to a process of a learning program (docs/reference/program-protocol.md).</summary>
/// <remarks>
/// Each request first sends the data set and the model if the process does not hold them yet. Every method throws
/// <see cref="ProgramException"/> if the process fails to answer.
/// </remarks>
/// <param name="data">The data set whose samples the requests name by index.</param>
internal sealed class ProgramRequests(ProgramFacts facts, DigitData data)
{
    /// <summary>The name of a scoring request in error messages.</summary>
    public const string Scoring = "scoring a model";

    /// <summary>Returns the name of a training request in error messages.</summary>
    public static string Describe(TrainingTask task)
    {
        // A negative Trainer stands for a MEC node: -1 for node 0, -2 for node 1, and so on.
        var trainer = task.Trainer >= 0 ? $"device {task.Trainer}" : $"MEC node {-1 - task.Trainer}";
        return $"training of {trainer} in episode {task.Episode}";
    }

    /// <summary>Encodes 32-bit integers for a frame.</summary>
    public static byte[] Encode(params ReadOnlySpan<int> numbers) => MemoryMarshal.AsBytes(numbers).ToArray();

    /// <summary>Tells a program that keeps state that an episode begins with this global model.</summary>
    public void BeginEpisode(ProgramProcess process, int episode, float[] model)
    {
        var activity = $"start of episode {episode}";
        SendDataAndModel(process, model, activity);
        process.Send('E', activity, Encode(episode));
    }

    /// <summary>Trains a model and writes the change of its parameters to <c>task.Update</c>.</summary>
    /// <param name="start">The parameters from which the training starts.</param>
    /// <returns>The number of samples that the program says it used.</returns>
    public int Train(ProgramProcess process, TrainingTask task, ulong seed, float[] start)
    {
        var activity = Describe(task);
        SendDataAndModel(process, start, activity);
        process.Send('T', activity, EncodeTraining(task, seed));
        var samplesUsed = new byte[sizeof(int)];
        process.ReceiveAnswer('T', activity, samplesUsed, task.Update);
        return BinaryPrimitives.ReadInt32LittleEndian(samplesUsed);
    }

    /// <summary>Returns the accuracy and loss that the program reports, without validating them.</summary>
    /// <remarks>For the test set, the result also has the program's extra metrics.</remarks>
    /// <param name="indices">Indices of training samples; empty for the whole test set.</param>
    /// <param name="labels">The labels of those samples; empty for the true ones.</param>
    public EvaluationResult Score(
        ProgramProcess process, float[] parameters, ReadOnlySpan<int> indices, ReadOnlySpan<byte> labels = default)
    {
        SendDataAndModel(process, parameters, Scoring);
        process.Send('S', Scoring, [.. Encode([indices.Length, .. indices]), .. labels]);
        const int FixedBytes = 2 * sizeof(double);
        var answer = process.ReceiveAnswer('S', Scoring);
        if (answer.Length < FixedBytes)
        {
            throw process.CreateFailure(Scoring, $"it answered {answer.Length} bytes; two doubles take {FixedBytes}");
        }

        var result = new EvaluationResult(
            Accuracy: BinaryPrimitives.ReadDoubleLittleEndian(answer),
            MeanLoss: BinaryPrimitives.ReadDoubleLittleEndian(answer.AsSpan(sizeof(double))));
        var extraLines = Encoding.UTF8.GetString(answer.AsSpan(FixedBytes));
        return indices.IsEmpty && extraLines.Length > 0 ? AddExtraMetrics(process, result, extraLines) : result;
    }

    /// <summary>Returns the global model that the program's own aggregation rule computes.</summary>
    /// <param name="round">The numbers of the run, of the learning task within the run, and of the episode.</param>
    /// <param name="answerQuestion">Answers a question of the rule; null if it may ask none.</param>
    /// <param name="site">The site whose updates the rule combines; null for the global model.</param>
    /// <exception cref="RuleException">The rule has failed.</exception>
    public OwnAggregate Aggregate(
        ProgramProcess process,
        (int Run, int Task, int Episode) round,
        float[] model,
        IReadOnlyList<ModelUpdate> updates,
        Action<byte[]>? answerQuestion = null,
        int? site = null)
    {
        var activity = $"aggregation of episode {round.Episode}";
        SendDataAndModel(process, model, activity);

        // Each update is announced by its device and its weight, which is its number of samples.
        var senders = updates.SelectMany(update => new[] { update.Device, (int)update.Weight });
        var header = Encode([round.Run, round.Task, round.Episode, updates.Count, .. senders]);
        float[] trailer = site is { } number ? [number] : [];
        process.Send('A', activity, header, [.. updates.Select(update => update.Delta), trailer]);
        var answer = process.ReceiveAnswer('A', activity, answerQuestion);
        var size = model.Length * sizeof(float);
        if (answer.Length != size && answer.Length != size + updates.Count)
        {
            throw process.CreateFailure(
                activity, $"it answered {answer.Length} bytes; {size} are right for {model.Length} parameters");
        }

        var dropped = answer.Length > size ? Array.ConvertAll(answer[size..], flag => flag != 0) : null;
        return new OwnAggregate(MemoryMarshal.Cast<byte, float>(answer.AsSpan(0, size)).ToArray(), dropped);
    }

    /// <summary>
    /// Asks the program to count the arithmetic operations of one training, and to send the notes and warnings that it
    /// has for its user.
    /// </summary>
    /// <returns>Operations per sample (0 if unknown), and lines that begin with "note: " or "warning: ".</returns>
    public (double Operations, string[] Lines) Inspect(
        ProgramProcess process, TrainingTask task, ulong seed, float[] start)
    {
        const string Activity = "measuring its operations";
        SendDataAndModel(process, start, Activity);
        process.Send('I', Activity, EncodeTraining(task, seed));
        var answer = process.ReceiveAnswer('I', Activity);
        if (answer.Length < sizeof(double))
        {
            throw process.CreateFailure(Activity, $"it answered {answer.Length} bytes");
        }

        var text = Encoding.UTF8.GetString(answer.AsSpan(sizeof(double)));
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return (BinaryPrimitives.ReadDoubleLittleEndian(answer), lines);
    }

    /// <summary>Parses lines of the form <c>name=value</c> and adds them to a result.</summary>
    private static EvaluationResult AddExtraMetrics(ProgramProcess process, EvaluationResult result, string lines)
    {
        var values = new SortedDictionary<string, double>(StringComparer.Ordinal);
        foreach (var line in lines.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            if (line.Split('=') is not [var name, var text]
                || !ProgramMetrics.IsValidName(name)
                || !double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
                || !values.TryAdd(name, value))
            {
                throw process.CreateFailure(
                    Scoring,
                    "after accuracy and loss, its answer must have lines such as my_metric=0.5, each with a different "
                        + "name of at most 40 lower-case letters, digits and underscores");
            }
        }

        // A program that runs its own backdoor attack reports the success rate under the built-in metric's name.
        var successName = Metrics.BackdoorSuccess.Name;
        if (values.Remove(successName, out var success))
        {
            result = success is < 0 or > 1
                ? throw process.CreateFailure(
                    Scoring, $"it reports a {successName} of {success}; expected a share from 0 to 1")
                : result with { BackdoorSuccess = success };
        }

        return result with { ProgramScores = [.. values.Select(entry => (entry.Key, entry.Value))] };
    }

    private byte[] EncodeTraining(TrainingTask task, ulong seed)
    {
        byte[] maliciousFlag = facts.ReadsMaliciousFlag ? [Convert.ToByte(task.IsMalicious)] : [];
        return
        [
            .. BitConverter.GetBytes(seed),
            .. Encode(task.Episode, task.Trainer, task.Shard.Count),
            .. MemoryMarshal.AsBytes(task.Shard.Indices),
            .. task.Shard.Labels,
            .. maliciousFlag,
        ];
    }

    private void SendDataAndModel(ProgramProcess process, float[] parameters, string activity)
    {
        var needsData = facts is { Data: null, HasOnlyRules: false };
        if (needsData && process.LastSentData != data)
        {
            var (train, test) = data;
            var sizes = Encode(train.Count, test.Count, train.FeatureCount, train.ClassCount);
            process.Send('D', activity, [.. sizes, .. train.Pixels, .. train.Labels, .. test.Pixels, .. test.Labels]);
            process.LastSentData = data;
        }

        // The comparison is by reference, so a caller must not change an array after it was sent.
        if (process.LastSentParameters != parameters)
        {
            process.Send('M', activity, bytes: [], parameters);
            process.LastSentParameters = parameters;
        }
    }
}
