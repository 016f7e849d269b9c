using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The attacks that the suite shows together, on one partition of the data.</summary>
/// <param name="Id">The end of the file name of the section's figure.</param>
internal sealed record SuiteSection(string Id, string Heading, string Partition, ImmutableArray<SuiteAttack> Attacks)
{
    /// <summary>Lists one section per partition, and one for the chain, which has no data.</summary>
    public static ImmutableArray<SuiteSection> List(SuitePlan suite)
    {
        var attacks = suite.Attacks.ToLookup(attack => attack.Question);
        SuiteSection[] sections =
        [
            .. from word in suite.Partitions
               let heading = $"Poisoning, {(word == "iid" ? "IID" : Phrases.Capitalise(word))}"
               select new SuiteSection(word, heading, word, [.. attacks[SuiteQuestion.Poisoning]]),
            new("chain", "Chain or server", suite.Partitions[0], [.. attacks[SuiteQuestion.Chain]]),
        ];
        return [.. sections.Where(section => !section.Attacks.IsEmpty)];
    }

    public bool Contains(BreakingPoint point) =>
        point.Case.Partition == Partition && Attacks.Contains(point.Case.Attack);
}
