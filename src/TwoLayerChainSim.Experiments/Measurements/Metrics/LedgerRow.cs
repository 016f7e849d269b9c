using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>A row of verdicts.csv: the final state of one ledger of one run.</summary>
internal sealed record LedgerRow(RunKey Run, ChainVerdict Verdict);
