using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The search for limits against every count, attack and placement, on small random deployments.</summary>
[Trait("Category", "Soak")]
public class LimitBruteForceTests(ITestOutputHelper output)
{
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
        // The published designs fall to one attacker, which leaves the search little to get wrong.
        string[] designs =
        [
            "two-layer", "flchain-robust", "two-layer-robust", "two-layer-hardened", "two-layer-robust,flchain-robust",
        ];
        var (runs, text) = LimitRuns.Draw(seed, designs[seed % designs.Length]);

        // Of two designs, the last is checked, because it shares the runs of the first.
        var checkedDesign = runs.Plan.Questions[^1].Design;
        Assert.All(runs.Plan.Questions.Where(question => question.Design == checkedDesign), question =>
        {
            var limit = runs.Search(question);
            var found = TryEverything(runs, question with { Guide = null }, limit).ToArray();

            var line = $"{text} {checkedDesign}, {question.Kind}: holds {limit.Held}, breaks {limit.Count} "
                + $"({limit.Break?.Attack.Name}); missed: {string.Join(", ", found)}";
            output.WriteLine(line);
            Assert.False(limit.IsUnknown || found.Length > 0, line);
        });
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

    /// <summary>Lists what a site can do with its device's huge update, besides colluding.</summary>
    private static IEnumerable<SuiteAttack> ListOfSites(LimitQuestion question) =>
        from behaviour in question.Kind == LimitKind.SitesModel ? new[] { "lie", "omit" } : []
        let attack = AttackSuite.Attacks.Single(one => one.Name == "bad-site")
        select attack with { Name = behaviour, Settings = attack.Settings.Add($"attacks.mec-attack={behaviour}") };

    /// <returns>The trials, each with its attackers per site if it fixes their number.</returns>
    private static IEnumerable<(AttackTrial Trial, int? PerSite)> ListTrials(LimitQuestion question, int held)
    {
        var ofCatalogue = question.Kind == LimitKind.DevicesModel && held > 0 ? ListOfCatalogue(question) : [];
        var tried = Enumerable.Range(1, held)
            .SelectMany(_ => ListOfSuite(question).Concat(ListOfSites(question)), (count, attack) => (attack, count))
            .Concat(ofCatalogue.Select(attack => (attack, count: held)));
        var world = question.System.Settings.World;

        // More places per site than there are attackers change nothing.
        IEnumerable<(string Name, int? PerSite)> ListPlacements(int count) => question.IsOfSites
            ? [("with-sites", null), ("spread", null)]
            : Enumerable.Range(1, Math.Min(count, world.DevicesPerMec))
                .Select(perSite => ("fewest-per-cell", (int?)perSite)).Prepend(("random", null));
        return
            from one in tried
            where !one.attack.PlantsBackdoor || world.Learning.Table is null
            from placement in ListPlacements(one.count)
            let settings = one.attack.Settings.Add($"attacks.placement={placement.Name}")
            let name = $"{one.attack.Name}-at-{placement.PerSite?.ToString() ?? placement.Name}"
            let placed = one.attack with { Name = name, Settings = settings }
            select (new AttackTrial(new LimitAttack(placed, ""), one.count), placement.PerSite);
    }

    /// <summary>Names the attacks that break most runs with attackers that the design is said to hold.</summary>
    private static IEnumerable<string> TryEverything(LimitRuns runs, LimitQuestion question, Limit limit)
    {
        var judge = runs.CreateJudge(question);
        var trials = ListTrials(question, limit.Held).ToLookup(one => one.PerSite, one => one.Trial);
        for (var replication = 0; replication < question.Replications; replication++)
        {
            runs.Execute([question.PlanBaseline().WithReplication(replication)]);
            foreach (var placed in trials)
            {
                var open = placed.Where(trial => NeedsRun(judge.Read(trial), question.Replications));
                runs.Execute([.. open.Select(trial => question.Plan(trial).WithReplication(replication))], placed.Key);
            }
        }

        return trials.SelectMany(placed => placed).Select(judge.Read)
            .Where(sample => sample.BreaksMostRuns || sample.IsUnknown)
            .Select(sample => $"{sample.Trial.Count} x {sample.Attack.Name} ({sample.Harm:0.000})");
    }

    private static bool NeedsRun(TrialSample sample, int replications) =>
        2 * sample.Broken.Length <= replications && 2 * (sample.Runs.Length - sample.Broken.Length) < replications;
}
