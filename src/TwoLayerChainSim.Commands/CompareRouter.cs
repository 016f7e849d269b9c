using TwoLayerChainSim.Commands.Compare;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The choice of the experiment that answers the command <c>compare</c>.</summary>
internal static class CompareRouter
{
    public const string AblationOption = "--ablation";

    /// <summary>Stores <c>--ablation</c>, so that the result's config.yaml repeats it.</summary>
    public static ResolvedScenario StoreAblation(ResolvedScenario scenario) =>
        scenario.Changed(new ScenarioOverride(CompareSettings.AblationKey, "true", AblationOption));

    /// <exception cref="InputException">The comparison cannot show the metrics of <c>--metric</c>.</exception>
    public static void RequireOpenMetrics(ResolvedScenario scenario, bool isReview)
    {
        var hasFixedMetrics = isReview || scenario.Settings.World.Privacy.Probe
            || scenario.Settings.Compare is { Incentives.Length: > 1 } or { TradeOff.IsEmpty: false }
            || PaperStudies.IsOnlySubject(scenario);
        if (hasFixedMetrics && scenario.Settings.Compare is { Axes.IsEmpty: true, Ablation: false })
        {
            throw new InputException("--metric: this comparison has fixed metrics; leave it out, or use sweep");
        }
    }

    /// <param name="isReview">True for <c>--assumptions</c>.</param>
    /// <exception cref="InputException">The options contradict each other.</exception>
    public static Experiment Create(ResolvedScenario scenario, bool isReview, Action<ScenarioDiagnostic[]> warn)
    {
        if (scenario.Settings.Compare.Ablation)
        {
            if (isReview)
            {
                throw AblationStudy.Reject(scenario, "it and --assumptions are two studies; run one after the other");
            }

            var ablation = new AblationStudy(scenario);
            warn(AblationStudy.ListWarnings(scenario));
            return new AblationExperiment(ablation);
        }

        var hasAxes = !scenario.Settings.Compare.Axes.IsEmpty;
        if (isReview)
        {
            return hasAxes
                ? throw new InputException("--assumptions reviews one deployment; give each option one value")
                : new ReviewExperiment(scenario);
        }

        var asked = PublicNetwork.AddWhatIf(scenario);
        if (hasAxes)
        {
            warn(GridComparison.ListWarnings(asked));
            return new SweepExperiment(GridComparison.Create(asked));
        }

        var comparison = Comparison.Create(asked);
        return new CompareExperiment(comparison)
        {
            HasLostPaperVerdict = scenario.Settings.Compare.Answer == CompareAnswer.Paper
                && !new PaperStudies(comparison).StandsAlone,
        };
    }
}
