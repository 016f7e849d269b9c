using TwoLayerChainSim.Experiments.Commands;
using TwoLayerChainSim.Experiments.Commands.Compare;
using TwoLayerChainSim.Experiments.Commands.Compare.Studies;
using TwoLayerChainSim.Experiments.Commands.Sweep;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>compare [FILE]</c>, which compares schemes, variants or incentives by accuracy and by delay.
/// </summary>
internal sealed class CompareCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    private static readonly Option<bool> Assumptions = new("--assumptions")
    {
        Description = "Try the plausible alternatives to every setting, and report those that change the winner",
    };

    private readonly MetricOption _metric = new(MetricOption.OpensAnswer);

    public override CommandTerms Terms => CommandTerms.Compare;

    public override Command Create() => Create(
        name: "compare",
        description: "Compares the designs: accuracy against episode, and delay against devices",
        example: "compare --sites 8 --devices 160 --attackers 20% --shards 2",
        [.. QuestionOptions.All, Assumptions, _metric]);

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        if (_metric.GetNames(parsed).Length > 0)
        {
            var hasFixedMetrics = parsed.GetValue(Assumptions) || scenario.Settings.World.Privacy.Probe
                || scenario.Settings.Compare is { Incentives.Length: > 1 } or { TradeOff.IsEmpty: false }
                || PaperStudies.IsOnlySubject(scenario);
            if (hasFixedMetrics && scenario.Settings.Compare.Axes.IsEmpty)
            {
                throw new InputException("--metric: this comparison has fixed metrics; leave it out, or use sweep");
            }

            scenario = _metric.Store(scenario, parsed);
        }

        if (!scenario.Settings.Compare.Axes.IsEmpty)
        {
            if (parsed.GetValue(Assumptions))
            {
                throw new InputException("--assumptions reviews one deployment; give each option one value");
            }

            ScenarioSource.PrintDiagnostics(GridComparison.ListWarnings(scenario));
            return new SweepExperiment(GridComparison.Create(scenario));
        }

        if (parsed.GetValue(Assumptions))
        {
            return new ReviewExperiment(scenario);
        }

        var comparison = Comparison.Create(question.File is null ? PublicNetwork.AddWhatIf(scenario) : scenario);
        return new CompareExperiment(comparison)
        {
            HasLostPaperVerdict = PaperStudies.IsOnlySubject(scenario) && !new PaperStudies(comparison).StandsAlone,
        };
    }
}
