namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What answers say about honest devices that are out and attackers that return.</summary>
/// <remarks>Verdicts that are drawn at random cause both within a few episodes, without any training.</remarks>
[Trait("Category", "EndToEnd")]
public class ReputationCaveatTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--sites 1 --devices 20 --episodes 12 --replications 1 --model-size 10kB "
        + "--set learning.mode=timing-only --set two-layer.probation=1";

    private const string Suspected = $"{Timed} --set attacks.suspected=0.3";
    private const string Attacked = $"{Timed} --attackers 4 --set attacks.detected=0.5";
    private const string Warning = "Reputations kept out up to";

    [Theory]
    [InlineData("none")]
    [InlineData("stackelberg")]
    public void The_shares_of_honest_devices_are_those_of_the_metric(string incentive)
    {
        var reply = Ask($"run {Suspected} --incentive {incentive}");
        var shares = ListPercentages(reply);

        Assert.Contains(
            $"{Warning} {shares.Max():0} % of the honest devices, and {shares[^1]:0} % at the end.", reply.Text);
        Assert.DoesNotContain("attacker", reply.Text.Split("Simulated:")[0]);
    }

    [Fact]
    public void The_warning_begins_at_a_tenth()
    {
        var byPeak = Enumerable.Range(1, 10)
            .Select(seed => Ask($"run {Timed} --set attacks.suspected=0.07 --seed {seed}"))
            .ToLookup(reply => ListPercentages(reply).Max(), reply => reply.Text);

        Assert.DoesNotContain(Warning, byPeak[5].First());
        Assert.Contains(Warning, byPeak[10].First());
    }

    [Fact]
    public void The_named_options_end_the_warning()
    {
        const string Command = $"run {Suspected} --incentive contract";
        const string WayOut = "--set two-layer.selection-threshold=0 --set contract.reputation-min=0";

        Assert.Contains($"To admit all, use {WayOut}.", Ask(Command).Text);
        Assert.DoesNotContain(Warning, Ask($"{Command} {WayOut}").Text);
    }

    [Theory]
    [InlineData("compare --designs two-layer,flchain", "in two-layer")]
    [InlineData("sweep --axis two-layer.selection-threshold=0,0.5", @"in two-layer \(with [^)]*0\.5\)")]
    public void Other_commands_name_the_results_concerned(string command, string place)
    {
        Assert.Matches($"of the honest devices {place},", Ask($"{command} {Suspected}").Text);
        Assert.Matches($"came back {place} and", Ask($"{command} {Attacked}").Text);
    }

    [Theory]
    [InlineData("--seed 1")]
    [InlineData("--seed 2 --incentive stackelberg")]
    public void The_returns_of_attackers_are_those_of_the_device_table(string options)
    {
        var reply = Ask($"run {Attacked} {options}");
        var used = reply.ReadRows("devices.csv").Where(row => row["malicious"] == "1").GroupBy(row => row["device"])
            .SelectMany(history => history.SkipWhile(row => double.Parse(row["reputation"]) >= 0.5).Skip(1))
            .Where(row => row["update"] == "used").ToArray();

        Assert.Matches(
            $"From episode {used.Min(row => int.Parse(row["episode"]))} on, "
                + $"{used.DistinctBy(row => row["device"]).Count()} excluded attackers? came back "
                + $"and got {used.Length} updates? into the model",
            reply.Text);
    }

    [Fact]
    public void Attackers_that_stay_out_get_no_warning() =>
        Assert.DoesNotContain("came back", Ask($"run {Timed} --attackers 4 --set attacks.detected=1").Text);

    private static double[] ListPercentages(CommandReply reply) =>
    [
        .. from row in reply.ReadRows("metrics.csv")
           where row["metric"] == "excluded_honest" && row["episode"] != ""
           orderby int.Parse(row["episode"])
           select 100 * double.Parse(row["value"]),
    ];

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
