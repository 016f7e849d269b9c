using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Inputs;

namespace TwoLayerChainSim.Studies.Programs;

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
    /// <exception cref="ProgramException">The program failed the self-check.</exception>
    public static ProgramFacts Complete(ResolvedScenario scenario, LearningProgram program, ProgramHello hello)
    {
        var learning = scenario.Settings.World.Learning;
        var facts = hello.Facts;
        var name = $"'{facts.Command}'";
        if (facts.HasOnlyRules)
        {
            var role = facts switch
            {
                { Attacks: true, Aggregates: false, Rules: RuleKinds.None } => "only attacks",
                { Attacks: false, Rules: RuleKinds.None } => "only aggregates",
                { Attacks: true } => "has an attack and rules",
                _ => "has only rules",
            };
            return facts with { Notes = [$"{name} {role}; the model is the built-in one"] };
        }

        var data = LoadSamples(scenario, facts);
        if (facts.KeepsState)
        {
            facts = scenario.Trains ? SessionTrial.Run(program, facts) : facts;
        }
        else if (data is not null)
        {
            using var check = new ProgramSelfCheck(program, hello, scenario, data);
            facts = check.Run();
        }

        var operationsSource = hello.DeclaresOperations ? "stated by the program"
            : facts.HasMeasuredOperations ? "measured"
            : "assumed: 6 per parameter";
        List<string> notes = [DescribeSize(facts, learning, operationsSource), .. facts.Notes];
        if (scenario.Trains && !facts.LoadsOwnData && DescribeColours(data) is { } layout)
        {
            notes.Add($"{name} {layout}");
        }

        return facts with { Notes = [.. notes] };
    }

    /// <summary>Says in which order a program gets the values of colour images; null for other data.</summary>
    private static string? DescribeColours(DigitData? data) =>
        data is not null && BackdoorData.FindShape(data.Train.FeatureCount) is (var side, > 1 and var channels)
            ? $"gets each image as a row of {side} x {side} x {channels} values with the channel last; "
                + $"PyTorch needs images.reshape(-1, {side}, {side}, {channels}).permute(0, 3, 1, 2)"
            : null;

    /// <summary>
    /// Returns data for the self-check. Returns null if the scenario's data cannot be loaded, or if the scenario and
    /// the program disagree on who supplies the data. Both errors are reported later.
    /// </summary>
    private static DigitData? LoadSamples(ResolvedScenario scenario, ProgramFacts facts)
    {
        var learning = scenario.Settings.World.Learning;
        var expectsProgramData = learning.Data == ImageOrigin.Program;
        var programHasData = facts.Data is not null;
        if (expectsProgramData != programHasData || learning.Table is not null)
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
        return DataSource.GenerateDigits(trainSamples, TestSamples, scenario.Seed).Images;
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
