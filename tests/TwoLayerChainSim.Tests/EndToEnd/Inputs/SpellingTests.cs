using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The usual ways to type a rate, a list or a word give the same study as the manual's.</summary>
[Trait("Category", "EndToEnd")]
public class SpellingTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small =
        "--sites 4 --devices 12 --episodes 1 --set replications=1 --threads 1 --set learning.mode=timing-only";

    [Theory]
    [InlineData("run --backhaul ", "100Mbps", "100Mbit/s")]
    [InlineData("run --set backbone.rate=", "1gbps", "1Gbit/s")]
    [InlineData("sweep --axis backhaul=", "900Kbps,5Mb/s,9MBit/s", "900kbit/s,5Mbit/s,9Mbit/s")]
    [InlineData("sweep --axis backhaul=", "10,100Mbps", "10Mbit/s,100Mbit/s")]
    [InlineData("sweep --axis model-size=", "1,2MB", "1MB,2MB")]
    [InlineData("compare --designs central --attackers ", "10,20,30%", "10%,20%,30%")]
    [InlineData("compare --designs central --attackers ", "[10,20%]", "10%,20%")]
    [InlineData("compare --designs central --attackers ", "0.1,0.2,30%", "10%,20%,30%")]
    [InlineData("run --tasks 3 --model-size ", "1,2,5MB", "1MB,2MB,5MB")]
    [InlineData("plan --tasks 3 --model-size 1MB,2MB,3MB --deadline ", "1,2,3h", "1h,2h,3h")]
    [InlineData("run --voters ", "ALL", "all")]
    [InlineData("run --environment ", "Public-5G", "public-5g")]
    [InlineData("run --set radio.rate-model=", "Practical", "practical")]
    [InlineData("run --set faults=", "[{count:\t1,kind:\tCRASH}]", "[{count:\t1,kind:\tcrash}]")]
    [InlineData("run --format=", "JSON", "json")]
    [InlineData("sweep --axis gmuc.consensus=", "PBFT,Raft", "pbft,raft")]
    [InlineData("sweep --axis voters=2,All --metric ", "Delay,FORKS", "delay,forks")]
    [InlineData("plan --deadline 1h --backhaul ", "LEAST", "least")]
    [InlineData("run --set attacks.malicious-fraction=", "25%", "0.25")]
    [InlineData("sweep --axis attacks.malicious-fraction=", "1,25%", "0.01,0.25")]
    [InlineData("run --set faults=", "[{kind:\tcrash,nodes:\t[9,1,9]}]", "[{kind:\tcrash,nodes:\t[1,9]}]")]
    [InlineData("compare --designs central --set compare.delay-devices=", "[3,2,3]", "[2,3]")]
    [InlineData("compare --designs central --set compare.delay-devices=", "2", "[2]")]
    [InlineData("compare --set compare.designs=", "[central,flchain,central]", "[central,flchain]")]
    public void Both_spellings_give_the_same_runs(string command, string typed, string documented) =>
        Assert.Equal(ReadMetrics(command + documented), ReadMetrics(command + typed));

    [Theory]
    [InlineData("compare --attackers 12,50%", 2, "shares as in 5%,12.5%")]
    [InlineData("compare --attackers 2,5,7,5%", 2, "shares as in 5%,12.5%")]
    [InlineData("run --tasks 2 --model-size 1,5MB", 2, "--model-size: found '1'")]
    [InlineData("sweep --axis backhaul=1,000Mbps", 2, "leading zeros")]
    [InlineData("sweep --axis attackers=1,2,30%", 0, "read as a count; otherwise write 1%,2%,30%")]
    public void A_list_with_two_readings_gets_a_message(string command, int exitCode, string message)
    {
        var result = InProcessCli.RunAsTyped($"{command} {Small} --dry-run".Split(' '));

        Assert.Contains(message, result.Error);
        Assert.Equal(exitCode, result.ExitCode);
    }

    /// <summary>Omits the ids of the runs, which hash an axis as it was typed.</summary>
    private string[] ReadMetrics(string command)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. $"{command} {Small}".Split(' '), "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Error);
        return [.. File.ReadLines(Path.Combine(folder, "metrics.csv")).Select(line => line.Split(',', 2)[1])];
    }
}
