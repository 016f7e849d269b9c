namespace TwoLayerChainSim.Tests.Cli;

/// <summary>The option <c>--quiet</c>, which sets the level of the host's logging.</summary>
[Trait("Category", "EndToEnd")]
public class QuietOptionTests
{
    /// <summary>A run that causes a note about its program and a warning about an ineffective setting.</summary>
    private static readonly string[] Run =
        ["run", "--set", "learning.program=[train, '{0}']", "--set", "learning.split=digits"];

    [Fact]
    public void Quiet_hides_notes_and_warnings_but_not_the_answer_or_the_folder()
    {
        var normal = InProcessCli.Run(Run);
        var quiet = InProcessCli.Run([.. Run, "--quiet"]);

        Assert.Matches(@"note: starts .*\{0\}", normal.Error);
        Assert.Contains("warning: ", normal.Error, StringComparison.Ordinal);
        Assert.Equal("output/default\n", quiet.Error);
        Assert.Equal((0, normal.Out), (quiet.ExitCode, quiet.Out));
    }

    [Theory]
    [InlineData("seed=many", 2)]
    [InlineData("description=input", 2)]
    [InlineData("description=bug", 1)]
    public void Quiet_keeps_errors_and_exit_codes(string setting, int exitCode)
    {
        var normal = InProcessCli.Run("run", "--sites", "4", "--set", setting);
        var quiet = InProcessCli.Run("run", "--sites", "4", "--quiet", "--set", setting);

        Assert.Contains("error", quiet.Error, StringComparison.Ordinal);
        Assert.Equal((exitCode, normal.Error), (quiet.ExitCode, quiet.Error));
    }
}
