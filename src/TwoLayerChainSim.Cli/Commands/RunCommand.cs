using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Run;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>run [FILE]</c>, which runs the replications of one scheme and reports each episode.
/// </summary>
internal sealed class RunCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    private static readonly Option<bool> SaveModel =
        new("--save-model") { Description = $"Write the final model to {SavedModel.FileName}" };

    private readonly MetricOption _metric = new(MetricOption.OpensAnswer);

    public override CommandTerms Terms => CommandTerms.Run;

    protected override string FileRemark =>
        "If no option describes the deployment either, 4 sites with 10 devices each";

    public override Command Create() => Create(
        name: "run",
        description: "Runs one design: its delay, accuracy, pay, reputations and ledger",
        example: "run --devices 20 --incentive stackelberg",
        [.. QuestionOptions.All, SharedOptions.Scheme, SaveModel, _metric]);

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        var savesModel = parsed.GetValue(SaveModel);
        if (savesModel)
        {
            SavedModel.Validate(scenario);
        }

        return new RunExperiment(_metric.Store(scenario, parsed)) { SavesModel = savesModel };
    }
}
