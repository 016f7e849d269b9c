using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of episode 0, the set-up before devices hold the initial model.</summary>
public class RegistrationTests
{
    private const long Message = 256 + 512;
    private const long Model = 7850 * 32;

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Devices_register_in_the_first_block_and_get_the_first_model(string scheme)
    {
        var run = SetUp(scheme, [.. SchemeRuns.Constant, "attacks.malfunctioning-mec-nodes=3"]);
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
        var block = Assert.Single(run.Run.Tasks[0].Scheme.Chains[^1].Chain.Blocks);
        Assert.Equal(
            [
                TransactionKind.TaskPublished, .. Enumerable.Repeat(TransactionKind.Registration, 12),
                TransactionKind.Aggregate,
            ],
            block.Transactions.Select(entry => entry.Kind));
        Assert.Equal(
            Enumerable.Range(0, 12).Select(run.Run.World.NodeOfDevice),
            block.Transactions.Skip(1).SkipLast(1).Select(entry => entry.Sender));

        // The task goes to two other MEC nodes and in each cell to four devices, which answer; two cells answer to the
        // leader.
        var (effort, delay) = (Assert.Single(run.Reports).Effort, run.First.Delay);
        Assert.Equal((12 * Message, 3 * (Message + Model)), (effort.UplinkBits, effort.DownlinkBits));
        var proposals = 2 * (200_000 + Model + (12 * Message));
        Assert.Equal((2 + 8) * Message + proposals + (effort.GlobalChainMessages * 4096), effort.BackboneBits);

        // Two hops and two phases of 2 t each (of three nodes nobody needs another vote to prepare), and 1 t to store
        // the block.
        Assert.InRange(delay.Total.TotalSeconds, 0.9, 0.95);
    }

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("blockfl-pow")]
    [InlineData("blockfl-bft")]
    public void Schemes_without_a_chain_of_MEC_nodes_have_no_set_up(string scheme) =>
        Assert.Empty(SetUp(scheme).Reports);

    private static FinishedRun SetUp(string scheme, params IEnumerable<string> settings) => SchemeRuns.Execute(
        new RunFactory(SchemeRuns.Scenario([.. settings, $"scheme={scheme}"]), data: null).CreateSetUp(0));
}
