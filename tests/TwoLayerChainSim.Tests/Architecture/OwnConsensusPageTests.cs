using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>The code of docs/extending/consensus.md is compiled and run as it stands there.</summary>
public class OwnConsensusPageTests
{
    private static readonly string[] Blocks = PageCode.Blocks("extending/consensus.md");

    [Fact]
    public void The_code_of_the_page_compiles_and_decides()
    {
        var assembly = PageCode.Compile(Blocks);
        var entry = (ConsensusEntry)assembly.GetType("ShowOfHandsEntry")!.GetField("Entry")!.GetValue(null)!;
        var outcome = (ConsensusOutcome)assembly.GetType("Trial")!.GetMethod("Run")!.Invoke(null, [10, 5])!;

        Assert.Equal(3, Blocks.Length);
        Assert.Equal((ConsensusStatus.Decided, 5), (outcome.Status, outcome.Decisions.Length));
        Assert.All(outcome.Decisions, decision => Assert.DoesNotContain(null, decision.CommitTimes));
        Assert.Equal(5 * entry.Committee!.Messages(10), outcome.Messages);
    }

    [Fact]
    public void A_page_with_a_mistake_does_not_compile()
    {
        // Canary: a name of the page that no longer exists in the library.
        var renamed = Blocks.Select(block => block.Replace("DecisionLog", "DecisionList", StringComparison.Ordinal));
        Assert.ThrowsAny<Xunit.Sdk.XunitException>(() => PageCode.Compile(renamed));
    }
}
