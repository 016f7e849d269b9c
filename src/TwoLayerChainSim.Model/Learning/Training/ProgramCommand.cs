namespace TwoLayerChainSim.Model.Learning;

/// <summary>A program of the user's that trains and scores models.</summary>
/// <param name="Words">The program and its arguments; none for the built-in training.</param>
/// <param name="Folder">The folder in which it runs, and to which paths are relative.</param>
public sealed record ProgramCommand(ImmutableArray<string> Words, string Folder)
{
    /// <summary>No program: the built-in training.</summary>
    public static ProgramCommand None { get; } = new([], "");

    /// <summary>Whether there is none.</summary>
    public bool IsNone => Words.IsEmpty;

    /// <summary>The words as a shell would show them.</summary>
    public override string ToString() => string.Join(' ', Words);

    /// <inheritdoc/>
    public bool Equals(ProgramCommand? other) => other is not null && Folder == other.Folder && Words.SequenceEqual(other.Words);

    /// <inheritdoc/>
    public override int GetHashCode() => ToString().GetHashCode(StringComparison.Ordinal);
}

/// <summary>What a program says of itself before it trains.</summary>
/// <param name="Command">The program.</param>
/// <param name="ParameterCount">Parameters of its model.</param>
/// <param name="OperationsPerSample">Arithmetic operations of training on one sample in an episode, all passes together.</param>
/// <param name="Aggregates">Whether it makes the global model, instead of a rule.</param>
public sealed record ProgramFacts(ProgramCommand Command, int ParameterCount, double OperationsPerSample, bool Aggregates)
    : IModelSize
{
    /// <summary>Training costs three times as much as classifying, and a multiply-add is two operations.</summary>
    private const double OperationsOfTraining = 6;

    /// <summary>Its own data, of which only the labels are known; null when it trains on those of the simulator.</summary>
    public DigitData? Data { get; init; }

    /// <inheritdoc/>
    public double OperationCount => OperationsPerSample / OperationsOfTraining;
}
