using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Cli.Hints;

/// <summary>The advice for a refused command line with an unknown option, key, metric or design.</summary>
internal sealed class UnknownWords(Command command, string[] arguments)
{
    private const int MaxWords = 5;

    private readonly TypedOption[] _options = [.. TypedOption.ReadAll(arguments)];

    public IEnumerable<string> ListAdvice() =>
        _options.Distinct().Select(Advise).Where(lines => lines.Length > 0).Take(MaxWords).SelectMany(lines => lines);

    private static bool Has(Command command, string name) =>
        command.Options.Any(option => option.Name == name || option.Aliases.Contains(name));

    private static string[] Introduce(TypedOption wrong, Hint[] hints)
    {
        var words = TextNode.Printable(string.Join(' ', wrong.Words));
        return hints.Length == 0 ? [] : [$"In place of {words}, try:", .. hints.SelectMany(hint => hint.ToLines())];
    }

    private string[] Advise(TypedOption option)
    {
        var finder = new HintFinder(command, [.. _options.Except([option])]) { ReplacesAxis = option.Name == "--axis" };
        if (!Has(command, option.Name) && !finder.Options.Any(known => known.Name == option.Name))
        {
            return AdviseOnOption(option, finder);
        }

        if (!finder.TakesKeys || option.Value is null)
        {
            return [];
        }

        return Introduce(option, option.Name switch
        {
            "--metric" => FindMetrics(option, finder),
            "--designs" or "--scheme" => FindDesigns(option, finder),
            _ when option.NamesKey => FindKeys(option, finder),
            _ => [],
        });
    }

    private string[] AdviseOnOption(TypedOption option, HintFinder finder)
    {
        var matches = WordLookup.Find(option.Name, finder.Settings);
        if (IsMisspelt(option.Name, matches))
        {
            return [$"did you mean '{matches[0].Name}'?"];
        }

        var siblings = command.Parents.OfType<Command>().SelectMany(root => root.Subcommands);
        var owners = string.Join(", ", siblings.Where(other => Has(other, option.Name)).Select(other => other.Name));
        string[] elsewhere = owners.Length == 0 ? [] : [$"{option.Name} is an option of {owners}."];
        if (SharedOptions.ExecutionOptions.Any(known => known.Name == option.Name))
        {
            // No setting of the model can replace such an option.
            return elsewhere;
        }

        var advice = Introduce(option, finder.Create(matches, option.Value));
        // An option such as --network has no form without a file.
        if (advice.Length == 0 && matches.FirstOrDefault() is { Kind: TermKind.Option } closest)
        {
            advice = [$"did you mean '{closest.Name}'?"];
        }

        return [.. elsewhere, .. advice];
    }

    /// <summary>Returns whether the right spelling is all that the user needs.</summary>
    private static bool IsMisspelt(string word, Term[] matches) => matches.Length > 0
        && word.StartsWith('-') == (matches[0].Kind == TermKind.Option)
        && matches[0].Kind != TermKind.Choice && word != matches[0].Name && WordLookup.IsTypo(word, matches[0].Name);

    private static Hint[] FindKeys(TypedOption option, HintFinder finder)
    {
        var (name, value, _) = ScenarioOverride.Parse(option.Value!);
        var key = option.Name == "--axis" ? option.Subject : name;
        if (ScenarioKeys.IsKey(ScenarioKeys.GetCurrentName(key)) || name.Contains('+'))
        {
            return [];
        }

        // The error of a removed key has its upgrade step, which a similar key would contradict.
        if (RemovedWords.Find(key) is not null)
        {
            return [];
        }

        var matches = WordLookup.Find(name, finder.Settings);
        return IsMisspelt(name, matches) ? [] : finder.Create(matches, value);
    }

    private static Hint[] FindMetrics(TypedOption option, HintFinder finder)
    {
        var isKnown = SplitNames(option).ToLookup(MetricOption.IsKnown);
        // The time to an accuracy is asked for by an option.
        var target = finder.Options.Where(term => term.Name == Flag.TargetAccuracy.Option);
        var terms = HintFinder.Metrics.Concat(target);
        Term[][] matches = [.. isKnown[false].Take(MaxWords).Select(name => WordLookup.Find(name, terms))];
        return finder.CreateForList(option.Name, [.. isKnown[true]], matches);
    }

    private static Hint[] FindDesigns(TypedOption option, HintFinder finder)
    {
        var isKnown = SplitNames(option).ToLookup(name => name.Split(' ').All(IsDesign) || IsDesign(name));
        var terms = finder.Settings.Where(term => term.Kind != TermKind.Option).DistinctBy(term => term.Name);
        Term[][] matches = [.. isKnown[false].Take(MaxWords).Select(name => WordLookup.Find(name, terms))];
        return isKnown[false].Zip(matches).All(guess => IsMisspelt(guess.First, guess.Second))
            ? []
            : finder.CreateForList(option.Name, [.. isKnown[true]], matches);
    }

    private static bool IsDesign(string name) => DesignNames.FindId(name) is not null;

    private static string[] SplitNames(TypedOption option) =>
        option.Value!.Trim('[', ']').Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
