using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Cli.Hints;

/// <summary>An option, key, choice, design, metric or command that a search has found.</summary>
/// <param name="Hint">Null if it has no example that can be added to any question.</param>
internal sealed record SearchMatch(string Text, string Meaning, Hint? Hint);

/// <summary>The search of <c>list WORD</c>. Unlike a hint in an error, it keeps a match that has no example.</summary>
internal sealed class WordSearch
{
    public const int MaxCount = 10;

    private readonly List<SearchMatch> _matches = [];
    private readonly HintFinder _finder;
    private readonly Command _root;
    private readonly bool _hasMore;

    /// <param name="root">The command whose subcommands and their options are searched too.</param>
    public WordSearch(string text, Command root)
    {
        _root = root;
        _finder = new HintFinder(CreateQuestion(), others: []) { HasAllKeys = true };
        Term[] terms = [.. _finder.Settings, .. HintFinder.Metrics, .. ListTermsOfCommands()];

        // Several commands have the same option, and several keys the same choice.
        terms = [.. terms.DistinctBy(term => (term.Kind, term.Id)).DistinctBy(term => (term.Name, term.Description))];
        foreach (var term in WordLookup.Search(text, terms))
        {
            if (_matches.Count == MaxCount)
            {
                _hasMore = true;
                break;
            }

            var match = CreateMatch(term);
            if (!_matches.Exists(earlier => earlier.Text == match.Text))
            {
                _matches.Add(match);
            }
        }
    }

    /// <summary>The best matches, the closest first.</summary>
    public IReadOnlyList<SearchMatch> Matches => _matches;

    public IEnumerable<string> ToLines()
    {
        List<string> lines = [];
        Hint[] hints = [.. _matches.Select(match => match.Hint).OfType<Hint>()];
        if (hints.Length > 0)
        {
            lines.Add("Add to a command such as twolayerchain compare:");
            lines.AddRange(hints.SelectMany(hint => hint.ToLines()));
        }

        var others = _matches.FindAll(match => match.Hint is null);
        if (others.Count > 0)
        {
            lines.Add("With a value of yours, or in certain commands:");
            lines.AddRange(others.SelectMany(match => Hint.Format(match.Text, match.Meaning)));
        }

        if (_matches[0].Hint?.Options[0] is { NamesKey: true, Subject: TermForms.FaultsKey } fault)
        {
            var axis = $"{TermForms.FaultsKey}=[],{ScenarioOverride.Parse(fault.Value!).Value}";
            lines.Add("To see what the fault changes:");
            lines.Add($"twolayerchain sweep --axis {ShellText.Quote(axis)}");
        }

        if (_hasMore)
        {
            lines.Add("There are more matches; add a word, or see list keys and list metrics.");
        }

        return lines;
    }

    private static CommandWithExample CreateQuestion()
    {
        lock (CommandLine.SharedOptionsLock)
        {
            return new CommandWithExample(
                "list", description: "", example: "", argument: null,
                [
                    .. QuestionOptions.All, .. SharedOptions.ScenarioOptions, SharedOptions.Output,
                    SharedOptions.Threads, new MetricOption(MetricOption.OpensAnswer),
                ]);
        }
    }

    private IEnumerable<Term> ListTermsOfCommands()
    {
        foreach (var command in _root.Subcommands.Where(command => !command.Hidden && command.Name != "list"))
        {
            yield return new Term(TermKind.Command, command.Name, command.Description!);
            foreach (var option in command.Options.Where(option => !option.Hidden))
            {
                yield return new Term(TermKind.Option, option.Name, option.Description!);
            }
        }
    }

    private SearchMatch CreateMatch(Term term)
    {
        if (term.Kind == TermKind.Command)
        {
            return new($"twolayerchain {term.Name}", term.Description, Hint: null);
        }

        if (_finder.FindHint(term, value: null) is { } hint)
        {
            return new(hint.Text, hint.Meaning, hint);
        }

        return new(term.Kind == TermKind.Option ? WriteWithCommand(term) : term.Id, term.Description, Hint: null);
    }

    private string WriteWithCommand(Term term)
    {
        var uses =
            from command in _root.Subcommands
            from option in command.Options
            where option.Name == term.Name && option.Description == term.Description
            select $"twolayerchain {command.Name} {option.Name}{(option.HelpName is { } value ? $" <{value}>" : "")}";
        return uses.FirstOrDefault(term.Name);
    }
}
