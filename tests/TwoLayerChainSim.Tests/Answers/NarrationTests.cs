using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Answers;

/// <summary>What the player says about an episode agrees with what a run without the player measures.</summary>
public class NarrationTests
{
    private static readonly string[] Attacked =
    [
        "episodes=4", "network.mec-nodes=4", "network.devices-per-mec=6", "attacks.malicious-fraction=0.2",
        "attacks.malfunctioning-mec-nodes=1",
    ];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void The_numbers_of_two_layer_are_those_of_the_run(int seed)
    {
        string[] settings = [.. Attacked, $"seed={seed}"];
        var episodes = SchemeRuns.Run("two-layer", settings).Reports;

        var narration = Narration.Create(Record(2, settings));

        var accepted = narration.Lines.Select(line => Regex.Match(line.Text, @"agree on a block: (\d+) of"))
            .Where(match => match.Success)
            .Sum(match => int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture));
        var excluded = narration.Marks.Where(mark => mark.Kind == MarkKind.Excluded).DistinctBy(mark => mark.Node);
        Assert.Equal(episodes[1].Counts.Aggregated, accepted);
        Assert.Equal(episodes[1].Counts.Rejected, narration.Marks.Count(mark => mark.Kind == MarkKind.Rejected));
        Assert.Equal(episodes[1].Counts.Refetches, narration.Lines.Count(line => line.Text.Contains("refetches")));
        Assert.Equal(24 - episodes[2].Counts.Selected, excluded.Count());
        Assert.NotEmpty(excluded);
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Every_scheme_marks_its_malfunctioning_node_and_its_rejected_updates(string scheme)
    {
        var recording = Record(2, [.. Attacked, "aggregation.check=reference", $"scheme={scheme}"]);

        var marks = Narration.Create(recording).Marks.ToLookup(mark => mark.Kind, mark => mark.Node);

        var malfunctioning = recording.World.Malfunctioning(2).Index().Where(node => node.Item);
        Assert.Equal(malfunctioning.Select(node => node.Index), marks[MarkKind.Malfunctioning]);
        Assert.Equal(recording.Episode.Counts.Rejected, marks[MarkKind.Rejected].Count());
    }

    [Theory]
    [InlineData("failed the update check in episode 1", "attacks.detected-first=1")]
    [InlineData("was falsely reported by site", "attacks.malicious-fraction=0", "attacks.lying-mec-nodes=true")]
    [InlineData(
        "was blamed for a stalled vote in episode 1", "attacks.malicious-votes=true", "attacks.detected-first=0",
        "attacks.placement=half-cells")]
    [InlineData(
        "was voted out by attackers in episode 1", "attacks.malicious-votes=true", "attacks.placement=together",
        "two-layer.uplink=certified")]
    [InlineData("has too few accepted updates", "two-layer.selection-threshold=0.9")]
    public void An_exclusion_has_its_true_reason(string reason, params string[] settings)
    {
        var marks = Narration.Create(Record(1, [.. Attacked, .. settings])).Marks;

        var reasons = marks.Where(mark => mark.Kind == MarkKind.Excluded).Select(mark => mark.Reason).ToList();
        Assert.NotEmpty(reasons);
        Assert.All(reasons, text => Assert.StartsWith(reason, text));
    }

    [Theory]
    [InlineData("two-layer.certificate-check=true", "refuses it")]
    [InlineData("two-layer.certificate-check=false", "takes it unchecked")]
    [InlineData("attacks.malfunctioning-mec-nodes=4", "No valid copy is in reach")]
    public void A_corrupt_relay_has_its_outcome(string setting, string outcome) => Assert.Contains(
        Narration.Create(Record(2, [.. Attacked, setting])).Lines, line => line.Text.Contains(outcome));

    [Fact]
    public void Each_task_that_shares_a_block_hears_once_that_it_is_decided()
    {
        var explainer = new Explainer(
            SchemeRuns.Scenario("network.mec-nodes=4", "load.tasks=3", "gmuc.chains=area", "gmuc.batch-time=5 s"), 0);

        var narrations = Enumerable.Range(0, 3).Select(
            task => Narration.Create(explainer.Record("x", 1, task, 1000, default))).ToList();

        Assert.Single(narrations, one => one.Lines.Any(line => line.Text.Contains("Shard 0 starts to vote")));
        Assert.All(narrations, one => Assert.Single(one.Lines, line => line.Text == "Shard 0 agrees on its block."));
    }

    [Fact]
    public void Votes_of_a_MEC_node_count_as_local_until_its_shard_votes()
    {
        var recording = Record(2, Attacked);

        var globalStart = Assert.Single(recording.VotingPeriods, one => one.Activity == Activity.GlobalVotes).Begin;
        var votesOfMecNodes = recording.Events
            .Where(one => one is { Activity: Activity.LocalVotes or Activity.GlobalVotes, From: < 4 })
            .ToLookup(one => one.Begin >= globalStart, one => one.Activity);
        Assert.Equal([Activity.LocalVotes], votesOfMecNodes[false].Distinct());
        Assert.Equal([Activity.GlobalVotes], votesOfMecNodes[true].Distinct());
        Assert.Equal(4, recording.VotingPeriods.Count(one => one.Activity == Activity.LocalVotes));
    }

    [Fact]
    public void A_committee_that_gives_up_names_its_time_limit_on_the_critical_path()
    {
        var recording = Record(1, ["faults=[{kind: crash, on: mec-nodes, count: 2}]"]);

        var steps = recording.Path!.Segments.Select(one => ExplanationText.DescribeSegment(one, recording.Names));

        Assert.Contains("a committee's time limit ran out", steps);
    }

    [Theory]
    [InlineData(0.4999, "0.49")]
    [InlineData(0.29, "0.29")]
    public void A_reputation_is_rounded_down(double value, string text) =>
        Assert.Equal(text, Narration.FormatReputation(value));

    private static Recording Record(int episode, string[] settings) =>
        new Explainer(SchemeRuns.Scenario(settings), 0).Record("x", episode, null, 100_000, default);
}
