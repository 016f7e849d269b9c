using System.Text;
using TwoLayerChainSim.Commands.Run;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The file devices.csv, and the figures and sentences on honest and malicious devices.</summary>
[Trait("Category", "EndToEnd")]
public class DeviceTableTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Attacked = "--sites 4 --devices 24 --episodes 3 --attackers 25% --set incentive=contract "
        + "--set learning.mode=timing-only";

    [Fact]
    public void The_rows_give_the_metrics_and_the_figures()
    {
        var (result, folder) = Execute($"run {Attacked} --verbose");

        var rows = Read(folder, "devices.csv");
        double Summarise(string metric) => Parse(
            Read(folder, "summary.csv").Single(row => row["metric"] == metric && row["episode"] == "3")["mean"]);
        var last = rows.Where(row => row["episode"] == "3").ToLookup(row => row["malicious"]);
        Assert.Equal(4 * 3 * 24, rows.Length);
        Assert.Equal(Summarise("payment"), last.Sum(group => group.Sum(row => Parse(row["payment"]))) / 4, 1e-9);
        Assert.Equal(Summarise("utility_honest"), last["0"].Average(row => Parse(row["utility"])), 1e-9);
        Assert.Equal(
            Summarise("excluded_malicious"),
            rows.Where(row => (row["episode"], row["malicious"]) == ("2", "1"))
                .Average(row => Parse(row["reputation"]) < 0.5 ? 1 : 0), 1e-9);
        Assert.Equal(
            last["1"].Average(row => Parse(row["reputation"])),
            Parse(Read(folder, "figures/reputation.csv")[^1]["two_layer_malicious_reputation"]), 1e-9);
        Assert.Equal(
            3 * rows.Where(row => row["malicious"] == "1").Average(row => Parse(row["utility"])),
            Parse(Read(folder, "figures/earnings.csv")[^1]["mean"]), 1e-9);
        Assert.Contains("Attacking did not pay", result.Out);
    }

    [Fact]
    public void Attacking_pays_where_nobody_checks_a_device_that_skips_its_training() => Assert.Contains(
        "Attackers earned more",
        Execute($"run {Attacked} --scheme flchain --set attacks.skip-training=true --verbose").Result.Out);

    [Fact]
    public void A_sweep_writes_the_file_on_request_also_from_parts()
    {
        const string Sweep = $"sweep {Attacked} --axis compression.bits=8,32 --metric reputation_malicious";
        const string Asked = $"{Sweep} --set device-table=always";
        string[] parts = [Execute($"{Asked} --part 1/2").Folder, Execute($"{Asked} --part 2/2").Folder];

        var collected = Execute("collect", parts).Folder;

        Assert.False(File.Exists(Path.Combine(Execute(Sweep).Folder, "devices.csv")));
        Assert.Equal(Read(Execute(Asked).Folder, "devices.csv"), Read(collected, "devices.csv"));
    }

    [Fact]
    public void A_study_beyond_the_limit_says_why_it_has_no_file()
    {
        var scenario = SchemeRuns.Scenario("episodes=20000", "replications=5");

        Assert.Contains("1,200,000 rows", new RunExperiment(scenario).FindObstacleToDevices());
    }

    [Fact]
    public void Numbers_have_the_same_text_as_in_other_files()
    {
        double[] numbers = [0, -0.0, 7, -7, 0.1, 2e9, 1e15 - 1, 1e15, 1e17, 1e19, 1e-7, double.MinValue];
        var text = new byte[32];

        Assert.All(numbers, number => Assert.Equal(
            CsvNumbers.Text(number), Encoding.UTF8.GetString(text, 0, CsvNumbers.Encode(number, text))));
    }

    private static double Parse(string cell) => CsvNumbers.TryParse(cell)!.Value;

    private static Dictionary<string, string>[] Read(string folder, string file) =>
        [.. ResultFolderCheck.Rows(Path.Combine(folder, file))];

    private (CliResult Result, string Folder) Execute(string command, params string[] folders)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), .. folders, "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Out + result.Error);
        return (result, folder);
    }
}
