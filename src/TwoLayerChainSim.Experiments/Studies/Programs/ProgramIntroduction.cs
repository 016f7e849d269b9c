using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>Completes a program's description of itself with the results of its self-check, before a study.</summary>
internal static class ProgramIntroduction
{
    /// <summary>Size of the generated test set that the self-check may score.</summary>
    private const int TestSamples = 100;

    /// <summary>Runs the self-check and returns the program's facts, with measured operations and remarks.</summary>
    /// <param name="scenario">The first scenario that uses the program.</param>
    /// <param name="process">A process that no run will use.</param>
    /// <exception cref="ProgramException">The program failed the self-check.</exception>
    public static ProgramFacts Complete(ResolvedScenario scenario, ProgramProcess process, ProgramHello hello)
    {
        var learning = scenario.Settings.World.Learning;
        var facts = hello.Facts;
        var source = hello.DeclaresOperations ? "stated by the program" : "assumed: 6 per parameter";
        if (facts.KeepsState)
        {
            facts = facts with { Notes = [DescribeSize(facts, learning, source)] };
            return scenario.Trains ? SessionTrial.Run(process, facts) : facts;
        }

        if (LoadSamples(scenario, facts) is not { } data)
        {
            return facts;
        }

        var check = new ProgramSelfCheck(process, hello, data, scenario.Settings.World);
        check.Run(scenario.Trains);
        if (!hello.DeclaresOperations && check.MeasuredOperations is { } measured)
        {
            facts = facts with { OperationsPerSample = measured };
            source = "measured";
        }

        return facts with
        {
            TrainsFrozenLayers = check.TrainsFrozenLayers,
            Notes =
                [DescribeSize(facts, learning, source), .. check.Notes.Select(note => $"'{facts.Command}': {note}")],
            Warnings = [.. check.Warnings.Select(warning => $"'{facts.Command}': {warning}")],
        };
    }

    /// <summary>
    /// Returns data for the self-check; null if the scenario's data are wrong, which is reported later.
    /// </summary>
    private static DigitData? LoadSamples(ResolvedScenario scenario, ProgramFacts facts)
    {
        var learning = scenario.Settings.World.Learning;
        if (learning.Data == ImageOrigin.Program || facts.Data is not null)
        {
            return learning.Data == ImageOrigin.Program ? facts.Data : null;
        }

        if (learning.Data == ImageOrigin.Idx)
        {
            try
            {
                return DataSource.Load(scenario).Images;
            }
            catch (InputException)
            {
                if (scenario.Trains)
                {
                    return null;
                }
            }
        }

        var trainSamples = Math.Min(learning.SamplesPerDevice, learning.TrainSamples);
        return GeneratedDigits.Create(trainSamples, TestSamples, scenario.Seed);
    }

    /// <summary>Returns the sentence that states the size and the operations with which the runs are timed.</summary>
    private static string DescribeSize(ProgramFacts facts, LearningOptions learning, string operationsSource)
    {
        var size = learning.Counted(facts);
        var operations = ProgramFacts.OperationsPerMultiplyAdd * size.OperationCount;
        var sizeSource =
            learning.Parameters > 0 ? "learning.parameters" : $"{sizeof(float) * (long)size.ParameterCount:N0} B";
        if (learning.Parameters > 0 || learning.Operations > 0)
        {
            operationsSource = learning.Operations > 0 ? "from learning.operations" : "from learning.parameters";
        }

        return $"'{facts.Command}' transmits {size.ParameterCount:N0} parameters ({sizeSource}) and trains with "
            + $"{operations:N0} operations per sample ({operationsSource})";
    }
}
