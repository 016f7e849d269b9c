using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <summary>A run under attack.</summary>
/// <param name="Percent">The attackers' share of the devices or MEC nodes.</param>
internal sealed record AttackStep(int Percent, PlannedRun Run);

/// <summary>One field of the attack suite's chart: a design on one kind of data under one attack.</summary>
/// <param name="Partition">The division of the data among devices, as a word of <c>learning.partition</c>.</param>
internal sealed record SuiteCase(string Design, string Partition, SuiteAttack Attack);

/// <summary>The runs of one replication of a <c>SuiteCase</c>, with a growing share of attackers.</summary>
/// <param name="Baseline">The run without attackers. Several attacks share it.</param>
/// <param name="Steps">The runs under attack, the smallest share first.</param>
internal sealed record AttackSeries(SuiteCase Case, PlannedRun Baseline, ImmutableArray<AttackStep> Steps)
{
    /// <summary>
    /// All runs, in the order in which they are tried to find the smallest share that breaks the design.
    /// </summary>
    public IEnumerable<PlannedRun> Runs => Steps.Select(step => step.Run).Prepend(Baseline);

    /// <summary>Returns the series that has only one step, in any replication.</summary>
    public AttackSeries Select(AttackStep step, int replication) => new(
        Case, Baseline.WithReplication(replication), [step with { Run = step.Run.WithReplication(replication) }]);
}
