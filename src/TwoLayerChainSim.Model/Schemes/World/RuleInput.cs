using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What the MEC nodes know about a device. It never says whether the device is malicious.</summary>
public sealed class DeviceObservation
{
    internal DeviceObservation()
    {
    }

    /// <summary>The device's identity. It is its number, until it returns under a new identity.</summary>
    public int Id { get; internal init; }

    /// <summary>The cell to which it is attached; -1 for none.</summary>
    public int Cell { get; internal init; }

    /// <summary>Its number of training samples.</summary>
    public int Samples { get; internal init; }

    /// <summary>The frequency of its processor in Hz.</summary>
    public double SpeedHz { get; internal init; }

    /// <summary>The processor cycles of its training.</summary>
    public double TrainingCycles => Workload.TrainingCycles;

    /// <summary>The processor cycles that its part in the consensus is expected to take.</summary>
    public double ConsensusCycles => Workload.ConsensusCycles;

    /// <summary>The frequency in Hz at which it trains without an allocation rule.</summary>
    public double FrequencyHz => Workload.TrainingHz;

    internal DeviceWorkload Workload { get; init; }

    /// <summary>The seconds from the end of its training until its update arrived; null if none did.</summary>
    public double? UploadSeconds { get; internal init; }

    /// <summary>The joules that it spent on training and on checking updates; null if it did neither.</summary>
    public double? ComputeJoules { get; internal init; }

    /// <summary>Its recorded reputation, from 0 to 1.</summary>
    public double Reputation { get; internal init; }

    /// <summary>Whether its update passed the checks; null without a verdict in the episode.</summary>
    public bool? HasPassed { get; internal init; }

    /// <summary>Whether its update is in the episode's global model.</summary>
    public bool IsUsed { get; internal init; }

    /// <summary>The median score that its peers gave its update; null without one.</summary>
    public double? PeerScore { get; internal init; }

    /// <summary>The seconds from the start of the episode until its update arrived; null if none did.</summary>
    public double? DelaySeconds { get; internal init; }

    /// <summary>The tokens that the incentive offered for its update; 0 without an offer.</summary>
    public double Offer { get; internal init; }

    /// <summary>The number of its updates that have been recorded as passed.</summary>
    public int TimesPassed { get; internal init; }

    /// <summary>The number of its updates that have been recorded as rejected.</summary>
    public int TimesRejected { get; internal init; }

    /// <summary>The sum of its recorded payments in tokens.</summary>
    public double TotalPay { get; internal init; }

    /// <summary>
    /// The loss that came with its last update: that of the model which it had received, on its own samples. Null
    /// before its first update, and if the run does not train.
    /// </summary>
    public double? LastLoss => Loss?.Value;

    internal Lazy<double>? Loss { get; init; }

    /// <summary>Its change of the model; empty if none arrived, or if the run does not train.</summary>
    public ReadOnlyMemory<float> Update { get; internal init; }

    /// <summary>The device's number in the simulator, which would reveal a change of identity.</summary>
    internal int Number { get; init; }
}

/// <summary>A device's work in an episode, and its training frequency, as the incentive has set them.</summary>
internal readonly record struct DeviceWorkload(double TrainingCycles, double ConsensusCycles, double TrainingHz);

/// <summary>The scoring behind <see cref="RuleInput"/>, which a program's aggregation uses too.</summary>
internal interface IModelScorer
{
    EvaluationResult Score(float[] model);

    EvaluationResult[] Score(float[] model, IEnumerable<int> ids);
}

/// <summary>The input of a rule for reputation, selection, allocation or reward.</summary>
public sealed class RuleInput
{
    private readonly Func<RandomStream> _createRandom;

    internal RuleInput(IModelScorer scorer, Func<RandomStream> createRandom) =>
        (Scorer, _createRandom) = (scorer, createRandom);

    internal IModelScorer Scorer { get; }

    /// <summary>The episode that the rule decides about, from 1.</summary>
    public int Episode { get; internal init; }

    /// <summary>The devices about which the rule decides, by ascending id.</summary>
    public IReadOnlyList<DeviceObservation> Devices { get; internal init; } = [];

    /// <summary>
    /// The global model from which the episode's updates start; empty if the run does not train. A selection gets the
    /// model that the chosen devices will train.
    /// </summary>
    public ReadOnlyMemory<float> Model { get; internal init; }

    /// <summary>The seconds from the start of the observed episode to this call; null in the first selection.</summary>
    public double? DurationSeconds { get; internal init; }

    /// <summary>Random numbers for this call, which follow from the seed.</summary>
    public RandomStream Random => field ??= _createRandom();

    /// <summary>Scores any model on the validation samples of the task's first MEC node.</summary>
    /// <exception cref="ArgumentException">The model has the wrong size, or the run does not train.</exception>
    public EvaluationResult Score(ReadOnlySpan<float> model) => Scorer.Score(model.ToArray());

    /// <summary>Scores any model on the samples of each of some devices. An attacker uses its false labels.</summary>
    /// <exception cref="ArgumentException">As for the other overload, or the task has no such id.</exception>
    public IReadOnlyList<EvaluationResult> Score(ReadOnlySpan<float> model, IEnumerable<int> ids) =>
        Scorer.Score(model.ToArray(), ids);
}
