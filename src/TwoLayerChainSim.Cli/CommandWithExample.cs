using TwoLayerChainSim.Cli.Commands;

namespace TwoLayerChainSim.Cli;

/// <summary>A command with an example call, which its help shows and a test executes.</summary>
internal sealed class CommandWithExample : Command
{
    /// <param name="example">The arguments of a call that works in the root of the repository.</param>
    /// <param name="argument">The positional argument, or null for none.</param>
    /// <param name="options">The options, in the order in which the help lists them.</param>
    public CommandWithExample(
        string name, string description, string example, Argument? argument, params IEnumerable<Option> options)
        : base(name, description)
    {
        Example = $"twolayerchain {example}";
        if (argument is not null)
        {
            Add(argument);
        }

        foreach (var option in options.Distinct())
        {
            Add(option);
        }
    }

    /// <summary>The example call, including the program name.</summary>
    public string Example { get; }

    /// <summary>The command behind a study that can run in parts; null for others.</summary>
    public ExperimentCommand? Study { get; init; }
}
