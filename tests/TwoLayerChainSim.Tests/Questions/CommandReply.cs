using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What a command printed and stored.</summary>
internal sealed record CommandReply(string Command, CliResult Result, string Folder)
{
    public bool IsRefused => Result.ExitCode == 2;

    public CliResult Accepted => Result.ExitCode is 1 or 2 ? throw new InvalidOperationException($"{this}") : Result;

    public string Text => Regex.Replace(Accepted.Out, @"\s+", " ");

    public string Config => File.ReadAllText(GetPath("config.yaml"));

    public StoredKeys Keys => field ??= new(Config);

    /// <summary>The single error of a refusal.</summary>
    public string Cause
    {
        get
        {
            var lines = Result.Error.ReplaceLineEndings("\n").Split('\n');
            string[] errors = [.. lines.Where(line => !Regex.IsMatch(line, "^$|warning:|nothing was done"))];
            Assert.True(IsRefused && errors.Length == 1, $"not one cause: {this}");
            return errors[0];
        }
    }

    public static CommandReply Ask(string command, string folder, params string[] file)
    {
        var words = Split(command);
        string[] output = words[0] == "why" ? [] : ["--output", folder, "--progress", "off"];
        return new(command, InProcessCli.RunAsTyped([.. words, .. file, .. output, "--threads", "1"]), folder);
    }

    /// <summary>Asks for the whole answer, whose table is that of table.csv.</summary>
    public static CommandReply AskVerbose(string command, string folder, params string[] file) =>
        Ask(command.Replace(" --verbose", ""), folder, [.. file, "--verbose"]);

    /// <summary>Splits a command into words. A tilde stands for a space within a word.</summary>
    public static string[] Split(string command) => [.. command.Split(' ').Select(word => word.Replace('~', ' '))];

    public string GetPath(string name)
    {
        _ = Accepted;
        return Path.Combine(Folder, name);
    }

    public IReadOnlyList<Dictionary<string, string>> ReadRows(string name) => ResultFolderCheck.Rows(GetPath(name));

    /// <summary>Returns a metric of the first replication, for the whole run or else its last episode.</summary>
    /// <param name="cells">The cells that select the rows of metrics.csv to average.</param>
    public double Measure(string metric, params (string Column, string Value)[] cells)
    {
        var last = ReadRows("metrics.csv")
            .Where(row => row["metric"] == metric && row["replication"] == "0")
            .Where(row => cells.All(cell => row[cell.Column] == cell.Value))
            .GroupBy(row => row["episode"] == "" ? int.MaxValue : int.Parse(row["episode"]))
            .MaxBy(episode => episode.Key);
        Assert.True(last is not null, $"no {metric} for {string.Join(", ", cells)}: {this}");
        return last.Average(row => double.Parse(row["value"]));
    }

    public override string ToString() => $"{Command}\n{Result.Error}{Result.Out}";
}
