using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>What the manual and physics say of every run, checked in the result files of random runs.</summary>
[Trait("Category", "Soak")]
public class LawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const int UsualRuns = 30;
    private const int MaxDraws = 10;
    private const int RelationsPerRun = 3;
    private const string Outage = "--set faults=[{kind:~mec-down,nodes:~[1],from-episode:~2,to-episode:~3}]";

    public static TheoryData<int> Seeds => RandomQuestionTests.ListSeeds(usual: 300);

    [Fact]
    public void Every_law_holds_applies_to_some_run_and_finds_a_planted_error()
    {
        var untried = Law.All.ToList();

        void CheckAndPlant(Deployment deployment, Law[] relations)
        {
            Check(deployment, relations);
            var laws = Law.OfOneRun.Concat(relations).Intersect(untried);
            foreach (var law in laws.Where(law => law.Check(deployment.Files).Any()).ToArray())
            {
                PlantError(law, deployment.Files);
                untried.Remove(law);
            }
        }

        // Few random questions have unequal tasks and an outage.
        var sharedOutage = new RandomQuestion(["--sites 4", "--devices 16", "--episodes 6", "--replications 1"])
            .Trained.Timed.With("--designs flchain", "--tasks 2", "--model-size 40kB,100kB", Outage);
        Assert.Multiple(
            () => Assert.All(Enumerable.Range(1, UsualRuns), seed => CheckAndPlant(Draw(seed), ListRelations(seed))),
            () => CheckAndPlant(new Deployment(sharedOutage, seed: 1, scratch.NewFolder), relations: []),
            () => Assert.Empty(untried.Select(law => $"{law.Name} applies to no run")));
    }

    /// <summary>A new design or option changes what the seeds draw, but not these questions.</summary>
    [Theory]
    [InlineData("An_update_on_probation", "--attackers 60% --incentive contract --set contract.reputation-min=0")]
    [InlineData("Only_attackers_propose",
        "--attackers 70% --set attacks.malicious-votes=true --set two-layer.lmuc-consensus=pow")]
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

        CheckNamedLaw(law, question, options);
    }

    /// <summary>The sample is too small to meet each of these.</summary>
    [Theory]
    [InlineData("Slow_links", "--environment public-lte --devices 40")]
    [InlineData("Slow_links", "--designs flchain --environment feng2022 --model-size 400kB")]
    [InlineData("A_used_update_was",
        "--devices 4 --model-size 400kB --attackers 70% --set two-layer.uplink=certified "
            + "--set attacks.detected-first=0")]
    [InlineData("Whoever_trains", $"--designs flchain --environment cross-silo {Outage}")]
    [InlineData("Whoever_trains",
        "--designs blockfl-bft --environment public-5g --model-size 4MB --devices 8 --set movement.churn=0.08")]
    [InlineData("The_keepers", "--designs blockfl-pow --environment feng2022")]
    [InlineData("Only_the_next", "--designs flchain --set flchain.mode=asynchronous")]
    [InlineData("Nobody_waits_for_a_drop", "--designs flchain --set flchain.mode=asynchronous")]
    [InlineData("Nobody_waits_for_a_transfer", "--designs central")]
    [InlineData("Nobody_waits_for_a_transfer", "--designs blockfl-pow --environment feng2022")]
    [InlineData("Devices_of_a_returned", "--environment cross-silo")]
    [InlineData("A_site_without", "--designs smart-contract")]
    [InlineData("A_shared_site", $"--designs flchain --tasks 2 --model-size 40kB,100kB {Outage}")]
    [InlineData("Attackers_that_start", "--designs crowdsensing --set learning.mode=real")]
    [InlineData("A_deadline", "--designs blade-fl --environment public-5g --set movement.churn=0.3")]
    public void The_laws_hold_with_slow_links_and_absences(string law, string options)
    {
        var question = new RandomQuestion(["--sites 4", "--devices 16", "--episodes 6", "--replications 1"]);

        CheckNamedLaw(law, question.Trained.Timed.With("--model-size 40kB"), options);
    }

    [Theory]
    [Trait("Category", "LongRandom")]
    [MemberData(nameof(Seeds))]
    public void The_laws_hold_in_many_runs(int seed) => Check(Draw(seed), ListRelations(seed));

    /// <summary>Relations need further runs, so they take turns.</summary>
    private static Law[] ListRelations(int seed) =>
    [
        .. Enumerable.Range(seed * RelationsPerRun, RelationsPerRun)
            .Select(turn => Law.Relations[turn % Law.Relations.Count]),
    ];

    private static void Check(Deployment deployment, Law[] relations)
    {
        var violations = deployment.ListViolations(relations);
        Assert.True(violations.Length == 0, $"{string.Join('\n', violations)}\n{deployment}");
    }

    internal static void PlantError(Law law, RunFiles run)
    {
        var row = law.Check(run).First().Row;
        var restore = row.Save();
        law.Plant(run, row);
        Assert.True(law.Check(run).Any(instance => !instance.Holds), $"{law.Name} misses its planted error");
        restore();
    }

    private void CheckNamedLaw(string prefix, RandomQuestion question, string options)
    {
        var law = Law.All.Single(known => known.Name.StartsWith(prefix, StringComparison.Ordinal));
        var deployment = new Deployment(question.With(Regex.Split(options, " (?=--)")), seed: 1, scratch.NewFolder);
        Check(deployment, [.. Law.Relations.Where(relation => relation == law)]);
        Assert.NotEmpty(law.Check(deployment.Files));
    }

    /// <summary>Draws questions until one is accepted, because some options exclude each other.</summary>
    private Deployment Draw(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("law");
        return Enumerable.Range(0, MaxDraws).Select(_ => LongQuestion.Draw(random))
            .Select(question => LongQuestion.AddSurroundings(question, random))
            .Select(question => seed % 3 == 0 ? question : LongQuestion.AddRareFeature(question, random))
            .Select(question => seed % 5 == 0 ? LongQuestion.AddBudget(question, random) : question)
            .Select(question => new Deployment(question, seed, scratch.NewFolder))
            .First(deployment => deployment.IsAccepted);
    }
}
