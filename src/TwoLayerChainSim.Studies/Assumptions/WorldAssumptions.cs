using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;
using static TwoLayerChainSim.Studies.Assumptions.AssumptionCatalog;

namespace TwoLayerChainSim.Studies.Assumptions;

/// <summary>The alternatives to the settings of the physical world: sites, links, radio and devices.</summary>
internal static class WorldAssumptions
{
    private const string OtherModel = "another common model";

    public static IEnumerable<Assumption> All => [.. Network, .. Backbone, .. Devices, .. Radio, .. D2d, .. Movement];

    private static Assumption[] Network =>
    [
        Choose(
            "environment", "the other measured deployments", "metro-5g", "public-5g", "rural-lte", "wide-area",
            "campus") with
        {
            // These environments differ in their radio.
            Condition = HasRadio,
        },
        Scale("network.wired-rate", 0.1, 10, "adjacent Ethernet generations differ tenfold").AsCapacity() with
        {
            Condition = scenario => !HasRadio(scenario),
            WorldTitle = "rate of the local network",
        },
        Scale("network.mec-nodes", 1 / 3.0, 2, "from a few sites to a large city").InWorlds("sites"),
        Scale("network.devices-per-mec", 0.2, 1.5, "from a few volunteers to a busy cell")
            .InWorlds("devices per site"),
        Scale("network.cell-radius", 0.4, 3, "from small cells to suburban cells"),
        Choose("network.placement", "devices may gather or spread over the cell"),
        Scale("network.hot-spot-radius", 0.4, 2, "from a building to a square"),
        Scale("network.hot-spot-distance-max", 0.5, 1.1, "the crowd may be near the mast or at the cell edge"),
        Choose("network.overheads", "the papers count no time for them"),
        Choose("load.placement", "a task's cells need not be neighbours"),
    ];

    private static Assumption[] Backbone =>
    [
        Scale("backbone.delay-mean", 0.1, 10, "from one building to a region").AsCost() with
        {
            Companion = "backbone.delay-deviation",
            WorldTitle = "delay between sites",
        },
        Scale("backbone.rate", 0.1, 10, "adjacent Ethernet generations differ tenfold").AsCapacity()
            .InWorlds("rate between sites"),

        // With "shared", all messages that leave a MEC node wait in one queue instead of one queue per link.
        Choose("backbone.port", "a server has one port; only a router has one for each link", "shared"),
        Choose("backbone.tcp-window", "connections may be tuned or have Linux's default", "0 B", "4 MiB")
            with { HasSpecialZero = true },
        Choose("backbone.usable-share", "small buffers cost more, and headers alone less", "0.75", "0.94"),
        Choose("backbone.slow-start", "CUBIC starts slowly after a pause, and BBR does not", "true", "false"),

        // This is the distance, in cell radii, within which a device can use the base station of another site.
        Scale("backbone.reach-radii", 0.5, 2, "terrain decides how far a neighbouring site reaches"),
    ];

    private static Assumption[] Devices =>
    [
        Scale("devices.cpu-min", 0.5, 1.5, "older or newer slow devices") with { Condition = HasUniformSpeeds },
        Scale("devices.cpu-max", 0.5, 2, "older or newer fast devices") with { Condition = HasUniformSpeeds },

        // The spread is the relative variation around each listed CPU speed: "0" is none, and "0.5" is ±50 %.
        Choose("devices.cpu-spread", "identical or very different devices", "0", "0.5"),
        Scale("devices.cycles-per-operation", 0.1, 10, "from an accelerator to unoptimised code").AsCost()
            .InWorlds("cycles per operation"),
        Scale("devices.hash-rate", 0.2, 4, "from a core without SHA instructions to several cores").AsCapacity() with
        {
            Condition = scenario => scenario.Settings.World.Devices.HashRateBitsPerSecond > 0,
        },
    ];

    private static Assumption[] Radio =>
    [
        Scale("radio.uplink-bandwidth", 0.25, 4, "from a shared low band to a mid band").AsCapacity()
            .InWorlds("uplink bandwidth"),
        Scale("radio.downlink-bandwidth", 0.25, 4, "from a shared low band to a mid band").AsCapacity()
            .InWorlds("downlink bandwidth"),
        Scale("devices.uplink-factor", 0.5, 2, "rates vary with the day and the operator").AsCapacity()
            .InWorlds("factor on measured uplinks"),
        Scale("devices.downlink-factor", 0.5, 2, "rates vary with the day and the operator").AsCapacity()
            .InWorlds("factor on measured downlinks"),
        Shift("radio.bs-power", 6, "base stations differ in power and antenna gain"),
        Shift("radio.device-power", 3, "the adjacent power classes of devices"),
        Shift("radio.noise-density", 6, "interference from other cells acts like noise"),
        Choose("radio.path-loss", OtherModel),
        Choose("radio.shadowing", "open ground or a dense city", "0 dB", "8 dB"),
        Choose("radio.fading", OtherModel) with
        {
            Condition = scenario => scenario.Settings.World.Radio.RateModel == RateModel.Shannon,
        },
        Scale("radio.coherence-time", 0.2, 10, "from a car to a device at rest"),
        Shift("radio.outage-gain", 5, "receivers differ in sensitivity"),
        Choose("radio.contention", "schedulers differ", "equal-share", "fifo"),
        Choose("radio.downlink", "many networks do not offer multicast") with
        {
            Combination = ("unicast", "d2d.enabled", "false"),
        },
        Scale("radio.neighbour-load", 0.25, 2, "from the night to the busy hour").AsCost(),
        Scale("radio.access-mean", 0.25, 4, "from a private network to a loaded one").AsCost() with
        {
            Companion = "radio.access-deviation",
            WorldTitle = "radio access delay",
        },
    ];

    private static IEnumerable<Assumption> D2d => RestrictToSchemes(
        [TwoLayerScheme.Entry, TwoLayerScheme.Capped],
        Choose("d2d.enabled", "few phones support device-to-device links"),
        Scale("d2d.range", 0.25, 2, "from indoors to line of sight"),
        Choose("d2d.link-choice", "a phone may or may not estimate its links"),
        Choose("d2d.relays", "devices may relay for each other"),
        Scale("d2d.channels", 0.25, 2, "the operator decides how much spectrum D2D gets"),
        Scale("d2d.channel-bandwidth", 0.2, 10, "from a narrow sidelink channel to Wi-Fi Direct"),
        Choose("d2d.spectrum", "sidelink uses the uplink band and Wi-Fi Direct uses its own"),
        Choose("d2d.path-loss", OtherModel),
        Scale("d2d.delay-mean", 0.25, 4, "from Wi-Fi to a loaded sidelink") with { Companion = "d2d.delay-deviation" },
        Choose("d2d.scheduling", "schedulers differ"));

    private static Assumption[] Movement =>
    [
        Choose("movement.model", "devices may rest or move", "none", "random-waypoint") with { Condition = HasRadio },
        Scale("movement.speed", 0.5, 10, "from walking to driving"),
        Choose("movement.handover", "a network may or may not forward after a handover"),
        Choose("movement.churn", "from dedicated devices to volunteers", "0", "0.3").WithAccuracy(),
    ];

    private static bool HasRadio(ResolvedScenario scenario) => !scenario.Settings.World.IsWired;

    /// <summary>Returns false if speeds come from a list, which a minimum or a maximum would replace.</summary>
    private static bool HasUniformSpeeds(ResolvedScenario scenario) =>
        scenario["devices.cpu-shares"].Value.Items.IsEmpty;
}
