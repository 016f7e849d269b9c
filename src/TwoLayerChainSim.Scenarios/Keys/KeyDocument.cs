using System.Text;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>The generator of <c>topologies/README.md</c>, the reference of all scenario keys.</summary>
internal static class KeyDocument
{
    /// <summary>The text before the tables.</summary>
    private const string Introduction = """
        # All scenario keys

        Most studies need only [the most used keys](../docs/reference/keys.md).

        A scenario is a YAML file (UTF-8) with the keys below; omitted keys take their defaults. A value with a
        dimension needs a unit (`0.1 s` and `100 ms` are the same value); delays may also be written in `t`, whose length is the
        key `time-unit`. Numbers are decimal (`010`, `1_000` and `.nan` are refused), booleans are `true` and `false`, lists are
        `[a, b]`. A list counts a repeated item once and sorts its numbers, unless devices or tasks take them in turn. A
        value between 0 and 1 may be a percentage. Paths are relative to the file.
        Aliases, tags and several documents in a file are refused.
        To list all errors in a file:

        ```bash
        twolayerchain validate my.yaml
        ```

        On the command line `--set key=value` sets any key, for instance `--set network.devices-per-mec=20`. `twolayerchain
        show-config FILE` shows every value and where it came from, `twolayerchain list` the choices.

        The key `environment` sets several keys to [measured values and the protocols of a real implementation](#environments);
        the scenario's own values override them.
        A default of `auto` [follows from other keys](../docs/reference/studies.md#defaults), such as the environment. The value in
        brackets applies if nothing else decides it, as in the environment `feng2022`.

        Files here: [classroom.yaml](classroom.yaml), two layers to watch in the player;
        [feng2022.yaml](feng2022.yaml), the paper's study; [flchain-to-two-layer.yaml](flchain-to-two-layer.yaml), one
        choice at a time; [hospitals.yaml](hospitals.yaml), GPUs on cables;
        [unequal-tasks.yaml](unequal-tasks.yaml) and [second-task.yaml](second-task.yaml), several tasks;
        [secure-aggregation.yaml](secure-aggregation.yaml), the price of hiding updates;
        [hierarchical.yaml](hierarchical.yaml), several rounds within each site;
        [leakage.yaml](leakage.yaml), what updates give away;
        [smart-contract.yaml](smart-contract.yaml), a contract with IPFS;
        [faults-example.yaml](faults-example.yaml), faults in phases;
        [attack-suite.yaml](attack-suite.yaml) and [stress-gmuc.yaml](stress-gmuc.yaml), for the command stress;
        games/, for the command game: [docs/games.md](../docs/games.md).

        Write a fault as `- {kind: crash, on: mec-nodes, count: 1, from-episode: 2, to-episode: 3}`; see [its fields](#faults).
        The command line can only replace the whole list; `--set faults=[]` turns it off.

        Sources marked [P] are decisions of this project where no paper gives the value, with the reason. References: Castro &
        Liskov 1999 (PBFT, OSDI); Feng 2022 (Two-Layered Blockchain Architecture for Federated Learning over the Mobile Edge
        Network, IEEE Network); Hieu 2020 (Resource Management for Blockchain-enabled Federated Learning); Hsu 2019
        (arXiv 1909.06335); Kang 2019 (Incentive Mechanism for Reliable Federated Learning, IEEE IoT J.); Kim 2020 (Blockchained
        On-Device Federated Learning, IEEE Commun. Lett.); LeCun 1998 (MNIST); Majeed & Hong 2019 (FLchain, APNOMS);
        McMahan 2017 (FedAvg, AISTATS). Measurements: Bonawitz 2019 (Towards Federated Learning at Scale, MLSys); IBM Cloud 2024
        (network latency of virtual private clouds, in its documentation); Kutila and 5GAA 2019 (LTE-V2X in the field, as a public survey
        quotes them); lib25519 2024 (its table of speeds); Narayanan 2021 (A Variegated Look at 5G in the Wild, SIGCOMM, and its
        artifact); NVIDIA 2021 (ResNet-50 v1.5 for PyTorch, in its DeepLearningExamples); Opensignal 2019 (rural USA);
        Rischke 2021 (5G Campus Networks, IEEE Access); Yang 2021 (FLASH, WWW, and its code).

        This file is written by `twolayerchain list --markdown`; a test compares it with the program.

        """;

    private const string NetworkFiles = """

        ## Network files

        `backbone.file` is GraphML, plain or gzipped, as the Internet Topology Zoo, yEd, networkx, igraph, Gephi, Cytoscape and
        Neo4j write it. GML, node-link JSON and [lists of sites](../docs/reference/input-files.md) work too.
        A link carries both directions: a directed edge makes one link, with or without its reverse, and keeps its own rate.
        Self-loops are ignored. Names are case-insensitive. Besides the attributes below, links may have
        [delays, rates and lengths](../docs/reference/input-files.md#attributes-of-links) such as `latency_ms`.
        A message names all others.

        | of | attribute | meaning |
        |---|---|---|

        """;

    /// <summary>
    /// Returns the reference in Markdown: keys by section, choices, network attributes and environments.
    /// </summary>
    public static string ToMarkdown()
    {
        var text = new StringBuilder(Introduction);
        string? section = null;

        // The fields of a fault are listed as if they were a section.
        foreach (var key in ScenarioKeys.WithFaultFields)
        {
            if (key.Section != section)
            {
                section = key.Section;
                text.Append(section.Length == 0 ? "\n## Top level\n\n" : $"\n## {section}\n\n");
                text.Append("| key | default | allowed | meaning | source |\n|---|---|---|---|---|\n");
            }

            var defaultValue = key.DefaultText.Length == 0 ? "" : $"`{key.DefaultText}`";
            text.Append(FormatRow($"`{key.Path}`", defaultValue, key.Allowed, key.Description, key.Source));
        }

        text.Append("\n## Choices\n\n| key | word | meaning | source |\n|---|---|---|---|\n");
        foreach (var key in ScenarioKeys.WithFaultFields.Where(key => key is { IsList: false, Choices.IsEmpty: false }))
        {
            foreach (var choice in key.Choices)
            {
                text.Append(FormatRow($"`{key.Path}`", $"`{choice.Name}`", choice.Description, choice.Source));
            }
        }

        text.Append(NetworkFiles);
        foreach (var attribute in NetworkAttribute.All)
        {
            text.Append(FormatRow(
                $"{attribute.Domain}", string.Join(", ", attribute.Names.Select(name => $"`{name}`")),
                attribute.Meaning));
        }

        text.Append("\n## Environments\n\n| environment | key | value | source |\n|---|---|---|---|\n");
        foreach (var environment in EnvironmentCatalog.Entries)
        {
            // The environment metro-5g lists all its values. The others list only the values that differ from it.
            var metro = EnvironmentCatalog.Metro;
            var listed = environment.Values.Where(value => environment == metro || metro.Find(value.Key) != value);
            foreach (var value in listed)
            {
                text.Append(FormatRow($"`{environment.Name}`", $"`{value.Key}`", $"`{value.Value}`", value.Source));
            }
        }

        text.Append("""

            Keys that `rural-lte`, `wide-area` and `campus` do not name here are as in `metro-5g`, but `campus` keeps the ordinary
            bandwidths, `radio.neighbour-load` and `d2d.range`, which nobody measured there.
            `cross-silo` has no phones. It takes only the backbone's delays and the settings of the implementation, such as
            `network.overheads`, from `metro-5g`.

            """);
        return text.ToString();
    }

    private static string FormatRow(params IEnumerable<string> cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal)))} |\n";
}
