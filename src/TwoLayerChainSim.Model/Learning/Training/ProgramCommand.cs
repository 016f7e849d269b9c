using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>The command line of a user's program that trains and scores models.</summary>
/// <param name="Words">The executable and its arguments; empty for the built-in training.</param>
/// <param name="Folder">The working directory, to which paths are relative.</param>
public sealed record ProgramCommand(ImmutableArray<string> Words, string Folder)
{
    /// <summary>The empty command, which selects the built-in training.</summary>
    public static ProgramCommand None { get; } = new([], "");

    /// <summary>True if the command is empty.</summary>
    public bool IsNone => Words.IsEmpty;

    /// <summary>Returns the words, separated by spaces.</summary>
    public override string ToString() => string.Join(' ', Words);

    /// <inheritdoc/>
    public bool Equals(ProgramCommand? other) =>
        other is not null && Folder == other.Folder && Words.SequenceEqual(other.Words);

    /// <inheritdoc/>
    public override int GetHashCode() => ToString().GetHashCode(StringComparison.Ordinal);
}

/// <summary>The rules for devices that a user has replaced.</summary>
[Flags]
internal enum RuleKinds
{
    None = 0,
    Reputation = 1,
    Selection = 2,
    Reward = 4,
    Allocation = 8,
}

/// <summary>The properties of a user's learning program, as it reports them before a study.</summary>
/// <param name="Command">The command that starts the program.</param>
/// <param name="ParameterCount">Number of model parameters that are transmitted.</param>
/// <param name="OperationsPerSample">Arithmetic operations of training per sample and episode, over all passes.</param>
/// <param name="Aggregates">True if the program combines the updates itself, in place of a built-in rule.</param>
public sealed record ProgramFacts(
    ProgramCommand Command, int ParameterCount, double OperationsPerSample, bool Aggregates) : IModelSize
{
    /// <summary>
    /// Training operations per multiply-add of the forward pass: a multiply-add is two operations, and training costs
    /// three times as much as classifying.
    /// </summary>
    internal const double OperationsPerMultiplyAdd = 6;

    /// <summary>
    /// The training and test sets of the program's own data; null if the program trains on the simulator's data. They
    /// hold only the labels, because the samples stay in the program and need not be digits.
    /// </summary>
    public DigitData? Data { get; init; }

    /// <summary>
    /// True if training changes parameters that the program declared frozen and therefore does not transmit.
    /// </summary>
    internal bool TrainsFrozenLayers { get; init; }

    /// <summary>The multiply-adds needed to classify one sample, estimated from the cost of training.</summary>
    /// <remarks>This member of <c>IModelSize</c> counts a multiply-add as one operation, not as two.</remarks>
    public double OperationCount => OperationsPerSample / OperationsPerMultiplyAdd;

    /// <summary>True if the program has no model, so that the built-in model trains.</summary>
    internal bool HasOnlyRules => (Aggregates || Attacks || Rules != RuleKinds.None) && ParameterCount == 0;

    internal RuleKinds Rules { get; init; }

    /// <summary>True if the program's aggregation rule can also combine the updates of one site.</summary>
    internal bool AggregatesAtSites { get; init; }

    /// <summary>True if the program computes the updates of malicious devices.</summary>
    internal bool Attacks { get; init; }

    /// <summary>True if a request for an attack must also name the devices behind the honest updates.</summary>
    internal bool ReadsHonestIds { get; init; }

    /// <summary>True if the program expects each training request to say whether the device is malicious.</summary>
    internal bool ReadsMaliciousFlag { get; init; }

    /// <summary>True if the program keeps state between requests, so that each run needs its own process.</summary>
    internal bool KeepsState { get; init; }

    /// <summary>
    /// True if the program ignores the samples and labels that it is sent and loads its own. Attacks that poison labels
    /// then have no effect.
    /// </summary>
    internal bool LoadsOwnData { get; init; }

    /// <summary>True if the self-check got the same update after it had changed every label.</summary>
    internal bool IgnoresLabels { get; init; }

    /// <summary>True if attacks on labels can affect the program's training.</summary>
    internal bool UsesLabels => !LoadsOwnData && !IgnoresLabels;

    /// <summary>True if the self-check found that the program's accuracy is not the share of right labels.</summary>
    internal bool HasOtherScoreThanAccuracy { get; init; }

    /// <summary>True if the self-check got two different updates for one request.</summary>
    internal bool GaveDifferentUpdates { get; init; }

    /// <summary>True if the self-check could derive the recall of each class from the program's scores.</summary>
    internal bool ScoresClasses { get; init; }

    internal bool HasMeasuredOperations { get; init; }

    internal TrainableParameters Trainable { get; init; } = TrainableParameters.All;

    /// <summary>
    /// The number of training examples that the program reported for one device, when it was tried out before the study
    /// on data that it loads itself; null if unknown.
    /// </summary>
    internal int? ExamplesOfOneDevice { get; init; }

    /// <summary>The number of learning rounds in the program's own configuration; null if it has none.</summary>
    internal int? Rounds { get; init; }

    /// <summary>Messages to show to the user, such as the model size that the runs use.</summary>
    internal ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>
    /// Warnings to show to the user about suspicious behaviour, found when the program was tried out.
    /// </summary>
    internal ImmutableArray<string> Warnings { get; init; } = [];
}
