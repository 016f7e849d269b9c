using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>compare [FILE]</c>, which compares schemes, variants or incentives by accuracy and by delay.
/// </summary>
internal sealed class CompareCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    private static readonly Option<bool> Assumptions = new("--assumptions")
    {
        Description = "Find the other settings that would change the winner",
    };

    private static readonly Option<bool> Ablation = new(CompareRouter.AblationOption)
    {
        Description = "Say which keys of your variant give its gain",
    };

    private readonly MetricOption _metric = new(MetricOption.OpensAnswer);

    public override CommandTerms Terms => CommandTerms.Compare;

    public override Command Create() => Create(
        name: "compare",
        description: "Compares the designs: accuracy against episode, and delay against devices",
        example: "compare --sites 8 --devices 160 --attackers 20% --shards 2",
        [.. QuestionOptions.All, Ablation, Assumptions, _metric]);

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        var isReview = parsed.GetValue(Assumptions);
        scenario = parsed.GetValue(Ablation) ? CompareRouter.StoreAblation(scenario) : scenario;
        if (_metric.GetNames(parsed).Length > 0)
        {
            CompareRouter.RequireOpenMetrics(scenario, isReview);
            scenario = _metric.Store(scenario, parsed);
        }

        return CompareRouter.Create(scenario, isReview, ScenarioSource.PrintDiagnostics);
    }
}
