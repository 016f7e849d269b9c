using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Answers under a load cover the episodes that its measurement adds.</summary>
[Trait("Category", "EndToEnd")]
public class SteadyAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Load = "--sites 4 --devices 4 --transactions 1000 --replications 1";

    [Fact]
    public void Why_explains_an_episode_of_the_steady_state()
    {
        var text = Ask($"why {Load} --set consensus.leader=turns {Down("1", "start:~6s")}").Text;

        var (mean, took) = (Read(text, "takes # s on average"), Read(text, "warm-up, took # s"));
        Assert.InRange(took, mean, 2 * mean);
        var intact = Ask($"run {Load} --set consensus.leader=turns").Measure("delay");
        Assert.Equal(took - intact, Read(text, "# s less without the fault"), 0.2);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Arrivals_do_not_hide_the_training(string design) => Assert.Matches(
        @"Its longest step \([0-9.]+ s\): device \d trained",
        Ask($"why {Load} --designs {design} --model-size 1MB").Text);

    [Theory]
    [InlineData("start:~6s,stop:~30s", "stalls in episodes? 1[4-6].*, and recovers")]
    [InlineData("from-episode:~3,to-episode:~20", "stalls in episodes 3 to 20, .* outage in episodes 3 to 20")]
    public void A_stall_in_the_added_episodes_is_reported_and_not_averaged(string period, string sentence)
    {
        var reply = Ask($"run {Load} {Down("0,1", period)}");

        Assert.Matches(sentence, reply.Text);
        Assert.InRange(reply.Measure("delay") / Ask($"run {Load}").Measure("delay"), 0.95, 1.05);
    }

    private static string Down(string sites, string period) =>
        $"--set faults=[{{kind:~mec-down,nodes:~[{sites}],{period}}}]";

    /// <summary>Reads the number at the place of '#'.</summary>
    private static double Read(string text, string phrase) => double.Parse(
        Regex.Match(text, phrase.Replace("#", "([0-9.]+)")).Groups[1].Value, CultureInfo.InvariantCulture);

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
