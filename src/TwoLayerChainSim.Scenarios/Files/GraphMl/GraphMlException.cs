namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>
/// The error for an invalid GraphML file of the backbone network. The message lists the problems, one per line.
/// </summary>
/// <param name="errors">The problems, each with file name and line.</param>
internal sealed class GraphMlException(ImmutableArray<string> errors) : Exception(string.Join('\n', errors))
{
    /// <summary>The problems, each with file name and line.</summary>
    public ImmutableArray<string> Errors { get; } = errors;
}

/// <summary>A collector of the errors in a network file, so that they are reported together.</summary>
internal sealed class GraphMlErrors(string fileName)
{
    private const int MaximumErrors = 50;
    private readonly List<string> _errors = [];

    /// <summary>Records an error, unless <c>MaximumErrors</c> are already recorded.</summary>
    /// <param name="line">The line of the error, from 1; 0 means the file as a whole.</param>
    public void Add(int line, FormattableString message)
    {
        if (_errors.Count < MaximumErrors)
        {
            var location = line > 0 ? FormattableString.Invariant($"{fileName}:{line}") : fileName;
            _errors.Add(location + ": " + FormattableString.Invariant(message));
        }
    }

    /// <exception cref="GraphMlException">There are errors.</exception>
    public void ThrowIfAny()
    {
        if (_errors.Count > 0)
        {
            throw ToException();
        }
    }

    public GraphMlException ToException() => new([.. _errors]);

    /// <summary>Records an error after which reading cannot go on, and returns the exception to throw.</summary>
    public GraphMlException ToException(int line, FormattableString message)
    {
        Add(line, message);
        return ToException();
    }
}
