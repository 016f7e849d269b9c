using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>Seeded questions to the release in TLC_RELEASE and to today's program.</summary>
/// <remarks>tests/releases/compare.sh builds the release, and starts these tests.</remarks>
[Trait("Category", "Release")]
public class ReleaseComparisonTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>The most questions that a seed draws until the release accepts one.</summary>
    private const int MaxDraws = 10;

    private static readonly ReleasedProgram? Release = ReleasedProgram.Find("TLC_RELEASE");

    public static TheoryData<int> Seeds => RandomQuestionTests.ListSeeds(usual: 40);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task A_question_gives_what_the_release_gave(int seed)
    {
        Assert.True(Release is not null, "TLC_RELEASE is not set; start these tests with tests/releases/compare.sh");
        var random = new RandomStreams((ulong)seed, 0).Stream("release-question");
        for (var draw = 0; draw < MaxDraws; draw++)
        {
            var command = ReleaseQuestion.Draw(random, kind: seed + draw);
            var asking = Task.Run(() => command.Run(InProcessCli.RunAsTyped, scratch));
            var released = command.Run(Release.Run, scratch);
            var today = await asking;

            // No script relies on a command that its release rejects.
            if (released.Result.ExitCode != ReleasedProgram.RejectedInput)
            {
                var differences = released.Observations.SelectMany(one => one.ListDifferences(today.Observations));
                Correction.AssertAllExplained(
                    differences.Select(difference => $"{Release.Version} {command.Name}: {difference}"), today.Result);
                return;
            }
        }

        Assert.Fail($"Release {Release.Version} rejects all {MaxDraws} questions of this seed.");
    }
}
