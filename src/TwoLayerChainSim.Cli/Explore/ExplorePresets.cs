using TwoLayerChainSim.Commands.Compare.Studies;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>The settings of the controls that each show one finding, as query strings.</summary>
/// <remarks>They are far smaller than the overview's city, so that their first answer takes a second or two.</remarks>
internal static class ExplorePresets
{
    /// <summary>The choice of network that stands for <see cref="ApplyPaperSetting"/>.</summary>
    public const string PaperSetting = "paper";

    /// <summary>The sites that have devices in the paper's setting.</summary>
    private const int PaperSites = 3;

    /// <summary>A value for every control, so that a preset replaces the command's options that have one.</summary>
    private static readonly (string Id, string Value)[] City =
    [
        ("sites", "12"), ("devices", "10"), ("shards", "1"), ("voters", "all"), ("attackers", "30%"),
        ("compromised", "0"), ("rate", "200 Mbit/s"), ("network", "public-5g"), (ModelControls.SizeId, "1 MB"),
        (ModelControls.TypeId, ModelControls.Dense), ("incentive", "none"), ("check", "own"),
        (ExploreControl.PublishedId, ""), ("designs", "two-layer-averaged,flchain,vanilla-plain"),
    ];

    /// <summary>A city in which training takes little of an episode, so that the sliders matter.</summary>
    public static string Opening { get; } =
        ChangeCity(("rate", "50 Mbit/s"), ("designs", "two-layer,two-layer-averaged,flchain,vanilla-plain"));

    public static (string Name, string Values)[] All { get; } =
    [
        ("The paper", ChangeCity(
            ("devices", "5"), ("network", PaperSetting), ("rate", "1 Gbit/s"),
            (ModelControls.SizeId, "100 kB"), (ExploreControl.PublishedId, ExploreControl.On),
            ("designs", "two-layer,flchain"))),
        ("Slow backhaul", Opening),
        ("Two-layer wins", ChangeCity(("devices", "15"), ("network", "metro-5g"), ("check", "same"))),
        ("Two-layer loses", ChangeCity(("devices", "15"), ("check", "same"))),
        ("One compromised site", ChangeCity(
            ("sites", "8"), ("devices", "5"), ("attackers", "0%"), ("compromised", "1"), ("check", "same"),
            ("designs", "two-layer,two-layer-robust,flchain,flchain-robust"))),
    ];

    /// <summary>Adds the conditions of Fig. 5b of Feng et al., as in the scenario <c>overview</c>.</summary>
    public static Question ApplyPaperSetting(Question question, Dictionary<string, string> values, bool hasTasks)
    {
        question = question.With(Flag.Environment, ComparisonTerms.PaperEnvironment)
            .With(new("delays", "stated")).With(new("flchain.transfer", "separate"));

        // Neither several shards of one task nor tasks that share the sites can leave any idle.
        var mayIdle = values["shards"] == "1" && !hasTasks;
        return mayIdle && int.Parse(values["sites"], CultureInfo.InvariantCulture) > PaperSites
            ? question.With(new("gmuc.shard-mec-nodes", $"{PaperSites}"))
            : question;
    }

    private static string ChangeCity(params (string Id, string Value)[] changes) => string.Join(
        '&', changes.UnionBy(City, one => one.Id).Select(one => $"{one.Id}={Uri.EscapeDataString(one.Value)}"));
}
