using TwoLayerChainSim.Model.Consensus.Protocols;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>
/// Planted bug: decides a block after two consecutive certificates instead of three (chained HotStuff).
/// </summary>
internal sealed class DecidesByTwo(BugParts parts) : ChainedHotStuff(parts.Settings, parts.Context, parts.Application)
{
    protected override CertifiedBlock? GetDecidedBlock(CertifiedBlock certified) =>
        certified.Block.Parent is { } parent && parent.Block.View == certified.Block.View ? parent : null;
}

/// <summary>Locks the grandparent of a certified block instead of its parent (chained HotStuff).</summary>
internal sealed class LocksTooDeep(BugParts parts) : ChainedHotStuff(parts.Settings, parts.Context, parts.Application)
{
    protected override ChainBlock? GetLockedBlock(CertifiedBlock certified) =>
        certified.Block.Parent?.Block.Parent?.Block;
}

/// <summary>Votes for a block even if it forks below the locked block (chained HotStuff).</summary>
internal sealed class VotesBelowItsLock(BugParts parts)
    : ChainedHotStuff(parts.Settings, parts.Context, parts.Application)
{
    protected override bool IsSafe(ChainBlock block, ChainBlock? locked) => true;
}

/// <summary>Votes for blocks of a view in any order (chained HotStuff).</summary>
internal sealed class VotesInAnyOrder(BugParts parts)
    : ChainedHotStuff(parts.Settings, parts.Context, parts.Application)
{
    protected override bool IsAboveVote(ChainBlock block, ChainBlock? voted) => block != voted;
}

/// <summary>
/// A Byzantine leader that starts a view on a block far below the highest certified one (chained HotStuff).
/// </summary>
internal sealed class ExtendsAnOlderBlock(BugParts parts)
    : ChainedHotStuff(parts.Settings, parts.Context, parts.Application)
{
    private const ulong DepthMax = 3;

    private readonly ulong _depth = 1 + (parts.Record.Seed % DepthMax);

    protected override CertifiedBlock? ChooseBlockToExtend(CertifiedBlock? highest)
    {
        for (var depth = 0UL; depth < _depth; depth++)
        {
            highest = highest?.Block.Parent;
        }

        return highest;
    }
}
