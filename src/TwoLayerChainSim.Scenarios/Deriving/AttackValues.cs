using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Deriving;

/// <summary>The attackers, their attack and the faults that follow from the <see cref="Shorthands"/>.</summary>
internal static class AttackValues
{
    private const string FaultsKey = "faults";

    /// <summary>A compromised site lets one of its devices send -500 times its update.</summary>
    private static readonly string[] Collusion =
        [$"{AttackSuite.UpdateKey}=sign-reversal", $"{AttackSuite.StrengthKey}=500"];

    /// <summary>The attacks on updates that do no harm without false labels.</summary>
    private static readonly string[] AttacksThroughLabels = ["none", "within-bounds", "model-replacement"];

    public static void Derive(DerivedValues values)
    {
        (string Key, Action<DerivedValues> Apply)[] steps =
        [
            (Shorthands.Attackers, CountAttackers), (Shorthands.Attack, NameAttack),
            (Shorthands.Compromised, Compromise), (Shorthands.Crashed, Crash),
        ];
        foreach (var (key, apply) in steps.Where(step => values[step.Key].IsSet))
        {
            values.Read(key, () => apply(values));
        }

        // The accomplices of compromised sites vote for their own updates, whatever their attack.
        if (values.World.Attacks is { MaliciousMecNodes: > 0, Placement: AttackerPlacement.WithSites })
        {
            values.Imply(AttackSuite.PlacementKey, AttackSuite.VotesKey, "true");
        }

        if (!AttacksThroughLabels.Contains(values[AttackSuite.UpdateKey].Value.Text))
        {
            values.Fill(AttackSuite.LabelKey, "none");
        }
    }

    private static Amount ParseAmount(DerivedValues values, Flag flag) =>
        Amount.Parse(flag, values[flag.Name].Value.Text.Trim());

    private static void CountAttackers(DerivedValues values)
    {
        var share = ParseAmount(values, Flag.Attackers).ToShare(values.World.DeviceCount);
        values.ImplyTwin(Shorthands.Attackers, Flag.Attackers.Key, share);
    }

    private static void NameAttack(DerivedValues values)
    {
        var attack = new Question().With(Flag.Attack, values[Shorthands.Attack].Value.Text).Attack!;
        string[] votes = attack.Question == SuiteQuestion.Chain ? [$"{AttackSuite.VotesKey}=true"] : [];
        ImplyAll(values, Shorthands.Attack, attack.Settings.Concat(votes));
        if (attack.Precondition is { } needed)
        {
            values.Fill(needed.Key, needed.Value);
        }

        ReplaceFault(values, Flag.Attack, attack.Fault?.Trim('{', '}'));
    }

    private static void Compromise(DerivedValues values)
    {
        const string Cause = Shorthands.Compromised;
        var world = values.World;
        values.Imply(Cause, Flag.Compromised.Key, ParseAmount(values, Flag.Compromised).ToCount(world.MecNodes));
        var sites = values[Flag.Compromised.Key].Value.Number;
        if (sites == 0)
        {
            return;
        }

        var shareOfAccomplices = Math.Min(1, sites / Math.Max(1, world.DeviceCount));
        if (world.Attacks.MaliciousFraction < shareOfAccomplices)
        {
            values.Replace(Cause, Flag.Attackers.Key, NumberText.FormatShortest(shareOfAccomplices));
        }

        values.Imply(Cause, AttackSuite.PlacementKey, "with-sites");
        bool Allows(string key, string value) => values[key].IsOpen || values[key].Value.Text == value;
        if (!values[Shorthands.Attack].IsSet
            && Allows(AttackSuite.UpdateKey, "sign-reversal") && Allows(AttackSuite.LabelKey, "none"))
        {
            ImplyAll(values, Cause, Collusion);
        }
    }

    private static void Crash(DerivedValues values)
    {
        var count = ParseAmount(values, Flag.Crashed).ToCount(values.World.MecNodes);
        var sites = count == 0 ? null : ServerSite.ListSitesFrom(values.Scenario, count);
        ReplaceFault(values, Flag.Crashed, sites is null ? null : $"kind: mec-down, nodes: {sites}, from-episode: 2");
    }

    /// <param name="settings">Each as <c>key=value</c>. The last one of a key counts.</param>
    private static void ImplyAll(DerivedValues values, string cause, IEnumerable<string> settings)
    {
        foreach (var (key, value, _) in settings.Reverse().Select(ScenarioOverride.Parse))
        {
            values.Imply(cause, key, value);
        }
    }

    /// <summary>Replaces the fault that is named after a flag, which a saved deployment may have.</summary>
    /// <param name="fields">The new fault's fields in YAML; null for no such fault.</param>
    private static void ReplaceFault(DerivedValues values, Flag flag, string? fields)
    {
        var present = values[FaultsKey].Value.Faults;
        List<string> faults = [.. from fault in present where fault.Spec.Name != flag.Name select fault.Yaml];
        if (fields is not null)
        {
            faults.Insert(flag == Flag.Crashed ? faults.Count : 0, $"{{name: {flag.Name}, {fields}}}");
        }

        if (fields is not null || faults.Count < present.Length)
        {
            values.Replace(flag.Name, FaultsKey, $"[{string.Join(", ", faults)}]");
        }
    }
}
