using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Studies.Measurements;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd.Commands.Calibrate;

/// <summary>The command calibrate on the measured etcd cluster, and on rows whose constants are known.</summary>
[Trait("Category", "EndToEnd")]
public class CalibrateTests : ResultScratch
{
    private const string Header = "metric,value,unit";

    private string Output => Path.Combine(Scratch, "out");

    [Fact]
    public void The_documented_example_calibrates_and_detects_a_wrong_model()
    {
        var results = CommandPage.AssertTranscriptIsTrue("guides/calibrate.md", arguments => InProcessCli.RunAsTyped(
        [
            .. arguments.Select(word => word.StartsWith("examples/", StringComparison.Ordinal)
                ? Path.Combine(SourceTree.Root, word)
                : word.Replace("output/", Scratch + "/", StringComparison.Ordinal)),
        ]));

        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "guides", "calibrate.md"));
        Assert.Equal([0, 4, 0, 0], results.Select(result => result.ExitCode));
        Says("The errors have a pattern", results[1]);
        Assert.All(ResultFolderCheck.Problems($"{Scratch}/etcd"), problem =>
            Assert.Matches("^inputs/.* is not described", problem));
        Assert.Equal(
            9,
            ResultFolderCheck.Rows($"{Scratch}/etcd/calibration.csv")
                .Count(row => Math.Abs(Number(row["error"])) < 0.05));
        var waits = ResultFolderCheck.Rows($"{Scratch}/leaders/summary.csv")
            .Where(row => row["metric"] == "client_wait" && row["episode"] == "")
            .Select(row => (int)Math.Round(1e3 * Number(row["mean"])));
        Assert.Contains($"(ms) | {string.Join(" | ", waits)} |", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("config.yaml")]
    [InlineData("calibrated.yaml")]
    public void A_moved_folder_finds_its_own_copies_of_the_input_files(string scenario)
    {
        Calibrate($"{Header}\nclient_wait,90,ms");
        var moved = Path.Combine(Scratch, "moved");
        Directory.Move(Output, moved);

        var result = InProcessCli.RunReal("run", Path.Combine(moved, scenario), "--output", Output);

        Assert.True(result.ExitCode == 0, result.Error);
    }

    [Fact]
    public void Two_planted_constants_are_found_again()
    {
        InProcessCli.RunReal(
            "run", Scenario, "--set", "consensus.processing=7 ms", "--set", "consensus.store=420 ms", "--output",
            $"{Scratch}/real");
        var rows = ResultFolderCheck.Rows($"{Scratch}/real/summary.csv")
            .Where(row => row["metric"] is "client_wait" or "delay" && row["episode"] == "1")
            .Select(row => $"{row["metric"]},{row["mean"]},s,yes\n");

        var result = Calibrate($"{Header},fit\n{string.Concat(rows)}", "--fit", "consensus.processing,consensus.store");

        Says("7 ms per message (consensus.processing) and 420 ms to store a block", result);
        Says("no row was held out", result);
    }

    [Theory]
    [InlineData(
        "delay,3,s", "consensus.store stays at 100 ms: the fitted rows cannot tell it apart from consensus.processing")]
    [InlineData("client_wait,90,ms", "consensus.store stays at 100 ms: the fitted rows do not depend on it")]
    public void A_constant_that_the_rows_do_not_determine_is_named_and_kept(string row, string remark)
    {
        Says(remark, Calibrate($"{Header}\n{row}", "--fit", "consensus.processing,consensus.store"));
        Assert.DoesNotContain("store:", File.ReadAllText($"{Output}/calibrated.yaml"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "transactions.rate", "1 2 3 4 5", "90 95 110 150 300",
        "falls behind as transactions.rate grows. This suggests saturation")]
    [InlineData("transactions.rate", "1 2 3 4 5", "90 120 70 115 75", "no pattern")]
    [InlineData(
        "consensus.client", "n1 n2 n3 n3 n4", "90 148 250 260 188", "only the rows with consensus.client = n3 miss")]
    public void Held_out_rows_do_not_move_the_fit_and_their_pattern_is_named(
        string key, string cells, string times, string pattern)
    {
        var rows = times.Split(' ').Select((time, i) => $"client_wait,{time},ms,{i == 0},{cells.Split(' ')[i]}\n");
        var result = Calibrate($"{Header},fit,{key}\n{string.Concat(rows)}");

        Assert.Equal(4, result.ExitCode);
        Says("Fitted on 1 row: 5 ms", result);
        Says(pattern, result);
    }

    [Fact]
    public void A_spreadsheet_without_marks_fits_every_second_row_and_resumes_only_with_the_same_rows()
    {
        const string Rows = "Puts\r\nMetric;Value;Unit;consensus.client\r\n"
            + "client_wait;90,1;ms;\r\nclient_wait;0,16;s;n2\r\nclient_wait;170,1;ms;n3";
        Assert.Equal(4, Calibrate(Rows, "--within", "5%", "--threads", "1").ExitCode);
        var hashes = ResultFolderCheck.Hashes(Output);
        Says("every second one was fitted", Calibrate(Rows, "--within", "5", "--threads", "3", "--force"));

        Assert.Equal(hashes, ResultFolderCheck.Hashes(Output));
        Assert.Equal(
            ["fitted", "held out", "fitted"],
            ResultFolderCheck.Rows($"{Output}/calibration.csv").Select(row => row["use"]));
        Assert.Equal(4, Calibrate(Rows, "--within", "5", "--resume").ExitCode);
        Assert.Equal(2, Calibrate(Rows + "\r\nclient_wait;1;s;n4", "--within", "5", "--resume").ExitCode);
    }

    [Theory]
    [InlineData("", "m.csv:1: found no measurements")]
    [InlineData("\nclient_wiat,1,ms", "did you mean 'client_wait'?")]
    [InlineData("\ndelay,0,ms", "m.csv:2: value: found '0'")]
    [InlineData("\ndelay,1,", "m.csv:2: unit: found ''")]
    [InlineData("\ndelay,1,5,s", "m.csv:2: the row has more cells")]
    [InlineData("\naccuracy,90,%", "m.csv:2: metric: the simulation of this row has no accuracy")]
    [InlineData(",consensus.leeder\ndelay,1,s,n1", "did you mean 'consensus.leader'?")]
    [InlineData(",consensus.leader\ndelay,1,s,n9", "m.csv:2: consensus.leader: found 'n9'")]
    [InlineData(",consensus.leader,network.mec-nodes\ndelay,1,s,n5,3", "m.csv:2: consensus.leader: found 'n5'")]
    [InlineData(",learning.program\ndelay,1,s,", "cannot name a program")]
    [InlineData("\ndelay,1,s", "only continuous values", "--fit", "episodes")]
    [InlineData("\ndelay,1,s", "--within: found 'a'", "--within", "a")]
    public void Bad_input_is_explained_and_nothing_is_written(string rest, string message, params string[] options)
    {
        var result = Calibrate(Header + rest, options);

        Says(message, result);
        Assert.Equal((2, false), (result.ExitCode, Directory.Exists(Output)));
    }

    [Fact]
    public void A_whole_number_from_pandas_and_a_column_of_remarks_are_accepted()
    {
        var result = Calibrate($"{Header},network.mec-nodes,remarks\nclient_wait,90,ms,5.0,cold start");

        Assert.True(result.ExitCode == 0, result.Error);
        Says("m.csv:1: note: ignored the column 'remarks'", result);
    }

    [Fact]
    public void Rows_of_gas_fit_the_gas_of_the_contract()
    {
        var result = CalibrateContract(
            "network.devices-per-mec\ngas,910000,,yes,3\ngas,1420000,,no,6\ngas,1930000,,yes,9",
            "--set", "network.mec-nodes=1");

        Says("170000 gas per update (smart-contract.update-gas) and 400000 gas per round", result);
    }

    [Fact]
    public void A_store_is_fitted_although_delays_move_in_whole_blocks()
    {
        // The rows were simulated with 300 ms per request and 100 Mbit/s.
        var result = CalibrateContract(
            "network.devices-per-mec,learning.parameters\ndelay,55.1,s,yes,2,2500000\ndelay,85.1,s,no,5,2500000\n"
                + "delay,60.1,s,yes,10,25000\ndelay,130.1,s,yes,10,2500000",
            "--fit", "smart-contract.store-request,smart-contract.store-rate");

        double Read(string unit) =>
            Number(Regex.Match(File.ReadAllText($"{Output}/calibrated.yaml"), $@"[\d.]+(?= {unit} +# fitted)").Value);
        Says("change in steps", result);
        Assert.InRange(Read("ms"), 240, 360);
        Assert.InRange(Read("Mbit/s"), 80, 120);
    }

    [Theory]
    [InlineData("0.33 ms")]
    [InlineData("0 ms")]
    public void Latencies_at_several_loads_fit_the_cost_of_a_transaction(string guess)
    {
        File.WriteAllText($"{Scratch}/m.csv", $"""
            {Header},fit,transactions.rate
            transaction_latency,300,ms,no,40
            transaction_latency,338,ms,yes,100
            transaction_latency,485,ms,yes,300
            transaction_latency,634,ms,no,500
            """);
        File.WriteAllText($"{Scratch}/s.yaml", $$"""
            scheme: flchain
            episodes: 1
            replications: 1
            load: {tasks: 1, task-cells: 1}
            transactions: {rate: 100, arrivals: even}
            gmuc: {batch-time: 0.5 s, batch-count: 500}
            consensus: {store: 8 ms, entry-processing: {{guess}}, processing: 0 ms, leader: first}
            flchain: {consensus: raft}
            network: {mec-nodes: 4, devices-per-mec: 1}
            backbone: {delay-mean: 0 ms, delay-deviation: 0 ms, rate: 100 Gbit/s}
            learning: {mode: timing-only}
            devices: {cpu-min: 1 GHz, cpu-max: 1 GHz, cycles-per-operation: 100}
            """);

        var result = InProcessCli.RunReal(["calibrate", $"{Scratch}/m.csv", $"{Scratch}/s.yaml", "--output", Output]);

        var cost = Regex.Match(File.ReadAllText($"{Output}/calibrated.yaml"), @"entry-processing: ([\d.]+) ms");
        Assert.Equal(0, result.ExitCode);
        Assert.InRange(Number(cost.Groups[1].Value), 1.3, 1.7);
    }

    private static string Scenario => Path.Combine(SourceTree.Root, "examples", "etcd", "etcd.yaml");

    private static double Number(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);

    private static void Says(string text, CliResult result) => Assert.True(
        Regex.Replace(result.Out + result.Error, @"\s+", " ").Contains(text, StringComparison.Ordinal),
        result.Out + result.Error);

    private CliResult CalibrateContract(string rest, params string[] options)
    {
        File.WriteAllText($"{Scratch}/m.csv", $"{Header},fit,{rest}");
        File.WriteAllText($"{Scratch}/s.yaml", """
            scheme: smart-contract
            episodes: 4
            replications: 1
            network: {mec-nodes: 2, wired-rate: 1 Gbit/s}
            radio: {access-mean: 1 ms, access-deviation: 0 ms}
            backbone: {delay-mean: 1 ms, delay-deviation: 0 ms}
            smart-contract: {block-period: 5 s}
            learning: {mode: timing-only, operations: 100000}
            attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
            """);
        return InProcessCli.RunReal(
            ["calibrate", $"{Scratch}/m.csv", $"{Scratch}/s.yaml", "--output", Output, .. options]);
    }

    private CliResult Calibrate(string rows, params string[] options)
    {
        File.WriteAllText($"{Scratch}/m.csv", rows);
        return InProcessCli.RunReal(["calibrate", $"{Scratch}/m.csv", Scenario, "--output", Output, .. options]);
    }
}
