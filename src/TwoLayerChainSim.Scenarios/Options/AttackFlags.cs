using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>The translation of <c>--compromised</c> and <c>--attack</c>, which both say what attackers do.</summary>
internal sealed class AttackFlags(Question question, ScenarioLayers layers, FlagTranslator flags)
{
    private static readonly (string Key, string Value) AtCompromisedSites = (AttackSuite.PlacementKey, "with-sites");

    /// <summary>A compromised site lets one of its devices send -500 times its update.</summary>
    private static readonly (string Key, string Value)[] Collusion =
    [
        AtCompromisedSites, (AttackSuite.LabelKey, "none"), (AttackSuite.UpdateKey, "sign-reversal"),
        (AttackSuite.StrengthKey, "500"),
    ];

    private WorldOptions World => layers.Draft.Settings.World;

    public void Apply()
    {
        Compromise();
        YieldToPoints(Flag.Compromised, Collusion.Select(setting => setting.Key));
        YieldToPoints(Flag.Attack, NamedAttacks.Keys);
        ChooseAttack();
    }

    /// <summary>Applies <c>--attack</c>, in place of the scenario's attack by devices.</summary>
    public void ChooseAttack()
    {
        if (question.Attack is not { } attack)
        {
            return;
        }

        var option = Flag.Attack.Option;
        var settings = attack.Settings.Select(ScenarioOverride.Parse).ToDictionary(set => set.Key, set => set.Value);
        // A point with compromised sites would raise a strength that is left open.
        settings.TryAdd(AttackSuite.StrengthKey, "1");
        RemoveEarlierAttack();
        flags.Imply(Flag.Attack, [.. settings.Select(setting => (setting.Key, setting.Value))]);
        layers.Set(Flag.Attack.Keys.Select(key => new ScenarioOverride(key, settings[key], option)));
        if (attack.Precondition is { } needed && !layers.Draft.IsWritten(needed.Key))
        {
            layers.Imply(Flag.Attack, [(needed.Key, needed.Value)], Setter.Assumption);
        }

        if (attack.Fault is not null || layers.Draft.Settings.Faults.Any(fault => fault.Spec.Name == Flag.Attack.Name))
        {
            flags.ReplaceFault(Flag.Attack, attack.Fault?.Trim('{', '}'));
        }
    }

    /// <summary>Removes the parts of another attack. The attackers keep their places.</summary>
    private void RemoveEarlierAttack()
    {
        // An axis or a variant keeps chosen keys, but this strength belongs to the attack of --compromised.
        var hasCollusion = Collusion.All(setting => layers.Draft[setting.Key].Value.Text == setting.Value);
        if (hasCollusion && !question.Sets(AttackSuite.StrengthKey))
        {
            layers.Unset(AttackSuite.StrengthKey);
        }

        foreach (var key in NamedAttacks.Keys.Except([AttackSuite.PlacementKey]))
        {
            flags.Reset(key);
        }
    }

    /// <summary>Lets the points of a flag's list replace a file's attack, also in a rerun.</summary>
    private void YieldToPoints(Flag flag, IEnumerable<string> keys)
    {
        if (question.Varied.Contains(flag))
        {
            var values = keys.Where(flags.IsReplaceable).Select(key => layers.Draft[key]);
            ResolvedValue[] assumed = [.. values.Select(value => value with { SetBy = Setter.Assumption })];
            layers.Set(assumed);
        }
    }

    private void Compromise()
    {
        var sites = question.Compromised?.ToCount(World.MecNodes);
        flags.Set(Flag.Compromised, sites);
        var isResized = question.Flags.Keys.Any(flag => flag.ChangesSize);
        if (sites is null && isResized && layers.Draft[Flag.Attackers.Key].ImpliedBy == Flag.Compromised)
        {
            // The share was meant for another size.
            layers.Withdraw(Flag.Attackers.Key);
            GiveDevices(World.Attacks.MaliciousMecNodes);
        }

        if (sites > 0)
        {
            GiveDevices(sites.Value);
            var namesAttack = question.Has(Flag.Attack) || question.Varied.Contains(Flag.Attack)
                || layers.Draft.Values.Any(value => value.ImpliedBy == Flag.Attack);
            flags.Imply(Flag.Compromised, namesAttack ? [AtCompromisedSites] : Collusion);
        }
    }

    /// <summary>Raises the share of malicious devices, so that each compromised site has one.</summary>
    private void GiveDevices(int sites)
    {
        var share = Math.Min(1, (double)sites / Math.Max(1, World.DeviceCount));
        var hasEnough = layers.Draft.IsChosen(Flag.Attackers.Key) && World.Attacks.MaliciousFraction >= share;
        if (!hasEnough && question.Attackers is [_])
        {
            flags.Warn(Flag.Attackers, "raised to one malicious device for each compromised site");
        }

        layers.Imply(Flag.Compromised, hasEnough ? [] : [(Flag.Attackers.Key, NumberText.FormatShortest(share))]);
    }
}
