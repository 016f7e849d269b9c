using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands;

/// <summary>The designs of a scenario, in every command: those of <c>compare.designs</c>, then its variants.</summary>
internal static class FileDesigns
{
    /// <summary>Lets <c>--designs</c> name a variant, and gives a command with one design the scenario's.</summary>
    /// <param name="ofFile">The scenario without the question's keys, which stays as it is.</param>
    public static Question Complete(Question typed, CommandTerms terms, ScenarioLayers ofFile)
    {
        var layers = new Lazy<ScenarioLayers>(() => ofFile.Preview(typed.LiteralKeys));
        var question = MoveVariantsFromDesigns(typed, layers);
        if (terms.Plans && question is { File: not null, Designs: [var design] }
            && DesignNames.FindId(design) is not null && !ListVariants(layers.Value.Draft).IsEmpty)
        {
            // The advice keeps the file's variants, and can name its design only as the last of them.
            question = question with { Variants = [design] };
        }

        var mayHaveDesigns = question.File is not null || !question.Variants.IsEmpty
            || question.Sets(Variant.Key) || question.Sets(Flag.Designs.Key);
        if (!terms.TakesOneDesign || question.Designs.Length > 0 || !mayHaveDesigns)
        {
            return question;
        }

        var variants = question.Variants.IsEmpty
            ? ListVariants(layers.Value.Draft)
            : VariantReader.ReadTyped(layers.Value, question.Variants).Value.Variants;
        if (!variants.IsEmpty)
        {
            return question.WithFlagsOf(variants[^1]);
        }

        // A list that includes the usual design does not displace it.
        var (draft, listed) = (layers.Value.Draft, layers.Value.Draft.Settings.Compare.Designs);
        var hasDesign = draft.IsSet(DesignNames.Key) || listed.IsEmpty || listed.Contains(draft.Settings.Scheme);
        return hasDesign ? question : question.With(Flag.Designs, listed[0]) with { HasDesignOfFile = true };
    }

    /// <summary>Returns the ids in <c>--designs</c>; empty if they have joined the scenario's variants.</summary>
    public static string[] ListTyped(Question question, ResolvedScenario scenario) =>
        scenario.Settings.Compare.Variants.IsEmpty ? question.Designs : [];

    /// <summary>Returns the designs that a scenario lists; empty if it has variants, or names one scheme.</summary>
    public static ImmutableArray<string> ListStated(ResolvedScenario scenario)
    {
        var compare = scenario.Settings.Compare;
        var isListed = scenario[Flag.Designs.Key].Stated is not null && compare.Variants.IsEmpty;
        return isListed && !scenario.IsSet(DesignNames.Key) ? compare.Designs : [];
    }

    /// <summary>Lays the last variant over the scenario, which keeps its own values for the other designs.</summary>
    /// <param name="isNamed">True if the command line chose that variant.</param>
    public static void TakeLastVariant(ScenarioLayers layers, bool isNamed)
    {
        var (draft, variants) = (layers.Draft, ListVariants(layers.Draft));
        if (variants.IsEmpty)
        {
            layers.Unset(Variant.Key);
            return;
        }

        if (variants.Length > 1 && !isNamed)
        {
            var problem = $"of the {variants.Length} variants, this command takes the last, '{variants[^1].Name}'; "
                + $"name another with {Flag.Designs.Option}";
            layers.Diagnostics.Add(new(Severity.Warning, draft[Variant.Key].Origin, Variant.Key, problem));
        }

        // Only a stated value removes its twin, such as a total of devices.
        layers.Set(variants[^1].Changes.Select(change => Shorthands.ListReplaced(change.Key.Path).Any()
            ? change
            : change with { Stated = draft[change.Key.Path].Stated, Overlay = Overlay.Implied }));
    }

