using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;
using TwoLayerChainSim.Tests.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>The promise that a script for an earlier release keeps working.</summary>
/// <remarks>With the path of a released twolayerchain.dll in TLC_RECORD, each test first records it.</remarks>
[Trait("Category", "Soak")]
public class ReleaseReplayTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const int RejectedInput = 2;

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
        if (Environment.GetEnvironmentVariable("TLC_RECORD") is { Length: > 0 } program)
        {
            RecordRelease(command, program);
        }

        var (result, observations) = command.Run(InProcessCli.RunAsTyped, scratch);

        var differences = command.Record.ListDifferences(observations);
        string[] breaks = [.. differences.Where(difference => !Correction.All.Any(one => one.Explains(difference)))];
        Assert.True(
            breaks is [],
            $"Restore these, or add a {nameof(Correction)}:\n{string.Join('\n', breaks)}\n{result.Error}");
    }

    private void RecordRelease(RecordedCommand command, string program)
    {
        using var runner = new CliRunner();
        CliResult Call(string[] arguments) => runner.Execute("dotnet", [program, .. arguments]);
        var version = Regex.Match(Call(["--version"]).Out, @"\d+\.\d+\.\d+");
        Assert.True(version.Success, $"TLC_RECORD must be the absolute path of twolayerchain.dll, but is {program}");

        var (result, observations) = command.Run(Call, scratch);

        // No script relies on a command that its release rejects.
        if (result.ExitCode != RejectedInput)
        {
            command.Record.Write(version.Value, observations);
        }
    }
}
