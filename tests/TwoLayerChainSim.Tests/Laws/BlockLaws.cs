namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws of the order of blocks.</summary>
internal static class BlockLaws
{
    public static IReadOnlyList<Law> All { get; } =
    [
        new(Blocks_are_linked, "previous", "ff"),
        new(Verdicts_count_the_blocks, "blocks", "-1"),
        new(Blocks_are_proposed_and_then_decided_in_order, "decided_ns", "0"),
        new(Blocks_lie_within_their_episode, "decided_ns", "1e18"),
        new(A_local_block_is_anchored_once_afterwards_in_its_shard, "decided_ns", "1e18"),
    ];

    /// <summary>Pairs each block with the one before it on its chain.</summary>
    public static IEnumerable<(Row Parent, Row Block)> PairWithParents(IEnumerable<Row> blocks) =>
        blocks.GroupBy(block => block["chain"]).SelectMany(chain => chain.Zip(chain.Skip(1)));

    private static IEnumerable<Instance> Blocks_are_linked(RunFiles run) =>
        from chain in run.Blocks.GroupBy(block => block["chain"])
        let digests = chain.Select(block => block["digest"]).Prepend(new string('0', 64)).ToArray()
        from pair in chain.Index()
        let block = pair.Item
        select new Instance(block, block.ReadInt("height") == pair.Index && block["previous"] == digests[pair.Index]);

    private static IEnumerable<Instance> Verdicts_count_the_blocks(RunFiles run) =>
        from verdict in run.Verdicts
        let unlisted = verdict.ReadInt("blocks") - run.Blocks.Count(block => block["chain"] == verdict["ledger"])
        select new Instance(verdict, unlisted == 0 || (run.HasUnreportedEpisodes && unlisted > 0));

    private static IEnumerable<Instance> Blocks_are_proposed_and_then_decided_in_order(RunFiles run) =>
        from pair in PairWithParents(run.Blocks)
        let proposed = pair.Block.ReadNumber("time_ns")
        let decided = pair.Block.ReadNumber("decided_ns")
        let isInOrder = pair.Parent.ReadNumber("time_ns") <= proposed && pair.Parent.ReadNumber("decided_ns") <= decided
        select new Instance(pair.Block, isInOrder && proposed <= decided);

    private static IEnumerable<Instance> Blocks_lie_within_their_episode(RunFiles run) =>
        from block in run.ReportedBlocks
        let start = run.GetStartSeconds(run.GetRound(block))
        let end = start + run.FindMetric(run.GetRound(block), "delay")

        // The contract's episode does not wait for the votes beyond a majority.
        let mayBeLate = run.Keys["scheme"] == "smart-contract" && run.ListEntries(block).First()["kind"] == "aggregate"
        let endsInTime = mayBeLate || block.ReadNumber("decided_ns") / 1e9 <= end + 1e-6
        select new Instance(block, block.ReadNumber("time_ns") / 1e9 >= start - 1e-6 && endsInTime);

    private static IEnumerable<Instance> A_local_block_is_anchored_once_afterwards_in_its_shard(RunFiles run) =>
        from anchors in run.Entries.Where(entry => entry["kind"] == "anchor").GroupBy(entry => entry["payload_digest"])
        let local = run.Blocks.Single(block => block["digest"] == anchors.Key)
        let global = run.Blocks.Single(block => block.Place == anchors.First().Place)
        let isAfterwards = local.ReadNumber("decided_ns") <= global.ReadNumber("time_ns")
        let isInShard = run.Sites.ListSites(global["chain"]).Contains(local.ReadInt("site"))
        select new Instance(local, anchors.Count() == 1 && isAfterwards && isInShard);
}
