using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A blockchain together with the data needed to verify it at the end of a run.</summary>
/// <param name="Committees">The committee that certified each block, by height; null for a mined block.</param>
/// <param name="Audit">The safety violations and failed consensus decisions observed while the chain grew.</param>
public sealed record CertifiedChain(Blockchain Chain, IReadOnlyList<Committee?> Committees, LedgerAudit Audit)
{
    /// <summary>The MEC nodes of the committee; null unless a fixed set of them decides.</summary>
    internal IReadOnlyList<int>? MecNodes { get; init; }

    /// <summary>The sites that such a committee serves, including its own; empty for any other chain.</summary>
    internal IReadOnlyList<int> Sites { get; init; } = [];

    /// <summary>The cell of a local chain; null for any other chain.</summary>
    internal int? Cell { get; init; }
}
