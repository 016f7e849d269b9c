using TwoLayerChainSim.Commands.Compare;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command <c>compare --assumptions</c>, from the command line to the result folder.</summary>
[Trait("Category", "EndToEnd")]
public class AssumptionReviewTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    /// <summary>Two variants of one scheme: one stores blocks slowly, and the other follows the scenario.</summary>
    private const string Yaml = """
        name: stores
        scheme: flchain
        learning: {mode: timing-only, model: softmax, samples-per-device: 20}
        attacks: {malicious-fraction: 0.5}
        consensus: {store: 1 s}
        compare:
          delay-devices: [2]
          delay-episodes: 1
          delay-replications: 2
          variants: {Fixed: {consensus.store: 3 s}, Open: {}}
        """;

    private string ScenarioFile => study.PathOf("stores.yaml");

    [Fact]
    public void Variants_reverse_at_the_known_crossover()
    {
        var folder = ReviewWhole();

        var rows = File.ReadAllLines(Path.Combine(folder, "assumptions.csv"));
        Assert.StartsWith("delay,consensus.store,10 s,1 s,reverses,open,", rows[1], StringComparison.Ordinal);
        Assert.Single(rows, row => row.Contains(",reverses,", StringComparison.Ordinal));
        Assert.InRange(rows.Count(row => row.Contains(",holds,", StringComparison.Ordinal)), 50, 200);
        var page = File.ReadAllText(Path.Combine(folder, "report.html"));
        Assert.Contains("Fixed is faster than Open with consensus.store above 3 s", page, StringComparison.Ordinal);
        Assert.DoesNotContain("Left out", page, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(folder, "figures", "assumptions-delay.svg")));
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public void Collected_parts_give_the_tables_of_the_whole_review()
    {
        var whole = ReviewWhole();
        var parts = study.PathOf("review-in-parts");
        var collected = study.PathOf("review-collected");
        int RunPart(string part) =>
            InProcessCli.RunReal("compare", ScenarioFile, "--assumptions", "--part", part, "--output", parts).ExitCode;

        Assert.Equal(0, RunPart("1/2"));
        var early = InProcessCli.RunReal("collect", parts, "--output", collected);
        Assert.Equal(0, RunPart("2/2"));
        var complete = InProcessCli.RunReal("collect", parts, "--output", collected);

        Assert.Equal((2, 0), (early.ExitCode, complete.ExitCode));
        AssertSameTables(whole, collected);
    }

    [Fact]
    public async Task A_resumed_review_on_other_threads_gives_the_same_tables()
    {
        var whole = ReviewWhole();
        var experiment = new ReviewExperiment(ScenarioReader.ReadText(Yaml, "stores.yaml").Scenario!);
        using var stop = new CancellationTokenSource();
        var reports = 0;
        Task<ExperimentOutcome> Run(int threads, bool resumes, Action onProgress, CancellationToken token)
        {
            var location = new ResultLocation { Output = study.PathOf("review-resumed"), Resume = resumes };
            var settings = new ExperimentSettings { Threads = threads, Location = location };
            return new StudyPipeline(TimeProvider.System)
                .RunAsync(experiment, settings, new Callback(onProgress), token);
        }

        void StopMidway()
        {
            if (++reports == 60)
            {
                stop.Cancel();
            }
        }

        var stopped = await Run(threads: 1, resumes: false, StopMidway, stop.Token);
        var resumed = await Run(threads: 3, resumes: true, () => { }, CancellationToken.None);

        Assert.StartsWith("Interrupted.", Assert.Single(stopped.Findings), StringComparison.Ordinal);
        AssertSameTables(whole, resumed.Folder!);
    }

    [Theory]
    [InlineData("at least two designs", "--variant", "A:")]
    [InlineData("several incentives", "--incentive", "none,contract")]
    public void An_unsuitable_study_is_rejected_with_the_way_out(string message, params string[] options)
    {
        var result = InProcessCli.RunReal(
            ["compare", study.Scenario, "--assumptions", "--output", study.PathOf("rejected-review"), .. options]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    private static void AssertSameTables(string expectedFolder, string folder) =>
        Assert.All(["assumptions.csv", "metrics.csv"], name => Assert.Equal(
            File.ReadAllText(Path.Combine(expectedFolder, name)), File.ReadAllText(Path.Combine(folder, name))));

    /// <summary>Returns the folder of the uninterrupted review, which the first caller produces.</summary>
    private string ReviewWhole()
    {
        File.WriteAllText(ScenarioFile, Yaml);
        return study.Done("compare", ScenarioFile, "stores", "--assumptions", "--resume");
    }

    private sealed class Callback(Action action) : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value) => action();
    }
}
