using System.Text.Json.Nodes;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What the commands say and store about a table.</summary>
[Trait("Category", "EndToEnd")]
public sealed class TableCommandTests : IDisposable
{
    private const string Brief = "--episodes 1 --replications 1";

    private readonly TableFolder _folder = new();
    private int _results;

    [Theory]
    [InlineData($"run {Brief}")]
    [InlineData($"compare --designs central,flchain --set learning.mode=timing-only {Brief}")]
    [InlineData($"sweep --axis attackers=0,20% {Brief}")]
    [InlineData("plan --sites 4 --devices 8 --deadline 1s --quick")]
    [InlineData("why")]
    public void Every_answer_names_the_classes_with_their_shares(string command)
    {
        var file = Write("x,y", row => $"{row % 31}.5,{(row % 5 < 2 ? "MEC node" : "cell")}");

        var reply = Ask($"{command} --data {file} --label y --verbose");

        Assert.Contains("Classes: 'cell' 60 %, 'MEC node' 40 %.", reply.Text);
    }

    [Fact]
    public void Validate_has_a_row_for_each_column_and_needs_no_scenario()
    {
        var file = Write("n,x,type_id,note,y", row => $"{row},{row % 31}.5,{row % 3},a,{row % 2}");
        string[] command = ["validate", "--data", file, "--label", "5", "--ignore", "note"];

        var columns = JsonNode.Parse(InProcessCli.RunAsTyped([.. command, "--format", "json"]).Out)!["columns"]!;

        Assert.Equal(
            ["n left out", "x number", "type_id categories", "note left out", "y label"],
            columns.AsArray().Select(row => $"{row!["column"]} {row["use"]}"));
        Assert.Matches("1 +n +left out +identifier: it counts the rows", InProcessCli.RunAsTyped(command).Out);
    }

    [Theory]
    [InlineData("-log10(p)", "=a")]
    [InlineData("[Nm]", "[a] b [c]")]
    [InlineData("@type", "Weight, kg")]
    public void Any_heading_can_be_named_and_a_rerun_asks_for_the_table(string label, string ignored)
    {
        var file = Write($"x,\"{ignored}\",{label}", row => $"{row % 31}.5,{row % 2},{row % 2}");

        var first = Ask($"run {Brief} --data {file} --label {label} --ignore {ignored.Replace(' ', '~')}");

        var config = first.GetPath("config.yaml");
        Assert.DoesNotContain("give the label away", first.Text);
        Assert.Contains($"the CSV table with the column '{label}', also as --data FILE", Ask("run", config).Cause);
        Assert.Equal(first.Measure("loss"), Ask($"run --data {file} --verbose", config).Measure("loss"));
    }

    [Theory]
    [InlineData("", 6)]
    [InlineData(" --devices 4 --sites 2", 4)]
    public void The_table_of_devices_has_their_names_as_safe_text(string size, int devices)
    {
        // The number in each name is the device's number of training rows, on which its work depends.
        string[] names = ["=saw 8", "mill\"s 16", "lathe 24", "oven 32", "drill 40", "crane 48"];
        var rows =
            from name in names.Index()
            from row in Enumerable.Range(0, 10 * (name.Index + 1))
            select $"{name.Item},{(name.Index < 3 ? "north" : "@south")},{row % 7}.5,{row % 2}";
        var file = _folder.Write("shop.csv", rows.Prepend("machine,plant,x,y"));
        var sites = size.Length == 0 ? " --site-column plant" : " --ignore plant";

        var reply = Ask($"run {Brief} --designs central --data {file} --label y --device-column machine{sites}{size}");

        var table = reply.ReadRows("devices.csv");
        Assert.Equal(devices, table.DistinctBy(row => row["device_name"]).Count());
        Assert.Equal(
            table.OrderBy(row => int.Parse(row["device_name"].Split(' ')[1].TrimEnd('"'))),
            table.OrderBy(row => double.Parse(row["compute_energy_j"]) * double.Parse(row["speed_hz"])));
        if (size.Length == 0)
        {
            var text = File.ReadAllText(reply.GetPath("devices.csv"));
            string[] ends = [",'=saw 8,north\n", ",\"mill\"\"s 16\",north\n", ",oven 32,'@south\n"];
            Assert.All(ends, end => Assert.Contains(end, text));
        }
    }

    [Fact]
    public void A_folder_asks_for_its_label_and_then_has_a_site_for_each_file()
    {
        var rows = Enumerable.Range(0, 50).Select(row => $"{row}.5,{row % 2}");
        Array.ForEach(["west", "east"], site => _folder.Write($"clinics/{site}.csv", rows.Prepend("x,ill")));
        var command = $"run {Brief} --devices 4 --data {Path.Combine(_folder.Path, "clinics")}";

        var devices = Ask($"{command} --label ill").ReadRows("devices.csv");

        Assert.Equal(["east", "east", "west", "west"], devices.Select(row => row["site_name"]));
        Assert.Contains("name the column to predict with --label. Likely columns: 'ill'", Ask(command).Cause);
    }

    [Fact]
    public void A_huge_cell_does_not_blow_up_the_saved_model()
    {
        var huge = new string('a', 2_000_000);
        var file = Write("x,note,y", row => $"{row % 13},{(row == 9 ? huge : $"k{row % 19}")},{row % 2}");

        var reply = Ask($"run {Brief} --data {file} --label y --save-model");

        Assert.InRange(new FileInfo(reply.GetPath("model.npz")).Length, 1, 2_000_000);
    }

    public void Dispose() => _folder.Dispose();

    private string Write(string headings, Func<int, string> row) =>
        _folder.Write("table.csv", Enumerable.Range(0, 200).Select(row).Prepend(headings));

    private CommandReply Ask(string command, params string[] file) =>
        CommandReply.Ask(command, Path.Combine(_folder.Path, $"out{_results++}"), file);
}
