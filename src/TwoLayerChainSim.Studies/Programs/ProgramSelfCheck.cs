using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>
/// A short test of whether a study can work with a learning program. It trains and scores one device several times, in
/// a process that no run will use, and asks the program to count its arithmetic operations.
/// </summary>
/// <remarks>
/// A crash, or a result that is certainly wrong, rejects the program. Behaviour that may be intended, such as a
/// learning rate of 0 or state kept per device, gives a warning.
/// </remarks>
/// <param name="scenario">The first scenario that uses the program. If it only times, nothing is scored.</param>
internal sealed class ProgramSelfCheck(
    LearningProgram program, ProgramHello hello, ResolvedScenario scenario, DigitData data) : IDisposable
{
    private const string Activity = "self-check";

    /// <summary>Advice for a program whose training changes nothing.</summary>
    private const string InPlaceAdvice =
        "change net in place (net -= step, not net = net - step) or return the new model, and train net, not a copy";

    /// <summary>Seed of the training request. Any fixed value will do.</summary>
    private const ulong TrainingSeed = 1;

    /// <summary>
    /// Relative difference up to which two results count as equal; parallel sums may round differently.
    /// </summary>
    private const double Tolerance = 1e-4;

    /// <summary>Error that a sum of accuracies may have if the program rounds them.</summary>
    private const double AccuracySumTolerance = 0.1;

    private readonly ProgramRequests _requests = new(hello.Facts, data);
    private readonly TrainingShard _samples = TrialSamples.Choose(scenario, data);
    private readonly List<string> _warnings = [];
    private readonly List<string> _notes = [];
    private ProgramFacts _facts = hello.Facts;
    private ProgramProcess? _process;
    private bool _scoresTestSet;

    private ProgramProcess Process => _process ??= program.StartWorker();

    /// <summary>Returns whether two updates are equal apart from rounding.</summary>
    public static bool AreClose(ReadOnlySpan<float> first, ReadOnlySpan<float> second) =>
        !(TensorPrimitives.Distance(first, second) > Tolerance * TensorPrimitives.Norm(first));

    /// <summary>Runs the check and returns the program's facts with its findings.</summary>
    /// <exception cref="ProgramException">The program fails, or would give wrong results.</exception>
    public ProgramFacts Run()
    {
        if (hello.SupportsInspection)
        {
            MeasureOperations();
        }

        // If frozen layers change, the check is repeated with these layers as part of the model.
        var update = scenario.Trains && !_facts.TrainsFrozenLayers ? CheckTraining() : null;
        if (hello.SupportsInspection)
        {
            CollectProgramRemarks();
        }

        if (update is not null)
        {
            _facts = _facts with
            {
                IgnoresLabels = TryProbe(() => IgnoresLabels(update)),
                HasOtherScoreThanAccuracy = _facts.Data is null && TryProbe(() => HasOtherScoreThanAccuracy(update)),
                ScoresClasses = hello.ScoresTestSamples && data.Profile.HasUnequalClasses
                    && TryProbe(() => new ProgramRecalls(_requests, data.Test).AreConsistent(Process, Apply(update))),
            };
        }

        return _facts with
        {
            Notes = [.. _notes.Select(note => $"'{_facts.Command}': {note}")],
            Warnings = [.. _warnings.Select(warning => $"'{_facts.Command}': {warning}")],
        };
    }

    /// <summary>Ends the process of the check.</summary>
    public void Dispose()
    {
        if (_process is { } process)
        {
            if (scenario.Trains && !program.NeedsExit)
            {
                // On a normal exit the process would write the check's trainings to the user's logs and checkpoints.
                process.Kill();
            }

            program.Remove(process);
            _process = null;
        }
    }

    private static bool AreClose(double first, double second) =>
        first.Equals(second) || Math.Abs(first - second) <= Tolerance * Math.Max(Math.Abs(first), Math.Abs(second));

    private static bool AreClose(EvaluationResult first, EvaluationResult second) =>
        AreClose(first.Accuracy, second.Accuracy) && AreClose(first.MeanLoss, second.MeanLoss);

    private static bool IsValidAccuracy(double accuracy) => accuracy is >= 0 and <= 1;

    /// <summary>Rejects a program with wrong results, collects warnings, and returns the device's update.</summary>
    private float[] CheckTraining()
    {
        var update = Train(_samples);
        var score = ScoreForFirstTime();
        var isScoreRepeatable = AreClose(score, ScoreInitialModel());
        var repeatedUpdate = Train(_samples);

        // If scoring is repeatable, but the same model scores differently after a training, then the training has left
        // state in the program.
        var hasHiddenState = isScoreRepeatable && !AreClose(score, ScoreInitialModel());

        if (!IsValidAccuracy(score.Accuracy))
        {
            // This accuracy was measured on training samples, which the study may never ask for. Every run, however,
            // scores a trained model on the test set. Reject the program only if that accuracy is invalid too.
            var accuracy = _requests.Score(Process, Apply(update), indices: []).Accuracy;
            if (!IsValidAccuracy(accuracy))
            {
                throw Process.CreateFailure(Activity, ProgramTrainer.DescribeInvalidAccuracy(accuracy));
            }
        }

        var isUnchanged = update.All(change => change == 0);
        if (isUnchanged && hasHiddenState)
        {
            throw Process.CreateFailure(
                Activity,
                $"training changes the score but no parameter of net, so all updates would be 0; {InPlaceAdvice}");
        }

        if (isUnchanged)
        {
            _warnings.Add($"training changed no parameter; unless the learning rate is 0, {InPlaceAdvice}");
        }

        if (hasHiddenState)
        {
            _warnings.Add("the same model scores differently after a training, so score reads state that is not "
                + "transmitted; put all weights into net");
        }

        if (!AreClose(update, repeatedUpdate))
        {
            _facts = _facts with { GaveDifferentUpdates = true };
            _warnings.Add("the same request gave two different updates, so results may depend on --threads; likely "
                + "causes are an optimiser or other state kept between calls, and an unseeded random generator");
        }

        return update;
    }

    /// <summary>Scores the device's samples, or the test set if the program can score nothing else.</summary>
    private EvaluationResult ScoreForFirstTime()
    {
        try
        {
            return ScoreInitialModel();
        }
        catch (ProgramException)
        {
            Dispose();
            _scoresTestSet = true;
            Train(_samples);
            return ScoreInitialModel();
        }
    }

    /// <summary>Makes a request that only an attack would make. A crash is left to the runs with that attack.</summary>
    private bool TryProbe(Func<bool> probe)
    {
        try
        {
            return probe();
        }
        catch (ProgramException)
        {
            Dispose();
            return false;
        }
    }

    /// <remarks>Only exact equality counts, because statistics that ignore labels can dominate a norm.</remarks>
    private bool IgnoresLabels(float[] update) =>
        update.Any(change => change != 0)
        && TensorPrimitives.IsFiniteAll<float>(update)
        && TrialSamples.Relabel(_samples) is { } relabelled
        && Train(relabelled).AsSpan().SequenceEqual(update);

    /// <remarks>
    /// A backdoor's success is the score of images that all have one label. Each image is assigned to exactly one
    /// class, so the plain accuracies for all such labels add up to 1.
    /// </remarks>
    private bool HasOtherScoreThanAccuracy(float[] update)
    {
        if (_scoresTestSet)
        {
            return false;
        }

        var images = TrialSamples.RepeatWithEachLabel(_samples);
        var requests = new ProgramRequests(_facts, new DigitData(images, data.Test));
        var model = Apply(update);
        var sum = Enumerable.Range(0, images.Count).Chunk(images.Count / images.ClassCount)
            .Sum(ofOneLabel => requests.Score(Process, model, ofOneLabel).Accuracy);
        return Math.Abs(sum - 1) > AccuracySumTolerance;
    }

    private void MeasureOperations()
    {
        // The inspection trains once. If that changes the checksum of the frozen layers, they are not really frozen.
        var checksumBefore = ProgramHello.RequestFrozenChecksum(Process);
        var operations = Inspect().Operations;
        _facts = _facts with { TrainsFrozenLayers = ProgramHello.RequestFrozenChecksum(Process) != checksumBefore };
        if (!hello.DeclaresOperations && double.IsFinite(operations) && operations > 0)
        {
            _facts = _facts with { OperationsPerSample = operations, HasMeasuredOperations = true };
        }
    }

    private (double Operations, string[] Lines) Inspect() =>
        _requests.Inspect(Process, CreateTask(_samples), TrainingSeed, hello.InitialModel);

    /// <summary>Collects the notes and warnings that the program gathered during the check.</summary>
    private void CollectProgramRemarks()
    {
        // Inspect again, because the answer also carries the remarks that arose since the first inspection.
        foreach (var line in Inspect().Lines)
        {
            var text = line.Split(": ", count: 2)[^1]; // Without the prefix "warning: " or "note: ".
            var remarks = line.StartsWith("warning: ", StringComparison.Ordinal) ? _warnings : _notes;
            remarks.Add(text);
        }
    }

    private EvaluationResult ScoreInitialModel() =>
        _requests.Score(Process, hello.InitialModel, _scoresTestSet ? [] : _samples.Indices);

    private float[] Apply(float[] update)
    {
        var trained = new float[update.Length];
        TensorPrimitives.Add(hello.InitialModel, update, trained);
        return trained;
    }

    private float[] Train(TrainingShard samples)
    {
        var task = CreateTask(samples);
        _requests.Train(Process, task, TrainingSeed, hello.InitialModel);
        return task.Update.ToArray();
    }

    private TrainingTask CreateTask(TrainingShard samples)
    {
        // Use device 1 if it exists: a program may scale its update by the device number, which gives 0 for device 0.
        var world = scenario.Settings.World;
        var device = world.MecNodes > 1 || world.DevicesPerMec > 1 ? 1 : 0;
        var stream = new RandomStreams(TrainingSeed, replication: 0).Stream(Activity);
        return new TrainingTask(samples, stream, new float[_facts.ParameterCount]) { Trainer = device, Episode = 1 };
    }
}
