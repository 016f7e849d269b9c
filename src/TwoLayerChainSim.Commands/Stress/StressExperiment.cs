using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Stress.Answer;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress;

/// <summary>The command <c>stress</c>: consensus failures and accuracy as more nodes misbehave.</summary>
internal sealed class StressExperiment : Experiment
{
    private StressExperiment(ResolvedScenario scenario)
        : base(scenario) => Runs = new StressPlan(scenario).Runs;

    public override string Topic => "A stress test";

    public override bool ReportsFailures => true;

    public override IReadOnlyList<PlannedRun> Runs { get; }

    /// <summary>Creates the attack suite if the scenario names one, the limits for a plain one, or else this.</summary>
    public static Experiment Create(ResolvedScenario scenario) => scenario switch
    {
        _ when SearchesLimits(scenario) => new LimitExperiment(scenario),
        { Settings.Stress.Suite: not SuiteVersion.None } =>
            new SuiteExperiment(new SuitePlan(scenario)),
        _ => new StressExperiment(scenario),
    };

    /// <remarks>A search cannot write devices.csv.</remarks>
    public static bool SearchesLimits(ResolvedScenario scenario) => scenario.Settings is
        { Stress.Suite: SuiteVersion.None, Compare.HasDesigns: true, DeviceTable: not DeviceTable.Always };

    public override StudyAnalysis Analyse(StudyResults results) =>
        new((_, summary) => StressAnswer.BuildReport(summary, results.Runs, Legend, Scenario.Settings));
}
