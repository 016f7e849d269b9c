using System.CommandLine.Parsing;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Words;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Cli.Hints;

/// <summary>The hints for a word in one command. A hint is parsed and resolved before it is offered.</summary>
/// <param name="others">The options that stay on the user's command line.</param>
internal sealed class HintFinder(Command command, TypedOption[] others)
{
    private const string AxisOption = "--axis";
    private const string MetricName = "--metric";

    /// <summary>The most matches to try, since each resolves a few scenarios.</summary>
    private const int MaxTerms = 8;

    /// <summary>The sections whose keys act only in the command of the same name.</summary>
    private static readonly string[] CommandSections = ["compare", "sweep", "map", "plan", "stress"];

    /// <summary>True if the keys of other commands are searched too.</summary>
    public bool HasAllKeys { get; init; }

    /// <summary>True if each hint must be an axis, so that a sweep still varies something.</summary>
    public bool ReplacesAxis { get; init; }

    /// <summary>True if the command reads a scenario. A game has other keys.</summary>
    public bool TakesKeys =>
        command.Options.Contains(SharedOptions.Set) && command.Options.Contains(SharedOptions.Seed);

    public static IEnumerable<Term> Metrics => MetricCatalog.RunMetrics.Select(Term.FromMetric);

    public IEnumerable<Term> Options =>
        from option in command.Options.Concat(command.Parents.OfType<Command>().SelectMany(root => root.Options))
        where !option.Hidden && (option.Recursive || command.Options.Contains(option))
        select new Term(TermKind.Option, option.Name, option.Description ?? "");

    /// <summary>The options, designs, keys and choices.</summary>
    public IEnumerable<Term> Settings
    {
        get
        {
            var keys = ScenarioKeys.WithFaultFields
                .Where(key => HasAllKeys || key.Section == command.Name || !CommandSections.Contains(key.Section));
            ScenarioKey[] first = [ScenarioKeys.Get(DesignNames.Key), NamedAttacks.Key, Flag.Consensus.ValueKey];
            var choices = first.Union(keys.Where(key => !key.IsList)).SelectMany(Term.ListChoices);
            return TakesKeys ? [.. Options, .. keys.Select(Term.FromKey), .. choices] : Options;
        }
    }

    /// <summary>Returns the hints for some matches, with the user's value where it fits.</summary>
    public Hint[] Create(IEnumerable<Term> matches, string? value)
    {
        var hints = matches.Take(MaxTerms).Select(term => FindHint(term, value)).OfType<Hint>()
            .DistinctBy(hint => hint.Options[0].Name == MetricName ? hint.Text : hint.Options[0].Subject)
            .ToArray();
        bool HasValue(Hint hint) => value is not null && hint.Options[0].Value?.Contains(value) == true;

        // If some match takes the user's value, a match that does not is about something else.
        hints = hints.Any(HasValue) ? Array.FindAll(hints, HasValue) : hints;
        return [.. hints.Take(Hint.MaxCount)];
    }

    /// <summary>Returns the hints for a list of metrics or designs, in which all unknown names are replaced.</summary>
    public Hint[] CreateForList(string option, string[] known, Term[][] matches)
    {
        var hints =
            from rank in Enumerable.Range(0, MaxTerms)
            where matches.All(terms => terms.Length > 0) && matches.Any(terms => terms.Length > rank)
            let chosen = matches.Select(terms => terms.ElementAtOrDefault(rank) ?? terms[0]).Distinct().ToArray()
            where chosen.All(term => term.Kind != TermKind.Key || TermForms.ListValues(term, given: null).Any())
            let options = WriteList(option, known, chosen)
            where IsValid(options)
            select CreateHint(options, string.Join("; ", chosen.Select(term => term.Description.TrimEnd('.'))));
        return [.. hints.Take(Hint.MaxCount)];
    }

