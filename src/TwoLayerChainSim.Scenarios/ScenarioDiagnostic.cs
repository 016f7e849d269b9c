using TwoLayerChainSim.Scenarios.Migrating;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The source location of a scenario value.</summary>
/// <param name="Source">A file as the user named it, an option such as <c>--set</c>, or <c>default</c>.</param>
/// <param name="Line">The line in the file, counted from 1; 0 if the source is not a file.</param>
/// <param name="Column">The column in the file, counted from 1; 0 if the source is not a file.</param>
internal readonly record struct ValueOrigin(string Source, int Line = 0, int Column = 0)
{
    /// <summary>The source of the scenario that a question without a file starts from.</summary>
    internal const string BuiltInQuestion = "built-in";

    /// <summary>The origin of a value that the user did not set.</summary>
    public static ValueOrigin Default { get; } = new("default");

    /// <summary>The name of the variant that has the value as one of its keys; otherwise null.</summary>
    public string? VariantName { get; init; }

    /// <inheritdoc/>
    public override string ToString()
    {
        if (Line > 0)
        {
            return FormattableString.Invariant($"{Source}:{Line}:{Column}");
        }

        return VariantName is null ? Source : $"{Source}: '{VariantName}'";
    }
}

/// <summary>How much a diagnostic matters.</summary>
internal enum Severity
{
    /// <summary>The scenario cannot be run.</summary>
    Error,

    /// <summary>The scenario can be run, but the results may not be what the user intends.</summary>
    Warning,
}

/// <summary>An error or warning about a scenario.</summary>
/// <param name="Key">The dotted key; empty if the diagnostic concerns the whole file.</param>
/// <param name="Allowed">A description of the valid values; null if there is none.</param>
/// <param name="Suggestion">The probably intended spelling; null if no valid one is close.</param>
internal sealed record ScenarioDiagnostic(
    Severity Severity, ValueOrigin Origin, string Key, string Problem, string? Allowed = null,
    string? Suggestion = null)
{
    /// <summary>The scheme to which the diagnostic applies; null if it applies to all schemes.</summary>
    internal string? Scheme { get; init; }

    /// <summary>True if a command that injects no consensus faults may omit this warning.</summary>
    internal bool IsOnlyForFaults { get; init; }

    /// <summary>True for a warning that only informs, and is printed as a note.</summary>
    internal bool IsNote { get; init; }

    /// <summary>The diagnostic in one line, without its origin.</summary>
    internal string Text =>
        (IsNote ? "note: " : Severity == Severity.Warning ? "warning: " : "")
        + (Key.Length == 0 ? "" : $"{Key}: ")
        + Message;

    /// <summary>Problem, allowed values and suggestion in one line.</summary>
    public string Message =>
        Problem
        + (Allowed is null ? "" : $"; allowed: {Allowed}")
        + (Suggestion is null ? "" : $"; did you mean '{Suggestion}'?");

    /// <inheritdoc/>
    public override string ToString() => $"{Origin}: {Text}";
}

/// <summary>A collector of diagnostics, up to a limit, that sorts them by source location.</summary>
internal sealed class DiagnosticList
{
    /// <summary>The maximum number of diagnostics of each severity to keep. Further ones are only counted.</summary>
    private const int Limit = 100;

    private readonly List<ScenarioDiagnostic> _items = [];
    private readonly HashSet<ScenarioDiagnostic> _seen = [];
    private readonly HashSet<string> _renamed = [];
    private readonly Dictionary<Severity, int> _counts = new() { [Severity.Error] = 0, [Severity.Warning] = 0 };

    /// <summary>True when further errors would only be counted, so that parsing may stop.</summary>
    public bool IsFull => _counts[Severity.Error] >= Limit;

    public bool HasErrors => _counts[Severity.Error] > 0;

    /// <summary>The prefix for key names in messages while a nested item is read, such as <c>clients[0].</c>.</summary>
    public string KeyPrefix { get; set; } = "";

    public void Error(
        ValueOrigin origin, string key, string problem, string? allowed = null, string? suggestion = null) =>
            Add(new(Severity.Error, origin, KeyPrefix + key, problem, allowed, suggestion));

    /// <summary>Warns, once per word, that a word has been renamed.</summary>
    public void WarnRenamed(ValueOrigin origin, string key, RenamedWord word)
    {
        if (_renamed.Add(word.Old))
        {
            // Prints "'<old>' is called <new> now". The old name is left out if it is the key, which every message
            // already begins with. Adds is a field that the old name implied and that must now be written, such as
            // "pause: true".
            var newName = word.Adds.Length > 0 ? $"{word.Name} with {word.Adds}" : word.Name;
            var oldName = KeyPrefix + key == word.Old ? "" : $"'{word.Old}' ";
            Add(new(Severity.Warning, origin, KeyPrefix + key, $"{oldName}is called {newName} now"));
        }
    }

    /// <summary>Adds a diagnostic once, however often its value is parsed.</summary>
    public void Add(ScenarioDiagnostic diagnostic)
    {
        if (!_seen.Add(diagnostic))
        {
            return;
        }

        _counts[diagnostic.Severity]++;
        if (_counts[diagnostic.Severity] <= Limit)
        {
            _items.Add(diagnostic);
        }
    }

    /// <summary>Returns the errors, or the warnings if there is no error, sorted by source location.</summary>
    public IReadOnlyList<ScenarioDiagnostic> Sorted()
    {
        var severity = HasErrors ? Severity.Error : Severity.Warning;
        var sorted = _items
            .Where(item => item.Severity == severity)
            .OrderBy(item => item.Origin.Line == 0) // Diagnostics without a line come last.
            .ThenBy(item => item.Origin.Line)
            .ThenBy(item => item.Origin.Column)
            .ThenBy(item => item.Key, StringComparer.Ordinal)
            .ThenBy(item => item.Problem, StringComparer.Ordinal)
            .ToList();
        var dropped = _counts[severity] - sorted.Count;
        if (dropped > 0)
        {
            var problem = FormattableString.Invariant($"and {dropped} more");
            sorted.Add(new(severity, sorted[^1].Origin, Key: "", problem));
        }

        return sorted;
    }
}
