using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>The scenarios of the folder topologies work by name, without a clone.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ShippedScenarioTests
{
    [Fact]
    public void Every_shipped_scenario_is_listed_and_its_name_reads_as_its_file()
    {
        var list = InProcessCli.Run("list", "scenarios").Out;

        Assert.All(Directory.GetFiles(Path.Combine(SourceTree.Root, "topologies"), "*.yaml"), path =>
        {
            var (name, file) = (Path.GetFileNameWithoutExtension(path), ScenarioReader.ReadFile(path).Scenario!);
            Assert.Equal(file.ConfigHash, ScenarioReader.ReadFile(name).Scenario?.ConfigHash);
            Assert.Contains(file["description"].Value.Text, list, StringComparison.Ordinal);
        });
        Assert.Matches("plan +plan-shards ", list);
        Assert.Matches("game +games/privacy ", list);
    }

    [Theory]
    [InlineData("topologies/feng2022.yaml", false, "feng2022")]
    [InlineData("privacy", false, "privacy")]
    [InlineData("privacy", true, "games/privacy")]
    [InlineData("feng2022.yaml", false, null)]
    public void Names_and_paths_of_the_manual_are_built_in_but_a_missing_copy_is_not(
        string word, bool isGame, string? name) =>
            Assert.Equal(name, ShippedScenario.Find(word, isGame)?.Name);

    [Theory]
    [InlineData("did you mean 'feng2022'?", "compare", "feng2020")]
    [InlineData("did you mean 'feng2022'?", "new", "--from", "feng2020")]
    [InlineData("new needs a name", "new")]
    [InlineData("name: ", "new", "../up", "--from", "feng2022")]
    public void A_wrong_name_is_refused(string message, params string[] arguments)
    {
        var result = InProcessCli.Run(arguments);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_modified_copy_is_never_silently_replaced_by_the_built_in_scenario()
    {
        using var cli = new CliRunner();
        var copy = Path.Combine(cli.Folder, "feng2022.yaml");

        Assert.Contains(
            "try: twolayerchain compare feng2022.yaml", cli.Run("new", "--from", "feng2022").Out,
            StringComparison.Ordinal);
        Assert.Equal(
            ScenarioReader.ReadFile("feng2022").Scenario!.ConfigHash,
            ScenarioReader.ReadFile(copy).Scenario!.ConfigHash);

        File.AppendAllText(copy, "scheme: flchain\n");
        Assert.Contains(
            "did you mean 'feng2022.yaml'?", cli.Run("validate", "feng2022").Error, StringComparison.Ordinal);
    }
}
