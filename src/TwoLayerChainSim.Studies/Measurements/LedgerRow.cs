using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>A row of verdicts.csv: the final state of one ledger of one run.</summary>
internal sealed record LedgerRow(RunKey Run, ChainVerdict Verdict);
