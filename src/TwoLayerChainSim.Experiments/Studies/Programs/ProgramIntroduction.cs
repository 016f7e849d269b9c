using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// Completes a program's description of itself (<see cref="ProgramHello"/>) with the results of its self-check.
/// </summary>
internal static class ProgramIntroduction
{
    /// <summary>Size of the generated test set that the self-check may score.</summary>
    private const int TestSamples = 100;

    /// <summary>
    /// Runs the self-check and returns the program's description with the notes and warnings of the check, and with the
    /// arithmetic operations per training sample if the check measured them.
    /// </summary>
    /// <param name="scenario">The first scenario that uses the program.</param>
    /// <param name="process">A process that no run will use.</param>
    /// <exception cref="ProgramException">The program failed the self-check.</exception>
    public static ProgramFacts Complete(ResolvedScenario scenario, ProgramProcess process, ProgramHello hello)
    {
        var learning = scenario.Settings.World.Learning;
        var facts = hello.Facts;
        if (facts.OnlyAggregates)
        {
            return facts with { Notes = [$"'{facts.Command}' only aggregates; the model is the built-in one"] };
        }

        var operationsSource = hello.DeclaresOperations ? "stated by the program" : "assumed: 6 per parameter";
        if (facts.KeepsState)
        {
            facts = facts with { Notes = [DescribeSize(facts, learning, operationsSource)] };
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
            operationsSource = "measured";
        }

        var checkNotes = check.Notes.Select(note => $"'{facts.Command}': {note}");
        return facts with
        {
            TrainsFrozenLayers = check.TrainsFrozenLayers,
            Notes = [DescribeSize(facts, learning, operationsSource), .. checkNotes],
            Warnings = [.. check.Warnings.Select(warning => $"'{facts.Command}': {warning}")],
        };
    }

    /// <summary>
    /// Returns data for the self-check. Returns null if the scenario's data cannot be loaded, or if the scenario and
    /// the program disagree on who supplies the data. Both errors are reported later.
    /// </summary>
    private static DigitData? LoadSamples(ResolvedScenario scenario, ProgramFacts facts)
    {
        var learning = scenario.Settings.World.Learning;
        var expectsProgramData = learning.Data == ImageOrigin.Program;
        var programHasData = facts.Data is not null;
        if (expectsProgramData != programHasData)
        {
            return null;
        }

        if (programHasData)
        {
            return facts.Data;
        }

        if (learning.Data == ImageOrigin.Idx)
        {
            try
            {
                return DataSource.Load(scenario).Images;
            }
            catch (InputException)
            {
                // A timing-only scenario does not need its image files, so it continues with generated images.
                if (scenario.Trains)
                {
                    return null;
                }
            }
        }

        var trainSamples = Math.Min(learning.SamplesPerDevice, learning.TrainSamples);
        return GeneratedDigits.Create(trainSamples, TestSamples, scenario.Seed);
    }

    /// <summary>
    /// Returns the sentence that states the model size and the operations per sample from which transfer and training
    /// times are computed.
    /// </summary>
    private static string DescribeSize(ProgramFacts facts, LearningOptions learning, string operationsSource)
    {
        var size = learning.Counted(facts);
        var forwardMultiplyAdds = size.OperationCount;
        var operations = ProgramFacts.OperationsPerMultiplyAdd * forwardMultiplyAdds;
        var overridingKeyOrBytes =
            learning.Parameters > 0 ? "learning.parameters" : $"{sizeof(float) * (long)size.ParameterCount:N0} B";
        if (learning.Parameters > 0 || learning.Operations > 0)
        {
            operationsSource = learning.Operations > 0 ? "from learning.operations" : "from learning.parameters";
        }

        return $"'{facts.Command}' transmits {size.ParameterCount:N0} parameters ({overridingKeyOrBytes}) "
            + $"and trains with {operations:N0} operations per sample ({operationsSource})";
    }
}
