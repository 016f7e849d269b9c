using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A blockchain together with the data needed to verify it at the end of a run.</summary>
/// <param name="Committees">The committee that certified each block, by height; null for a mined block.</param>
/// <param name="Audit">The safety violations and failed consensus decisions observed while the chain grew.</param>
public sealed record CertifiedChain(Blockchain Chain, IReadOnlyList<Committee?> Committees, LedgerAudit Audit);
