using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>Pages of <c>docs</c> that show in their generated section what their first command prints.</summary>
internal static class CommandPage
{
    /// <summary>Runs the command; with UPDATE_GOLDEN=1 the page is written anew.</summary>
    /// <param name="options">What a test needs beside the command, such as a folder for its results.</param>
    public static void AssertIsTrue(string page, params string[] options)
    {
        var path = Path.Combine(SourceTree.Root, "docs", page);
        var text = File.ReadAllText(path);
        var command = text.Split('\n').First(line => line.StartsWith("dotnet run ", StringComparison.Ordinal));
        var arguments = command[(command.IndexOf(" -- ", StringComparison.Ordinal) + 4)..].Split(' ')
            .Select(word => word.StartsWith("topologies/", StringComparison.Ordinal)
                ? Path.Combine(SourceTree.Root, word)
                : word);

        var output = InProcessCli.RunAsTyped([.. arguments, .. options]).Out;
        var expected = GeneratedSection.Replace(text, $"```text\n{output}```\n\n")!;

        if (GoldenFile.IsUpdating)
        {
            File.WriteAllText(path, expected);
        }

        Assert.Equal(expected, File.ReadAllText(path));
    }
}
