using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Studies.Explaining;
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
        Assert.Equal(3 + 1, recording.Milestones.Blocks.Count);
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

    [Fact]
    public void The_classroom_shows_an_exclusion_and_a_refetch_in_two_shards()
    {
        var path = Path.Combine(study.NewFolder(), "episode.html");

        Assert.Equal(0, InProcessCli.RunReal("why", "classroom", "--play", path).ExitCode);

        var page = File.ReadAllText(path);
        Assert.Matches(@"Device \d+ \(an attacker\) is excluded\. It failed the update check in episode 2", page);
        Assert.Matches(@"Site (\d) is malfunctioning(?s:.*)Shard \d refetches the block of site \1", page);
        var chains = Assert.Single(Episodes(page))["chains"]!.AsArray();
        Assert.Equal(
            ["[0,1,2,3]", "[4,5,6,7]"],
            chains.Where(chain => chain!["cell"] is null).Select(chain => chain!["nodes"]!.ToJsonString()));
        Assert.Equal(Enumerable.Repeat(2, 8 + 2), chains.Select(chain => chain!["blocks"]!.AsArray().Count));
    }

    /// <summary>A page is opened through xdg-open, which a script that records its argument replaces here.</summary>
    [ProgramFact("script --version")]
    [Trait("Category", "Linux")]
    [Trait("Category", "LongManual")]
    public void Only_a_user_at_a_desktop_who_names_no_file_gets_a_browser()
    {
        using var cli = new CliRunner();
        var opener = cli.Write("xdg-open", "#!/bin/sh\necho \"$1\" >> opened.txt\n");
        cli.Execute("chmod", "+x", opener);
        cli.Environment["PATH"] = $"{cli.Folder}:{Environment.GetEnvironmentVariable("PATH")}";
        cli.Environment["WAYLAND_DISPLAY"] = "";
        var why = $"dotnet '{cli.Program}' why '{study.Scenario}' --episode 1 --play";

        // The opener runs beside the command, so the last case waits for it.
        var cases = $"DISPLAY= {why}; export DISPLAY=:0; {why} named.html; {why} > answer.txt; {why}; "
            + "timeout 60 sh -c 'until [ -s opened.txt ]; do sleep 0.1; done'";
        cli.Execute("script", "-qec", cases, "/dev/null");

        Assert.EndsWith("/episode.html", Assert.Single(File.ReadAllLines(Path.Combine(cli.Folder, "opened.txt"))));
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
