using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.World.Traces;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answers of the commands with <c>--traces</c>.</summary>
[Trait("Category", "EndToEnd")]
public sealed class TraceAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>, IDisposable
{
    private const string Timed = "--episodes 2 --replications 1 --model-size 2MB --set learning.mode=timing-only";
    private const string Constant = "id,uplink (Mbit/s),downlink (Mbit/s)\na,10,20\nb,30,50\nc,40,90";

    private readonly TraceFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData($"run {Timed}")]
    [InlineData($"compare {Timed} --designs flchain,central")]
    [InlineData($"sweep {Timed} --designs flchain --axis sites=4,5")]
    [InlineData("plan --sites 4 --devices 16 --model-size 2MB --quick")]
    [InlineData($"why {Timed}")]
    public void An_answer_names_the_file_its_rates_and_the_assumption(string command) => Assert.Matches(
        @"3 traces of traces.csv: median downlink 50 Mbit/s, slowest 20 Mbit/s \(uplink: 30 and 10\). "
            + ".* gets 1/n of its rate",
        Ask(command, Constant));

    [Theory]
    [InlineData("central")]
    [InlineData("two-layer")]
    [InlineData("blade-fl")]
    public void The_deadline_that_an_answer_names_cuts_off_only_the_device_at_rate_zero(string design)
    {
        var traces = TraceFiles.StallOne(12, uplink: 0, downlink: 0);
        string[] list = [.. _files.ListDevices(12, perSite: 4).SelectMany(setting => new[] { "--set", setting })];
        var command = $"run --designs {design} {Timed} --set movement.churn=0 --metric updates_aggregated";

        var advice = Regex.Match(
            Ask(command, traces, list),
            @"waited 100 h for device d1, whose \w+ was at rate 0. --set (\S+) would cut");
        Assert.True(advice.Success);
        var folder = scratch.NewFolder();
        Assert.DoesNotContain("waited", Ask(command, traces, [.. list, "--set", advice.Groups[1].Value], folder));
        Assert.Contains(",2,updates_aggregated,1,11", File.ReadAllText(Path.Combine(folder, "metrics.csv")));
    }

    [Theory]
    [InlineData("two-layer --model-size 1kB", 0.02, 80, false)]
    [InlineData("two-layer --model-size 2MB", 0.02, 80, true)]
    [InlineData("two-layer --model-size 2MB", 20, 0.02, true)]
    [InlineData("central --model-size 2MB", 20, 0.02, true)]
    [InlineData("smart-contract --model-size 2MB", 0.02, 80, true)]
    [InlineData("central --model-size 2MB --set privacy.group=4", 0.02, 80, true)]
    public void A_deadline_is_advised_only_where_it_shortens_the_episode(
        string design, double uplink, double downlink, bool helps)
    {
        var rows = Enumerable.Range(0, 12).Select(id => id == 1 ? $"d1,{uplink},{downlink}" : $"d{id},20,80");
        var traces = string.Join('\n', rows.Prepend("id,uplink (Mbit/s),downlink (Mbit/s)"));
        string[] list = [.. _files.ListDevices(12, perSite: 4).SelectMany(setting => new[] { "--set", setting })];
        var command = $"run --episodes 2 --replications 1 --set learning.mode=timing-only --designs {design}";
        CommandReply Run(params string[] more) => CommandReply.Ask(
            command, scratch.NewFolder(), ["--traces", _files.Write("traces.csv", traces), .. list, .. more]);

        var before = Run();

        var advice = Regex.Match(before.Text, @"--set (\S+) would cut it off");
        var after = Run("--set", advice.Success ? advice.Groups[1].Value : "collection.deadline=1s");
        Assert.Contains("An episode waited", before.Text);
        Assert.Equal((helps, helps), (advice.Success, after.Measure("delay") < before.Measure("delay") / 2));
    }

    [Fact]
    public void A_sweep_of_a_factor_names_its_range() => Assert.Contains(
        "uplinks × 2 to 4 and downlinks × 1",
        Ask($"sweep {Timed} --designs flchain --axis devices.uplink-factor=2,4", Constant));

    [Fact]
    public void A_rare_outage_is_named_and_does_not_make_every_remedy_look_useless()
    {
        // One run in about 40 starts in the outage of 10 h.
        const string Traces = "id,time (h),bandwidth (Mbit/s)\na,0,0\na,10,10\na,1600,10";
        var answer = Ask("plan --sites 4 --devices 8 --model-size 5MB --deadline 15s --verbose", Traces);

        Assert.Matches(@"waited [\d.]+ h for a device with trace a", answer);
        Assert.DoesNotMatch(@"\(about [\d,]{5,} s\)", answer);
    }

    [Fact]
    public void The_median_time_to_an_accuracy_does_not_hide_a_run_with_an_outage() => Assert.Matches(
        @"\(median\): .* But one run of .* takes [\d.]+ h",
        Ask(
            "compare --sites 2 --devices 4 --designs flchain,central --episodes 2 --replications 15 "
                + "--set compare.target-accuracy=0.2 --verbose",
            "id,time (h),bandwidth (Mbit/s)\na,0,0\na,10,10\na,120,10"));

    [Theory]
    [InlineData("a,1,500", "uplinks")]
    [InlineData("a,500,1", "downlinks")]
    public void Plan_names_the_slow_direction_as_the_bottleneck(string row, string links) => Assert.Contains(
        $"Bottleneck: the devices' {links}; ten times the rate",
        Ask("plan --sites 4 --devices 16 --model-size 2MB --quick --verbose", $"id,up (Mbit/s),down (Mbit/s)\n{row}"));

    [Theory]
    [InlineData("--set radio.downlink-bandwidth=5MHz", "no measured rates")]
    [InlineData("--set radio.uplink-bandwidth=5MHz", "no measured rates")]
    [InlineData("--set radio.shadowing=8dB", "no measured rates")]
    [InlineData("--set devices.cpu-max=4GHz", "no measured speeds")]
    [InlineData("--set movement.churn=0.3", "no measured online times")]
    [InlineData("--set delays=stated", "its rates have no effect")]
    public void A_key_that_loses_its_effect_gets_a_warning(string option, string warning) => Assert.Contains(
        warning, Ask($"run --designs flchain {Timed} {option}", "id,bw_mbps,cpu_ghz,available\na,10,1,1"));

    [Fact]
    public void Why_replaces_its_own_trace_but_not_a_table()
    {
        var (table, trace) = (_files.Write("phones.csv", Constant), _files.Write("episode.json", ""));

        var refusal = InProcessCli.RunAsTyped([.. $"why {Timed} --trace".Split(' '), table]);
        Assert.Equal((2, Constant), (refusal.ExitCode, File.ReadAllText(table)));
        Assert.Contains("write --traces", refusal.Error);
        Assert.Equal(0, InProcessCli.RunAsTyped([.. $"why {Timed} --trace".Split(' '), trace]).ExitCode);
        Assert.Equal(0, InProcessCli.RunAsTyped([.. $"why {Timed} --trace".Split(' '), trace]).ExitCode);
        Assert.Contains("traceEvents", File.ReadAllText(trace));
    }

    private string Ask(string command, string traces, string[]? more = null, string? folder = null)
    {
        string[] output = command.StartsWith("why") ? [] : ["--output", folder ?? scratch.NewFolder()];
        var result = InProcessCli.RunAsTyped(
            [.. command.Split(' '), "--traces", _files.Write("traces.csv", traces), .. more ?? [], .. output]);
        Assert.True(result.ExitCode is 0 or 3 or 4, result.Out + result.Error);
        return Regex.Replace(result.Out + result.Error, @"\s+", " ");
    }
}
