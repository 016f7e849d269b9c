namespace TwoLayerChainSim.Experiments.Scenario.Environments;

/// <summary>The environments that the key <c>environment</c> can select.</summary>
/// <remarks>topologies/README.md has the full references of the sources.</remarks>
internal static class EnvironmentCatalog
{
    private const string MeasuredSource = "Measurements of 2017 to 2024, cited with each value";

    private static readonly ImmutableArray<EnvironmentValue> PublicFiveG =
    [
        // A source that begins with "gives" names the measured data rate that the bandwidth was chosen to yield.
        new("radio.uplink-bandwidth", "12.5 MHz", "gives 72 Mbit/s: Narayanan 2021, 5G NSA, low band"),
        new("radio.downlink-bandwidth", "10.7 MHz", "gives 118 Mbit/s: Narayanan 2021, 5G NSA, low band"),
        new("radio.access-mean", "8.9 ms", "Narayanan 2021: half of a round trip of 17.7 ms to servers within 60 km"),
        new("radio.access-deviation", "2.3 ms", "Narayanan 2021"),
    ];

    private static readonly ImmutableArray<EnvironmentValue> PhoneToPhone =
    [
        new("d2d.range", "400 m", "Kutila: LTE-V2X loses nothing up to there"),
        new("d2d.delay-mean", "15 ms", "Kutila: 13 to 15 ms; 5GAA 2019: 14 to 17 ms"),
        new("d2d.delay-deviation", "5 ms", "Kutila; 5GAA 2019"),
    ];

    /// <summary>The protocols of a real implementation, and the costs that the papers leave out.</summary>
    private static readonly ImmutableArray<EnvironmentValue> Implementation =
    [
        new("consensus.early-broadcast", "true", "[P] no leader has to send every update again"),
        new("two-layer.early-validation", "true", "[P] a phone need not wait for the slowest one"),
        new("d2d.link-choice", "faster", "[P] a 1 MHz channel is slow for a large model"),
        new("aggregation.failover", "true", "[P] all members hold the updates"),
        new("network.overheads", "true", "[P] no design gets work for free"),
        new("devices.power", "measured", "Google's power profile of the Pixel 3a, 2019"),
    ];

    /// <summary>
    /// The values that do not depend on the location: phones, the model, signatures and block storage.
    /// </summary>
    private static readonly ImmutableArray<EnvironmentValue> CommonValues =
    [
        new("devices.cpu-shares", "[0.63 GHz=53, 1.76 GHz=46, 5.8 GHz=0.4]",
            "Yang 2021 (FLASH): phones that train a small convolutional network; 1 GHz stands for 1 GFLOP/s")
        {
            Unless = ["devices.cpu-min", "devices.cpu-max"],
        },
        new("devices.cpu-spread", "0.2", "[P] each of these three phones stands for many kinds")
        {
            Unless = ["devices.cpu-min", "devices.cpu-max", "devices.cpu-shares"],
        },
        new("devices.consensus-cpu", "1.17 GHz", "Yang 2021 (FLASH): the mean of these phones"),
        new("movement.churn", "0.08", "Bonawitz 2019: 6 to 10 % of the devices drop out"),
        new("learning.parameters", "1663370", "McMahan 2017: the convolutional network for digits")
        {
            Unless = ["learning.model", "learning.hidden-units", "learning.program"],
        },
        new("learning.operations", "12273152", "Own count of that network")
        {
            Unless = ["learning.model", "learning.hidden-units", "learning.program", "learning.parameters"],
        },
        new("consensus.processing", "0.086 ms", "Ed25519 verified by OpenSSL on a server, measured in 2026"),

        // The next two values are multiples of consensus.processing.
        new("consensus.device-processing", "2.8", "lib25519 2024: 0.24 ms on a Cortex-A72 at 1.8 GHz"),
        new("consensus.relay-processing", "0", "[P] a relay verifies nothing"),
        new("consensus.store", "20 ms",
            "Median of 18 commits in public logs of Hyperledger Fabric peers, 2019 to 2023"),

        // The MEC node trains the reference because it owns the clean samples. A phone would need as long for the
        // reference as for its own update.
        new("two-layer.reference-trainer", "mec-node",
            "[P] the samples are its own; a phone would take as long as for training"),
        new("backbone.port", "shared", "[P] a server has one network card; a router of backbone.file has one per link")
        {
            Unless = ["backbone.file"],
        },
        new("devices.energy-coefficient", "0", "Selects the currents in Google's power profile of the Pixel 3a, 2019"),
        new("blockfl.mining-rate", "0 Hz", "[P] an operator tunes the difficulty to the blocks and the training time"),
        .. Implementation,
    ];

