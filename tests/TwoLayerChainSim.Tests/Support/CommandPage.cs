using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>Pages of <c>docs</c> that show what their commands print. UPDATE_GOLDEN=1 writes them anew.</summary>
internal static class CommandPage
{
    /// <summary>Runs the last command before the generated section, and compares its output with that.</summary>
    /// <param name="options">What a test needs beside the command, such as a folder for its results.</param>
    public static void AssertIsTrue(string page, params string[] options)
    {
        var path = Path.Combine(SourceTree.Root, "docs", page);
        var text = File.ReadAllText(path);
        var command = text.Split('\n').TakeWhile(line => !line.StartsWith("<!--", StringComparison.Ordinal))
            .Last(line => line.StartsWith("twolayerchain ", StringComparison.Ordinal));
        var arguments = command.Split(' ').Skip(1)
            .Select(word => word.StartsWith("topologies/", StringComparison.Ordinal)
                ? Path.Combine(SourceTree.Root, word)
                : word);

        var output = InProcessCli.RunAsTyped([.. arguments, .. options]).Out;
        GoldenFile.AssertHasText(path, GeneratedSection.Replace(text, $"```text\n{output}```\n\n")!);
    }

    /// <summary>Runs every command in order. The output of one with the prompt <c>$</c> must follow it.</summary>
    /// <param name="run">Calls the program with the given arguments.</param>
    public static List<CliResult> AssertTranscriptIsTrue(string page, Func<string[], CliResult> run)
    {
        var path = Path.Combine(SourceTree.Root, "docs", page);
        var results = new List<CliResult>();
        const string Pattern = @"(?m)^(\$ )?twolayerchain (.*)\n[^`]*";
        var text = Regex.Replace(File.ReadAllText(path), Pattern, command =>
        {
            var words = Regex.Matches(command.Groups[2].Value, "\"[^\"]*\"|[^ ]+");
            results.Add(run([.. words.Select(word => word.Value.Trim('"'))]));
            return command.Groups[1].Success
                ? $"$ twolayerchain {command.Groups[2]}\n{results[^1].Out.TrimEnd()}\n"
                : command.Value;
        });
        GoldenFile.AssertHasText(path, text);
        return results;
    }

    /// <summary>Calls the program as typed. The name of its result folder becomes the one that pages show.</summary>
    public static CliResult RunInFolder(CliRunner cli, string[] arguments)
    {
        var result = cli.Execute("dotnet", [cli.Program, .. arguments]);
        var output = result.Out.Replace('\\', '/');
        return result with { Out = Regex.Replace(output, @"\d{8}-\d{6}-[0-9a-f]{6}", "DATE-TIME-ID") };
    }
}
