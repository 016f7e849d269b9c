using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The state of a ledger at the end of a run, from best to worst.</summary>
internal enum VerdictKind
{
    [Choice("All checks passed and the last block was decided", "[P]")]
    SafeAndLive,

    [Choice("The last block was not decided, and malicious devices had a vote in it", "[P]")]
    Outvoted,

    [Choice("The last block was not decided", "[P]")]
    NoProgress,

    [Choice("A safety check failed", "[P]")]
    Diverged,
}

/// <summary>The result of checking a ledger's safety and liveness at the end of a run.</summary>
/// <remarks>A decision is an attempt of the ledger's committee or miners to agree on one block.</remarks>
/// <param name="Chain">The name of the ledger.</param>
/// <param name="Blocks">The number of blocks on it.</param>
internal sealed record ChainVerdict(string Chain, int Blocks, VerdictKind Kind)
{
    /// <summary>
    /// The time of the last appended block if the ledger ended in a stall (see <c>Stalls</c>); null if the ledger was
    /// live or diverged.
    /// </summary>
    public SimTime? NoProgressSince { get; init; }

    /// <summary>Height of the first safety violation; null if there was none.</summary>
    public long? DivergedAt { get; init; }

    /// <summary>The reason why the ledger diverged or its miners gave up; empty otherwise.</summary>
    public string Reason { get; init; } = "";

    /// <summary>
    /// Number of stalls, including those that ended. A stall is a series of one or more failed decisions.
    /// </summary>
    public int Stalls { get; init; }

    /// <summary>Number of entries that were submitted for blocks that were never decided.</summary>
    public int EntriesLost { get; init; }

    /// <summary>The verdict in words, e.g. <c>no progress since 12.5 s</c>.</summary>
    public string Words => Kind switch
    {
        VerdictKind.Diverged => $"diverged at height {DivergedAt}",
        VerdictKind.NoProgress => $"no progress since {NoProgressSince}",
        VerdictKind.Outvoted => $"no decision against malicious devices since {NoProgressSince}",
        _ => "safe and live",
    };

    /// <summary>
    /// The verdict in words, followed by the reason if there is one; null if the ledger is safe and live.
    /// </summary>
    public string? Problem => Kind switch
    {
        VerdictKind.SafeAndLive => null,
        _ when Reason.Length > 0 => $"{Words}: {Reason}",
        _ => Words,
    };

    /// <summary>Verifies a finished ledger and combines the result with the ledger's audit.</summary>
    public static ChainVerdict Of(CertifiedChain chain, KeyRing keys)
    {
        var verifier = new LedgerVerifier(chain.Chain.Name, keys, header => chain.Committees[(int)header.Height]);
        var verification = verifier.Verify(chain.Chain);

        // A safety violation seen during the run takes precedence over the first block that fails verification now.
        var (height, reason) = chain.Audit.Violation ?? (verification.FirstBadBlock, verification.Reason);
        var kind = VerdictKind.SafeAndLive;
        if (height is not null)
        {
            kind = VerdictKind.Diverged;
        }
        else if (chain.Audit.HasStopped)
        {
            kind = chain.Audit.IsOutvoted ? VerdictKind.Outvoted : VerdictKind.NoProgress;
        }

        return new ChainVerdict(chain.Chain.Name, chain.Chain.Blocks.Count, kind)
        {
            DivergedAt = height,
            Reason = kind == VerdictKind.NoProgress && chain.Audit.KeptForking
                ? "every race forked, as blocks are found faster than they spread (mine more slowly)"
                : reason,
            NoProgressSince = kind is VerdictKind.NoProgress or VerdictKind.Outvoted ? chain.Audit.LastProgress : null,
            Stalls = chain.Audit.Stalls,
            EntriesLost = chain.Audit.EntriesLost,
        };
    }
}
