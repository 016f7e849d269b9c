using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using Xunit.Abstractions;

namespace TwoLayerChainSim.Tests.Experiments.Studies;

/// <summary>The search for limits against every count, attack and placement, on small random deployments.</summary>
[Trait("Category", "Soak")]
public class LimitBruteForceTests(ITestOutputHelper output)
{
    private readonly Dictionary<RunKey, ReplicationResult> _results = [];
    private readonly StudyRunner _runner = new(threads: 2);

    /// <summary>TLC_DEPLOYMENTS=20 checks more than the soak tests do.</summary>
    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(1, int.Parse(Environment.GetEnvironmentVariable("TLC_DEPLOYMENTS") ?? "2"))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void No_attack_breaks_a_design_within_its_limit(int seed)
    {
        var (scenario, text) = Draw(seed);
        var plan = new LimitPlan(scenario, design => design);
        _runner.Prepare(scenario, plan.Baselines);

        Assert.All(plan.Questions, question =>
        {
            var limit = Search(question);
            var found = TryEverything(question, most: limit.Count ?? limit.MostTried);

            var line = $"{text} {question.Kind}: holds {limit.Held}, breaks {limit.Count} "
                + $"({limit.Break?.Attack.Name}); brute force {found?.Count} ({found?.Attack!.Name})";
            output.WriteLine(line);
            Assert.False(limit.IsUnknown || found?.Count <= limit.Held, line);
        });
    }

    private static (ResolvedScenario, string) Draw(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("deployment");
        T Pick<T>(params T[] choices) => choices[(int)(random.NextDouble() * choices.Length)];

        // The published designs fall to one attacker, which leaves the search little to get wrong.
        string[] designs = ["two-layer", "flchain-robust", "two-layer-robust", "two-layer-hardened", "flchain-robust"];
        var (design, sites) = (designs[seed % designs.Length], Pick(4, 5, 7, 8, 8));
        var question = new Question()
            .With(Flag.Designs, design).With(Flag.Sites, $"{sites}").With(Flag.Devices, $"{sites * Pick(3, 4, 5)}")
            .With(Flag.Shards, sites == 8 ? "2" : "1").With(Flag.Episodes, "8").With(new("seed", $"{seed}"))
            .With(new("learning.test-samples", "500")).With(new("learning.train-samples", "15000"));
        var scenario = QuestionResolver.Resolve(question, CommandTerms.Stress).Scenario!;
        return (scenario, $"seed {seed}, {design}, {sites} x {scenario.Settings.World.DevicesPerMec},");
    }

    private static IEnumerable<LimitAttack> ListAttacks(LimitQuestion question)
    {
        string[] placements = question.IsOfSites ? ["with-sites", "spread"] : ["random", "together", "half-cells"];
        var ofSuite = AttackSuite.Attacks.Where(attack => attack is { IsPlaced: false, Precondition: null })
            .Where(attack => attack.UsesMecNodes == question.IsOfSites)
            .Where(attack => question.IsOfSites || question.IsOfModel == (attack.Question == SuiteQuestion.Poisoning));
        return
            from attack in ofSuite
            from placement in placements
            let settings = attack.Settings.Add($"attacks.placement={placement}")
            select new LimitAttack(attack with { Name = $"{attack.Name}-at-{placement}", Settings = settings }, "");
    }

    private Limit Search(LimitQuestion question)
    {
        var search = new LimitSearch(question, _results.GetValueOrDefault);
        while (search.PlanRound() is [_, ..] runs)
        {
            Execute(runs);
        }

        return new LimitJudge(question, _results.GetValueOrDefault).Conclude();
    }

    /// <summary>Returns the trial with the fewest attackers that breaks most runs; null for none.</summary>
    private AttackTrial? TryEverything(LimitQuestion question, int most)
    {
        var judge = new LimitJudge(question, _results.GetValueOrDefault);
        var replications = Enumerable.Range(0, question.Replications);
        bool Breaks(AttackTrial trial)
        {
            PlannedRun[] runs = [.. replications.Select(question.Plan(trial).WithReplication)];
            Execute(runs[..((runs.Length / 2) + 1)]);
            Execute(judge.Read(trial).IsDisputed ? runs : []);
            return judge.Read(trial).BreaksMostRuns;
        }

        Execute([.. replications.Select(question.PlanBaseline().WithReplication)]);
        return Enumerable.Range(1, most)
            .SelectMany(count => ListAttacks(question).Select(attack => new AttackTrial(attack, count)))
            .FirstOrDefault(Breaks);
    }

    private void Execute(PlannedRun[] runs)
    {
        PlannedRun[] missing = [.. runs.Where(run => !_results.ContainsKey(run.Key))];
        foreach (var result in missing is [] ? [] : _runner.Simulate(missing[0].Scenario, missing))
        {
            _results[result.Run] = result;
        }
    }
}
