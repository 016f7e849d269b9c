using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answers on storage, traffic and energy.</summary>
[Trait("Category", "EndToEnd")]
public class AmountTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small =
        "--sites 4 --devices 20 --model-size 5MB --episodes 2 --replications 2 --set learning.mode=timing-only";

    [Fact]
    public void A_run_gives_a_thousand_times_the_mean_episode()
    {
        var (text, folder) = Ask("run --designs flchain --metric disk,traffic,energy --verbose");

        var totals = Regex.Match(text, @"1,000 episodes need ([\d.]+) GB of \w+, ([\d.]+) GB of \w+ and ([\d.]+) kJ");
        Assert.True(totals.Success, text);
        Assert.Equal(1, 1e6 * Read(1) / GetMean(folder, "storage"), tolerance: 0.005);
        Assert.Equal(1, 1e6 * Read(2) / GetMean(folder, "bytes_total"), tolerance: 0.005);
        Assert.Equal(1, Read(3) / (GetMean(folder, "energy") + GetMean(folder, "energy_mec")), tolerance: 0.005);
        Assert.Contains("omits idle servers", text);

        double Read(int group) => CsvNumbers.TryParse(totals.Groups[group].Value)!.Value;
    }

    [Theory]
    [InlineData("run --designs central --metric disk", "^The central server has no ledger. An episode")]
    [InlineData("run --metric ledger_bytes --verbose", "kB of ledger growth and .* MB of storage .* counts digests")]
    [InlineData("run --metric accuracy,forks",
        "^These runs did not measure accuracy. It needs .* Forks per episode: 0")]
    [InlineData("compare --designs central,two-layer-averaged,flchain --metric disk",
        @"^Two-layer averaged has the lowest storage .* ahead of FLchain.* Per day .* The central server has no")]
    [InlineData("compare --designs central,flchain --metric ledger_bytes",
        "^The ledger growth per episode of FLchain .* The storage per episode .* counts digests")]
    [InlineData("compare --metric disk,traffic,energy", "Per day .* Per participating .* omits idle servers")]
    [InlineData("sweep --axis scheme=central,two-layer-averaged,flchain --metric disk --verbose",
        "Two-layer averaged has the lowest storage.* Per 1,000 episodes, storage is [1-9][^ ]* GB to")]
    [InlineData("sweep --axis scheme=central,two-layer,flchain --metric ledger_bytes",
        "^(Two-layer|FLchain) has the lowest ledger growth.* and storage is .* counts digests")]
    public void An_answer_says_what_an_amount_covers(string command, string pattern) =>
        Assert.Matches(pattern, Ask(command).Text);

    [Theory]
    [InlineData("run --designs flchain")]
    [InlineData("run --designs flchain --tasks 2")]
    [InlineData("compare --designs flchain,central")]
    [InlineData("sweep --designs flchain,two-layer")]
    public void A_participating_device_uploads_one_model(string command) => Assert.Matches(
        @"uplink traffic is 5\.00 MB.* devices were absent",
        Ask($"{command} --metric bytes_uplink --verbose").Text);

    [Fact]
    public void A_day_and_the_absent_devices_follow_from_the_episodes()
    {
        var (text, folder) = Ask("run --designs flchain --metric disk,traffic --verbose");

        var gigabytes = GetMean(folder, "storage") * 86_400 / GetMean(folder, "delay") / 1e9;
        Assert.Contains($"Per day of continuous episodes, storage is {gigabytes:0} GB", text);
        Assert.Contains($"{20 - GetMean(folder, "devices_selected"):0.#} of 20 devices were absent", text);
    }

    [Fact]
    public void A_device_that_works_on_an_earlier_update_is_not_absent()
    {
        var reply = AskWithTasks("--devices 40 --set flchain.mode=asynchronous --set movement.churn=0 --metric energy");

        var joules = Regex.Match(reply.Text, @"energy is ([\d.]+) J; on average, 0 of 40 devices were absent");
        Assert.True(joules.Success, reply.Text);
        Assert.Equal(1, 40 * CsvNumbers.TryParse(joules.Groups[1].Value)!.Value / reply.Measure("energy"), 0.01);
    }

    [Theory]
    [InlineData("compare --metric disk,traffic", "Receivers per update,Storage per day,Traffic per device")]
    [InlineData("compare --metric disk --backhaul 1Gbit/s,2Gbit/s", "FLchain,Two-layer per day,FLchain per day")]
    public void The_rates_are_the_last_columns(string command, string end) => Assert.EndsWith(
        end, File.ReadLines($"{Ask($"{command} --designs two-layer,flchain").Folder}/table.csv").First());

    [Fact]
    public void The_stored_run_repeats_its_metrics()
    {
        var folder = Ask("run --metric disk").Folder;

        var again = InProcessCli.RunAsTyped(["run", $"{folder}/config.yaml", "--output", scratch.NewFolder()]);

        Assert.Matches(@"^Two-layer needs \S+ MB of storage", again.Out);
    }

    [Fact]
    public void The_storage_per_day_adds_up_the_rates_of_the_tasks()
    {
        var reply = AskWithTasks("--devices 32 --tasks 8 --model-size 1MB --environment public-lte --metric disk");

        var perSecond = Enumerable.Range(0, 8)
            .Sum(task => reply.Measure("storage", ("task", $"{task}")) / reply.Measure("delay", ("task", $"{task}")));
        var perDay = Regex.Match(reply.Text, @"storage is (\d+) GB\.").Groups[1].Value;
        Assert.Equal(1, 1e9 * CsvNumbers.TryParse(perDay)!.Value / (perSecond * TimeSpan.SecondsPerDay), 0.1);
    }

    [Fact]
    public void The_traffic_of_unequal_tasks_covers_all_of_them_during_an_episode_of_the_slowest()
    {
        var reply = AskWithTasks("--devices 16 --tasks 2 --model-size 400kB,4MB --metric traffic");

        var megabytes = Regex.Match(reply.Text, @"For the largest model \(4 MB\): FLchain needs (\d+) MB").Groups[1];
        double Measure(string metric, int task) => reply.Measure(metric, ("task", $"{task}"));
        var pace = Measure("delay", task: 1) / Measure("delay", task: 0);
        var expected = Measure("bytes_total", task: 1) + (pace * Measure("bytes_total", task: 0));
        Assert.Equal(1, 1e6 * CsvNumbers.TryParse(megabytes.Value)!.Value / expected, tolerance: 0.05);
        Assert.Contains("Amounts cover all tasks during one episode of the slowest.", reply.Text);
    }

    [Fact]
    public void A_share_of_all_traffic_is_not_shown_as_the_traffic_of_a_device()
    {
        const string Command = "compare --designs two-layer,flchain --metric traffic";

        Assert.DoesNotContain("per device", Ask(Command).Text);
        Assert.Contains("its share of all traffic is", Ask($"{Command} --verbose").Text);
    }

    private CommandReply AskWithTasks(string options) => CommandReply.AskVerbose(
        $"run --designs flchain --sites 4 --episodes 20 --replications 1 --set learning.mode=timing-only {options}",
        scratch.NewFolder(), "--verbose");

    private static double GetMean(string folder, string metric) => ResultFolderCheck.Rows($"{folder}/metrics.csv")
        .Where(row => row["metric"] == metric && row["episode"] != "")
        .Average(row => CsvNumbers.TryParse(row["value"])!.Value);

    private (string Text, string Folder) Ask(string command)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunReal([.. $"{command} {Small}".Split(' '), "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Error);
        return (Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
