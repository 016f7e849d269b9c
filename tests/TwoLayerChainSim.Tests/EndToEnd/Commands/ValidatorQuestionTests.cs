using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What each command answers about a few validators.</summary>
[Trait("Category", "EndToEnd")]
public class ValidatorQuestionTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed =
        "--sites 12 --devices 24 --episodes 4 --replications 1 --set learning.mode=timing-only";
    private const string Ring = "--devices 100 --model-size 5MB --designs flchain-robust --shards 1 --quick";

    [Theory]
    [InlineData($"run {Timed} --validators 4 --crashed 1", 0, "held: 1 of its 4 validators is down.*sites 0, 3, 6, 9")]
    [InlineData($"run {Timed} --validators 4 --crashed 2", 3, "stopped: 2 of .* 4 validators.*Both crashed sites are")]
    [InlineData($"run {Timed} --validators 4 --crashed 6", 3, "4 of the 6 crashed sites are validators")]
    [InlineData($"run {Timed} --validators 4 --compromised 3", 0, "captured: 3 of .* 4 validators.*All 3 compromised")]
    [InlineData($"compare {Timed} --validators 4,7 --crashed 2", 0, "With 4 validators, two-layer and FLchain stopped")]
    [InlineData($"compare {Timed} --validators 4,7 --crashed 2", 0, "With 7 validators, the global chain .* held")]
    [InlineData($"run {Timed} --validators 4 --designs central", 0, "gmuc.validators: has no effect on")]
    [InlineData($"run {Timed} --validators 4 --designs flchain --set flchain.mode=asynchronous", 2, "mode=synchronous")]
    [InlineData("plan --sites 100 --validators 4 --compromised 10 --shards 1 --verbose", 4,
        "validators is 16.*4.9 %.*needs 2")]
    [InlineData("plan --sites 16 --validators 4 --devices 16 --outages 2 --deadline 1h", 4, "validators is 7")]
    [InlineData("plan --sites 16 --validators 4 --compromised 8 --shards 1", 4, "No number of validators is safe")]
    [InlineData("plan --sites 8 --validators 4 --devices 8 --quick --verbose", 0,
        "among the 4 validators needs 2.*0, 2, 4, 6")]
    [InlineData("plan --sites 8 --validators 3 --devices 8 --quick", 0, "3 validators tolerate no faulty one")]
    [InlineData($"stress {Timed} --validators 4 --quick", 0, "Of the 4 validators, 2 can stop the chain and 3 can cap")]
    public void The_answer_is_about_the_validators(string command, int exitCode, string expected)
    {
        var (text, code, _) = Ask(command);

        Assert.Matches(expected, text);
        Assert.Equal(exitCode, code);
    }

    [Fact]
    public void Faulty_sites_without_a_vote_are_no_risk_to_the_chain()
    {
        var (text, _, _) = Ask(
            $"run {Timed} --validators 4 --compromised 3 --set attacks.placement=spread --verbose",
            "--set", "faults=[{kind: mec-down, nodes: [2, 5, 8]}]");

        Assert.Contains("0 of the 3 crashed sites are validators. 0 of the 3 compromised sites are", text);
        Assert.DoesNotContain("a vote of 4", text);
    }

    [Fact]
    public void A_list_shows_time_traffic_and_tolerance_side_by_side()
    {
        var (text, _, folder) = Ask(
            $"compare {Timed} --validators 4,7,all --designs flchain-robust,central-robust {LargeModel}");

        var table = ResultFolderCheck.Rows(Path.Combine(folder, "table.csv"));
        Assert.Equal(
            ["4 1", "7 2", "all 3", "none 0"], table.Select(row => $"{row["Validators"]} {row["Tolerated sites"]}"));
        Assert.Equal(["Delay (s)", "Backbone traffic (MB)"], table[0].Keys.TakeLast(2));

        // 4 × 11 means and 8 models of 6.65 MB, against 12 × 11 means.
        Assert.Matches("^With 12 validators instead of 4, .* more .* 2.5 times .* 1 \\S+ 346 .* 3 \\S+ 879 ", text);
        Assert.Equal(4, ResultFolderCheck.Rows(Path.Combine(folder, "figures", "traffic-by-tolerance.csv")).Count);
    }

    [Theory]
    [InlineData(4, 3, 0.00359)]
    [InlineData(4, 10, 0.0488)]
    [InlineData(7, 3, 0.000216)]
    [InlineData(7, 10, 0.0208)]
    [InlineData(16, 3, 0)]
    [InlineData(16, 10, 0.000958)]
    public void The_risk_is_that_of_the_definition(int validators, int compromised, double risk)
    {
        var (_, _, folder) = Ask(
            $"plan --sites 100 --devices 100 --validators {validators} --compromised {compromised} --shards 1 --quick");

        var row = ResultFolderCheck.Rows(Path.Combine(folder, "shards.csv"))[0];
        Assert.Equal(risk, CsvNumbers.TryParse(row["capture_risk"])!.Value, risk / 300);
        Assert.Equal($"{((validators - 1) / 3) + 1}", row["sites_to_break_one"]);
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(25, false)]
    [Trait("Category", "LongSearch")]
    public void Fewer_validators_are_a_remedy_for_shared_links_if_they_are_safe(int compromised, bool isAdvised)
    {
        var ring = Path.Combine(SourceTree.Root, "examples", "ring-of-hubs", "links.csv");

        var (text, _, _) = Ask($"plan {Ring} --deadline 30s --compromised {compromised}", "--network", ring);

        Assert.Contains("misses your 30 s deadline", text);
        Assert.Equal(isAdvised, Regex.IsMatch(text, @"to meet it: \d+ validators \(tolerating \d+ faulty sites\)"));
    }

    private (string Text, int ExitCode, string Folder) Ask(string command, params string[] further)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), .. further, "--output", folder]);
        return (Regex.Replace(result.Out + result.Error, @"\s+", " "), result.ExitCode, folder);
    }
}