    /// <summary>Warns of each typed option that a flag of the only variant has replaced.</summary>
    public static void WarnOfReplacedOptions(Question typed, Question completed, DiagnosticList diagnostics)
    {
        var warnings =
            from option in typed.Flags
            from flag in completed.FlagSources.Keys
            where flag.Key == option.Key.Key && completed.Flags.GetValueOrDefault(option.Key) != option.Value
            let problem = $"has no effect, because the variant has {flag.Name}={completed.Flags[flag]}; change the "
                + $"variant, or take another design with {Flag.Designs.Option}"
            select new ScenarioDiagnostic(Severity.Warning, new(option.Key.Option), Key: "", problem);
        warnings.ToList().ForEach(diagnostics.Add);
    }

    /// <summary>Turns the values of a variant's flags into overlays, so that no file gives them to a rival.</summary>
    /// <param name="deployment">The scenario before the flags.</param>
    public static void KeepFlagsInVariant(ScenarioLayers layers, IEnumerable<Flag> flags, ResolvedScenario deployment)
    {
        var draft = layers.Draft;
        layers.Set(
            from key in ListKeysOfDesign(flags)
            where draft[key].Stated is not null
            select draft[key] with { Stated = deployment[key].Stated, Overlay = Overlay.Implied });
    }

    /// <summary>Lists the keys that the flags of a variant set. The sites and devices are the deployment's.</summary>
    public static IEnumerable<string> ListKeysOfDesign(IEnumerable<Flag> flags) =>
        flags.Except([Flag.Sites, Flag.Devices]).SelectMany(flag => flag switch
        {
            { Shorthand: { } shorthand } => [shorthand],
            _ when flag.Key == Flag.Parameters.Key => [flag.Key, SizeValues.OperationsKey],
            _ => flag.Keys,
        });

    /// <summary>Puts the listed designs before the variants, if a scenario has both.</summary>
    public static void Join(ScenarioLayers layers)
    {
        var (own, compare) = (layers.Draft[Variant.Key], layers.Draft.Settings.Compare);
        var added = compare.Designs.Except(compare.Variants.Select(variant => variant.Id))
            .Where(design => !compare.Variants.Any(variant => IsPlain(variant, design))).ToArray();
        if (layers.Draft[Flag.Designs.Key].Stated is null || compare.Variants.IsEmpty || added.Length == 0)
        {
            return;
        }

        var all = VariantReader.ReadTyped(layers, [.. added, .. compare.Variants.Select(variant => variant.Name)]);
        layers.Set([own with { Value = all.Value, Overlay = Overlay.Implied }]);
    }

    /// <summary>Puts a scenario's other variants before the typed ones, as far as there is room.</summary>
    public static ResolvedValue KeepOthers(ResolvedScenario scenario, ResolvedValue typed)
    {
        var named = typed.Value.Variants;
        var others = ListVariants(scenario).ExceptBy(named.Select(variant => variant.Name), variant => variant.Name);
        List<Variant> all = [.. others.TakeLast(Variant.MaxCount - named.Length)];
        foreach (var variant in named)
        {
            all.Add(variant with { Id = Variant.CreateId(variant.Id, all) });
        }

        return ResolvedValue.State(typed.Key, Variant.ToValue(all), typed.Origin);
    }

    private static ImmutableArray<Variant> ListVariants(ResolvedScenario scenario) =>
        FormerDefaults.IsKept(scenario[Variant.Key]) ? [] : scenario.Settings.Compare.Variants;

    private static bool IsPlain(Variant variant, string scheme) =>
        variant is { Flags: [], Changes: [{ Key.Path: DesignNames.Key } only] } && only.Value.Text == scheme;

    private static Question MoveVariantsFromDesigns(Question question, Lazy<ScenarioLayers> layers)
    {
        var names = question.DesignTexts;
        if (question.File is null || names.All(name => DesignNames.FindId(name) is not null))
        {
            return question;
        }

        var variants = layers.Value.Draft.Settings.Compare.Variants;
        var areOwn = names.ToLookup(name =>
            DesignNames.FindId(name) is null && variants.Any(variant => variant.Name == name || variant.Id == name));
        if (!areOwn.Contains(true))
        {
            return question;
        }

        question = areOwn.Contains(false)
            ? question.With(Flag.Designs, string.Join(',', areOwn[false]))
            : question.Without(Flag.Designs.Key);
        return question with { Variants = [.. areOwn[true], .. question.Variants] };
    }
}
