using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Tests.Releases;

namespace TwoLayerChainSim.Tests.Experiments.Scenario;

/// <summary>Each entry of "Results that change" either warns a stored study, or cannot concern one.</summary>
public class ListedCorrectionTests
{
    /// <summary>Words of an entry, and words of its subject in <see cref="ModelRevision.Corrections"/>.</summary>
    private static readonly (string Entry, string Subject)[] Announced =
    [
        ("rose only for a while", "steady state"), ("Relays piled up", "relays"), ("its own election", "elections"),
        ("a minority of the devices", "quorum of devices"), ("tested its load", "plan with transactions"),
        ("each dated row", "repeated measurements"), ("the cell beside", "cells of their own"),
        ("wrote no `site-loads.csv`", "loads of the advice"), ("had never reached them", "missed models"),
        ("sent to a site that was down", "sites that are down"), ("down for one task", "shared sites"),
        ("40 lucky runs", "deadline with sites down"), ("After one timeout", "chained HotStuff"),
        ("still at work", "asynchronous FLchain"), ("If all workers", "without workers"),
        ("Mined blocks took time", "mined blocks"), ("Slow links alone", "slow links"),
        ("every voter withheld", "withheld"), ("Crowdsensing ignored", "crowdsensing"),
        ("the worst to lose", "worst link"), ("Dead sites relayed", "sites that are down"),
        ("cut off all devices", "are cut off"), ("altered the same messages", "random faults"),
        ("a member decided a block", "blocks in transit"), ("before its copy had crossed", "faulty validators"),
        ("episodes that ran on", "loads of concurrent tasks"), ("a much faster task", "late faults"),
        ("three timeouts in a row", "timeouts of chained protocols"), ("per day was too high", "the amounts and"),
        ("fullest site of each episode", "the fullest site"), ("One distant validator", "steady state"),
        ("until it missed `learning.deadline`", "deadline for training"),
        ("hired alone", "probation and the lost groups"), ("could be called the fastest", "exclude honest devices"),
        ("skipped numbers of sites", "the fewest sites"), ("could miss a leader", "draws of outages"),
        ("replaced your", "attack keys"), ("missed splits", "ledger attacks"),
        ("could have fewer episodes", "curves and maps"), ("left out the first episodes", "first episodes"),
        ("judged its deadline", "deadline with sites down"), ("median of three episodes", "worst link"),
        ("miners idled", "wait of miners"), ("just filled", "steady state"), ("gave themselves away", "on cheating"),
        ("never advised more shards", "deadline with sites down"), ("use up its tolerance", "break a shard"),
        ("counted as a break by", "ledger attacks"), ("a fork repeats the uploads", "tuned mining rate"),
        ("trained again after a fork", "repeated training"), ("was compromised already", "beside compromised sites"),
        ("at which they had spread", "mined blocks"), ("could fall into two shards", "in the server's shard"),

        ("kept queues", "the queues"), ("attackers on probation", "on probation"),
        ("Proposers took turns", "the proposers"), ("A malicious miner", "mined blocks"),
        ("at a leader that was down", "leaders that are down"), ("reduced BFT and DPoS", "elected leaders"),
        ("slow start delayed", "slow start"), ("`devices.csv` disagreed", "devices.csv"),
        ("that sends a mean", "sends a mean"), ("checked a queued update", "asynchronous FLchain"),
        ("Among equal reputations", "equal reputations"), ("mark that was not closed", "quotation marks"),
        ("aligned by spaces", "gaps between spaces"), ("A row of units", "units"), ("An accent", "accents"),
        ("of a ping table", "pings"), ("ranked other rivals", "ranking"), ("includes zero", "ranking"),
        ("rows of `--metric`", "tables of lists"), ("transactions overload", "long operation"),
        ("crashed sites had to lead", "long operation"), ("only with the first leader", "long operation"),
        ("ignored `--crashed`", "long operation"), ("counted `consensus.workers`", "chain's capacity"),

        ("If a shard went down", "payments of a shard"), ("`--voters` did not reach", "the voters"),
        ("count as backdoored", "backdoors"), ("Informed attacks", "attackers' knowledge"),
        ("Headings such as", "headings"), ("day numbers", "day numbers"), ("could put a server", "server's site"),
        ("a run that had stopped", "stopped runs"), ("half of a site's devices", "attacks and"),
        ("A limit was `confirmed`", "confirmed limits"),
    ];

    /// <summary>The entries for which a stored study has the keys or input files of its former results.</summary>
    private static readonly string[] WithoutEffect =
    [
        "tored studies keep", "set or stored still acts", "In the third question", "A DataFrame's column",
        "timed BlockFL in Fig. 5b", "If an option repeated a default", "kept a file's own layout",
    ];

    [Fact]
    public void Every_entry_has_a_correction_of_its_revision()
    {
        var entries =
            from release in Changelog.Read().Split("\n## ").Skip(1).Index()
            let section = Regex.Match(release.Item, @"(?s)### Results that change\n(.*?)(\n#|\z)").Groups[1].Value
            from entry in section.Split("\n- ").Skip(1)
            select (Revision: ModelRevision.Current - release.Index, Text: Regex.Replace(entry, @"\s+", " "));

        Assert.All(Announced, row => Assert.Contains(entries, entry => entry.Text.Contains(row.Entry)));
        Assert.All(entries.Where(entry => !WithoutEffect.Any(entry.Text.Contains)), entry => Assert.Contains(
            ModelRevision.Corrections.Where(correction => correction.Revision == entry.Revision),
            correction =>
                Announced.Any(row => entry.Text.Contains(row.Entry) && correction.Subject.Contains(row.Subject))));
    }
}
