using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Commands.Stress.Limits;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>stress FILE</c>, which measures how much misbehaviour consensus and learning tolerate.
/// </summary>
internal sealed class StressCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    public override CommandTerms Terms => CommandTerms.Stress;

    public override Command Create() => Create(
        name: "stress",
        description: "Finds the fewest malicious devices and compromised sites that break each design",
        example: "stress --sites 10 --devices 100",
        QuestionOptions.All);

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        var experiment = StressExperiment.Create(scenario);
        if (experiment is not StressExperiment && question.Attack is { } attack)
        {
            throw new InputException(
                $"{Flag.Attack.Option}: stress tries its own attacks; to try only this one, write: twolayerchain "
                + $"compare --attack {attack.Name} --attackers 0,10%,20%,40%");
        }

        if (experiment is not LimitExperiment && (question.Has(Flag.Attackers) || question.Has(Flag.Compromised)))
        {
            Log.Warning(
                "--attackers and --compromised have no effect on the numbers of attackers that this study tries, "
                + "which its section stress lists. To ask who survives them, use a scenario without stress.suite, "
                + "and add --set \"compare.designs=[two-layer, flchain-robust]\"");
        }

        return experiment;
    }
}
