using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Nothing of an interrupted study's answer outlasts <c>--resume</c>.</summary>
[Trait("Category", "EndToEnd")]
public class ResumedAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string FewestSites = "plan --devices 40 --deadline 3s --model-size 1MB";
    private const string Timed = "--devices 8 --episodes 2 --replications 4 --set learning.mode=timing-only";

    [Theory]
    [InlineData($"run {Timed}", 1)]
    [InlineData($"compare {Timed}", 5)]
    [InlineData($"sweep --axis backhaul=10,100Mbps {Timed}", 2)]
    public void A_resumed_folder_equals_an_uninterrupted_one(string command, int runs)
    {
        var resumed = scratch.NewFolder();
        InProcessCli.Run(
            new InterruptedPipeline(runs), [.. command.Split(' '), "--threads", "1", "--output", resumed]);

        ResumeAndCompare(command, resumed);
    }

    [Fact]
    [Trait("Category", "Linux")]
    [Trait("Category", "LongSearch")]
    public void A_resumed_plan_has_the_loads_of_an_advice_beyond_its_first_guess()
    {
        using var cli = new CliRunner();
        var resumed = scratch.NewFolder();
        using var process = cli.Start([.. FewestSites.Split(' '), "--threads", "1", "--output", resumed]);
        InterruptionTests.WaitForRuns(process, resumed, least: 12);
        InterruptionTests.Send("TERM", process);
        CliRunner.Finish(process);

        var reply = ResumeAndCompare(FewestSites, resumed);

        var sites = reply.ReadRows("site-loads.csv").Count;
        Assert.Matches($@"mec-nodes: {sites}\b", File.ReadAllText(reply.GetPath("recommended.yaml")));
    }

    private CommandReply ResumeAndCompare(string command, string folder)
    {
        Assert.Equal("interrupted", ResultFolderCheck.Manifest(folder).GetProperty("status").GetString());

        var resumed = CommandReply.Ask($"{command} --resume", folder);
        var whole = CommandReply.Ask(command, scratch.NewFolder());

        Assert.Equal(ListEntries(whole.Folder), ListEntries(folder));
        Assert.Equal(ResultFolderCheck.Hashes(whole.Folder), ResultFolderCheck.Hashes(folder));
        return resumed;
    }

    private static IEnumerable<string> ListEntries(string folder) =>
        Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(folder, path)).Order();

    private sealed class InterruptedPipeline(int runs) : IExperimentRunner
    {
        public async Task<ExperimentOutcome> RunAsync(
            Experiment experiment, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
            CancellationToken cancellationToken)
        {
            using var interruption = new CancellationTokenSource();
            var watcher = new Watcher(Path.Combine(settings.Location.Output!, "journal.ndjson"), runs, interruption);
            var pipeline = new StudyPipeline(TimeProvider.System);
            return await pipeline.RunAsync(experiment, settings, watcher, interruption.Token);
        }
    }

    private sealed class Watcher(string journal, int runs, CancellationTokenSource interruption)
        : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value)
        {
            if (File.Exists(journal) && File.ReadLines(journal).Count() > runs)
            {
                interruption.Cancel();
            }
        }
    }
}
