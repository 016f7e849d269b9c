namespace TwoLayerChainSim.Model.Ledger;

/// <summary>The audit of how the blocks of lower chains are anchored in an upper chain.</summary>
/// <remarks>
/// The lower chains are the local chains of the cells, and the upper chain is the global one. The blocks of a lower
/// chain must be anchored in order of height and at most once. A block that is never anchored must be reported lost.
/// </remarks>
/// <param name="lower">
/// The lower chains, by the number of their cell's MEC node. That node sends the anchors of the chain's blocks.
/// </param>
internal sealed class AnchorAudit(IReadOnlyDictionary<int, Blockchain> lower)
{
    /// <summary>For each node, the height of its last anchored block plus 1; 0 before the first anchor.</summary>
    private readonly Dictionary<int, long> _nextHeights = lower.Keys.ToDictionary(node => node, _ => 0L);
    private readonly HashSet<(int Node, long Height)> _lost = [];

    /// <summary>Records that a lower block will not be anchored.</summary>
    public void ReportLost(int node, long height) => _lost.Add((node, height));

    /// <summary>
    /// Checks and records the anchors of a newly appended upper block. Returns the first violation, or null.
    /// </summary>
    public string? Check(Block block)
    {
        foreach (var anchor in block.Transactions.Where(entry => entry.Kind == TransactionKind.RelayedBlock))
        {
            if (!lower.TryGetValue(anchor.Sender, out var chain))
            {
                return $"node {anchor.Sender} anchors a block of no known chain";
            }

            if (CheckAnchor(anchor, chain) is { } problem)
            {
                return problem;
            }
        }

        // No lower block may still be waiting for its anchor once an upper block is appended. Any lower block after the
        // last anchored one must therefore have been reported lost.
        foreach (var (node, chain) in lower)
        {
            if (!IsAccountedFor(node, end: chain.Blocks.Count))
            {
                return $"a block of {chain.Name} is neither anchored nor reported lost";
            }
        }

        return null;
    }

    private string? CheckAnchor(Transaction anchor, Blockchain chain)
    {
        // Search from the newest block, which is normally the anchored one.
        for (var height = chain.Blocks.Count - 1; height >= 0; height--)
        {
            if (chain.Blocks[height].Digest != anchor.PayloadDigest)
            {
                continue;
            }

            if (height < _nextHeights[anchor.Sender])
            {
                return $"block {height} of {chain.Name} is anchored again or out of order";
            }

            var areEarlierBlocksAccountedFor = IsAccountedFor(anchor.Sender, height);
            _nextHeights[anchor.Sender] = height + 1;
            return areEarlierBlocksAccountedFor
                ? null
                : $"a block of {chain.Name} before {height} is neither anchored nor reported lost";
        }

        return $"an anchor of node {anchor.Sender} is no block of {chain.Name}";
    }

    /// <summary>
    /// Returns true if all blocks after the last anchored one and below <paramref name="end"/> were reported lost.
    /// </summary>
    private bool IsAccountedFor(int node, long end)
    {
        for (var height = _nextHeights[node]; height < end; height++)
        {
            if (!_lost.Contains((node, height)))
            {
                return false;
            }
        }

        return true;
    }
}
