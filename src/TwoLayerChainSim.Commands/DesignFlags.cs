using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The translation of <c>--designs</c> and <c>--variant</c> into the keys of a command.</summary>
internal sealed class DesignFlags(Question question, CommandTerms terms, ScenarioLayers layers, FlagTranslator flags)
{
    private ResolvedScenario Draft => layers.Draft;

    public void Apply()
    {
        RemoveFormerDesign();
        var given = Draft;
        ApplyDesigns();
        RecordOnlyDesign();
        if (terms.TakesOneDesign)
        {
            FileDesigns.TakeLastVariant(layers, isNamed: !question.Variants.IsEmpty);
        }
        else
        {
            FileDesigns.Join(layers);
        }

        WarnOfReplacedKeys(given);
    }

    /// <summary>Removes the keys of a file's built-in design, which the newly named designs would inherit.</summary>
    private void RemoveFormerDesign()
    {
        var design = DesignNames.Identify(Draft);
        var isOfFile = Draft.Settings.Compare.Designs.FirstOrDefault() == design && !question.Sets(DesignNames.Key);
        if (question.NamedDesigns.Length > 0 && isOfFile && DesignNames.FindVariant(design) is { } former)
        {
            var keys = former.Changes.Select(change => change.Key.Path);
            foreach (var key in keys.Except(Draft.Settings.Compare.Overrides).Where(key => !question.Names(key)))
            {
                layers.Unset(key);
            }
        }
    }

    /// <summary>Stores the name of a command's built-in design, because the key scheme keeps only its keys.</summary>
    private void RecordOnlyDesign()
    {
        if (terms.TakesOneDesign && question.Designs is [var only]
            && DesignNames.FindVariant(only) is not null && !question.HasDesignOfFile)
        {
            flags.SetKeys(Flag.Designs.Option, (Flag.Designs.Key, $"[{only}]"));
        }
    }

    private void ApplyDesigns()
    {
        if (!question.Variants.IsEmpty)
        {
            ApplyVariants();
        }

        if (question.Designs is [_, ..] designs)
        {
            var keys = ListKeysOfDesigns();
            if (keys.FirstOrDefault(question.Sets) is { } twice)
            {
                throw new InputException($"{Flag.Designs.Option} and {twice} both say what to compare; keep one");
            }

            layers.Set(Flag.Designs.Set(FormatDesigns(keys[0], designs)) with { Key = keys[0] });
            flags.RequireValidValues();

            // The other keys get the parsed list, so that a wrong name is reported once.
            var parsed = Draft[keys[0]];
            var hasValidName = parsed.Value.Yaml != "[]";
            layers.Set(hasValidName ? keys.Skip(1).Select(key => parsed with { Key = ScenarioKeys.Get(key) }) : []);
            WarnOfDroppedVariants();
            flags.Reset(Variant.Key);
        }
    }

    private void ApplyVariants()
    {
        var designs = question.NamedDesigns;
        if (designs.Length > 0 && terms.DesignsKey == StressSettings.SchemesKey)
        {
            // The attack suite would otherwise add its own designs.
            flags.SetKeys(Flag.Designs.Option, (StressSettings.SchemesKey, "[]"));
        }

        // A plan passes the file's other variants on to its advice.
        var named = VariantReader.ReadTyped(layers, question.AllVariants);
        layers.Set([terms.Plans ? FileDesigns.KeepOthers(Draft, named) : named]);
        var (scheme, variants) = (Draft.Settings.Scheme, Draft.Settings.Compare.Variants);
        if (terms.TakesOneDesign)
        {
            return;
        }

        if (Draft.Settings.Compare.HasDesigns)
        {
            // The options name all designs of the study.
            flags.Reset(Flag.Designs.Key);
        }

        if (designs.Length > 0 && !designs.Contains(scheme) && !Draft.IsSet(DesignNames.Key))
        {
            foreach (var variant in variants.Where(variant => !variant.Sets(DesignNames.Key)))
            {
                flags.Warn(Flag.Designs, $"the variant '{variant.Name}' names no scheme, so it changes {scheme}; "
                    + $"to change another design, add scheme={designs[0]} to it");
            }
        }
    }

    /// <summary>Warns of each key of the command line that the only design of a command has replaced.</summary>
    private void WarnOfReplacedKeys(ResolvedScenario given)
    {
        var warnings =
            from value in given.Values
            let key = value.Key.Path
            let isOfOption = question.Names(key) && Draft.FindVariantOf(key) is not null
            where terms.TakesOneDesign && (question.Sets(key) || isOfOption)
            where value.Key.Kind != KeyKind.Variants && Draft[key].Value.Yaml != value.Value.Yaml
            let problem = $"has no effect, because {Draft[key].Origin} sets {Draft[key].Value.Yaml}; to change a key "
                + (Draft.Settings.Compare.Variants.IsEmpty
                    ? "of a design, name the design with --set scheme=NAME"
                    : "of a variant, change the variant")
            select new ScenarioDiagnostic(Severity.Warning, value.Origin, key, problem);
        warnings.ToList().ForEach(layers.Diagnostics.Add);
    }

    /// <summary>Warns if a file's variants are settings to try in one design, which designs do not replace.</summary>
    private void WarnOfDroppedVariants()
    {
        var variants = Draft.Settings.Compare.Variants;
        var comparesVariants = !terms.TakesOneDesign && !question.Sets(Variant.Key);
        if (comparesVariants && !variants.IsEmpty && !variants.Any(variant => variant.Sets(DesignNames.Key)))
        {
            flags.Warn(Flag.Designs, $"it replaces the scenario's variants, such as '{variants[^1].Name}'; to try "
                + $"those in another design, write --set scheme={question.Designs[0]} instead");
        }
    }

    /// <summary>Lists the keys that <c>--designs</c> sets.</summary>
    private string[] ListKeysOfDesigns()
    {
        string[] ofFigures = ["compare.accuracy-schemes", "compare.delay-schemes"];
        var hasDesigns = Draft.Settings.Compare.HasDesigns;
        return terms.DesignsKey switch
        {
            CompareSettings.DesignsKey when hasDesigns => [Flag.Designs.Key, .. ofFigures.Where(Draft.IsSet)],
            CompareSettings.DesignsKey => ofFigures,
            StressSettings.SchemesKey when hasDesigns && !question.Sets(Flag.Designs.Key) =>
                [StressSettings.SchemesKey, Flag.Designs.Key],
            var key => [key],
        };
    }

    /// <summary>Formats the designs as the value of a key, which takes a name, a list or an axis.</summary>
    private static string FormatDesigns(string key, string[] designs) => key switch
    {
        DesignNames.Key => designs[0],
        _ when ScenarioKeys.Get(key).IsList => $"[{string.Join(',', designs)}]",
        _ => $"{DesignNames.Key}={string.Join(',', designs)}",
    };
}
