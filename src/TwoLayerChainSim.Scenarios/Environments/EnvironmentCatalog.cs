using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Scenarios.Environments;

/// <summary>The environments that the key <c>environment</c> can select.</summary>
/// <remarks>topologies/README.md has the full references of the sources.</remarks>
internal static class EnvironmentCatalog
{
    public const string CrossSiloName = "cross-silo";

    private const string MeasuredSource = "Measurements of 2017 to 2024, cited with each value";

    private static readonly EnvironmentValue PracticalRadio =
        new("radio.rate-model", "practical", "Fitted to LTE in ns-3.37");

    private static readonly ImmutableArray<EnvironmentValue> FiveG =
    [
        PracticalRadio,
        new("radio.uplink-bandwidth", "60 MHz", "[P] in public-5g a median of 56 Mbit/s; Narayanan 2021 measured 72"),
        new("radio.downlink-bandwidth", "100 MHz", "[P] in public-5g a median of 141 Mbit/s; Narayanan 2021: 118"),
        new("radio.neighbour-load", "0.4", "[P] tuned"),
        new("radio.access-mean", "8.9 ms", "Narayanan 2021: half of a round trip of 17.7 ms to servers within 60 km"),
        new("radio.access-deviation", "2.3 ms", "Narayanan 2021"),
    ];

    private static readonly ImmutableArray<EnvironmentValue> RuralLte =
    [
        PracticalRadio,
        new("radio.uplink-bandwidth", "10 MHz", "[P] in public-lte a mean of 5.5 Mbit/s; Opensignal 2019: 4.5"),
        new("radio.downlink-bandwidth", "10 MHz", "[P] in public-lte a mean of 18 Mbit/s; Opensignal 2019: 15"),
        new("radio.neighbour-load", "0.3", "[P] tuned"),
        new("network.cell-radius", "1000 m", "[P] rural sites are 1732 m apart"),
        new("backbone.delay-mean", "4 ms", "Narayanan 2021: a server 320 km away answers 8 ms later than one near by"),
        new("backbone.delay-deviation", "1.5 ms", "[P] a guess"),
        new("radio.access-mean", "11.1 ms", "Narayanan 2021, LTE: half of a round trip of 22.2 ms"),
        new("radio.access-deviation", "1.2 ms", "Narayanan 2021, LTE"),
    ];

    private static readonly ImmutableArray<EnvironmentValue> OrdinaryApp =
    [
        new("radio.downlink", "unicast", "Android, MbmsErrors: multicast needs middleware and an authorised app"),
        new("d2d.enabled", "false", "[P] we found no cellular sidelink for apps"),
        new("network.placement", "uniform", "[P] an app's users are anywhere in the cell"),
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
        new("two-layer.early-validation", "true", "[P] a device need not wait for the slowest one"),
        new("aggregation.failover", "true", "[P] all members hold the updates"),
        new("network.overheads", "true", "[P] no design gets work for free"),
        new("consensus.processing", "0.086 ms", "Ed25519 verified by OpenSSL on a server, measured in 2026"),

        // This value is a multiple of consensus.processing.
        new("consensus.relay-processing", "0", "[P] a relay verifies nothing"),
        new("consensus.store", "20 ms",
            "Median of 18 commits in public logs of Hyperledger Fabric peers, 2019 to 2023"),

        // The MEC node trains the reference because it owns the clean samples. A device would need as long for the
        // reference as for its own update.
        new("two-layer.reference-trainer", "mec-node",
            "[P] the samples are its own; a device would take as long as for training"),
        new("backbone.port", "shared", "[P] a server has one network card; a router of backbone.file has one per link"),
        new("blockfl.mining-rate", "0 Hz", "[P] an operator tunes the difficulty to the blocks and the training time"),
        new("blockfl.wait", "50 ms", "Kim 2020, Sec. IV; miners wait for the updates in any case"),
    ];

    private static readonly ImmutableArray<EnvironmentValue> LinksInCity =
    [
        new("backbone.delay-mean", "0.79 ms", "IBM Cloud 2024: half of 1.57 ms between zones of ten cities"),
        new("backbone.delay-deviation", "0.29 ms", "IBM Cloud 2024"),
    ];

    /// <summary>The keys that give the delays between sites in another way than <c>backbone.regions</c>.</summary>
    private static readonly ImmutableArray<string> OtherDelays =
        ["backbone.delay-mean", "backbone.delay-deviation", "backbone.file", "backbone.round-trips"];

    /// <summary>Servers with one GPU each.</summary>
    private static readonly ImmutableArray<EnvironmentValue> Accelerators =
    [
        new("devices.cycles-per-operation", "0.001", "[P] so that 1 GHz stands for 1 TFLOP/s"),

        // A training step is three passes, and a multiply-add is two operations: 938 × 6 × 4.089e9 = 23e12.
        new("devices.cpu-shares", "[23 GHz=1]", "NVIDIA 2021: an A100 trains ResNet-50 on 938 images/s in TF32")
        {
            Unless = ["devices.cpu-min", "devices.cpu-max"],
        },
        new("devices.cpu-spread", "0.1", "[P] hosts and storage differ")
        {
            Unless = ["devices.cpu-min", "devices.cpu-max", "devices.cpu-shares"],
        },
        new("two-layer.mec-cpu", "23 GHz", "[P] a site checks updates on the same kind of GPU"),
        new("crowdsensing.server-cpu", "23 GHz", "[P] a site trains on the same kind of GPU"),
        new("devices.hash-rate", "15.8 Gbit/s", "minio/sha256-simd: 1975 MB/s on one core with SHA instructions"),
        new("devices.consensus-cpu", "0 Hz", "[P] signatures take their measured time with any GPU"),
        new("devices.power", "accelerator", "NVIDIA A100 SXM: 400 W at its power limit, about 60 W when idle"),
        new("devices.energy-coefficient", "0", "Selects that power"),
    ];

