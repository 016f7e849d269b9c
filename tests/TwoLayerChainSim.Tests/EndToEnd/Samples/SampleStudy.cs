using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A small call of a command, which takes about a second.</summary>
/// <param name="Name">The name of its snapshot.</param>
/// <param name="Command">The words that name the command. A rerun repeats them before the result's config.yaml.</param>
/// <param name="Input">The scenario and the options, all of which the result's config.yaml must replace.</param>
internal sealed record SampleStudy(string Name, string[] Command, params string[] Input)
{
    private const string Trained = "samples/trained.yaml";
    private const string Timed = "samples/timed.yaml";

    public static IReadOnlyList<SampleStudy> All { get; } =
    [
        new("compare", ["compare"], Trained),
        new("compare-question", ["compare"], [
            "--sites", "9", "--devices", "18", "--attackers", "2", "--shards", "2", "--episodes", "2", "--set",
            "learning.samples-per-device=30", "--set", "learning.validation-samples=30", "--set",
            "learning.train-samples=900", "--set", "learning.test-samples=100"]),
        new("compare-edge", ["compare"], [
            "feng2022", "--quick", "--set", "compare.paper-episodes=2", "--set", "compare.delay-episodes=1",
            "--set", "compare.city-sites=[4, 6]", "--set", "compare.city-devices=3",
            .. TinyStudy.Small([])]),
        new("compare-incentives", ["compare"], Trained, "--quick", "--incentive", "none,stackelberg,contract"),
        new("compare-assumptions", ["compare", "--assumptions", "--set", "attacks.malfunctioning-mec-nodes=0"], Timed),
        new("stress", ["stress"], Trained),
        new("stress-limits", ["stress"], [
            "--sites", "4", "--devices", "8", "--designs", "flchain", "--episodes", "2", "--replications", "1",
            "--set", "learning.test-samples=100", "--set", "learning.train-samples=4000"]),
        new("stress-suite-v2", ["stress"],
            "samples/suite.yaml", "--set", "stress.trials=12", "--set",
            "stress.attacks=[overstated, voters, voters-placed, mec-nodes]"),

        // Both axes move defaults, which the config.yaml must therefore not fix.
        new("sweep", ["sweep"],
            Timed, "--axis", "network.cell-radius=60 m,500 m", "--axis", "environment=feng2022,campus", "--metric",
            "energy"),
        new("map", ["map"], Timed, "--x", "network.devices-per-mec=2,3", "--y", "environment=feng2022,campus"),
        new("plan", ["plan"], "samples/shards.yaml"),
        new("plan-devices", ["plan"], "--devices", "8", "--sites", "4", "--deadline", "10s"),
        new("plan-compromised", ["plan"], "--devices", "12", "--sites", "12", "--compromised", "2"),
        new("plan-capacity", ["plan"], "--sites", "4", "--model-size", "2MB", "--deadline", "8s", "--quick"),
        new("calibrate", ["calibrate", "examples/etcd/measured.csv"],
            "examples/etcd/etcd.yaml", "--fit", "consensus.store,consensus.processing", "--within", "7"),
        new("run-faults", ["run"], ["faults-example", .. TinyStudy.Small(["episodes="])]),
        .. SchemeCatalog.Entries.Select(scheme =>
            new SampleStudy($"run-{scheme.Name}", ["run"], Trained, "--scheme", scheme.Name, "--replications", "1")),
        .. ShippedScenario.All.Where(shipped => shipped.Command == "game").Select(game =>
            new SampleStudy($"game-{Path.GetFileName(game.Name)}", ["game"], game.Name)),
        new("reproduce", ["reproduce"], "kim2018", "--quick", "--seed", "3"),
        new("why", ["why"], Timed, "--beside", "flchain") { WritesResults = false },
        new("campaign", ["campaign"], "--scenarios", "300") { WritesResults = false },
        new("validate", ["validate"], Trained) { WritesResults = false },
    ];

    /// <summary>True if the command writes a result folder.</summary>
    public bool WritesResults { get; private init; } = true;

    /// <summary>Makes a path under <c>samples</c> or <c>examples</c> absolute; other words stay.</summary>
    public static string Resolve(string word) => word.Split('/')[0] switch
    {
        "samples" => Path.Combine(AppContext.BaseDirectory, "Data", word),
        "examples" => Path.Combine(SourceTree.Root, word),
        _ => word,
    };
}
