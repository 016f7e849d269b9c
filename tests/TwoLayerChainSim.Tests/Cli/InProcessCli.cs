using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Cli.Hosting;
using TwoLayerChainSim.Cli.Output;
using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>Calls the command line in this process, which is much faster than a child process.</summary>
internal static class InProcessCli
{
    /// <summary>Calls it with an experiment that does what the study's description says.</summary>
    public static CliResult Run(params string[] arguments) =>
        Run(new ScriptedProgram(), CliRunner.AddVerbose(arguments));

    /// <summary>Calls it with the real experiments.</summary>
    public static CliResult RunReal(params string[] arguments) => RunAsTyped(CliRunner.AddVerbose(arguments));

    /// <summary>Calls it with the real experiments and without adding --verbose.</summary>
    /// <remarks>Its PNG files are empty, because drawing them takes longer than a small study.</remarks>
    public static CliResult RunAsTyped(params string[] arguments)
    {
        Figure.LeavesPngEmpty.Value = true;
        try
        {
            return Run(new StudyPipeline(TimeProvider.System), arguments);
        }
        finally
        {
            Figure.LeavesPngEmpty.Value = false;
        }
    }

    /// <summary>Calls it like <see cref="RunReal"/>, but also draws the PNG files.</summary>
    public static CliResult RunFull(params string[] arguments) =>
        Run(new StudyPipeline(TimeProvider.System), CliRunner.AddVerbose(arguments));

    /// <summary>Calls it with the given runner of experiments.</summary>
    public static CliResult Run(IExperimentRunner runner, string[] arguments)
    {
        // These are the line ends of Windows, so that a test that cannot handle them fails on every system.
        var (output, error) = (new StringWriter { NewLine = "\r\n" }, new StringWriter { NewLine = "\r\n" });

        // A study reports progress and messages from several threads.
        var terminal = new Terminal(output, TextWriter.Synchronized(error));
        var exitCode = CommandHost.RunAsync(arguments, runner, terminal).GetAwaiter().GetResult();
        OptionParents.Clear();
        return new(exitCode, output.ToString(), error.ToString());
    }
}
