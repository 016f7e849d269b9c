using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The values of the user that replace those of the attacks in the search for limits.</summary>
/// <remarks>
/// <see cref="AttackSuite.NamingKeys"/> are not among them: a search with a single attack would find no limit.
/// </remarks>
/// <param name="System">The design in the user's deployment.</param>
/// <param name="IsOfSites">True if the search counts compromised sites.</param>
/// <param name="HasGivenSites">True if the scenario has compromised sites.</param>
internal sealed record ChosenAttackKeys(ResolvedScenario System, bool IsOfSites, bool HasGivenSites)
{
    private static readonly string[] Keys =
    [
        AttackSuite.IdentitiesKey, AttackSuite.PlacementKey, AttackSuite.SamplesKey, AttackSuite.StrengthKey,
        AttackSuite.AlieKey, AttackSuite.VotesKey,
    ];

    /// <summary>True if the user has placed the attackers, which rules out other placements.</summary>
    public bool KeepsPlacement
    {
        get
        {
            if (!IsStated(AttackSuite.PlacementKey))
            {
                return false;
            }

            // A saved deployment with compromised sites has this placement.
            if (Attacks.Placement == AttackerPlacement.WithSites)
            {
                return !HasGivenSites;
            }

            // The other placements leave a compromised site without the device that its attacks need.
            return !IsOfSites || Attacks.Placement is AttackerPlacement.Spread or AttackerPlacement.SpareServer;
        }
    }

    /// <summary>True if the user keeps compromised sites from the places for which a protocol's bound holds.</summary>
    public bool AvoidsWorstSites => IsOfSites && KeepsPlacement && Attacks.Placement != AttackerPlacement.WithSites;

    private AttackOptions Attacks => System.Settings.World.Attacks;

    /// <summary>Returns whether the user has taken away what distinguishes an attack.</summary>
    public bool RulesOut(LimitAttack attack)
    {
        if (attack == LimitAttacks.OneWithMany)
        {
            return Keeps(AttackSuite.IdentitiesKey, attack.Definition);
        }

        return FindValue(attack.Definition, AttackSuite.SamplesKey) is not null
            && Keeps(AttackSuite.SamplesKey, attack.Definition) && Attacks.OverstatedSamples == 1;
    }

    /// <summary>Returns the settings of an attack's runs, with the user's values in place of its own.</summary>
    public string[] Apply(string[] settings, SuiteAttack attack)
    {
        string[] kept = [.. Keys.Where(key => Keeps(key, attack))];
        return
        [
            .. settings.Where(setting => !kept.Contains(ScenarioOverride.Parse(setting).Key)),
            .. kept.Select(FormatSetting),
        ];
    }

    /// <summary>Returns the attack with a meaning that names the user's values where they replace its own.</summary>
    public LimitAttack AddToMeaning(LimitAttack attack)
    {
        var definition = attack.Definition;
        string[] replacing =
        [
            .. from key in Keys
               where Keeps(key, definition)
               let own = FindValue(definition, key)
               where own is not null && own != System[key].Value.Yaml
               select FormatSetting(key),
        ];
        if (replacing.Length == 0)
        {
            return attack;
        }

        var meaning = $"{definition.Meaning}, but with your {string.Join(" and ", replacing)}";
        return attack with { Definition = definition with { Meaning = meaning } };
    }

    private static string? FindValue(SuiteAttack attack, string key) => attack.Settings.Select(ScenarioOverride.Parse)
        .Where(setting => setting.Key == key).Select(setting => setting.Value).LastOrDefault();

    private bool Keeps(string key, SuiteAttack attack) => IsStated(key) && key switch
    {
        AttackSuite.IdentitiesKey => true,
        AttackSuite.PlacementKey => KeepsPlacement,
        AttackSuite.StrengthKey => IsStrengthMeantFor(attack),
        _ => true,
    };

    /// <summary>A strength belongs to the scenario's attack on updates, or to all if it names none.</summary>
    /// <remarks>The search replaces a built-in attack, and so its strength.</remarks>
    private bool IsStrengthMeantFor(SuiteAttack attack) =>
        System[AttackSuite.UpdateKey].IsOpen
        || (Attacks.UpdateAttack == InformedAttacks.OfProgram.Name
            && FindValue(attack, AttackSuite.UpdateKey) == Attacks.UpdateAttack);

    /// <remarks>Each of the keys is auto unless it is stated.</remarks>
    private bool IsStated(string key) => System[key].Stated is not null;

    private string FormatSetting(string key) => $"{key}={System[key].Value.Yaml}";
}
