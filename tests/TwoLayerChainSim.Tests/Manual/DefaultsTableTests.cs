using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The table of defaults in docs/reference/studies.md, against the questions that it describes.</summary>
public class DefaultsTableTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[][] Table =
    [
        .. File.ReadLines(Path.Combine(SourceTree.Root, "docs/reference/studies.md"))
            .SkipWhile(line => !line.StartsWith("| subject | options |")).TakeWhile(line => line.StartsWith('|'))
            .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries)),
    ];

    public static TheoryData<string> Columns => [.. Table[0][1..]];

    [Theory]
    [MemberData(nameof(Columns))]
    public void A_column_has_the_values_of_its_question(string column)
    {
        var scenario = Resolve(column);
        var world = scenario.Settings.World;
        var model = world.Learning.SizeOfModel();
        var kind = model.OperationCount > model.ParameterCount ? "convolutional" : "dense";
        var malfunctions = world.Attacks.MalfunctioningMecNodes;
        var attackers = world.Attacks.MaliciousFraction == 0 && malfunctions == 0
            ? "none"
            : $"{100 * world.Attacks.MaliciousFraction:0} %, and {malfunctions} malfunctioning site";

        Assert.Equal($"`{scenario.Settings.Environment}`", GetCell("environment", column));
        Assert.Equal($"{ScenarioWork.FormatModelSize(model.ParameterCount)}, {kind}", GetCell("model", column));
        Assert.Equal(scenario[Flag.Voters.Key].Value.Yaml, GetCell("voters per site", column));
        Assert.Equal(attackers, GetCell("attackers", column));
        Assert.Equal($"{scenario.Settings.Episodes}", GetCell("episodes", column).Split(',')[0]);
    }

    [Theory]
    [InlineData(true, "--sites", "4")]
    [InlineData(false, "--environment", "metro-5g")]
    [InlineData(false, "--transactions", "1")]
    [InlineData(true, "--transactions", "1", "--designs", "two-layer,flchain")]
    public void Compare_tries_the_public_network_where_the_table_says(bool isTried, params string[] options)
    {
        var result = InProcessCli.RunReal(["compare", .. options, "--dry-run"]);

        Assert.Equal(0, result.ExitCode);
        Assert.Equal(isTried, result.Out.Contains(PublicNetwork.Name));
    }

    /// <summary>Returns a cell without the remark after its semicolon.</summary>
    private static string GetCell(string row, string column) =>
        Table.Single(cells => cells[0] == row)[Array.IndexOf(Table[0], column)].Split(';')[0];

    private ResolvedScenario Resolve(string column)
    {
        var file = Path.Combine(study.NewFolder(), "mine.yaml");
        File.WriteAllText(file, "name: mine");
        var options = new Question().With(Flag.Sites, "8").With(Flag.Devices, "160");
        var (question, terms) = column switch
        {
            "options" => (options, CommandTerms.Compare),
            "a bare `run`" => (new Question(), CommandTerms.Run),
            "a file" => (new Question { File = file }, CommandTerms.Run),
            "`plan`" => (options, CommandTerms.Plan),
            "`stress`" => (options, CommandTerms.Stress),
            _ => (options.With(Flag.Transactions, "1"), CommandTerms.Run),
        };
        return QuestionResolver.Resolve(question, terms).Scenario!;
    }
}
