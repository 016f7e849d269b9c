using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Cli.Explore;

internal enum ControlKind
{
    Slider,
    List,

    /// <summary>Any of the choices, joined by commas.</summary>
    Boxes,

    /// <summary>One box, whose value is its choice or empty.</summary>
    Switch,
}

/// <summary>A control of the page. Its choices are the only values that a request may carry.</summary>
/// <param name="Key">The scenario key that it sets.</param>
/// <param name="Initial">The value of the base scenario.</param>
internal sealed record ExploreControl(
    string Id, string Label, ControlKind Kind, string Key, string Initial,
    (string Value, string Text)[] Choices)
{
    public const string CheckId = "check";
    public const string PublishedId = "published";
    public const string On = "on";

    /// <summary>The flag that takes the control's values; null if they are set as a key.</summary>
    public Flag? Flag => Flag.All.LastOrDefault(flag => flag.Key == Key && !flag.IsSwitch && flag != Flag.Devices);

    public bool Allows(string value) => value == Initial
        || (Kind == ControlKind.Switch && value.Length == 0)
        || (Kind == ControlKind.Boxes ? value.Split(',', StringSplitOptions.RemoveEmptyEntries) : [value])
            .All(one => Choices.Any(choice => choice.Value == one));

    /// <summary>Creates all controls, each with the scenario's value among its choices.</summary>
    public static ExploreControl[] Create(ResolvedScenario scenario, ModelControls? model, bool isAsPublished)
    {
        ExploreControl CreateSlider(
            string id, string label, string key, double[] steps, Func<double, string>? format = null)
        {
            format ??= NumberText.FormatShortest;
            var own = scenario[key].Value is { Text: "all" } ? double.MaxValue : scenario[key].Value.Number;
            var values = steps.Append(own).Order().Select(step => step == double.MaxValue ? "all" : format(step));
            return new(
                id, label, ControlKind.Slider, key, own == double.MaxValue ? "all" : format(own),
                [.. values.Distinct().Select(value => (value, value))]);
        }

        ExploreControl CreateList(string id, string label, string key, params (string, string)[] items)
        {
            var own = scenario[key].Value.Text;
            var choices = items.UnionBy([(own, own)], item => item.Item1);
            return new(id, label, ControlKind.List, key, own, [.. choices]);
        }

        var compare = scenario.Settings.Compare;
        var designs = !compare.Variants.IsEmpty ? [] : compare.HasDesigns ? compare.Designs : compare.DelaySchemes;
        string[] offered =
        [
            TwoLayerScheme.Entry.Name, BuiltInVariants.TwoLayerAveragedId, "two-layer-robust", FlChainScheme.Entry.Name,
            BuiltInVariants.FlChainCheckedId, "flchain-robust", FlChainScheme.EdgeAveraging.Name, BlockFlPow.Entry.Name,
            BladeFlScheme.Entry.Name, VanillaFl.Plain.Name, BuiltInVariants.CentralRobustId,
        ];
        return
        [
            CreateSlider("sites", "Sites", "network.mec-nodes", [2, 3, 4, 8, 12, 16, 24, 32, 48, 64, 100]),
            CreateSlider("devices", "Devices per site", ComparisonTerms.DevicesKey, [2, 5, 10, 15, 20, 30, 50]),
            CreateSlider("shards", "Shards", "gmuc.shards", [1, 2, 3, 4, 5, 6, 8, 12]),
            CreateSlider(
                "voters", "Voters per site", "two-layer.lmuc-committee", [3, 4, 7, 10, 20, double.MaxValue]),
            CreateSlider(
                "attackers", "Attacking devices", "attacks.malicious-fraction",
                [0, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6], share => $"{100 * share:0.###}%"),
            CreateSlider(
                "compromised", "Compromised sites", "attacks.malicious-mec-nodes", [0, 1, 2, 3, 5, 10, 20, 33]),
            CreateSlider(
                "rate", "Rate between sites", "backbone.rate", [1e7, 2e7, 5e7, 1e8, 2e8, 5e8, 1e9, 1e10],
                rate => SettingText.Format("backbone.rate", rate)),
            .. model is null ? [] : new[] { model.Size, model.Type },
            CreateList(
                "network", "Network", ComparisonTerms.EnvironmentKey, ("public-5g", "Public 5G"),
                ("metro-5g", "5G with multicast"), ("public-lte", "Public LTE"), ("rural-lte", "LTE with multicast"),
                ("campus", "Campus"), ("wide-area", "Worldwide sites"), ("feng2022", "The paper's links"),
                (ExplorePresets.PaperSetting, "The paper's setting")),
            CreateList(
                "incentive", "Incentive", "incentive", ("none", "None"), ("joint", "Game and contract"),
                ("stackelberg", "Stackelberg prices"), ("contract", "Reputation contract"),
                ("combined", "Both, each paying")),
            CreateList(
                CheckId, "Update check", "compare.defence", ("own", "Only its own"),
                ("same", "In every design"), ("none", "None")),
            new(PublishedId, "As published", ControlKind.Switch, TwoLayerOptions.CrossChainKey,
                isAsPublished ? On : string.Empty, [(On, Flag.AsPublished.Description)]),
            new("designs", compare.Variants.IsEmpty ? "Designs" : "Designs, in place of the scenario's variants",
                ControlKind.Boxes, CompareSettings.DesignsKey,
                string.Join(',', offered.Union(designs).Intersect(designs)),
                [.. offered.Union(designs).Select(name => (name, SchemeStyle.Get(name).Label))]),
        ];
    }
}