    private TypedOption[] WriteList(string option, string[] known, Term[] terms)
    {
        var isName = terms.ToLookup(term => term.Kind is TermKind.Design or TermKind.Metric);
        var names = string.Join(',', known.Union(isName[true].Select(term => term.Name)));
        TypedOption[] list = names.Length == 0 ? [] : [new(option, names)];
        return AddNeeds([.. list, .. isName[false].Select(WriteBesideList)], isName[true]);
    }

    /// <summary>Writes an option as it is, and a setting as a variant of a design that reads it.</summary>
    /// <remarks>Papers mean a central server when they name only a rule, such as Krum.</remarks>
    private static TypedOption WriteBesideList(Term term)
    {
        if (term.Key is not { } key)
        {
            return new(term.Name, TermForms.FindExample(term.Name));
        }

        var scheme = SchemeCatalog.Entries.Prepend(VanillaFl.Plain).FirstOrDefault(entry => entry.Reads(key.Path));
        var design = scheme is null || scheme == VanillaFl.Plain ? "central" : scheme.Name;
        var (name, value) = term.Kind == TermKind.Choice
            ? (term.Name, term.Name)
            : (key.Leaf, TermForms.ListValues(term, given: null).First());
        return new(VariantReader.Option, $"{name}: scheme={design}, {key.Path}={value}");
    }

    /// <summary>Returns options that set a term; null if it has no valid example.</summary>
    public Hint? FindHint(Term term, string? value)
    {
        var forms = ListForms(term, value).Select(KeepAxis).Where(form => form.Name == AxisOption || !IsPresent(form));
        var options = forms.Select(form => AddNeeds([form], [term])).FirstOrDefault(IsValid);
        return options is null ? null : CreateHint(options, term.Description);
    }

    /// <summary>Leaves out the further options that the user has already.</summary>
    private Hint CreateHint(TypedOption[] options, string meaning)
    {
        var further = options.Skip(1).Where(option => option.Name == VariantReader.Option || !IsPresent(option));
        return new Hint([options[0], .. further], meaning);
    }

    private bool IsPresent(TypedOption option) => others.Any(other => other.Subject == option.Subject);

    private TypedOption KeepAxis(TypedOption form)
    {
        if (!ReplacesAxis)
        {
            return form;
        }

        return new(AxisOption, form.NamesKey ? form.Value : $"{form.Name.TrimStart('-')}={form.Value}");
    }

    /// <summary>Lists the ways to write a term, the closest to the user's wish first.</summary>
    private IEnumerable<TypedOption> ListForms(Term term, string? given) => term.Kind switch
    {
        TermKind.Metric => [new(MetricName, term.Name)],
        TermKind.Design => [new(Flag.Designs.Option, term.Name)],
        TermKind.Option when command.Options.Any(option => option is Option<bool> && option.Name == term.Name) =>
            [new(term.Name, Value: null)],
        TermKind.Option => TermForms.ListValues(term, given).Select(value => new TypedOption(term.Name, value)),
        _ when term.Key!.Section == TermForms.FaultsKey => ListFaults(term, given),
        TermKind.Choice => [TermForms.Write(term.Key.Path, term.Name)],
        _ => TermForms.ListValues(term, given).Select(value => WriteKey(term.Name, SplitList(value))),
    };

    private IEnumerable<TypedOption> ListFaults(Term term, string? given)
    {
        var own = others.FirstOrDefault(other => other.Name == "--set" && other.Subject == TermForms.FaultsKey);
        var faults = own is null ? null : ScenarioOverride.Parse(own.Value!).Value;
        if (term.Kind == TermKind.Choice)
        {
            // The value beside a kind of fault, as in --stragglers 20%, says how much it hits.
            faults = TermForms.WriteFaults(term.Key!.Leaf, term.Name, faults: null);
            var hitsMessages = faults.Contains("probability", StringComparison.Ordinal);
            faults = hitsMessages ? TermForms.WriteFaults("fraction", "1", faults) : faults;
            term = Term.FromKey(FaultKeys.Find(hitsMessages ? "probability" : "fraction")!);
        }

        return
            from list in TermForms.ListValues(term, given)
            let values = SplitList(list).Select(value => TermForms.WriteFaults(term.Key!.Leaf, value, faults))
            select WriteKey(TermForms.FaultsKey, [.. values]);
    }

