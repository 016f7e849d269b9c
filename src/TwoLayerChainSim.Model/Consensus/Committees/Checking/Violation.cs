namespace TwoLayerChainSim.Model.Consensus.Committees.Checking;

/// <summary>A violation of a safety or liveness property, found by a checker.</summary>
/// <param name="Checker">One-word name of the checker that found it, e.g. "agreement".</param>
/// <param name="Clause">The violated rule, without run-specific numbers, so that equal bugs have equal text.</param>
/// <param name="Details">The replicas, heights and values involved.</param>
public readonly record struct Violation(string Checker, string Clause, string Details)
{
    /// <summary>Returns the checker, the clause and the details in one line.</summary>
    public override string ToString() => $"{Checker}: {Clause}: {Details}";
}
