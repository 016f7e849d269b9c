using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>What the manual says of every run, checked in the result files of seeded random runs.</summary>
[Trait("Category", "Soak")]
public class LawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const int UsualRuns = 30;
    private const int MaxDraws = 10;

    public static TheoryData<int> Seeds => RandomQuestionTests.ListSeeds(usual: 300);

    [Fact]
    public void Every_law_holds_applies_to_some_run_and_finds_a_planted_error()
    {
        var folders = Enumerable.Range(1, UsualRuns).Select(RunAndCheck).ToArray();

        Assert.All(Law.All, law =>
        {
            var run = folders.Select(folder => new RunFiles(folder)).FirstOrDefault(files => law.Check(files).Any());
            Assert.True(run is not null, $"{law.Name} applies to no run");
            law.Plant(run, law.Check(run).First().Row);
            Assert.True(law.Check(run).Any(instance => !instance.Holds), $"{law.Name} misses its planted error");
        });
    }

    /// <summary>A new design or option changes what the seeds draw, but not these questions.</summary>
    [Theory]
    [InlineData("An_update_on_probation", "--attackers 60% --incentive contract --set contract.reputation-min=0")]
    [InlineData("Only_attackers_propose", "--attackers 70% --set two-layer.lmuc-consensus=pow")]
    [InlineData("An_elected", "--set consensus.leader=elected --set two-layer.lmuc-consensus=rbft-reduced")]
    [InlineData("Late_devices", "--incentive deadline --set collection.drop-out=0.3")]
    [InlineData("Rejections", "--designs flchain-edge --compromised 1")]
    [InlineData("Rejections",
        "--designs flchain --attackers 45% --set flchain.mode=asynchronous --set movement.churn=0.3 "
            + "--set aggregation.check=reference")]
    [InlineData("Certificates",
        "--set two-layer.lmuc-consensus=raft --set consensus.leader=elected --set attacks.malfunctioning-mec-nodes=3 "
            + "--set faults=[{kind:~crash,on:~leaders,count:~1,layer:~local,to-episode:~1}]")]
    public void The_laws_hold_in_rare_combinations(string law, string options)
    {
        var question = new RandomQuestion(["--sites 8", "--devices 32", "--episodes 12", "--replications 1"]).Trained
            .With("--model-size 40kB", "--set attacks.label-attack=none", "--set attacks.update-attack=sign-reversal");

        var run = new RunFiles(Check(CommandReply.Ask($"run {question} {options}", scratch.NewFolder())));

        Assert.NotEmpty(Law.All.Single(known => known.Name.StartsWith(law, StringComparison.Ordinal)).Check(run));
    }

    [Theory]
    [Trait("Category", "LongRandom")]
    [MemberData(nameof(Seeds))]
    public void The_laws_hold_in_many_runs(int seed) => Directory.Delete(RunAndCheck(seed), recursive: true);

    /// <summary>Draws questions until one is accepted, because some options exclude each other.</summary>
    internal static CommandReply RunQuestion(int seed, string folder)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("law");
        var questions = Enumerable.Range(0, MaxDraws).Select(_ => LongQuestion.Draw(random))
            .Select(question => seed % 3 == 0 ? question : LongQuestion.AddRareFeature(question, random))
            .Select(question => seed % 5 == 0 ? LongQuestion.AddBudget(question, random) : question);
        return questions.Select(question => CommandReply.Ask($"run {question}", folder))
            .First(reply => !reply.IsRefused);
    }

    private string RunAndCheck(int seed) => Check(RunQuestion(seed, scratch.NewFolder()));

    /// <returns>The result folder.</returns>
    private static string Check(CommandReply reply)
    {
        var run = new RunFiles(reply.GetPath(""));
        var violations = string.Join('\n', Law.ListViolations(run));
        Assert.True(run.Metrics.Length > 0 && violations == "", $"{violations}\n{reply}");
        return reply.Folder;
    }
}
