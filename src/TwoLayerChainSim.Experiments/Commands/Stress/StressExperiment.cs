using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments;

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
        { Settings.Stress.Suite: not SuiteVersion.None } =>
            new SuiteExperiment(new SuitePlan(StressDefence.Apply(scenario))),

        // A search cannot write devices.csv.
        { Settings: { Compare.HasDesigns: true, DeviceTable: not DeviceTable.Always } }
            when !scenario.Former.StressRunsOnlyTrials =>
            new LimitExperiment(scenario),
        _ => new StressExperiment(StressDefence.Apply(scenario)),
    };

    public override StudyAnalysis Analyse(StudyResults results) =>
        new((_, summary) => StressAnswer.BuildReport(summary, Runs, Legend, Scenario.Settings));
}