    /// <summary>The values of the mobile environments that do not depend on the location.</summary>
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
        // This value is a multiple of consensus.processing.
        new("consensus.device-processing", "2.8", "lib25519 2024: 0.24 ms on a Cortex-A72 at 1.8 GHz"),
        new("d2d.link-choice", "faster", "[P] a 1 MHz channel is slow for a large model"),
        new("devices.power", "measured", "Google's power profile of the Pixel 3a, 2019"),
        new("devices.energy-coefficient", "0", "Selects the currents in Google's power profile of the Pixel 3a, 2019"),
        .. Implementation,
    ];

    /// <summary>
    /// The paper's world. It sets no key, because the keys' ordinary values are those of Feng et al. 2022 or, where the
    /// paper gives none, of this project.
    /// </summary>
    public static EnvironmentEntry Feng2022 { get; } = new(
        "feng2022",
        "The values of Feng et al., with this project's defaults for the rest: 0.2 s between MEC nodes",
        "Feng 2022, Simulation setting; [P]");

    /// <summary>The default environment, from which the other measured environments differ in a few values.</summary>
    public static EnvironmentEntry Metro { get; } = new(
        "metro-5g",
        "Edge sites in one city, 5G whose operator offers multicast and D2D, and phones of measured speeds",
        MeasuredSource,
        [
            .. LinksInCity,
            .. FiveG,
            .. PhoneToPhone,
            .. CommonValues,
        ]);

    public static EnvironmentEntry PublicCity { get; } = new(
        "public-5g",
        "5G as an ordinary app gets it: anywhere in the cell, no multicast and no D2D; otherwise like metro-5g",
        MeasuredSource,
        [
            new("radio.device-power", "26 dBm", "3GPP TS 38.101-3, Table 6.2B.1.1-1: power class 2 in band n41"),
            new("network.cell-radius", "289 m", "[P] urban sites are 500 m apart"),
            .. OrdinaryApp,
            .. LinksInCity,
            .. FiveG,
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
                .. RuralLte,
                .. PhoneToPhone,
                .. CommonValues,
            ]),
        new(
            "wide-area",
            "Organisations in five regions of the world, each with devices in its city; otherwise like metro-5g",
            MeasuredSource,
            [
                // Neighbours in this list share a shard, so it goes westward from Europe.
                new("backbone.regions", "[eu-north-1, us-east-1, us-west-1, ap-northeast-1, ap-southeast-2]",
                    "Round trips of AWS by cloudping; the regions in which asonnino/hotstuff was measured")
                {
                    Unless = OtherDelays,
                },
                .. FiveG,
                .. PhoneToPhone,
                .. CommonValues,
            ]),
        new(
            "campus", "A factory or campus with private 5G and its servers in one building", MeasuredSource,
            [
                new("backbone.delay-mean", "0.045 ms", "IBM Cloud 2024: half of 0.09 ms within a zone"),

                // "The table" is IBM's table of latencies, which gives only two digits.
                new("backbone.delay-deviation", "0.01 ms", "[P] a guess; the table has two digits"),
                PracticalRadio,
                new("radio.access-mean", "7 ms", "Rischke 2021: 95 % of the packets take 4 to 10 ms"),
                new("radio.access-deviation", "1.5 ms", "Rischke 2021"),
                new("d2d.delay-mean", "5 ms", "[P] a guess from Wi-Fi 6: 99 % below 10 ms"),
                new("d2d.delay-deviation", "2 ms", "[P] a guess"),
                .. CommonValues,
            ]),
        new(
            CrossSiloName, "Organisations in Europe, such as hospitals, whose GPUs are on cables",
            MeasuredSource,
            [
                new("network.wired-rate", "10 Gbit/s", "[P] usual Ethernet of a server"),
                new("radio.access-mean", "0.045 ms", "IBM Cloud 2024: half of 0.09 ms within a zone"),
                new("radio.access-deviation", "0.01 ms", "[P] a guess"),
                new("backbone.regions", "[eu-central-1, eu-west-1, eu-west-2, eu-west-3, eu-north-1, eu-south-1]",
                    "Round trips of AWS by cloudping; its six European regions")
                {
                    Unless = OtherDelays,
                },

                // These apply to a list of sites, where the time of light lengthens the links beyond a city.
                .. LinksInCity,
                .. Accelerators,
                .. Implementation,
            ]),
        PublicCity,
        new(
            "public-lte",
            "LTE as an ordinary app gets it: anywhere in the cell, no multicast and no D2D; otherwise like rural-lte",
            MeasuredSource,
            [
                .. OrdinaryApp,
                .. RuralLte,
                .. PhoneToPhone,
                .. CommonValues,
            ]),
        Feng2022,
    ];

    internal static EnvironmentEntry Find(string name) => Entries.First(entry => entry.Name == name);
}

/// <summary>The setting that names an environment.</summary>
internal sealed class EnvironmentSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. EnvironmentCatalog.Entries.Select(entry => new KeyChoice(entry.Name, entry.Meaning, entry.Source))];
}
