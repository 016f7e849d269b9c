using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;
using TwoLayerChainSim.Tests.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>A command of <c>Data/released/commands.txt</c>.</summary>
/// <remarks>A <see cref="SampleStudy"/> changes with the program. These stay, like a user's script.</remarks>
/// <param name="Calls">The arguments of each call. All but the last prepare its input.</param>
internal sealed record RecordedCommand(string Name, string[][] Calls)
{
    private const string PythonWord = "PYTHON";

    private static readonly string Folder =
        Path.Combine(SourceTree.Root, "tests", "TwoLayerChainSim.Tests", "Data", "released");

    public static IReadOnlyList<RecordedCommand> All { get; } =
    [
        .. from line in File.ReadLines(Path.Combine(Folder, "commands.txt"))
           where !line.StartsWith('#')
           let words = line.Split(' ')
           group words[1..] by words[0] into calls
           select new RecordedCommand(calls.Key, [.. calls]),
    ];

    public ReleaseRecord Record => new(Path.Combine(Folder, "record", $"{Name}.txt"));

    public bool NeedsPython => Calls[^1].Any(word => word.Contains(PythonWord, StringComparison.Ordinal));

    public (CliResult Result, List<Observation> Observations) Run(Func<string[], CliResult> program, TinyStudy scratch)
    {
        var output = scratch.NewFolder();
        var parts = scratch.NewFolder();
        CliResult[] results = [.. Calls.Select(call => program([.. call.Select(Resolve), "--format", "json"]))];
        return (results[^1], OutputObserver.Observe(results[^1], output));

        string Resolve(string word) => word switch
        {
            "OUT" => output,
            "PARTS" => parts,
            _ => ResolveProgram(SampleStudy.Resolve(word)),
        };
    }

    private static string ResolveProgram(string word) => Regex.Replace(
        word, $@"\[{PythonWord},(.+)\]",
        match => $"['{Python.WithNumpy}', '{SampleStudy.Resolve(match.Groups[1].Value)}']");
}