    /// <summary>
    /// The default environment. It sets no key, because the keys' own defaults are the values of Feng et al. 2022 or,
    /// where the paper gives none, of this project.
    /// </summary>
    public static EnvironmentEntry Feng2022 { get; } = new(
        "feng2022",
        "The values of Feng et al., with this project's defaults for the rest: 0.2 s between MEC nodes, "
            + "25,450 parameters",
        "Feng 2022, Simulation setting; [P]");

    /// <summary>The city environment, from which the other measured environments differ in a few values.</summary>
    public static EnvironmentEntry Metro { get; } = new(
        "metro-5g",
        "An operator's edge sites in one city, public 5G below 6 GHz, phones that train a convolutional network",
        MeasuredSource,
        [
            new("backbone.delay-mean", "0.79 ms", "IBM Cloud 2024: half of 1.57 ms between zones of ten cities"),
            new("backbone.delay-deviation", "0.29 ms", "IBM Cloud 2024"),
            .. PublicFiveG,
            .. PhoneToPhone,
            .. CommonValues,
        ]);

    /// <summary>All environments.</summary>
    public static ImmutableArray<EnvironmentEntry> Entries { get; } =
    [
        Metro,
        new(
            "rural-lte", "Edge sites some 300 km apart, LTE with a slow uplink; otherwise like metro-5g",
            MeasuredSource,
            [
                new("backbone.delay-mean", "4 ms",
                    "Narayanan 2021: a server 320 km away answers 8 ms later than one near by"),
                new("backbone.delay-deviation", "1.5 ms", "[P] a guess"),
                new("radio.uplink-bandwidth", "0.43 MHz",
                    "gives 4.5 Mbit/s: Opensignal 2019, rural USA, 3.7 to 5.4 Mbit/s"),
                new("radio.downlink-bandwidth", "1.04 MHz",
                    "gives 15 Mbit/s: Opensignal 2019, rural USA, 12 to 20 Mbit/s"),
                new("radio.access-mean", "11.1 ms", "Narayanan 2021, LTE: half of a round trip of 22.2 ms"),
                new("radio.access-deviation", "1.2 ms", "Narayanan 2021, LTE"),
                .. PhoneToPhone,
                .. CommonValues,
            ]),
        new(
            "wide-area",
            "Organisations in five regions of the world, each with devices in its city; otherwise like metro-5g",
            MeasuredSource,
            [
                new("backbone.regions", "[us-east-1, eu-north-1, ap-southeast-2, us-west-1, ap-northeast-1]",
                    "Round trips of AWS by cloudping; the regions in which asonnino/hotstuff was measured")
                {
                    Unless =
                        ["backbone.delay-mean", "backbone.delay-deviation", "backbone.file", "backbone.round-trips"],
                },
                .. PublicFiveG,
                .. PhoneToPhone,
                .. CommonValues,
            ]),
        new(
            "campus", "A factory or campus with private 5G and its servers in one building", MeasuredSource,
            [
                new("backbone.delay-mean", "0.045 ms", "IBM Cloud 2024: half of 0.09 ms within a zone"),

                // "The table" is IBM's table of latencies, which gives only two digits.
                new("backbone.delay-deviation", "0.01 ms", "[P] a guess; the table has two digits"),
                new("radio.access-mean", "7 ms", "Rischke 2021: 95 % of the packets take 4 to 10 ms"),
                new("radio.access-deviation", "1.5 ms", "Rischke 2021"),
                new("d2d.delay-mean", "5 ms", "[P] a guess from Wi-Fi 6: 99 % below 10 ms"),
                new("d2d.delay-deviation", "2 ms", "[P] a guess"),
                .. CommonValues,
            ]),
        Feng2022,
    ];
}

/// <summary>The setting that names an environment.</summary>
internal sealed class EnvironmentSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. EnvironmentCatalog.Entries.Select(entry => new KeyChoice(entry.Name, entry.Meaning, entry.Source))];
}
