using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>The condition under which a key has an effect, such as <c>learning.partition=dirichlet</c>.</summary>
/// <remarks>
/// Clauses are joined by " and ", and the terms of a clause by " or ". Unlike in C#, "or" therefore binds more tightly:
/// "A or B and C" means "(A or B) and C". The term <c>key=a|b</c> holds if the key has the value a or b, and
/// <c>key!=a|b</c> if it has neither. The text comes from <see cref="SettingAttribute.When"/>.
/// </remarks>
internal sealed class KeyCondition(string text)
{
    public string Text => text;

    /// <summary>The empty condition, for a key that always has an effect.</summary>
    public static KeyCondition Always { get; } = new("");

    /// <summary>
    /// The clauses that must all hold, parsed on first use. A clause may test a key that has a condition of its own. If
    /// the clause has a single term, the clauses of that condition are included too.
    /// </summary>
    public ImmutableArray<KeyClause> Clauses => field.IsDefault
        ? field = [.. Parse(text).SelectMany(AddInheritedClauses).DistinctBy(clause => clause.Text)]
        : field;

    public bool HoldsIn(ResolvedScenario scenario) => Clauses.All(clause => clause.HoldsIn(scenario));

    /// <summary>Returns the condition in words, such as <c>learning.partition is dirichlet</c>.</summary>
    public override string ToString() => Describe([.. Parse(text)]);

    /// <summary>Joins clauses in words. A comma shows that "or" binds more tightly.</summary>
    public static string Describe(KeyClause[] clauses) =>
        string.Join(clauses.Any(clause => clause.Terms.Length > 1) ? ", and " : " and ", clauses.AsEnumerable());

    private static IEnumerable<KeyClause> Parse(string text) =>
        text.Length == 0 ? [] : text.Split(" and ").Select(clause => new KeyClause(clause));

    /// <summary>Returns a clause and, if it has a single term, the condition of the key that this term tests.</summary>
    /// <remarks>If key A needs B=x, and B has an effect only where C=y, then A needs C=y too.</remarks>
    private static IEnumerable<KeyClause> AddInheritedClauses(KeyClause clause) => clause.Terms.Length == 1
        ? [clause, .. ScenarioKeys.Get(clause.Terms[0].Key).When.Clauses]
        : [clause];
}

/// <summary>A part of a condition: one of its terms must hold.</summary>
internal sealed class KeyClause(string text)
{
    public string Text => text;

    public ImmutableArray<KeyTerm> Terms =>
        field.IsDefault ? field = [.. text.Split(" or ").Select(KeyTerm.Parse)] : field;

    public bool HoldsIn(ResolvedScenario scenario) => Terms.Any(term => term.HoldsIn(scenario));

    /// <inheritdoc/>
    public override string ToString() => string.Join(" or ", Terms);
}

/// <summary>A test that a key has one of the listed values or, with <paramref name="IsNot"/>, none of them.</summary>
/// <param name="Values">
/// The values in the syntax of a scenario file. Both <c>0</c> and <c>none</c> match the number 0, the word
/// <c>none</c>, an empty text and an empty list. The word <c>site-list</c> matches a value of <c>backbone.file</c>
/// whose file lists the positions of base stations (sites). For <c>devices.trace-file</c>, the words <c>rates</c>,
/// <c>speeds</c> and <c>online-times</c> match if measurements give these for all devices.
/// </param>
internal sealed record KeyTerm(string Key, bool IsNot, ImmutableArray<string> Values)
{
    public bool IsAboutTraces => Key == Flag.Traces.Key && Values[0] is "rates" or "speeds" or "online-times";

    public static KeyTerm Parse(string text)
    {
        var equalsSign = text.IndexOf('=', StringComparison.Ordinal);

        // At least two characters must precede the equals sign, so the key is never empty, even before "!=".
        Require.That(equalsSign > 1, $"'{text}' is no condition such as key=word");
        var isNot = text[equalsSign - 1] == '!';
        var key = text[..(isNot ? equalsSign - 1 : equalsSign)];
        return new KeyTerm(key, isNot, [.. text[(equalsSign + 1)..].Split('|')]);
    }

    public bool HoldsIn(ResolvedScenario scenario)
    {
        var hasListedValue = Values.Any(
            value => IsAboutTraces ? IsMeasured(scenario.Settings.World, value) : Matches(scenario[Key], value));
        return IsNot ? !hasListedValue : hasListedValue;
    }

    /// <inheritdoc/>
    public override string ToString() => IsAboutTraces
        ? $"the devices have {(IsNot ? "no " : "")}measured {Values[0].Replace('-', ' ')}"
        : $"{Key} is {(IsNot ? "not " : "")}{string.Join(" or ", Values)}";

    private static bool IsMeasured(WorldOptions world, string quantity) => quantity switch
    {
        "rates" => world.MeasuredRates is not null,
        "speeds" => world.DeviceTraces is { HasAllSpeeds: true },
        _ => world.DeviceTraces is { HasOnlineTimes: true },
    };

    private static bool Matches(ResolvedValue resolved, string word)
    {
        var (key, value, _) = resolved;
        if (word is "0" or "none")
        {
            var isEmpty = key.Kind == KeyKind.Variants ? value.Variants.IsEmpty
                : key.IsList ? value.Items.IsEmpty
                : value.Text.Length == 0 || (HasNumber(key, value) && value.Number == 0);
            return isEmpty || value.Text == "none";
        }

        if (word == PositionFiles.SiteListWord)
        {
            return PositionFiles.IsSiteList(value);
        }

        // A boolean value is stored as the number 1 or 0.
        return key.Kind == KeyKind.Boolean ? (value.Number != 0) == (word == "true") : value.Text == word;
    }

    private static bool HasNumber(ScenarioKey key, ScenarioValue value) =>
        key.Kind is KeyKind.Quantity or KeyKind.Number or KeyKind.Whole
        || (key.IsOptionalNumber && value.Text != key.Unset);
}
