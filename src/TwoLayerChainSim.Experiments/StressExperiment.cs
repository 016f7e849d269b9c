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

    /// <summary>Creates this study, or the attack suite if the scenario names one.</summary>
    public static Experiment Create(ResolvedScenario scenario) => scenario.Settings.Stress.Suite == SuiteVersion.None
        ? new StressExperiment(StressDefence.Apply(scenario))
        : new SuiteExperiment(new SuitePlan(StressDefence.Apply(scenario)));

    public override StudyAnalysis Analyse(StudyResults results) =>
        new((_, summary) => StressAnswer.BuildReport(summary, Legend, Scenario.Settings.World.Attacks));
}
