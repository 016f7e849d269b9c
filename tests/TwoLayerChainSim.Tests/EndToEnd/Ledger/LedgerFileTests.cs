using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Studies.Storage.Ledger;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>blocks.csv and entries.csv against the other files of their run.</summary>
[Trait("Category", "EndToEnd")]
public class LedgerFileTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    internal const string Small = "run --sites 4 --devices 24 --episodes 3 --set learning.mode=timing-only";

    private const string Once = $"{Small} --replications 1";

    public static TheoryData<string> Incentives => [.. IncentiveCatalog.Entries.Select(entry => entry.Name)];

    [Theory]
    [InlineData("--attackers 50%")]
    [InlineData("--crashed 2")]
    [InlineData("--set load.task-episodes=2")]
    [InlineData("--scheme flchain --shards 2")]
    [InlineData("--scheme flchain-edge")]
    [InlineData("--scheme blockfl-pow")]
    [InlineData("--scheme blockfl-bft")]
    [InlineData("--scheme blade-fl")]
    [InlineData("--scheme crowdsensing")]
    [InlineData("--scheme smart-contract")]
    public void Every_decided_block_is_listed_and_verifies(string options)
    {
        var reply = Ask($"{Once} {options}");
        var blocks = reply.ReadRows("blocks.csv");

        Assert.NotEmpty(blocks);
        Assert.All(reply.ReadRows("verdicts.csv"), chain =>
            Assert.Equal(int.Parse(chain["blocks"]), blocks.Count(block => block["chain"] == chain["ledger"])));
        Assert.Equal(new LedgerCheckResult(blocks.Count, Problem: null), LedgerCheck.Run(reply.Folder));
        Assert.Empty(ResultFolderCheck.Problems(reply.Folder));
        Assert.Contains("id=\"ledger\"", File.ReadAllText(reply.GetPath("report.html")));
    }

    [Theory]
    [MemberData(nameof(Incentives))]
    public void Payments_and_verdicts_are_those_of_the_devices(string incentive)
    {
        foreach (var design in new[] { "two-layer --shards 2", "flchain" })
        {
            var reply = Ask($"{Once} --attackers 25% --incentive {incentive} --scheme {design}");
            var entries = reply.ReadRows("entries.csv");
            var byDevice = entries.ToLookup(row => (row["episode"], row["device"]));
            var devices = reply.ReadRows("devices.csv");

            Assert.Equal(incentive is not ("none" or "deadline"), Sum(entries, "amount") > 0);
            Assert.Equal(Sum(devices, "payment"), Sum(entries, "amount"), 1e-7);
            Assert.All(devices, device =>
            {
                var own = byDevice[(device["episode"], device["device"])];
                Assert.Equal(double.Parse(device["payment"]), Sum(own, "amount"), 1e-7);
                Assert.Equal(device["update"] == "used", own.Any(entry => entry["verdict"] == "accepted"));

                // A stalled local vote leaves no block, so only the site's opinion records its rejections.
                var isRejected = own.Any(entry => entry["verdict"] == "rejected");
                if (device["update"] == "rejected" && !own.Any())
                {
                    isRejected = entries.Where(entry => entry["episode"] == device["episode"])
                        .Any(entry => entry["failed"].Split(' ').Contains(device["device"]));
                }

                Assert.Equal(device["update"] == "rejected", isRejected);
            });
        }
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void The_payments_of_a_shard_stand_if_it_crashes_right_after_its_decision(string design)
    {
        var command = $"{Once} --scheme {design} --shards 2 --environment feng2022 --incentive contract";
        var block = Ask(command).ReadRows("blocks.csv").First(row => row["signers"] == "0 1");
        var start = long.Parse(block["decided_ns"]) - 1000;

        var reply = Ask($"{command} --set faults=[{{kind:~mec-down,nodes:~[0,1],start:~{start}~ns}}]");

        var devices = reply.ReadRows("devices.csv");
        Assert.Contains(devices, device => device["update"] == "unused" && device["payment"] != "0");
        Assert.Equal(Sum(reply.ReadRows("entries.csv"), "amount"), Sum(devices, "payment"), 1e-7);
    }

    [Theory]
    [InlineData("--attackers 80% --set attacks.malicious-votes=true")]
    [InlineData("--scheme flchain --compromised 3")]
    [InlineData("--scheme blockfl-pow --compromised 3")]
    public void Captured_blocks_are_those_that_the_metric_counts(string options)
    {
        var reply = Ask($"{Once} {options}");
        var counted = reply.ReadRows("metrics.csv")
            .Where(row => row["metric"] == "captured" && row["episode"] != "");

        Assert.True(Sum(counted, "value") > 0);
        Assert.Equal(Sum(counted, "value"), Sum(reply.ReadRows("blocks.csv"), "captured"));
    }

    [Fact]
    public void Parts_give_the_same_ledger_and_page()
    {
        const string Command = $"{Small} --replications 2 --incentive contract --attackers 40%";
        string[] parts = [Ask($"{Command} --part 1/2").Folder, Ask($"{Command} --part 2/2").Folder];
        var collected = scratch.NewFolder();
        Assert.Equal(0, InProcessCli.RunAsTyped(["collect", .. parts, "--output", collected]).ExitCode);

        var whole = ResultFolderCheck.Hashes(Ask(Command).Folder);
        Assert.Contains("entries.csv", whole.Keys);
        Assert.Equal(whole, ResultFolderCheck.Hashes(collected));
    }

    [Fact]
    public void A_server_and_a_comparison_write_no_ledger()
    {
        Assert.False(File.Exists(Ask($"{Once} --designs central").GetPath("blocks.csv")));
        Assert.False(File.Exists(Path.Combine(scratch.Baseline, "blocks.csv")));
    }

    private static double Sum(IEnumerable<Dictionary<string, string>> rows, string column) =>
        rows.Sum(row => CsvNumbers.Read(row[column]) ?? 0);

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
