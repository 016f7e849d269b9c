using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A study on several machines gives the bytes of one.</summary>
[Trait("Category", "EndToEnd")]
public class PartTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Small = ["--set", "learning.mode=timing-only", "--progress", "off"];

    [Fact]
    public void Collected_parts_equal_the_undivided_study()
    {
        var (whole, parts, all) = (study.PathOf("whole"), study.PathOf("parts"), study.PathOf("all"));
        Works(Sweep("--output", whole));
        string[] shares = ["1/3", "2/3", "3/3"];
        Assert.All(shares, share => Works(Sweep("--output", parts, "--part", share, "--threads", "2")));

        var result = InProcessCli.RunFull("collect", parts, "--output", all, "--progress", "off");

        Works(result);
        Assert.Equal(ResultFolderCheck.Hashes(whole), ResultFolderCheck.Hashes(all));
        Assert.Empty(ResultFolderCheck.Problems(all));
    }

    [Fact]
    public void Missing_and_foreign_parts_are_named()
    {
        var parts = study.PathOf("some-parts");
        Works(Sweep("--output", parts, "--part", "2/3"));
        Assert.Contains("of 3 parts these are missing or not finished: 1,3", Refused(parts), StringComparison.Ordinal);

        Works(Sweep("--output", parts, "--part", "1/2"));
        Assert.Matches("part-2-of-3 is one of 3 parts|part-1-of-2 is one of 2 parts", Refused(parts));

        var others = study.PathOf("others");
        Works(Sweep("--output", others, "--part", "1/2"));
        Works(Sweep("--output", others, "--part", "2/2", "--seed", "9"));
        Assert.Contains("begun differently: seed was 9, is ", Refused(others), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(7)]
    public void Every_run_is_in_exactly_one_part_and_parts_are_balanced(int count)
    {
        var runs = Study.FromScenario(SchemeRuns.Scenario("replications=21")).PlanRuns();
        var parts =
            Enumerable.Range(1, count).Select(number => new StudyPart(number, count).SelectRuns(runs)).ToArray();

        Assert.Equal(
            runs.Select(run => run.Key.RunId).Order(),
            parts.SelectMany(part => part).Select(run => run.Key.RunId).Order());
        Assert.InRange(parts.Max(part => part.Length) - parts.Min(part => part.Length), 0, 1);
    }

    /// <summary>Who submits the jobs 7 to 9 of 200 again has 3 jobs, and the shares of 200.</summary>
    [Theory]
    [InlineData("7/200", "", 7)]
    [InlineData("auto/200", "SLURM_ARRAY_TASK_ID=7,SLURM_ARRAY_TASK_COUNT=3", 7)]
    [InlineData("auto/200", "JOB_COMPLETION_INDEX=6", 7)]
    [InlineData("auto/200", "", null)]
    [InlineData("auto/5", "SLURM_ARRAY_TASK_ID=7", null)]
    [InlineData("0/5", "", null)]
    [InlineData("3", "", null)]
    public void The_job_array_supplies_the_part_number_but_never_the_part_count(
        string text, string environment, int? expected)
    {
        var variables =
            environment.Split(',').Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => pair[^1]);

        if (expected is null)
        {
            Assert.Contains("--part", Assert.Throws<InputException>(Parse).Message, StringComparison.Ordinal);
        }
        else
        {
            Assert.Equal(expected, Parse().Number);
        }

        StudyPart Parse() => StudyPart.Parse(text, variables.GetValueOrDefault);
    }

    private CliResult Sweep(params string[] more) =>
        InProcessCli.RunFull(["sweep", study.Scenario, "--axis", "network.devices-per-mec=2,3", .. Small, .. more]);

    private string Refused(string parts)
    {
        var result = InProcessCli.RunFull("collect", parts, "--output", study.PathOf("never"));
        Assert.Equal(2, result.ExitCode);
        return result.Error;
    }

    private static void Works(CliResult result) => Assert.True(result.ExitCode == 0, result.Out + result.Error);
}
