using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The classes at which an attack aims. Their defaults are digits, which a user's data may lack.</summary>
/// <remarks>The model numbers the sorted classes of a table from 0, but a user may give their labels.</remarks>
internal static class TargetedClasses
{
    public const string ByPositionKey = "attacks.targets-by-position";

    private const string FromKey = "attacks.target-from";
    private const string ToKey = "attacks.target-to";

    /// <summary>Turns labels into positions, and replaces the absent classes that the user did not choose.</summary>
    public static WorldOptions Resolve(WorldOptions world, Func<string, ResolvedValue> getValue)
    {
        if (HasOtherNumbers(world) && !world.Attacks.TargetsByPosition)
        {
            world = ConvertLabels(world, isChosen: key => getValue(key).IsSet);
        }

        var attacks = world.Attacks;
        if (ListTargets(attacks) is [] || world.Learning is not { Mode: LearningMode.Real, OwnProfile: { } profile })
        {
            return world;
        }

        int Fit(string key, int label, int other) =>
            getValue(key).IsSet || profile.Classes.Contains(label)
                ? label
                : profile.Classes.LastOrDefault(one => one != other, label);

        var from = Fit(FromKey, attacks.TargetFrom, other: attacks.TargetTo);
        var to = Fit(ToKey, attacks.TargetTo, other: from);
        return world with { Attacks = attacks with { TargetFrom = from, TargetTo = to } };
    }

    /// <summary>Returns the settings that relabel the rarest class as the commonest, unless the user chose.</summary>
    /// <remarks>The rarest class has the fewest samples to outweigh. Generated digits keep the defaults.</remarks>
    public static string[] AimAtRarest(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var classes = world.Learning.Profile.ClassesByRarity;
        var (from, to) = (world.Attacks.TargetFrom, world.Attacks.TargetTo);
        if (classes.Length > 1 && !scenario.IsSet(FromKey))
        {
            from = classes.First(label => !scenario.IsSet(ToKey) || label != to);
        }

        if (classes.Length > 1 && !scenario.IsSet(ToKey))
        {
            to = classes.Last(label => label != from);
        }

        // A target that was chosen for the backdoor may be the default source.
        if (from == to)
        {
            from = world.Learning.Profile.Classes.FirstOrDefault(label => label != to, defaultValue: to + 1);
        }

        string[] positions = [$"{FromKey}={from}", $"{ToKey}={to}"];
        return HasOtherNumbers(world) ? [.. positions, $"{ByPositionKey}=true"] : positions;
    }

    /// <summary>Returns true if the user's numbers are positions only because one of them is no label.</summary>
    public static bool HasNumberWithoutLabel(ResolvedScenario? scenario)
    {
        if (scenario?.Settings.World is not { Attacks.TargetsByPosition: false } world || !HasOtherNumbers(world))
        {
            return false;
        }

        return ListChosenKeys(scenario).Any(key => !ReadLabels(world).Contains(scenario[key].Value.Number));
    }

    /// <summary>Lists the keys that a saved scenario needs to keep its classes, even at their defaults.</summary>
    public static string[] ListDecidingKeys(ResolvedScenario scenario)
    {
        var chosen = ListChosenKeys(scenario);
        return HasOtherNumbers(scenario.Settings.World) && chosen.Length > 0 ? [.. chosen, ByPositionKey] : [];
    }

    /// <summary>Names both classes of the targeted attack, as in "class 'walk' as 'run'".</summary>
    public static string Describe(WorldOptions world) =>
        $"class {NameClass(world, world.Attacks.TargetFrom)} as {NameClass(world, world.Attacks.TargetTo)}";

    public static string NameClass(WorldOptions world, int position) =>
        world.Learning.Table?.ClassNames.ElementAtOrDefault(position) is { } label
            ? TableText.Quote([label])
            : $"{position}";

    /// <summary>Returns an error for each chosen class beyond those that the model can answer.</summary>
    public static ScenarioDiagnostic[] FindInvalid(ResolvedScenario scenario, int classCount) =>
    [
        .. from target in ListTargets(scenario.Settings.World.Attacks)
           where target.Label >= classCount
           select new ScenarioDiagnostic(
               Severity.Error, scenario[target.Key].Origin, target.Key,
               $"found {target.Label}, but the data have {classCount} classes",
               Allowed: DescribeAllowed(scenario.Settings.World, classCount)),
    ];

    private static string[] ListChosenKeys(ResolvedScenario scenario) =>
        Array.FindAll([FromKey, ToKey], scenario.IsSet);

    private static string DescribeAllowed(WorldOptions world, int classCount)
    {
        var positions = $"0 to {classCount - 1}";
        return HasOtherNumbers(world) && !world.Attacks.TargetsByPosition
            ? $"in both keys a label ({TableText.Quote(world.Learning.Table!.ClassNames)}), or in both a position "
                + $"from {positions}"
            : positions;
    }

    /// <summary>Returns the world with positions, if every number that the user gave is a label.</summary>
    private static WorldOptions ConvertLabels(WorldOptions world, Func<string, bool> isChosen)
    {
        var labels = ReadLabels(world);
        var from = Array.IndexOf(labels, world.Attacks.TargetFrom);
        var to = Array.IndexOf(labels, world.Attacks.TargetTo);
        var (hasFrom, hasTo) = (isChosen(FromKey), isChosen(ToKey));
        if (!(hasFrom || hasTo) || (hasFrom && from < 0) || (hasTo && to < 0))
        {
            return world;
        }

        int FitDefault(int position, int other) => position >= 0 && position != other
            ? position
            : Enumerable.Range(0, labels.Length).Last(candidate => candidate != other);

        from = hasFrom ? from : FitDefault(from, other: to);
        to = hasTo ? to : FitDefault(to, other: from);
        return world with { Attacks = world.Attacks with { TargetFrom = from, TargetTo = to } };
    }

    /// <summary>Returns true for a table with a numeric label that differs from its position.</summary>
    private static bool HasOtherNumbers(WorldOptions world) =>
        ReadLabels(world).Index().Any(label => label.Item is not null && label.Item != label.Index);

    /// <summary>Returns the number in each label of a table; null for a word.</summary>
    private static double?[] ReadLabels(WorldOptions world) =>
        [.. world.Learning.Table?.ClassNames.Select(CellNumbers.ReadBelowThousand) ?? []];

    private static (string Key, int Label)[] ListTargets(AttackOptions attacks)
    {
        if (attacks.MaliciousFraction > 0 && attacks.LabelAttack == TargetedLabels.Entry.Name)
        {
            return [(FromKey, attacks.TargetFrom), (ToKey, attacks.TargetTo)];
        }

        return attacks.HasBackdoor ? [(ToKey, attacks.TargetTo)] : [];
    }
}
