using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Tests.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The classes of a targeted attack on a table whose labels are 1 to 4.</summary>
[Trait("Category", "EndToEnd")]
public sealed class TargetedClassTests : IDisposable
{
    private readonly TableFolder _folder = new();
    private readonly string _table;
    private int _results;

    public TargetedClassTests()
    {
        int[] labels = [1, 1, 1, 2, 2, 3, 3, 3, 3, 4, 4, 4];
        var rows = Enumerable.Range(0, 240).Select(row => $"k{labels[row % 12]},{labels[row % 12]}");
        _table = _folder.Write("moves.csv", rows.Prepend("kind,y"));
    }

    [Theory]
    [InlineData("from=1 to=3", 1, 3)]
    [InlineData("from=4 to=1", 4, 1)]
    [InlineData("from=0 to=3", 1, 4)]
    [InlineData("to=2", 1, 2)]
    [InlineData("to=1", 4, 1)]
    [InlineData("", 2, 4)]
    public void Numbers_are_labels_if_all_of_them_can_be(string targets, int from, int to)
    {
        var reply = Attack(targets);

        Assert.Contains($"class '{from}' as '{to}'", reply.Text);
        Assert.Equal((0, 1), (reply.Measure($"recall_{from - 1}"), reply.Measure($"recall_{to - 1}")));
        Assert.Contains($"class '{from}' as '{to}'", Repeat(reply.Config).Text);
    }

    [Theory]
    [InlineData("0,1", "class '1' as '4' or class '2' as '4'")]
    [InlineData("1,2", "class '1' as '3' or class '2' as '3'")]
    public void A_sweep_has_only_labels_or_only_positions(string sources, string expected)
    {
        var command = $"sweep --data {_table} --label y --devices 8 --attackers 3 --attack targeted --episodes 1 "
            + $"--replications 1 --scheme central --set attacks.target-to=3 --axis attacks.target-from={sources}";

        Assert.Contains(expected, CommandReply.Ask(command, Path.Combine(_folder.Path, "sweep")).Text);
    }

    [Fact]
    public void A_mixture_of_a_position_and_a_label_is_refused_with_both_ways() =>
        Assert.Matches("a label .'1', '2', '3', '4'.*a position from 0 to 3", Attack("from=0 to=4").Cause);

    [Fact]
    public void A_study_of_release_0_10_keeps_its_positions_in_every_later_rerun()
    {
        var released = Regex.Replace(Attack("from=1 to=3").Config, "# Written by .*", "# Model revision 9.");
        released = Regex.Replace(released, @"(?m)^(total-devices|attackers|attack|compromised|crashed):.*\n", "");
        released = Regex.Replace(released, @"(?<=: ).*  # = ", "");

        var rerun = Repeat(released.Replace("  targets-by-position: false\n", ""));

        Assert.All([rerun, Repeat(rerun.Config)], reply => Assert.Contains("class '2' as '4'", reply.Text));
    }

    [Fact]
    public void An_attack_that_stress_saved_in_release_0_10_keeps_its_positions() => Assert.Contains(
        "class '2' as '3'",
        Repeat("# For the runs without attackers, add --attackers 0.\nepisodes: 1\nreplications: 1\n"
            + "learning:\n  label: y\n"
            + "attacks:\n  malicious-fraction: 0.3\n  label-attack: targeted\n  target-to: 2").Text);

    [Fact]
    public void Stress_relabels_the_rarest_class_as_the_commonest()
    {
        var scenario = ScenarioReader.ReadText(
            "learning: {data: idx, label: y}", "s.yaml", [new(DataFiles.PathKey, _table)]).Scenario!;
        var aim = TargetedClasses.AimAtRarest(scenario).Select(setting => setting.Split('='));

        var attacked = scenario.Changed([.. aim.Select(pair => new ScenarioOverride(pair[0], pair[1]))]);

        Assert.Equal("class '2' as '3'", TargetedClasses.Describe(attacked.Settings.World));
    }

    public void Dispose() => _folder.Dispose();

    private CommandReply Attack(string targets) => Run(
        "--label y --scheme central --devices 8 --attackers 7 --attack targeted --replications 1 --episodes 20"
            + Regex.Replace(targets, @" ?(\S+)", " --set attacks.target-$1"));

    private CommandReply Repeat(string yaml) => Run(_folder.Write("stored.yaml", yaml.Split('\n')));

    private CommandReply Run(string options) =>
        CommandReply.Ask($"run {options} --data {_table}", Path.Combine(_folder.Path, $"out{_results++}"));
}
