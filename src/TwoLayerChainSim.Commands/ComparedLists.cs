using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The lists of a comparison, which <c>compare.axes</c> holds, and the designs that it adds to them.</summary>
internal static class ComparedLists
{
    private const string Key = CompareSettings.AxesKey;

    /// <summary>The flags for whose lists a comparison has curves or variants of its own.</summary>
    private static readonly Flag[] WithOwnStudies = [Flag.Devices, Flag.Attackers, Flag.Shards];

    /// <summary>Stores the lists of the options, in place of a file's values for the same options.</summary>
    public static void Store(ScenarioLayers layers, OptionLists lists)
    {
        var ofFile = Axis.FromSweep(layers.Draft, Key);
        var axes = lists.AppendTo(lists.RemoveReplaced(ofFile));
        if (lists.Flags.Length > 0 || axes.Length != ofFile.Length)
        {
            var options = string.Join(", ", lists.Flags.Select(flag => flag.Option).DefaultIfEmpty("--set"));
            layers.Set(ScenarioOverride.OfList(Key, axes.Select(SweepStudy.FormatAxis), options));
        }
    }

    /// <summary>Turns the lists that need no grid into the curves and variants of one deployment.</summary>
    public static void Expand(ScenarioLayers layers)
    {
        AddOwnLoad(layers);
        var axes = Axis.FromSweep(layers.Draft, Key);
        Question? Find(Flag flag) => axes.Where(axis => axis.Key == flag.Name)
            .Select(axis => new Question().With(flag, $"[{string.Join(',', axis.Values)}]")).FirstOrDefault();

        // A comparison of incentives has no curves by devices or attackers.
        Flag[] served = layers.Draft.Settings.Compare.Incentives.Length > 1 ? [Flag.Shards] : WithOwnStudies;
        var totals = Find(Flag.Devices)?.Devices ?? [];
        var hasCurves = axes.All(axis => axis.Fixed.IsEmpty && served.Any(flag => flag.Name == axis.Key));
        if (axes.IsEmpty || !hasCurves || !HaveEqualSites(layers.Draft, totals))
        {
            ExpandGrid(layers, axes, totals);
            return;
        }

        if (totals.Length > 0)
        {
            var sizes = totals.Select(total => SizeValues.DivideDevices(layers.Draft.Settings.World, total)).ToArray();
            ImplyFirst(layers, Flag.Devices, $"{totals[0]}");
            layers.Imply(Key, CompareSettings.SizesKey, $"[{string.Join(", ", sizes)}]");
        }

        if (Find(Flag.Attackers)?.Attackers is { } amounts)
        {
            var devices = layers.Draft.Settings.World.DeviceCount;
            var shares = amounts.Select(amount => NumberText.FormatShortest(amount.ToShare(devices)));
            ImplyFirst(layers, Flag.Attackers, amounts[0].Text);
            layers.Imply(Key, CompareSettings.SharesKey, $"[{string.Join(", ", shares)}]");
        }

        if (Find(Flag.Shards) is { } listed)
        {
            ShardVariants.Expand(layers, listed.ShardList);
        }

        layers.Imply(Key, Key, "[]");
    }

    /// <summary>Returns the totals of a list of devices that <see cref="Expand"/> has turned into curves.</summary>
    public static int[] ListTotals(ResolvedScenario scenario) =>
    [
        .. from text in scenario[Key].Stated?.Items ?? []
           let axis = Axis.Parse(text, scenario[Key].Origin)
           where axis.Key == Flag.Devices.Name
           from total in axis.Values
           select int.Parse(total, CultureInfo.InvariantCulture),
    ];

    /// <summary>Adds FLchain with two-layer's update check, which shows what that check alone gives.</summary>
    public static void AddCheckedControl(ScenarioLayers layers)
    {
        var (draft, compare) = (layers.Draft, layers.Draft.Settings.Compare);
        var isAttacked = draft.Settings.World.Attacks.MaliciousFraction > 0 || !compare.MaliciousFractions.IsEmpty
            || draft.HasAxis(Flag.Attackers.Key) || draft.HasAxis(Flag.Compromised.Key);
        var hasPlainDesigns = compare is { Defence: CompareDefence.Own, Variants.IsEmpty: true, Incentives.Length: < 2 }
            && !draft.IsSet("aggregation.check");
        var flChain = compare.Designs.IndexOf(FlChainScheme.Entry.Name);
        if (isAttacked && hasPlainDesigns && draft.Trains && flChain >= 0)
        {
            var designs = string.Join(", ", compare.Designs.Insert(flChain + 1, BuiltInVariants.FlChainCheckedId));
            layers.Choose("the attackers", (Flag.Designs.Key, $"[{designs}]"));
        }
    }

    /// <remarks>The curves by devices give every site the same number.</remarks>
    private static bool HaveEqualSites(ResolvedScenario draft, int[] totals)
    {
        if (totals.Length == 0)
        {
            return true;
        }

        return draft.Settings.Compare.Variants.Select(variant => FlagAxes.Resolve(draft, variant, []).Scenario)
            .Prepend(draft).OfType<ResolvedScenario>()
            .All(design => totals.All(total => total % Math.Max(1, design.Settings.World.CellsOfAllTasks) == 0));
    }

    /// <summary>Adds the scenario's own load to an axis from 0 to another load.</summary>
    /// <remarks>A saved question has its load in both places, and an edit of either must count.</remarks>
    private static void AddOwnLoad(ScenarioLayers layers)
    {
        var load = NumberText.FormatShortest(layers.Draft.Settings.World.Transactions.Total);
        if (Axis.FromSweep(layers.Draft, Key) is [{ Values: ["0", var listed] } axis]
            && axis.Key == Flag.Transactions.Name && load != "0" && load != listed)
        {
            layers.Imply(Flag.Transactions.Key, Key, $"['{axis.Key}=0,{listed},{load}']");
        }
    }

    /// <summary>Gives the deployment the first value of a list, which a file may state only in the list.</summary>
    private static void ImplyFirst(ScenarioLayers layers, Flag flag, string text)
    {
        var first = layers.Draft[flag.Shorthand!];

        // In a list such as 0,25%, the zero may be with or without the unit.
        if (first.IsSet && (first.Value.Text == text || (first.Value.Text, text) is ("0" or "0%", "0" or "0%")))
        {
            return;
        }

        if (first.IsSet)
        {
            const string Problem = $"has no effect, because {Key} lists its values; change them there";
            layers.Diagnostics.Add(new(Severity.Warning, first.Origin, first.Key.Path, Problem));
        }

        layers.Set(new ScenarioOverride(flag.Shorthand!, text, $"{layers.Draft[Key].Origin}"));
    }

    private static void ExpandGrid(ScenarioLayers layers, ImmutableArray<Axis> axes, int[] totals)
    {
        if (totals.Length > 0 && layers.Draft[Flag.Devices.Key].Stated is null)
        {
            // That size decides whether the study can train.
            layers.Imply(Key, Shorthands.Devices, totals.Max());
        }

        if (axes.Any(axis => axis.Sets(Flag.Budget)))
        {
            layers.Choose(Flag.Budget.Option, (Flag.Designs.Key, $"[{layers.Draft.Settings.Scheme}]"));
        }
    }
}
