using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The axes that are named after a flag, such as <c>attackers=0,20%</c>.</summary>
internal static class FlagAxes
{
    /// <summary>The flags whose keys depend on the size of the deployment, and so on the axes.</summary>
    private static readonly Flag[] Relative = [Flag.Devices, Flag.Attackers, Flag.Compromised];

    /// <summary>Returns the key for which a name simply stands, and any other name as it is.</summary>
    public static string Rename(string name) => name is "design" or "designs" ? DesignNames.Key
        : Flag.Literal.FirstOrDefault(flag => flag.Name == name)?.Key ?? name;

    public static Flag? Find(string name) => ScenarioKeys.IsKey(name) ? null : Flag.Find(name);

    /// <summary>Adds the question's totals to an axis that changes the size, so that they hold at each point.</summary>
    /// <param name="all">All axes of the study. Only the first that changes the size gets the totals.</param>
    public static Axis KeepTotals(Axis axis, Question question, ResolvedScenario scenario, IReadOnlyList<Axis> all)
    {
        // The share that gives each compromised site its device is derived anew for each size.
        if (!question.Has(Flag.Attackers) && scenario[Flag.Attackers.Key].Origin.Source == Flag.Compromised.Option)
        {
            question = question.With(Flag.Attackers, "0");
        }

        var varied = all.SelectMany(one => one.Keys).Select(key => Find(key)?.Key ?? key);
        var isFirst = axis == all.FirstOrDefault(one => one.Keys.Any(key => key is "sites" or "devices" or "tasks"));
        var totals = Relative.Where(flag => isFirst && question.Has(flag) && !varied.Contains(flag.Key))
            .Where(flag => flag != Flag.Attackers || question.Has(Flag.Compromised) || !question.Attackers[0].IsShare);
        return axis with { Fixed = [.. axis.Fixed.Union(totals.Select(one => $"{one.Name}={question.Flags[one]}"))] };
    }

    /// <summary>Applies a variant's changes and the values of a point, some of which may be those of flags.</summary>
    public static ScenarioReadResult Resolve(
        ResolvedScenario scenario, IEnumerable<ResolvedValue> changes, IEnumerable<ScenarioOverride> values)
    {
        var isFlag = values.ToLookup(value => Find(value.Key) is not null);
        if (!isFlag.Contains(true))
        {
            return scenario.WithChanges(changes, values);
        }

        if (values.CountBy(value => Find(value.Key)?.Key ?? value.Key).MaxBy(key => key.Value) is (var twice, > 1))
        {
            throw new InputException($"{values.First().Option}: two axes set {twice}; keep one");
        }

        var question = new Question { Keys = [.. isFlag[false]] };
        question = isFlag[true].Aggregate(question, (asked, value) => asked.With(Find(value.Key)!, value.Value));

        // The values decide which keys are the user's, because a config.yaml writes all.
        return scenario.WithChanges(changes, question.Keys, layers =>
            new FlagTranslator(question, layers, key => question.Sets(key) || !layers.Draft.HasDefault(key))
                .ApplyFlags());
    }

    /// <summary>Returns a flag's value for result tables: a share as a fraction, and a size in bytes.</summary>
    public static string GetLabel(Flag flag, string text)
    {
        var question = new Question().With(flag, text);
        return flag == Flag.ModelSize ? $"{ChainOptions.ModelBits(question.Parameters!.Value) / 8}"
            : flag == Flag.Parameters ? $"{question.Parameters}"
            : flag.IsSwitch ? text.Trim()
            : NumberText.FormatShortest((double)Amount.Parse(flag, text.Trim()).Value);
    }
}
