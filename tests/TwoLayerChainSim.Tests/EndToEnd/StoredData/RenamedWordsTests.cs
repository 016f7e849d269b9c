using TwoLayerChainSim.Commands.Swarm;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.StoredData;

/// <summary>Tests that files of earlier versions keep their meaning, with one warning for each renamed word.</summary>
[Trait("Category", "EndToEnd")]
public class RenamedWordsTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string Earlier = Path.Combine(AppContext.BaseDirectory, "Data", "earlier");

    [Fact]
    public void The_configuration_of_an_earlier_result_is_read_with_a_remark_for_each_old_name()
    {
        var read = ScenarioReader.ReadFile(Path.Combine(Earlier, "config.yaml"));

        Assert.Equal(
            ["two-layer.roni-tolerance", "two-layer.cosine-threshold"],
            read.Diagnostics.Where(item => item.Problem.EndsWith(" now", StringComparison.Ordinal))
                .Select(item => item.Key));
        Assert.Equal(0.3, read.Scenario!["aggregation.roni-tolerance"].Value.Number);
    }

    [Fact]
    public void An_old_and_the_new_name_of_a_key_together_are_a_duplicate()
    {
        var read = ScenarioReader.ReadText(
            "two-layer: {roni-tolerance: 0.2}\naggregation: {roni-tolerance: 0.1}", "mine.yaml");

        Assert.Contains(
            "duplicate key, first at mine.yaml:1:13", Assert.Single(read.Diagnostics).Problem,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_repeated_old_fault_name_gives_one_warning()
    {
        var fault = "{kind: wrong, count: 1}";
        var read = ScenarioReader.ReadText($"faults: [{string.Join(", ", Enumerable.Repeat(fault, 5))}]", "mine.yaml");

        Assert.Single(read.Diagnostics, item => item.Problem == "'wrong' is called wrong-aggregate now");
        Assert.All(read.Scenario!.Settings.Faults, item => Assert.Equal("wrong-aggregate", item.Spec.Kind.Name));
    }

    [Theory]
    [InlineData("--set", "two-layer.roni-tolerance=0.2", "--axis", "network.devices-per-mec=2,3")]
    [InlineData("--axis", "two-layer.roni-tolerance=0.2,0.3")]
    [InlineData("--set", "sweep.axes=['two-layer.roni-tolerance=0.2,0.3']")]
    public void The_command_line_takes_old_names(params string[] arguments)
    {
        var output = study.NewFolder();
        var result = InProcessCli.RunReal(
            ["sweep", study.Scenario, .. arguments, "--replications", "1", "--progress", "off", "--output", output]);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Single(
            result.Error.Split('\n'),
            line => line.Contains("is called aggregation.roni-tolerance now", StringComparison.Ordinal));
        Assert.DoesNotContain(
            "two-layer.roni", File.ReadAllText(Path.Combine(output, "metrics.csv")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("validity-9cc05e5a.yaml", "'wrong' is called wrong-aggregate now")]
    [InlineData("notlive-45fbed20.yaml", "'recover' is called crash now")]
    public void Records_of_an_earlier_campaign_are_replayed(string file, string remark)
    {
        var result = InProcessCli.RunReal("campaign", "replay", Path.Combine(Earlier, file));

        Assert.NotEqual(2, result.ExitCode);
        Assert.Single(result.Error.Split('\n'), line => line.Contains(remark, StringComparison.Ordinal));
    }

    [Fact]
    public void An_old_fault_name_can_become_a_kind_and_a_field()
    {
        var record = SwarmRecordText.Read(
            "faults: [{replica: 1, kind: pause, start-us: 5, stop-us: 9}, {replica: 2, kind: late, stop-us: 7}]",
            "old.yaml");

        Assert.Equal(
            ("crash", true, 9L), (record.Faults[0].Kind.Name, record.Faults[0].Pause, record.Faults[0].StopUs));
        Assert.Equal(
            ("late", 7L, long.MaxValue),
            (record.Faults[1].Kind.Name, record.Faults[1].DelayUs, record.Faults[1].StopUs));
    }

    [Fact]
    public void Every_line_of_the_table_leads_to_a_word_that_exists()
    {
        var words = ScenarioKeys.WithFaultFields
            .SelectMany(key => key.Choices.Select(choice => choice.Name).Append(key.Path).Append(key.Leaf))
            .Concat(ScenarioKeys.Table.Sections.Select(section => section + "."))
            .Concat(MetricCatalog.RunMetrics.Select(metric => metric.Name))
            .Concat(RenamedWords.All.Select(word => word.Old)).ToHashSet();

        Assert.All(RenamedWords.All, word => Assert.Contains(word.Name, words));
    }
}
