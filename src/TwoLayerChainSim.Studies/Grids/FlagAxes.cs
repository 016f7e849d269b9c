using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The flags in axes and variants, such as <c>attackers=0,20%</c>.</summary>
internal static class FlagAxes
{
    private static readonly string[] SizeKeys = [Flag.Sites.Key, Flag.Devices.Key];

    /// <summary>Adds the question's totals to an axis that changes the size, so that they hold at each point.</summary>
    /// <param name="all">All axes of the study. Only the first that changes the size gets the totals.</param>
    public static Axis KeepTotals(Axis axis, Question question, ResolvedScenario scenario, IReadOnlyList<Axis> all)
    {
        var resizing = all.FirstOrDefault(one => one.Keys.Any(name => ChangesTotals(name, question, scenario)));
        if (axis != (resizing ?? all.FirstOrDefault(one => one.Keys.Intersect(SizeKeys).Any())))
        {
            return axis;
        }

        // An axis of one of those keys leaves the other one as it is, so the total of devices changes.
        var varied = all.SelectMany(one => one.Keys).Select(Flag.GetKey).Concat(resizing is null ? SizeKeys : []);
        var totals = ListTotals(question).Where(total => !varied.Contains(Flag.GetKey(total.Key)));
        return axis with { Fixed = [.. axis.Fixed.Union(totals.Select(total => $"{total.Key}={total.Value}"))] };
    }

    /// <summary>Adds the question's totals to a variant that changes the size.</summary>
    public static Variant KeepTotals(Variant variant, Question question, ResolvedScenario scenario)
    {
        var names = variant.Flags.Select(flag => flag.Key).Concat(variant.Changes.Select(change => change.Key.Path));
        if (!names.Any(name => ChangesTotals(name, question, scenario)))
        {
            return variant;
        }

        var totals = ListTotals(question).Where(total => !variant.Sets(Flag.GetKey(total.Key)));
        return variant with { Flags = variant.Flags.AddRange(totals) };
    }

    /// <summary>Adds what the flag <c>network</c> brings to a variant, which a rerun reads as keys.</summary>
    public static Variant ExpandNetwork(Variant variant, Question question, ResolvedScenario scenario)
    {
        if (!variant.HasNetworkFlag || !variant.Sets(Flag.Network.Key))
        {
            return variant;
        }

        var layers = ScenarioLayers.CreateEmpty(scenario.Stored);
        layers.Set(scenario.Values.Concat(variant.Changes));
        var translator = new FlagTranslator(question, layers, isKept: key => question.Sets(key) || variant.Sets(key));
        translator.AssumeNetwork(Flag.Network.Option);
        var changes = layers.Draft.Values
            .Where(one => variant.Changes.Any(own => own.Key == one.Key) || one.SetBy != scenario[one.Key.Path].SetBy)
            .Select(one => one with { SetBy = Setter.User });
        var flags = translator.CountSitesOfNetwork() is { } sites
            ? variant.Flags.Add(new(Flag.Sites.Name, $"{sites}", Flag.Network.Option))
            : variant.Flags;
        return variant with { Changes = [.. changes], Flags = flags };
    }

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

        var question = new Question { Keys = [.. isFlag[false]] }.WithFlags(isFlag[true]);
        return scenario.WithChanges(changes, question.Keys, layers =>
        {
            var (given, flags) = (layers.Draft, question.Flags.Keys);

            // All points belong to one study.
            layers.Withdraw(flags, stays: key => key.Section == "compare" || LoadAssumptions.IsOfShortStudy(key));
            bool IsKept(string key) => given.IsChosen(key) && !flags.Contains(given[key].ImpliedBy);
            new FlagTranslator(question, layers, IsKept).ApplyFlags();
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

    /// <summary>Returns whether a flag or key changes the size, or moves the validators that crash first.</summary>
    private static bool ChangesTotals(string name, Question question, ResolvedScenario scenario)
    {
        var hasValidators = scenario.Settings.Schemes.TwoLayer.Gmuc.Validators is not null;
        var movesValidators = name == Flag.Validators.Key || (hasValidators && Flag.GetKey(name) == Flag.Shards.Key);
        return Flag.Find(name)?.ChangesSize == true || (movesValidators && question.Has(Flag.Crashed));
    }

    private static IEnumerable<ScenarioOverride> ListTotals(Question question) =>
        from flag in Flag.All.Except(question.Varied)
        where flag.IsTotal && question.Has(flag)
        where flag != Flag.Attackers || question.Has(Flag.Compromised) || !question.Attackers[0].IsShare
        select new ScenarioOverride(flag.Name, question.Flags[flag], flag.Option);
}
