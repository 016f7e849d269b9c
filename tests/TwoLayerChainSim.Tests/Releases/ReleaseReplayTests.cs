using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;
using TwoLayerChainSim.Tests.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>The promise that a script for an earlier release keeps working.</summary>
/// <remarks>With the path of a released twolayerchain.dll in TLC_RECORD, each test first records it.</remarks>
[Trait("Category", "Soak")]
public class ReleaseReplayTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    public static TheoryData<string> ListCommands(bool needsPython) =>
        [.. RecordedCommand.All.Where(command => command.NeedsPython == needsPython).Select(command => command.Name)];

    [Theory]
    [MemberData(nameof(ListCommands), false)]
    public void A_command_gives_what_the_releases_gave(string name) => Replay(name);

    [PythonTheory]
    [MemberData(nameof(ListCommands), true)]
    public void A_command_with_a_program_gives_what_the_releases_gave(string name) => Replay(name);

    [Fact]
    public void Every_command_that_writes_results_is_recorded()
    {
        var writing = SampleStudy.All.Where(study => study.WritesResults).Select(study => study.Command[0]);

        Assert.Empty(writing.Except(RecordedCommand.All.Select(command => command.Calls[^1][0])));
    }

    private void Replay(string name)
    {
        var command = RecordedCommand.All.Single(one => one.Name == name);
        if (ReleasedProgram.Find("TLC_RECORD") is { } program)
        {
            RecordRelease(command, program);
        }

        var (result, observations) = command.Run(InProcessCli.RunAsTyped, scratch);

        Correction.AssertAllExplained(command.Record.ListDifferences(observations), result);
    }

    private void RecordRelease(RecordedCommand command, ReleasedProgram program)
    {
        var (result, observations) = command.Run(program.Run, scratch);

        // No script relies on a command that its release rejects.
        if (result.ExitCode != ReleasedProgram.RejectedInput)
        {
            command.Record.Write(program.Version, observations);
        }
    }
}
