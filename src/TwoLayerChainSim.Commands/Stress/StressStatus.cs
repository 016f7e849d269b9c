namespace TwoLayerChainSim.Commands.Stress;

/// <summary>The status with which a design enters every decision of <c>stress</c>.</summary>
internal static class StressStatus
{
    /// <summary>Excludes a design that ignores attackers, because it would seem to withstand them all.</summary>
    /// <param name="run">Any run of the design.</param>
    /// <param name="status">The status of its runs.</param>
    public static DesignStatus Judge(PlannedRun run, DesignStatus status) =>
        SchemeCatalog.Find(run.Scenario.Settings.Scheme).IgnoresAttacks ? DesignStatus.Unattacked : status;
}
