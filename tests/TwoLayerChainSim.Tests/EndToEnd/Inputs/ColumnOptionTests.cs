namespace TwoLayerChainSim.Tests.Cli;

/// <summary>The options that explain a table's columns, and what <c>validate</c> says about them.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ColumnOptionTests : IDisposable
{
    private const string Columns = "1=time (ms),2=bandwidth (kbit/s)";

    private readonly CliRunner _cli = new();

    public void Dispose() => _cli.Dispose();

    [Fact]
    public void Validate_gives_the_use_of_each_column_of_each_file()
    {
        var links = Write("links.csv", "src_region,dst_region,speed,owner\na,b,900,x\nb,c,800,y");
        var traces = Write("log.csv", "t,up (Mbit/s),down (Mbit/s),RSRP\n0,1,2,-90");

        var result = InProcessCli.RunReal(
            "validate", "--network", links, "--traces", traces, "--columns", "speed=rate (Mbit/s),rsrq=x");

        Assert.Equal(0, result.ExitCode);
        Assert.Matches(@"(?s)src_region +first end.*rate \(Mbit/s\) +rate.*owner +ignored", result.Out);
        Assert.Matches(@"(?s)t +time.*up \(Mbit/s\) +uplink.*RSRP +ignored", result.Out);
        Assert.Contains("has the column 'rsrq'", result.Error);
        Assert.DoesNotContain("has the column 'speed'", result.Error);
    }

    [Fact]
    public void A_stored_study_finds_its_folder_of_logs_and_refuses_a_changed_one()
    {
        Directory.CreateDirectory(Path.Combine(_cli.Folder, "logs"));
        Write("logs/a.txt", "0 9000\n1000 7000");
        Write("logs/b.txt", "0 3000\n1000 5000");
        string[] Store(string name) => ["--output", Path.Combine(_cli.Folder, name), "--progress", "off"];
        string ReadMetrics(string name) => File.ReadAllText(Path.Combine(_cli.Folder, name, "metrics.csv"));
        var config = Path.Combine(_cli.Folder, "first", "config.yaml");

        var first = InProcessCli.RunReal(
        [
            "run", "--traces", Path.Combine(_cli.Folder, "logs"), "--columns", Columns, "--designs", "central",
            "--episodes", "1", "--replications", "1", "--set", "learning.mode=timing-only", .. Store("first"),
        ]);
        InProcessCli.RunReal(["run", config, .. Store("second")]);
        Write("logs/c.txt", "0 1000");
        var changed = InProcessCli.RunReal(["run", config, .. Store("third")]);

        Assert.Contains("2 traces of logs", first.Out.ReplaceLineEndings(" "));
        Assert.Equal(ReadMetrics("first"), ReadMetrics("second"));
        Assert.Contains("its content is not that of input-files", changed.Error);
    }

    [Theory]
    [InlineData("--ignore", "x", "code +number")]
    [InlineData("--categories", "code", "code +categor")]
    public void A_small_table_is_valid_and_its_codes_may_be_categories(string option, string column, string use)
    {
        var rows = Enumerable.Range(0, 40).Select(row => $"{row * 7 % 13}.5,{1010 + (row % 4 * 70)},{row % 3 > 0}");
        var table = Write("small.csv", $"x,code,ill\n{string.Join('\n', rows)}");

        var result = InProcessCli.RunReal("validate", "--data", table, "--label", "ill", option, column);

        Assert.Equal(0, result.ExitCode);
        Assert.Matches(use, result.Out);
    }

    [Theory]
    [InlineData("2,3,4,5,6", "5 +label +--label; 2 classes")]
    [InlineData("1.5,0.25,1,0,2", "5 +label +--label; 3 classes")]
    public void A_label_that_is_a_number_names_a_heading_before_a_position(string firstRow, string use)
    {
        var rows = Enumerable.Range(0, 60)
            .Select(row => $"{row * 7 % 13}.5,{row % 11}.25,{row % 5},{row % 2},{row % 3}");
        var table = Write("t.csv", $"{firstRow}\n{string.Join('\n', rows)}");

        Assert.Matches(use, InProcessCli.RunReal("validate", "--data", table, "--label", "5").Out);
    }

    private string Write(string name, string text) => Path.Combine(_cli.Folder, _cli.Write(name, text));
}
