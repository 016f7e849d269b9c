using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>Commands name each learning program before they start it, wherever the scenario sets it.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ProgramNoticeTests : IDisposable
{
    /// <summary>The program does not exist, so an attempt to start it ends the command with an error.</summary>
    private const string Program = "[no-such-trainer]";

    private readonly CliRunner _cli = new();

    [Theory]
    [InlineData("run", "learning: {program: " + Program + "}")]
    [InlineData("compare", "compare: {variants: {a: {}, b: {learning.program: " + Program + "}}}")]
    [InlineData("compare", "compare: {what-if: {b: {learning.program: " + Program + "}}}")]
    [InlineData("compare", "learning: {program: " + Program + "}\ncompare: {variants: {a: {learning.program: []}}}")]
    [InlineData("sweep", "sweep: {axes: ['learning.program=[]," + Program + "']}")]
    [InlineData("sweep", "sweep: {axes: ['episodes+learning.program=1+[],2+" + Program + "']}")]
    [InlineData("plan", "plan: {vary: ['learning.program=[]," + Program + "'], targets: ['delay p50 <= 100 s']}")]
    [InlineData("map", "map: {x: 'learning.program=[]," + Program + "', y: 'network.devices-per-mec=2,3'}")]
    [Trait("Category", "LongPrograms")]
    public void A_program_is_named_by_validate_and_before_it_starts(string command, string yaml)
    {
        var scenario = Path.Combine(_cli.Folder, _cli.Write("study.yaml", yaml + "\nepisodes: 1\nreplications: 1\n"));

        var validated = InProcessCli.RunReal("validate", scenario, "--format", "json");
        Assert.True(validated.ExitCode == 0, validated.Out);
        Assert.Contains(
            "note: running this scenario starts 'no-such-trainer'", validated.Error, StringComparison.Ordinal);

        var started = InProcessCli.RunReal(command, scenario, "--output", Path.Combine(_cli.Folder, "results"));
        Assert.Matches("(?s)note: starts 'no-such-trainer'.*there is no program 'no-such-trainer'", started.Error);
    }

    public void Dispose() => _cli.Dispose();
}
