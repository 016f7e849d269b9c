using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The flags in axes and variants, such as <c>attackers=0,20%</c>.</summary>
internal static class FlagAxes
{
    /// <summary>Applies a variant and the values of a point. Both may have flags.</summary>
    public static ScenarioReadResult Resolve(
        ResolvedScenario scenario, Variant? variant, IEnumerable<ScenarioOverride> values)
    {
        var changes = variant?.Changes ?? [];
        values = values.Concat(variant?.Flags ?? []);
        var isFlag = values.ToLookup(value => Flag.FindTranslated(value.Key) is not null);
        if (!isFlag.Contains(true))
        {
            return scenario.WithChanges(changes, values);
        }

        var keys = values.SelectMany(value => Flag.GetKeys(value.Key));
        if (keys.CountBy(key => key).MaxBy(key => key.Value) is (var twice, > 1))
        {
            throw new InputException($"{values.First().Option}: two axes set {twice}; keep one");
        }

        var question = new Question { Keys = [.. isFlag[false]] }.WithFlags(isFlag[true]).WithFlagsOf(variant);
        return scenario.WithChanges(changes, question.Keys, layers =>
        {
            var given = layers.Draft;
            bool IsKept(string key) => given[key] is { IsSet: true, Stated: not null };
            var ofVariant = changes.Select(change => new ScenarioOverride(change.Key.Path, change.Value.Yaml));
            var point = question with { Keys = [.. question.Keys, .. ofVariant] };
            var translator = new FlagTranslator(point, layers, IsKept);
            translator.RestorePublished();
            translator.ApplyFlags();
        });
    }

    /// <summary>Returns a flag's value for result tables: a share as a fraction, and a size in bytes.</summary>
    public static string GetLabel(Flag flag, string text)
    {
        var question = new Question().With(flag, text);
        return flag.Form switch
        {
            FlagForm.Switch => text.Trim(),
            FlagForm.Word => question.GetWord(flag)!,
            FlagForm.Bytes => $"{ChainOptions.ModelBits(question.Parameters!.Value) / 8}",
            FlagForm.Parameters => $"{question.Parameters}",
            FlagForm.PerSecond => NumberText.FormatShortest(question.Transactions!.Value),
            _ => NumberText.FormatShortest((double)Amount.Parse(flag, text.Trim()).Value),
        };
    }
}
