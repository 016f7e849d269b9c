namespace TwoLayerChainSim.Cli;

/// <summary>A command of the program, such as <c>run</c> or <c>compare</c>.</summary>
internal interface ICliCommand
{
    /// <summary>Creates the System.CommandLine definition of the command: its arguments, options and action.</summary>
    Command Create();
}
