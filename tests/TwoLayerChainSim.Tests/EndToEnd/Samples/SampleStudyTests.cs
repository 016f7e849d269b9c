using System.Collections.Concurrent;
using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Manual;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The promises that all commands share, tested on one small study of each kind.</summary>
/// <remarks>The snapshots are the end-to-end tests of the README's command.</remarks>
public class SampleStudyTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private static readonly ConcurrentDictionary<string, Sample> Finished = new();

    public static TheoryData<string> Studies => [.. SampleStudy.All.Select(study => study.Name)];

    /// <summary>The studies that write a config.yaml. One scheme stands for the others.</summary>
    public static TheoryData<string> StudiesWithConfig =>
    [
        .. SampleStudy.All.Where(study => study.WritesResults)
            .DistinctBy(study => study.Input.Contains("--scheme") ? "run" : study.Name).Select(study => study.Name),
    ];

    [Theory]
    [MemberData(nameof(Studies))]
    public void The_answer_and_the_numbers_are_those_of_the_snapshot(string name)
    {
        var (result, folder, events) = RunOnce(name);

        GoldenFile.AssertEqual($"answers/{name}.txt", Snapshot.Write(Find(name), result, folder, events));
    }

    [Theory]
    [Trait("Category", "EndToEnd")]
    [MemberData(nameof(StudiesWithConfig))]
    public void The_config_of_a_result_gives_the_same_files_again(string name)
    {
        var (first, folder, _) = RunOnce(name);
        var again = scratch.NewFolder();

        var result = Run([.. Find(name).Command, Path.Combine(folder!, "config.yaml"), "--output", again]);

        Assert.True(result.ExitCode == first.ExitCode, result.Error);
        Assert.Equal(ListFiles(folder!), ListFiles(again));

        // calibrated.yaml lists the keys that its input lists, and the manifest has its hash.
        IEnumerable<string> ListFiles(string results) => ResultFolderCheck.Hashes(results)
            .Where(file => name != "calibrate" || file.Key is not ("calibrated.yaml" or "manifest.json"))
            .Select(file => $"{file.Key} {file.Value}");
    }

    [Fact]
    public void The_reference_describes_every_file_that_a_command_writes()
    {
        var folders = SampleStudy.All.Where(study => study.WritesResults).Select(study => new SampleFolder(
            string.Join(' ', study.Command.Concat(study.Input).Where(
                (word, index) => index == 0 || word is "--assumptions" or "--devices")),
            RunOnce(study.Name).Folder!));

        ReferencePage.AssertIsCurrent(
            "result-files.md", ResultFileReference.Write([.. folders, new("compare", RunVariantsOnce())]));
    }

    [Fact]
    public void Every_command_that_answers_a_question_has_a_sample()
    {
        var answering = OptionParents.CreateCommands()
            .Where(command => command.Options.Contains(SharedOptions.Verbose))
            .Select(command => command.Name);

        // These commands repeat others, and their own tests compare them with those.
        Assert.Equal(["tour", "collect"], answering.Except(SampleStudy.All.Select(study => study.Command[0])));
    }

    [Fact]
    public void Every_snapshot_has_a_sample() => Assert.Equal(
        SampleStudy.All.Select(study => study.Name).Order(),
        Directory.GetFiles(Path.Combine(SourceTree.Root, "tests", "TwoLayerChainSim.Tests", "Golden", "answers"))
            .Select(Path.GetFileNameWithoutExtension).Order());

    private static SampleStudy Find(string name) => SampleStudy.All.Single(study => study.Name == name);

    private static CliResult Run(string[] words) => InProcessCli.RunAsTyped([.. words.Select(SampleStudy.Resolve)]);

    /// <summary>Returns the folder of a study with named variants, which add a file that no sample has.</summary>
    private string RunVariantsOnce() => Finished.GetOrAdd("compare-variants", _ =>
    {
        var path = scratch.NewFolder();
        var result = Run(["compare", "samples/timed.yaml", "--variant", "Mine: scheme=flchain", "--output", path]);
        return new Sample(result, path, Events: 0);
    }).Folder!;

    private Sample RunOnce(string name) => Finished.GetOrAdd(name, _ =>
    {
        var study = Find(name);
        var folder = study.WritesResults ? scratch.NewFolder() : null;
        string[] output = folder is null ? [] : ["--output", folder];

        // Spare threads of a plan simulate ahead, which would change the count.
        string[] threads = study.Command[0] == "plan" ? ["--threads", "1"] : [];
        var (result, events) = EventCounter.Measure(
            () => Run([.. study.Command, .. study.Input, .. output, .. threads]));
        return new Sample(result, folder, events);
    });

    private sealed record Sample(CliResult Result, string? Folder, long Events);
}
