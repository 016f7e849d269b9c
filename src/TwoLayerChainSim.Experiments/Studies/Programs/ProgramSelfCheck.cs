using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// A short test of a learning program before a study. It trains one device twice on the same request, scores the
/// initial model before and after the second training, and asks the program to count its arithmetic operations.
/// </summary>
/// <remarks>
/// Only a result that is certainly wrong rejects the program. Behaviour that may be intended, such as a learning rate
/// of 0 or state kept per device, gives a warning. So does a crash of the program: if it recurs, the affected run
/// reports it as an error.
/// </remarks>
internal sealed class ProgramSelfCheck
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

    private readonly ProgramProcess _process;
    private readonly ProgramHello _hello;
    private readonly ProgramRequests _requests;
    private readonly TrainingShard _deviceSamples;
    private readonly int _device;
    private readonly List<string> _warnings = [];
    private readonly List<string> _notes = [];

    /// <summary>Prepares the check.</summary>
    /// <param name="process">A process that no run will use, because the check may leave state in it.</param>
    /// <param name="world">The settings that give the number of devices and of their samples.</param>
    public ProgramSelfCheck(ProgramProcess process, ProgramHello hello, DigitData data, WorldOptions world)
    {
        _process = process;
        _hello = hello;
        _requests = new ProgramRequests(hello.Facts, data);

        // Use device 1 if it exists: a program may scale its update by the device number, which gives 0 for device 0.
        _device = world.MecNodes > 1 || world.DevicesPerMec > 1 ? 1 : 0;

        // Evenly spaced samples cover all classes, even if the data are sorted by class.
        var count = Math.Min(world.Learning.SamplesPerDevice, data.Train.Count);
        var indices = Enumerable.Range(0, count).Select(i => (int)((long)i * data.Train.Count / count));
        _deviceSamples = new TrainingShard(data.Train, [.. indices]);
    }

    /// <summary>Suspicious behaviour that the check found, with its likely cause.</summary>
    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Information that the program has for its user.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>Operations per sample that the program measured; null if it measured none.</summary>
    public double? MeasuredOperations { get; private set; }

    /// <summary>
    /// True if training changed layers that the program declares frozen. The check then skips the search for defects,
    /// because it must be repeated with these layers as part of the model.
    /// </summary>
    public bool TrainsFrozenLayers { get; private set; }

    /// <summary>Runs the check.</summary>
    /// <param name="trains">False if the study only times the training; then only the operations are measured.</param>
    /// <exception cref="ProgramException">The program would give wrong results.</exception>
    public void Run(bool trains)
    {
        string? defect = null;
        try
        {
            if (_hello.SupportsInspection)
            {
                MeasureOperations();
            }

            defect = trains && !TrainsFrozenLayers ? FindDefect() : null;
            if (_hello.SupportsInspection)
            {
                CollectProgramRemarks();
            }
        }
        catch (ProgramException exception)
        {
            _warnings.Add($"the self-check did not finish: {exception.Message}");
        }

        if (defect is not null)
        {
            throw _process.CreateFailure(Activity, defect);
        }

        if (trains)
        {
            // Kill the process. On a normal exit it would write the check's trainings to the user's logs and
            // checkpoints.
            _process.Kill();
        }
    }

    private static bool AreClose(double first, double second) =>
        first.Equals(second) || Math.Abs(first - second) <= Tolerance * Math.Max(Math.Abs(first), Math.Abs(second));

    private static bool AreClose(EvaluationResult first, EvaluationResult second) =>
        AreClose(first.Accuracy, second.Accuracy) && AreClose(first.MeanLoss, second.MeanLoss);

    private static bool IsValidAccuracy(double accuracy) => accuracy is >= 0 and <= 1;

    /// <summary>Returns the reason to reject the program, or null. Collects warnings on the way.</summary>
    private string? FindDefect()
    {
        var update = Train();
        var score = ScoreInitialModel();
        var isScoreRepeatable = AreClose(score, ScoreInitialModel());
        var repeatedUpdate = Train();

        // If scoring is repeatable, but the same model scores differently after a training, then the training has left
        // state in the program.
        var hasHiddenState = isScoreRepeatable && !AreClose(score, ScoreInitialModel());

        if (!IsValidAccuracy(score.Accuracy))
        {
            // This accuracy was measured on training samples, which the study may never ask for. Every run, however,
            // scores a trained model on the test set. Reject the program only if that accuracy is invalid too.
            var trained = new float[update.Length];
            TensorPrimitives.Add(_hello.InitialModel, update, trained);
            var accuracy = _requests.Score(_process, trained, indices: []).Accuracy;
            if (!IsValidAccuracy(accuracy))
            {
                return ProgramTrainer.DescribeInvalidAccuracy(accuracy);
            }
        }

        var isUnchanged = update.All(change => change == 0);
        if (isUnchanged && hasHiddenState)
        {
            return $"training changes the score but no parameter of net, so all updates would be 0; {InPlaceAdvice}";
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

        if (TensorPrimitives.Distance<float>(update, repeatedUpdate) > Tolerance * TensorPrimitives.Norm<float>(update))
        {
            _warnings.Add("the same request gave two different updates, so results may depend on --threads; likely "
                + "causes are an optimiser or other state kept between calls, and an unseeded random generator");
        }

        return null;
    }

    private void MeasureOperations()
    {
        // The inspection trains once. If that changes the checksum of the frozen layers, they are not really frozen.
        var checksumBefore = ProgramHello.RequestFrozenChecksum(_process);
        var operations = Inspect().Operations;
        MeasuredOperations = double.IsFinite(operations) && operations > 0 ? operations : null;
        TrainsFrozenLayers = ProgramHello.RequestFrozenChecksum(_process) != checksumBefore;
    }

    private (double Operations, string[] Lines) Inspect() =>
        _requests.Inspect(_process, CreateTask(), TrainingSeed, _hello.InitialModel);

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
        _requests.Score(_process, _hello.InitialModel, _deviceSamples.Indices);

    private float[] Train()
    {
        var task = CreateTask();
        _requests.Train(_process, task, TrainingSeed, _hello.InitialModel);
        return task.Update.ToArray();
    }

    private TrainingTask CreateTask()
    {
        var stream = new RandomStreams(TrainingSeed, replication: 0).Stream(Activity);
        var update = new float[_hello.Facts.ParameterCount];
        return new TrainingTask(_deviceSamples, stream, update) { Trainer = _device, Episode = 1 };
    }
}
