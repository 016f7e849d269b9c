using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Answers.Page.Ledger;

/// <summary>The part of a ledger that the page draws: the first sites and episodes.</summary>
internal sealed class LedgerExcerpt
{
    /// <summary>Other users' transactions can fill thousands of blocks in one episode.</summary>
    private const int MaxBlocksPerChain = 60;

    private readonly Dictionary<string, string> _idsByDigest = [];

    public LedgerExcerpt(RecordedLedger ledger)
    {
        Ledger = ledger;
        Episodes = Math.Min(ledger.Episodes, FollowedDevices.MaxEpisodes);
        Chains = [.. SelectChains(ledger.Chains)];

        var names = Chains.Select(chain => chain.Name).ToHashSet();
        var blocks = ledger.Blocks.Where(block => block.Episode <= Episodes && names.Contains(block.Chain));
        Blocks = [.. blocks.Where(block => block.Height < MaxBlocksPerChain).DistinctBy(block => block.Digest)];
        var stalls = ledger.Stalls.Where(stall => stall.Episode <= Episodes && names.Contains(stall.Chain));
        Stalls = [.. stalls.GroupBy(stall => stall.Chain).SelectMany(ofChain => ofChain.Take(MaxBlocksPerChain))];
        foreach (var block in Blocks)
        {
            _idsByDigest[block.Digest] = $"block-{_idsByDigest.Count}";
        }

        foreach (var block in ledger.Blocks)
        {
            BlocksByDigest[block.Digest] = block;
            foreach (var anchor in block.Entries.Where(entry => entry.Kind == LedgerWords.Anchor))
            {
                AnchoringBlocks[anchor.PayloadDigest] = block;
            }
        }
    }

    public RecordedLedger Ledger { get; }

    public int Episodes { get; }

    /// <summary>Each global chain, followed by the local chains that it anchors.</summary>
    public RecordedChain[] Chains { get; }

    public RecordedBlock[] Blocks { get; }

    public RecordedStall[] Stalls { get; }

    /// <summary>All blocks of the ledger.</summary>
    public Dictionary<string, RecordedBlock> BlocksByDigest { get; } = [];

    /// <summary>The global block that anchors each local block, by the local block's digest.</summary>
    public Dictionary<string, RecordedBlock> AnchoringBlocks { get; } = [];

    public bool HasLocalChains => Chains.Any(chain => chain.Site is not null);

    public static string GetDeviceId(int device) => $"device-{device}";

    /// <summary>Returns the id of a block on the page; null if it is not drawn.</summary>
    public string? FindId(RecordedBlock block) => _idsByDigest.GetValueOrDefault(block.Digest);

    public string GetId(RecordedStall stall) => $"stall-{Array.IndexOf(Stalls, stall)}";

    private static IEnumerable<RecordedChain> SelectChains(RecordedChain[] chains)
    {
        var local = chains.Where(chain => chain.Site is not null).Take(FollowedDevices.MaxSites)
            .ToLookup(chain => chain.Shard);
        return local.Count == 0
            ? chains.Take(FollowedDevices.MaxSites)
            : chains.Where(chain => local.Contains(chain.Name)).SelectMany(shard => local[shard.Name].Prepend(shard));
    }
}
