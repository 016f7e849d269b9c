using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Honest devices in long runs, with and without the memory of the update check.</summary>
[Trait("Category", "EndToEnd")]
public class HonestDeviceTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Memory = "--set aggregation.reference-memory=1";
    private const string NoMemory = "--set aggregation.reference-memory=0";

    private const string Reversers = "--attackers 25% --attack sign-flip --set attacks.malicious-votes=false";

    private static readonly string Table =
        $"--data {Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv").Replace(' ', '~')} --label fault "
        + "--ignore plant,machine --sites 1 --devices 40 --voters 4";

    [Theory]
    [InlineData("")]
    [InlineData(Reversers)]
    public void The_memory_keeps_honest_devices_in(string attack)
    {
        var question = $"run {Table} {attack} --episodes 60 --replications 1";
        var before = Ask($"{question} {NoMemory}");

        var after = Ask($"{question} {Memory}");

        Assert.True(Average(before, "excluded_honest", after: 30) > 0.4);
        Assert.InRange(Average(after, "excluded_honest", after: 30), 0, 0.1);
    }

    [Fact]
    public void Under_a_small_budget_a_device_that_is_hired_alone_can_pass_its_probation()
    {
        var reply = Ask($"run {Table.Replace("--sites 1", "--sites 4")} {Memory} --episodes 100 --replications 4 "
            + "--incentive stackelberg --set stackelberg.rho=1e5 --budget 1 --set learning.validation-samples=300");

        var devices = reply.ReadRows("devices.csv");
        var passed = devices.Index().Where(row => row.Item["update"] == "probation").ToArray();
        Assert.Contains(passed, row => row.Item["voter"] == "1");
        Assert.All(passed, row => Assert.True(
            double.Parse(row.Item["reputation"]) > double.Parse(devices[row.Index - 40]["reputation"])));
        Assert.All(reply.ReadRows("verdicts.csv"), ledger => Assert.Equal("0", ledger["stalls"]));
    }

    [Fact]
    public void The_answer_says_that_a_lying_site_excludes_honest_devices()
    {
        var text = Ask("run --non-iid --episodes 12 --replications 2 --set learning.model=softmax "
            + "--set learning.test-samples=500 --set attacks.lying-mec-nodes=true "
            + "--set attacks.malfunctioning-mec-nodes=1").Text;

        Assert.Contains("Reputations kept out", text);
    }

    [Fact]
    public void Under_attack_the_advice_is_smaller_groups_and_not_to_drop_the_check()
    {
        var text = Ask("run secure-aggregation --set aggregation.check=reference --set privacy.group=5 --episodes 3 "
            + "--replications 2 --set learning.model=softmax").Text;

        Assert.Contains("Lower privacy.group.", text);
        Assert.DoesNotContain("check=none", text);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("--attackers 25% --set attacks.malicious-votes=false", 0)]
    [InlineData(Reversers, 0)]
    [InlineData($"{Reversers} --set attacks.update-strength=0.4 --set attacks.first-episode=51", 50)]
    [Trait("Category", "LongFindings")]
    public void On_a_table_the_memory_keeps_honest_devices_in_and_attackers_out(string attack, int honestEpisodes)
    {
        var question = $"run {Table} {attack} --episodes 100 --replications 4 --seed 101";

        var (without, with) = (Ask($"{question} {NoMemory}"), Ask($"{question} {Memory}"));

        Assert.InRange(Average(with, "excluded_honest", after: 50), 0, 0.07);
        Assert.True(Average(with, "balanced_accuracy", 90) > Average(without, "balanced_accuracy", 90) - 0.005);
        Assert.True(attack.Length == 0 || Average(with, "malicious_kept_out", after: honestEpisodes) > 0.93);
    }

    private static double Average(CommandReply reply, string metric, int after) => reply.ReadRows("metrics.csv")
        .Where(row => row["metric"] == metric && row["episode"].Length > 0 && int.Parse(row["episode"]) > after)
        .Average(row => double.Parse(row["value"]));

    private CommandReply Ask(string command) =>
        CommandReply.Ask(Regex.Replace(command, " +", " "), scratch.NewFolder());
}
