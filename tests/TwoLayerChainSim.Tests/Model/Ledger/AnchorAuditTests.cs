using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Tests.Model.Ledger;

/// <summary>
/// The anchor audit: each local block is anchored in the global chain at most once, in order and by its digest, or is
/// reported lost.
/// </summary>
public class AnchorAuditTests
{
    private readonly Blockchain _local = new("lmuc-4");
    private readonly AnchorAudit _anchors;

    public AnchorAuditTests() => _anchors = new(new Dictionary<int, Blockchain> { [4] = _local });

    [Fact]
    public void Blocks_anchored_one_after_the_other_pass()
    {
        Assert.Null(_anchors.Check(Anchoring(Grow())));
        Assert.Null(_anchors.Check(Anchoring(Grow())));
    }

    [Fact]
    public void A_block_that_was_reported_lost_may_be_left_out()
    {
        Grow();
        _anchors.ReportLost(4, 0);
        Assert.Null(_anchors.Check(Anchoring()));
        Assert.Null(_anchors.Check(Anchoring(Grow())));
    }

    [Fact]
    public void A_block_that_vanishes_is_found_at_the_next_commit()
    {
        Grow();
        Assert.Equal("a block of lmuc-4 is neither anchored nor reported lost", _anchors.Check(Anchoring()));
    }

    [Fact]
    public void A_gap_is_found()
    {
        Grow();
        Assert.Equal(
            "a block of lmuc-4 before 1 is neither anchored nor reported lost", _anchors.Check(Anchoring(Grow())));
    }

    [Fact]
    public void A_block_anchored_again_is_found()
    {
        var block = Grow();
        Assert.Null(_anchors.Check(Anchoring(block)));
        Assert.Equal("block 0 of lmuc-4 is anchored again or out of order", _anchors.Check(Anchoring(block)));
    }

    [Fact]
    public void Blocks_out_of_order_are_found()
    {
        var (first, second) = (Grow(), Grow());
        _anchors.ReportLost(4, 0);
        Assert.Equal("block 0 of lmuc-4 is anchored again or out of order", _anchors.Check(Anchoring(second, first)));
    }

    [Fact]
    public void An_anchor_that_matches_no_block_is_found()
    {
        Grow();
        Assert.Equal("an anchor of node 4 is no block of lmuc-4", _anchors.Check(Anchoring(Digest.Of([1]))));
    }

    [Fact]
    public void An_anchor_of_an_unknown_chain_is_found() => Assert.Equal(
        "node 5 anchors a block of no known chain",
        new AnchorAudit(new Dictionary<int, Blockchain> { [3] = _local }).Check(Anchoring(5, Grow())));

    private Digest Grow()
    {
        _local.Append(Block.Propose("lmuc-4", _local.Head, 0, SimTime.Zero, []));
        return _local.Head!.Header.ComputeDigest();
    }

    private static Block Anchoring(params Digest[] anchors) => Anchoring(4, anchors);

    private static Block Anchoring(int node, params Digest[] anchors) => Block.Propose(
        "gmuc", null, 0, SimTime.Zero,
        [.. anchors.Select(anchor => new Transaction(TransactionKind.RelayedBlock, node, 1, anchor))]);
}
