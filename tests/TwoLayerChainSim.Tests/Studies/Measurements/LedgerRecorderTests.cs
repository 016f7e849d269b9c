using TwoLayerChainSim.Answers.Page.Ledger;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Storage.Ledger;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class LedgerRecorderTests
{
    private static readonly string[] SharedChain =
        ["episodes=3", "network.mec-nodes=4", "load.tasks=2", "gmuc.chains=area", "load.parameters=[1000, 2000000]"];

    [Fact]
    public void The_limit_keeps_the_first_whole_episodes()
    {
        RecordedLedger RecordUpTo(int rows) => Record(SchemeRuns.Create("two-layer", "episodes=4"), rows);
        var whole = RecordUpTo(LedgerRecorder.MaxRows);
        var firstTwo = whole.Blocks.Where(block => block.Episode <= 2).ToArray();
        var rows = firstTwo.Sum(block => 1 + block.Entries.Length);
        var cut = RecordUpTo(rows + 10);

        Assert.False(whole.IsCut);
        Assert.Equal(firstTwo.Select(block => block.Digest), cut.Blocks.Select(block => block.Digest));
        Assert.Equal((2, 1), (RecordUpTo(rows).Episodes, RecordUpTo(rows - 1).Episodes));
        Assert.Contains("ends after episode 2", LedgerText.DescribeFiles(cut, areWritten: true));
        Assert.Contains("the first episode exceeds", LedgerText.DescribeFiles(RecordUpTo(5), areWritten: false));
    }

    [Fact]
    public void Extra_episodes_of_a_fast_task_stay_only_where_a_shared_chain_needs_them()
    {
        var shared = Record(SchemeRuns.Create("two-layer", SharedChain)).Blocks;
        var separate = Record(SchemeRuns.Create("two-layer", [.. SharedChain, "gmuc.chains=task"])).Blocks;
        var anchored = shared.SelectMany(block => block.Entries).Where(entry => entry.Kind == LedgerWords.Anchor);
        var linked = shared.Where(block => block.Height > 0).Select(block => block.Previous);

        Assert.Equal(3, separate.Max(block => block.Episode));
        Assert.Contains(shared, block => block.Episode > 3);
        Assert.Empty(anchored.Select(entry => entry.PayloadDigest).Concat(linked).Except(shared.Select(b => b.Digest)));
    }

    [Fact]
    public void A_users_design_that_keeps_its_own_chains_is_recorded()
    {
        var builtIn = SchemeRuns.Create("two-layer", "network.mec-nodes=4", "gmuc.shards=2", "gmuc.shard-mec-nodes=2");
        var tasks = builtIn.Tasks.Select(one => (one.Task, (IScheme)new OwnChain(one.Scheme.Model)));

        var ledger = Record(new SchemeRun(builtIn.World, [.. tasks], episodes: 2));

        Assert.Equal(
            [("own", 1), ("own", 2), ("own-task-1", 1), ("own-task-1", 2)],
            ledger.Blocks.Select(block => (block.Chain, block.Episode)).Order());
    }

    private static RecordedLedger Record(SchemeRun run, int maxRows = LedgerRecorder.MaxRows)
    {
        var recorder = new LedgerRecorder(run, deviceNames: [], maxRows);
        run.Execute(CancellationToken.None);
        return recorder.Finish();
    }

    private sealed class OwnChain(GlobalModel model) : IScheme
    {
        private readonly Blockchain _chain = new("own");

        public GlobalModel Model => model;

        public IReadOnlyList<CertifiedChain> Chains => [new(_chain, new Committee?[_chain.Blocks.Count], new())];

        public Task Run(Episode episode)
        {
            _chain.Append(Block.Propose("own", _chain.Head, proposer: 0, episode.World.Simulator.Now, []));
            return Task.CompletedTask;
        }
    }
}
