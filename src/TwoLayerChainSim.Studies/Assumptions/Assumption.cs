using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Studies.Assumptions;

/// <summary>The results that a setting can change.</summary>
[Flags]
internal enum Affects
{
    /// <summary>The duration of an episode, which timing-only runs measure.</summary>
    Delay = 1,

    /// <summary>The accuracy of the model, which needs runs that train.</summary>
    Accuracy = 2,

    Both = Delay | Accuracy,
}

/// <summary>The direction in which a numeric setting makes episodes longer.</summary>
internal enum SlowerWhen
{
    /// <summary>
    /// The direction depends on the scenario, or the setting is a design choice rather than a fact about the
    /// deployment.
    /// </summary>
    Unknown,

    Lower,

    Higher,
}

/// <summary>The declaration of the plausible alternatives to one setting.</summary>
/// <remarks>A choice or a Boolean without <see cref="Values"/> has all its other values as alternatives.</remarks>
/// <param name="Reason">The reason why the alternatives are plausible.</param>
internal sealed record Assumption(string Key, string Reason)
{
    /// <summary>
    /// Alternatives as multiples of the scenario's value: the low one, the high one, then any others.
    /// </summary>
    public ImmutableArray<double> Factors { get; init; } = [];

    /// <summary>True if 0 stands for "no limit" or "tuned", and so is not the lowest number.</summary>
    public bool HasSpecialZero { get; init; }

    /// <summary>Alternatives as differences from the scenario's value, for levels in decibels.</summary>
    public ImmutableArray<double> Offsets { get; init; } = [];

    /// <summary>Alternatives as fixed values, in scenario syntax.</summary>
    public ImmutableArray<string> Values { get; init; } = [];

    /// <summary>
    /// A key that is scaled by the same factor; null for none. For example, a standard deviation is scaled with its
    /// mean.
    /// </summary>
    public string? Companion { get; init; }

    /// <summary>For a value, another key's value that usually comes with it. Both are also tried together.</summary>
    public (string Value, string OtherKey, string OtherValue)? Combination { get; init; }

    public Affects Affects { get; init; } = Affects.Delay;

    /// <summary>
    /// For a fact about the deployment, such as a link's rate, the direction in which it makes episodes longer. The
    /// command <c>plan</c> tests its answer against the settings for which this is known.
    /// </summary>
    public SlowerWhen SlowerWhen { get; init; }

    /// <summary>The setting in words, if a drawn world has a value of it; otherwise null.</summary>
    public string? WorldTitle { get; init; }

    /// <summary>A condition for the setting to have an effect, in addition to its key's <c>When</c>.</summary>
    public Func<ResolvedScenario, bool> Condition { get; init; } = _ => true;

    /// <summary>Returns false if the setting is known to have no effect in a scenario.</summary>
    public bool ActsIn(ResolvedScenario scenario) =>
        ScenarioKeys.Get(Key).When.HoldsIn(scenario) && Condition(scenario);

    /// <summary>
    /// Returns the value of a numeric setting in SI units. A Boolean gives 1 or 0, and a choice gives 0.
    /// </summary>
    public double GetNumber(ResolvedScenario scenario) => Key == "learning.parameters"
        ? ScenarioWork.Parameters(scenario.Settings.World.Learning) // The key's value 0 means the model's own size.
        : scenario[Key].Value.Number;

    /// <summary>Returns the scenario's own value as text.</summary>
    public string FormatCurrent(ResolvedScenario scenario) => SettingText.IsNumeric(Key)
        ? SettingText.Format(Key, GetNumber(scenario), digits: 12)
        : scenario[Key].Value.Yaml;

    /// <summary>Lists the alternatives that differ from the scenario's value. Some may be invalid there.</summary>
    public IEnumerable<Alternative> ListAlternatives(ResolvedScenario scenario)
    {
        var current = GetNumber(scenario);
        var relative = Factors.Select(factor => current * factor).Concat(Offsets.Select(offset => current + offset))
            .Where(number => number != current)
            .Select(number => CreateAlternative(scenario, number));
        var listed = ListFixedValues().Select(value => new Alternative(this, value, [Override(Key, value)]));
        if (Combination is var (own, key, other) && own != FormatCurrent(scenario) && other != scenario[key].Value.Yaml)
        {
            listed = listed.Append(new(this, $"{own} and {key} = {other}", [Override(Key, own), Override(key, other)]));
        }

        return relative.Concat(listed)
            .Where(alternative => alternative.Value != FormatCurrent(scenario))
            .DistinctBy(alternative => alternative.Value);
    }

    /// <summary>
    /// Creates the alternative for a number in SI units. The number is rounded to three significant digits, and the
    /// alternative both shows and applies the rounded value.
    /// </summary>
    public Alternative CreateAlternative(ResolvedScenario scenario, double number)
    {
        var value = SettingText.Format(Key, number);
        var current = GetNumber(scenario);
        ImmutableArray<ScenarioOverride> changes = [Override(Key, value)];
        if (Companion is not null && current != 0)
        {
            var companionNumber = scenario[Companion].Value.Number;
            if (companionNumber > 0)
            {
                var scaled = companionNumber * number / current;
                changes = changes.Add(Override(Companion, SettingText.Format(Companion, scaled)));
            }
        }

        return new Alternative(this, value, changes);
    }

    /// <summary>Creates an override. Error messages name the command-line option in it as the value's origin.</summary>
    private static ScenarioOverride Override(string key, string value) => new(key, value, Option: "--assumptions");

    private IEnumerable<string> ListFixedValues() => ScenarioKeys.Get(Key) switch
    {
        _ when !Values.IsEmpty => Values,
        { Kind: KeyKind.Boolean } => ["true", "false"],
        { Kind: KeyKind.Choice } key => key.Choices.Select(choice => choice.Name),
        _ => [],
    };
}

/// <summary>One other value of a setting.</summary>
/// <param name="Value">The value in scenario syntax.</param>
/// <param name="Changes">The overrides that apply it: the setting itself, and its companion if it has one.</param>
internal sealed record Alternative(Assumption Assumption, string Value, ImmutableArray<ScenarioOverride> Changes)
{
    public string Key => Assumption.Key;

    /// <summary>The value in SI units; only for an alternative that was created from a number.</summary>
    public double Number => SettingText.Parse(Key, Value);

    public override string ToString() => $"{Key} = {Value}";
}
