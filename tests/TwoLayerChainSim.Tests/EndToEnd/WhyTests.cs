using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The reason of a delay, asked for and in every comparison.</summary>
[Trait("Category", "EndToEnd")]
public class WhyTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Fact]
    public void The_path_sums_to_the_delay_and_the_savings_come_largest_first()
    {
        var result =
            InProcessCli.RunReal("why", study.Scenario, "--scheme", "flchain", "--episode", "2", "--format", "json");

        Assert.True(result.ExitCode == 0, result.Error);
        var answer = JsonElement.Parse(result.Out);
        double[] Numbers(string table, string column) =>
            [
                .. answer.GetProperty("tables").GetProperty(table).EnumerateArray()
                    .Select(row => row.GetProperty(column).GetDouble()),
            ];
        Assert.Equal(2, answer.GetProperty("episode").GetInt32());
        Assert.Equal(answer.GetProperty("delay_s").GetDouble(), Numbers("path", "time_s").Sum(), 1e-9);
        var savings = Numbers("savings", "saved_s");
        Assert.NotEmpty(savings);
        Assert.Equal(savings.OrderDescending(), savings);
    }

    [Theory]
    [InlineData("", @"took 0\.[345]\d+ s")]
    [InlineData(" --set blockfl.wait=1s", @"longest step \(0\.\d+ s\): the miners waited before mining")]
    public void Miners_idle_only_if_the_user_says_so_and_are_then_not_said_to_mine(string wait, string expected)
    {
        var command = "why --sites 4 --devices 20 --model-size 100kB --environment campus --designs blockfl-pow "
            + $"--episode 1{wait}";

        Assert.Matches(expected, Regex.Replace(InProcessCli.RunAsTyped(command.Split(' ')).Out, @"\s+", " "));
    }

    [Theory]
    [InlineData("--crashed 1 --beside central", @"Central server stopped without the fault crashed !")]
    [InlineData("--crashed 2", @"1\. Episode \d of two-layer ended without a model [^!]*crashed \S+ s \S+ s !")]
    public void A_stopped_design_has_no_time_and_only_the_removal_of_its_fault_helps(string options, string expected)
    {
        var answer = InProcessCli.RunAsTyped($"why --sites 4 --devices 16 --model-size 1MB {options}".Split(' ')).Out;

        Assert.Matches(expected, Regex.Replace(answer, @"\s+", " "));
    }

    [Fact]
    public void Only_the_removal_of_a_timed_outage_saves_its_time()
    {
        const string Question =
            $"why --designs flchain --sites 4 --devices 8 {LargeModel} --episodes 2 --episode 2 --format json";
        static JsonElement Ask(string faults) => JsonElement.Parse(
            InProcessCli.RunAsTyped([.. Question.Split(' '), "--set", $"faults=[{faults}]"]).Out);

        var stalled = Ask("{kind: mec-down, count: 2, start: 120 s, stop: 500 s}");

        var cost = stalled.GetProperty("delay_s").GetDouble() - Ask("").GetProperty("delay_s").GetDouble();
        var saving = stalled.GetProperty("tables").GetProperty("savings")[0];
        Assert.Equal(cost, saving.GetProperty("saved_s").GetDouble(), 1e-6);
    }

    [Fact]
    public void A_harmless_outage_hides_no_bottleneck() => Assert.Contains(
        "s less with instant backbone transfers",
        CommandReply.Ask(
            "why --designs flchain --sites 4 --devices 16 --model-size 1MB --backhaul 20Mbit/s --episode 2 "
                + "--set faults=[{kind:~mec-down,nodes:~[3],start:~8s}]",
            study.NewFolder()).Text);

    [Fact]
    public void A_vote_that_ends_just_before_an_outage_does_not_save_it() => Assert.Contains(
        "s less without the fault",
        CommandReply.Ask(
            "why --environment feng2022 --sites 4 --devices 16 --model-size 100kB --designs flchain --episodes 4 "
                + "--set attacks.malfunctioning-mec-nodes=0 --attackers 0 "
                + "--set faults=[{kind:~mec-down,nodes:~[0,1],start:~3s,stop:~300s}]",
            study.NewFolder()).Text);

    [Theory]
    [InlineData("80", @"largest part, [0-9.]+ s in [0-9]+ steps, went to transfers from sites to devices")]
    [InlineData("8", @"Its longest step \([0-9.]+ s\): device [0-9]+ trained")]
    public void The_verdict_names_a_single_step_only_if_it_dominates_its_kind(string devices, string pattern)
    {
        var result = InProcessCli.RunAsTyped(
            ["why", "--devices", devices, "--model-size", "5MB", "--episode", "1", "--environment", "public-5g"]);

        Assert.Matches(pattern, result.Out.ReplaceLineEndings(" "));
    }

    [Fact]
    public void A_site_of_the_answer_selects_its_MEC_node_in_a_trace()
    {
        string Trace(params string[] options)
        {
            var path = Path.Combine(study.NewFolder(), "trace.json");
            Assert.Equal(0, InProcessCli.RunReal(["why", study.Scenario, "--trace", path, .. options]).ExitCode);
            return File.ReadAllText(path);
        }

        var ofSite = Trace("--trace-node", "site 2");

        Assert.Contains("MEC node 2", ofSite);
        Assert.Equal(Trace("--trace-node", "MEC node 2"), ofSite);
        Assert.NotEqual(Trace(), ofSite);
    }

    [Fact]
    public void A_comparison_explains_the_delay_gap_and_shows_the_stages()
    {
        var folder = study.Compare(
            "reason", "--set", "learning.mode=timing-only", "--set", "compare.delay-schemes=[flchain, vanilla-ideal]",
            "--set", "compare.delay-devices=[3]", "--set", "compare.delay-replications=10");
        var page = File.ReadAllText(Path.Combine(folder, "report.html"));
        var stages = ResultFolderCheck.Rows(Path.Combine(folder, "figures", "fig5b-stages.csv"));
        var delays = ResultFolderCheck.Rows(Path.Combine(folder, "figures", "fig5b.csv"))[^1];

        Assert.Matches(
            @"FLchain is slower than the \w+ server[^<]* because of [^<]+ s median episode", page);
        Assert.All(stages, bar =>
        {
            var seconds = bar.Where(cell => cell.Key.EndsWith("_time_s", StringComparison.Ordinal))
                .Sum(cell => double.Parse(cell.Value, CultureInfo.InvariantCulture));
            var delay = delays[$"{bar["scheme"].Replace('-', '_')}_delay_s"];
            Assert.Equal(1, seconds / double.Parse(delay, CultureInfo.InvariantCulture), 1e-9);
        });
    }

    /// <summary>
    /// ui.perfetto.dev needs names for all tracks, no overlap on a track, and arrows between open slices.
    /// </summary>
    [Theory]
    [InlineData("two-layer", "movement.model=random-waypoint")]
    [InlineData("flchain", "load.tasks=2")]
    [InlineData("blockfl-pow", "consensus.fork-policy=longest-chain")]
    public void A_trace_meets_the_requirements_of_Perfetto(string scheme, string setting)
    {
        var path = Path.Combine(study.NewFolder(), "trace.json");
        var result = InProcessCli.RunReal("why", study.Scenario, "--scheme", scheme, "--set", setting, "--trace", path);

        Assert.True(result.ExitCode == 0, result.Error);
        var events = JsonElement.Parse(File.ReadAllText(path)).GetProperty("traceEvents").EnumerateArray()
            .ToArray();
        var named = events.Where(one => Text(one, "name") == "thread_name").Select(Track).ToHashSet();
        var (open, arrows) = (new Dictionary<int, (decimal Begin, decimal End)>(), new Dictionary<int, decimal>());
        var last = 0m;
        foreach (var one in events.Where(one => Text(one, "ph") != "M"))
        {
            var at = one.GetProperty("ts").GetDecimal();
            Assert.True(at >= last && named.Contains(Track(one)));
            last = at;
            if (Text(one, "ph") == "X")
            {
                Assert.True(at >= open.GetValueOrDefault(Track(one)).End);
                open[Track(one)] = (at, at + one.GetProperty("dur").GetDecimal());
                continue;
            }

            Assert.InRange(at, open[Track(one)].Begin, open[Track(one)].End - 0.001m);
            var id = one.GetProperty("id").GetInt32();
            Assert.True(Text(one, "ph") == "s" ? arrows.TryAdd(id, at) : arrows[id] <= at);
        }

        Assert.NotEmpty(arrows);
    }

    private static string Text(JsonElement one, string property) => one.GetProperty(property).GetString()!;

    private static int Track(JsonElement one) => one.GetProperty("tid").GetInt32();

    [Fact]
    public void The_page_shows_what_its_command_prints() => CommandPage.AssertIsTrue("guides/why.md");
}
