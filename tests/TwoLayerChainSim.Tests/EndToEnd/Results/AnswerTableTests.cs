using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The table of an answer in its result folder.</summary>
[Trait("Category", "EndToEnd")]
public class AnswerTableTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--designs flchain --episodes 1 --replications 1 --set learning.mode=timing-only";

    [Theory]
    [InlineData("csv", @"^\d+,")]
    [InlineData("md", @"^\| \d+ \|")]
    [InlineData("tex", @"^\d+ &")]
    public void A_long_table_is_whole_in_the_folder_and_on_the_page(string extension, string row)
    {
        var sizes = string.Join(',', Enumerable.Range(1, 25));
        var reply = CommandReply.Ask($"sweep {Timed} --axis network.devices-per-mec={sizes}", scratch.NewFolder());

        var file = reply.GetPath($"table.{extension}");
        var page = File.ReadAllText(reply.GetPath("report.html"));
        Assert.Equal(25, File.ReadLines(file).Count(line => Regex.IsMatch(line, row)));
        Assert.Contains(Convert.ToBase64String(File.ReadAllBytes(file)), page);
        Assert.Empty(ResultFolderCheck.Problems(reply.Folder));
    }

    /// <summary>The folder of a part has a journal, like that of an interrupted study.</summary>
    [Fact]
    public void An_input_of_the_same_name_survives_in_a_resumed_folder()
    {
        const string Links = "from,to,rate (Mbit/s),delay (ms)\nA,B,50,3\nB,C,30,6\nC,D,20,10\n";
        var (original, parts) = (scratch.PathOf("table.csv"), scratch.NewFolder());
        File.WriteAllText(original, Links);
        CommandReply.Ask($"run {Timed} --part 1/1 --network", parts, original);
        var folder = Directory.GetDirectories(parts).Single();
        var moved = Path.Combine(folder, "table.csv");
        File.Move(original, moved);

        var reply = CommandReply.Ask($"run {Timed} --resume --network", folder, moved);

        Assert.Contains("Your own table.csv", reply.Text);
        Assert.Equal(Links, File.ReadAllText(moved));
    }
}
