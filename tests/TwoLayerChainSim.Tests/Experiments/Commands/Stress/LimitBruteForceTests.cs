using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Tests.Architecture;
using Xunit.Abstractions;

namespace TwoLayerChainSim.Tests.Experiments.Studies;

/// <summary>The search for limits against every count, attack and placement, on small random deployments.</summary>
[Trait("Category", "Soak")]
public class LimitBruteForceTests(ITestOutputHelper output)
{
    private readonly Dictionary<RunKey, ReplicationResult> _results = [];
    private readonly StudyRunner _runner = new(threads: 2);

    /// <summary>TLC_DEPLOYMENTS=20 checks more deployments.</summary>
    /// <remarks>With seed 28, an attack just fails with 4 devices, and just succeeds with 2.</remarks>
    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(1, int.Parse(Environment.GetEnvironmentVariable("TLC_DEPLOYMENTS") ?? "3"))
            .Union([28])];

    [Fact]
    public void No_attack_breaks_a_design_of_a_small_deployment_within_its_limit() =>
        No_attack_breaks_a_design_within_its_limit(seed: 2);

    [Theory]
    [Trait("Category", "LongSearch")]
    [MemberData(nameof(Seeds))]
    public void No_attack_breaks_a_design_within_its_limit(int seed)
    {
        var (scenario, text) = Draw(seed);
        var plan = new LimitPlan(scenario, design => design);
        _runner.Prepare(scenario, plan.Baselines);

        Assert.All(plan.Questions, question =>
        {
            var limit = Search(question);
            var found = TryEverything(question, limit).ToArray();

            var line = $"{text} {question.Kind}: holds {limit.Held}, breaks {limit.Count} "
                + $"({limit.Break?.Attack.Name}); missed: {string.Join(", ", found)}";
            output.WriteLine(line);
            Assert.False(limit.IsUnknown || found.Length > 0, line);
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
            .With(Flag.Shards, sites == 8 ? "2" : "1").With(Flag.Episodes, "8").With(new("seed", $"{seed}"));
        var images = question.With(new("learning.test-samples", "500")).With(new("learning.train-samples", "15000"));
        var (data, asked) = (seed % 3) switch
        {
            0 => ("IID images", images),
            1 => ("a table", question.With(new("learning.data", "idx")).With(new(DataFiles.LabelKey, "fault"))
                .With(new(DataFiles.PathKey, Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv")))
                .With(new(DataFiles.IgnoreKey, "[machine, plant]"))),
            _ => ("non-IID images", images.With(Flag.NonIid, "true")),
        };
        var scenario = QuestionResolver.Resolve(asked, CommandTerms.Stress).Scenario!;
        scenario = SampleShares.Fit(scenario, [scenario]);
        return (scenario, $"seed {seed}, {design}, {sites} x {scenario.Settings.World.DevicesPerMec}, {data},");
    }

    private static IEnumerable<SuiteAttack> ListOfSuite(LimitQuestion question) => AttackSuite.Attacks
        .Where(attack => attack is { IsPlaced: false, Precondition: null, Name: not "program" })
        .Where(attack => attack.UsesMecNodes == question.IsOfSites)
        .Where(attack => question.IsOfSites || question.IsOfModel == (attack.Question == SuiteQuestion.Poisoning));

    /// <summary>Combines each attack on labels with each attack on updates that labels can affect.</summary>
    private static IEnumerable<SuiteAttack> ListOfCatalogue(LimitQuestion question)
    {
        string[] replacing = ["alie", "ipm", "min-max", "fang", "drop", "free-rider-noise"];
        string[][] aims = question.System.Settings.World.Learning.Table is null
            ? [["attacks.target-from=1", "attacks.target-to=7"]]
            : [["attacks.target-from=1", "attacks.target-to=0"], ["attacks.target-from=0", "attacks.target-to=1"]];
        return
            from labels in MisbehaviourCatalog.Attacks
            where labels.Label is not null
            from update in MisbehaviourCatalog.Attacks
            where update is not { Update: null, InformedUpdate: null } && update != InformedAttacks.OfProgram
            where labels == LearningAttack.None || !replacing.Contains(update.Name)
            from aim in labels == TargetedLabels.Entry ? aims.Index() : [(0, [])]
            select new SuiteAttack(
                $"{labels.Name}-{aim.Index}-{update.Name}", Label: "", Meaning: "",
                [
                    $"{AttackSuite.LabelKey}={labels.Name}", $"{AttackSuite.UpdateKey}={update.Name}",
                    AttackSuite.Sybils, .. aim.Item,
                ]);
    }

    private static IEnumerable<AttackTrial> ListTrials(LimitQuestion question, int held)
    {
        string[] placements = question.IsOfSites ? ["with-sites", "spread"] : ["random", "together", "half-cells"];
        var ofCatalogue = question.Kind == LimitKind.DevicesModel && held > 0 ? ListOfCatalogue(question) : [];
        var tried = Enumerable.Range(1, held).SelectMany(_ => ListOfSuite(question), (count, attack) => (attack, count))
            .Concat(ofCatalogue.Select(attack => (attack, count: held)));
        return
            from one in tried
            where !one.attack.PlantsBackdoor || question.System.Settings.World.Learning.Table is null
            from placement in placements
            let settings = one.attack.Settings.Add($"attacks.placement={placement}")
            let placed = one.attack with { Name = $"{one.attack.Name}-at-{placement}", Settings = settings }
            select new AttackTrial(new LimitAttack(placed, ""), one.count);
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

    /// <summary>Names the attacks that break most runs with attackers that the design is said to hold.</summary>
    private IEnumerable<string> TryEverything(LimitQuestion question, Limit limit)
    {
        var judge = new LimitJudge(question, _results.GetValueOrDefault);
        AttackTrial[] trials = [.. ListTrials(question, limit.Held)];
        for (var replication = 0; replication < question.Replications; replication++)
        {
            var open = trials.Where(trial => NeedsRun(judge.Read(trial), question.Replications)).Select(question.Plan);
            Execute([.. open.Append(question.PlanBaseline()).Select(run => run.WithReplication(replication))]);
        }

        return trials.Select(judge.Read).Where(sample => sample.BreaksMostRuns || sample.IsUnknown)
            .Select(sample => $"{sample.Trial.Count} x {sample.Attack.Name} ({sample.Harm:0.000})");
    }

    private static bool NeedsRun(TrialSample sample, int replications) =>
        2 * sample.Broken.Length <= replications && 2 * (sample.Runs.Length - sample.Broken.Length) < replications;

    private void Execute(PlannedRun[] runs)
    {
        PlannedRun[] missing = [.. runs.Where(run => !_results.ContainsKey(run.Key))];
        foreach (var result in missing is [] ? [] : _runner.Simulate(missing[0].Scenario, missing))
        {
            _results[result.Run] = result;
        }
    }
}
