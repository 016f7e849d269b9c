using TwoLayerChainSim.Scenarios.Keys;
using static TwoLayerChainSim.Tests.Manual.ReferencePage;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The generator of keys.md, the short list of scenario keys.</summary>
internal static class KeyReference
{
    /// <summary>The keys that the shipped scenarios, the command <c>new</c> and the manual use most.</summary>
    public static IReadOnlyList<(string Heading, string[] Keys)> Groups { get; } =
    [
        ("The study", ["scheme", "episodes", "replications", "seed", "compare.variants", "compare.delay-devices"]),
        ("The deployment",
        [
            "environment", "network.mec-nodes", "network.devices-per-mec", "network.wired-rate", "backbone.rate",
            "backbone.file", "load.tasks",
        ]),
        ("Model and data",
        [
            "learning.mode", "learning.data", "learning.partition", "learning.samples-per-device",
            "learning.local-epochs", "learning.parameters", "learning.program",
        ]),
        ("Attacks and faults",
            ["attacks.malicious-fraction", "attacks.update-attack", "attacks.malfunctioning-mec-nodes", "faults"]),
        ("Defences", ["aggregation.rule", "aggregation.check", "two-layer.quality-check"]),
        ("Chains", ["gmuc.shards", "gmuc.consensus", "flchain.consensus"]),
    ];

    public static string Write() => string.Concat(Groups.Select(group =>
        $"## {group.Heading}\n\n"
        + FormatTable(["key", "default", "meaning"], group.Keys.Select(DescribeKey))));

    private static string[] DescribeKey(string path)
    {
        var key = Assert.Single(ScenarioKeys.All, key => key.Path == path);

        // A description is written for the list of all keys, where the fields of a fault follow.
        var meaning = Escape(key.Description).Replace(
            "listed below", "listed with [all keys](../../topologies/README.md#faults)", StringComparison.Ordinal);
        var choices = key.Choices.IsEmpty ? "" : $". Choices: {Escape(key.Allowed)}";
        return [FormatCode(key.Path), FormatCode(key.Default), meaning + choices];
    }
}
