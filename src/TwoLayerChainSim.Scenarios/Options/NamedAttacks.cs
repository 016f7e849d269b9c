using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>The attacks by devices that <see cref="Flag.Attack"/> can name.</summary>
internal static class NamedAttacks
{
    private static readonly (string Word, string Name)[] UsualNames =
        [("sign-flip", "sign-reversal"), ("free-rider", "free-rider-delta")];

    private static readonly SuiteAttack[] All = ListAll();

    /// <summary>The names as the choices of a key, which no scenario has.</summary>
    public static ScenarioKey Key { get; } = ScenarioKeys.Get(AttackSuite.UpdateKey) with
    {
        Path = Flag.Attack.Name,
        Default = "label-flip",
        Choices = [.. All.Select(attack => new KeyChoice(attack.Name, attack.Meaning, "[P] docs/model/attacks.md"))],
        Objection = ExplainRefusal,
    };

    /// <summary>The keys that any of the attacks sets.</summary>
    public static string[] Keys { get; } =
        [.. All.SelectMany(attack => attack.Settings).Select(pair => ScenarioOverride.Parse(pair).Key).Distinct()];

    public static SuiteAttack Get(string name) => All.First(attack => attack.Name == name);

    /// <remarks>A name of the suite that is also the value of a key has the suite's meaning.</remarks>
    private static SuiteAttack[] ListAll()
    {
        SuiteAttack[] attacks =
        [
            .. AttackSuite.Attacks.Where(attack => !attack.UsesMecNodes),
            .. ListValues(AttackSuite.UpdateKey, AttackSuite.KeepLabels),
            .. ListValues(AttackSuite.LabelKey, AttackSuite.KeepUpdate),
        ];
        var renamed =
            from usual in UsualNames
            select attacks.First(attack => attack.Name == usual.Name) with { Name = usual.Word };
        return [.. attacks.Concat(renamed).DistinctBy(attack => attack.Name)];
    }

    private static IEnumerable<SuiteAttack> ListValues(string key, string otherSetting) =>
        from choice in ScenarioKeys.Get(key).Choices
        select new SuiteAttack(choice.Name, choice.Name, choice.Description, $"{key}={choice.Name}", otherSetting);

    private static string? ExplainRefusal(string name) => AttackSuite.Attacks.Any(attack => attack.Name == name)
        ? $"an attack by sites; use {Flag.Compromised.Option}"
        : null;
}
