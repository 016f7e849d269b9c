using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The episode that plays, on its own page and in the report.</summary>
[Trait("Category", "EndToEnd")]
public class PlayerTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Every_cause_has_a_kind_and_transfers_run_in_their_direction(string scheme)
    {
        var recording = Record("x", 100_000, $"scheme={scheme}");

        Assert.DoesNotContain(
            recording.World.Simulator.Causes!.MeanSeconds.Keys, cause => CauseKind.Find(cause) is null);
        Assert.Contains(recording.Events, one => one.Activity == Activity.Uplink);
        Assert.All(recording.Events, one => Assert.True(one.Activity switch
        {
            Activity.Uplink => one is { From: >= 3, To: >= 0 and < 3 },
            Activity.Downlink => one is { From: >= 0 and < 3, To: >= 3 },
            Activity.Backbone => one is { From: >= 0 and < 3, To: < 3 },
            Activity.D2D => one is { From: >= 3, To: -1 or >= 3 },
            _ => one.Begin >= recording.Start && one.End <= recording.Episode.EndedAt,
        }));
    }

    [Fact]
    public void Thinning_keeps_rare_events_and_blocks_and_the_page_says_so()
    {
        var recording = Record("x", 200);

        Assert.InRange(recording.Events.Count(), 100, 200);
        Assert.Equal(12, recording.Events.Count(one => one.Activity == Activity.Training));
        Assert.Equal(3 + 1, recording.Blocks.Count());
        Assert.Contains(
            $"of {Record("x", 100_000).Events.Count()} events",
            ReportPage.WritePlayer(new EpisodePlayer([recording]), "x"),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Names_are_escaped_and_moving_devices_have_a_path()
    {
        const string Name = "</script><b a=\"1\"> & {0} ]]>";

        var player = new EpisodePlayer([Record(Name, 200, "movement.model=random-waypoint")]);
        var episode = Assert.Single(Episodes(ReportPage.WritePlayer(player, Name)));

        Assert.Equal(Name, (string?)episode["label"]);
        Assert.False(JsonNode.DeepEquals(episode["places"]![0], episode["places"]!.AsArray()[^1]));
    }

    [Fact]
    public void The_page_plays_the_episodes_that_are_explained()
    {
        var path = Path.Combine(study.NewFolder(), "episode.html");

        var result = InProcessCli.RunReal("why", study.Scenario, "--beside", "flchain", "--play", path);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.All(result.Out.Split('\n'), line => Assert.InRange(line.Length, 0, 80));
        var episodes = Episodes(File.ReadAllText(path));
        Assert.Equal(["Two-layer", "FLchain"], episodes.Select(one => (string?)one["label"]));
        Assert.All(episodes, one =>
        {
            Assert.Contains(
                FormattableString.Invariant($"took {(double)one["seconds"]!:f9} s"), result.Out,
                StringComparison.Ordinal);
            Assert.Equal((int)one["ticks"]!, (int)one["path"]!.AsArray()[^1]![0]!);
        });
    }

    [Fact]
    public void Variants_are_explained_and_played_under_their_names()
    {
        string[] variants = ["--variant", "With D2D:", "--variant", "<b>, no D2D: d2d.enabled=false"];
        var path = Path.Combine(study.NewFolder(), "episode.html");

        var result = InProcessCli.RunReal(["why", study.Scenario, "--play", path, "--format", "json", .. variants]);
        var folder = study.Compare("plays", ["--set", "learning.mode=timing-only", .. variants]);

        Assert.Equal("<b>, no D2D", (string?)JsonNode.Parse(result.Out)!["beside"]![0]!["scheme"]);
        Assert.All([path, Path.Combine(folder, "report.html")], page => Assert.Equal(
            [("With D2D", true), ("<b>, no D2D", false)],
            Episodes(File.ReadAllText(page)).Select(one => (
                (string)one["label"]!,
                one["events"]!.AsArray().Chunk(5).Any(numbers => (int)numbers[2]! == (int)Activity.D2D)))));
    }

    [Theory]
    [InlineData("ends in .html", "--play", "mine.yaml")]
    [InlineData("--beside", "--beside", "flchian")]
    [InlineData("at most 10000", "--play", "--set", "network.devices-per-mec=200", "--set", "network.mec-nodes=60")]
    public void An_invalid_play_request_is_rejected(string message, params string[] options)
    {
        var result = InProcessCli.RunReal(["why", study.Scenario, .. options]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    private static Recording Record(string label, int mostEvents, params string[] settings) =>
        new Explainer(SchemeRuns.Scenario(settings), 0).Record(label, 2, null, mostEvents, default);

    /// <summary>The data of a page that is well-formed and whose policy lets each of its scripts run.</summary>
    private static JsonNode[] Episodes(string page)
    {
        Assert.All(Regex.Matches(page, "<script>(.*?)</script>", RegexOptions.Singleline), script => Assert.Contains(
            Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(script.Groups[1].Value))), page,
            StringComparison.Ordinal));
        var root = XElement.Parse(page[page.IndexOf("<html", StringComparison.Ordinal)..]);
        return [.. root.Descendants().Attributes("data-episode").Select(data => JsonNode.Parse(data.Value)!)];
    }
}