    private static string[] SplitList(string text) => text.AsSpan().ContainsAny('[', '{') ? [text] : text.Split(',');

    private TypedOption WriteKey(string key, string[] values)
    {
        var hasAxes = command.Options.Any(option => option.Name == AxisOption);
        return hasAxes && values.Length > 1
            ? new(AxisOption, $"{key}={string.Join(',', values)}")
            : TermForms.Write(key, values[0]);
    }

    /// <summary>Adds the options without which some terms would not act.</summary>
    private TypedOption[] AddNeeds(TypedOption[] options, IEnumerable<Term> terms)
    {
        var present = options.Select(option => option.Subject);
        options = [.. options, .. terms.SelectMany(ListNeeds).ExceptBy(present, need => need.Subject)];

        // The default radio was fitted without fading, and refuses it.
        var fades = options.Any(option => option.Subject == "radio.fading" && option.Value != "radio.fading=none");
        return fades ? [.. options, TermForms.Write("radio.rate-model", "shannon")] : options;
    }

    private IEnumerable<TypedOption> ListNeeds(Term term)
    {
        if (term.Kind == TermKind.Metric)
        {
            return TypedOption.ReadAll(MetricNeeds.FindNeed(MetricCatalog.Find(term.Name)).Options?.Split(' ') ?? []);
        }

        // The other options set what their keys need themselves.
        Flag[] dependent = [Flag.Attack, Flag.Budget];
        var key = term.Key ?? Array.Find(dependent, flag => flag.Option == term.Name)?.ValueKey;
        return key is null ? [] : TermForms.ListNeeds(key, Plain);
    }

    private ResolvedScenario Plain => field ??= QuestionResolver.Resolve(new Question(), CommandTerms.Common).Scenario!;

    /// <summary>Returns whether a question of only these options is accepted. No scenario file is read.</summary>
    private bool IsValid(TypedOption[] options)
    {
        var parsed = CommandLine.Parse(command, [.. options.SelectMany(option => option.Words)]);
        var hasStrayWord = parsed.UnmatchedTokens.Count > 0
            || command.Arguments.Any(argument => parsed.GetResult(argument)?.Tokens.Count > 0);
        if (hasStrayWord || parsed.Errors.Any(error => error.SymbolResult is not ArgumentResult { Tokens.Count: 0 }))
        {
            return false;
        }

        // Data would have to be downloaded or read first.
        if (parsed.GetValue(SharedOptions.Data) is { } data)
        {
            return NamedDataSet.Find(data) is not null || Path.Exists(data);
        }

        return !TakesKeys || CanResolve(parsed, options);
    }

    private bool CanResolve(ParseResult parsed, TypedOption[] options)
    {
        try
        {
            var question = QuestionOptions.Read(file: null, parsed);
            var terms = (command as CommandWithExample)?.Study?.Terms ?? CommandTerms.Common;
            var scenario = ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, terms));
            var axes = options.Where(option => option.Name == AxisOption)
                .Select(option => Axis.Parse(option.Value!, new(AxisOption)).RequireVariable());
            var all = new OptionLists(question, hasSeveralTasks: true).AppendTo(axes);
            string[] designs = [.. question.Designs.DefaultIfEmpty(scenario.Settings.Scheme)];
            if (all.All(axis => axis.Key != DesignNames.Key))
            {
                all = all.Add(Axis.FromVariants(scenario) ?? new Axis(DesignNames.Key, [.. designs]));
            }

            var runs = new Study(scenario, all, Replications: 1).PlanRuns();
            // A guess must not start a program.
            if (runs.All(run => run.Scenario.Settings.World.Learning.Program.IsNone))
            {
                Preparation.Create(scenario, runs, isDryRun: true);
            }

            return true;
        }
        catch (InputException)
        {
            return false;
        }
    }
}
