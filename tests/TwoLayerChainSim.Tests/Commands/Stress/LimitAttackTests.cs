using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The attacks that the search of <c>stress</c> plans.</summary>
public class LimitAttackTests
{
    private static readonly string[] Table =
    [
        "learning.data=idx", "learning.label=fault", "learning.ignore=[machine, plant]",
        $"{DataFiles.PathKey}={Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv")}",
    ];

    [Fact]
    public void Each_attack_of_the_catalogue_is_searched_or_excluded_with_a_reason()
    {
        var searched = ListAttacks(Plan(["learning.program=[attacker]"]))
            .SelectMany(attack => new[] { attack.LabelAttack, attack.UpdateAttack }).ToHashSet();
        var excluded = LimitAttacks.Excluded.Where(one => one.Reason.Length > 0).Select(one => one.Name);

        Assert.Equal(
            MisbehaviourCatalog.Attacks.Select(attack => attack.Name).Order(), searched.Concat(excluded).Order());
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 1, "attacks.target-from=0")]
    [InlineData(0, 1, "attacks.target-to=1")]
    public void Targeted_labels_hide_the_rarest_class_unless_the_user_aims_them(int from, int to, params string[] own)
    {
        AttackOptions[] targeted =
            [.. ListAttacks(Plan([.. Table, .. own])).Where(attack => attack.LabelAttack == "targeted")];

        Assert.Equal([(from, to)], targeted.Select(attack => (attack.TargetFrom, attack.TargetTo)).Distinct());
        Assert.Equal(["none", "within-bounds"], targeted.Select(attack => attack.UpdateAttack).Distinct().Order());
    }

    [Fact]
    public void A_target_for_the_backdoor_does_not_invalidate_the_targeted_labels() => Assert.All(
        ListAttacks(Plan(["attacks.target-to=1"])).Where(attack => attack.LabelAttack == "targeted"),
        attack => Assert.Equal((0, 1), (attack.TargetFrom, attack.TargetTo)));

    [Fact]
    public void Chosen_identities_and_placement_hold_for_all_attacks_of_devices_and_none_runs_twice()
    {
        var plan = Plan(["learning.program=[attacker]", "attacks.sybil-identities=2", "attacks.placement=together"]);
        var question = plan.Questions.Single(one => one.Kind == LimitKind.DevicesModel);

        AttackOptions[] attacks = [.. ListAttacks(question)];

        Assert.All(attacks, one => Assert.Equal((2, AttackerPlacement.Together), (one.SybilIdentities, one.Placement)));
        Assert.Distinct(attacks);
        Assert.Single(question.OwnPart!.Attacks);
    }

    [Theory]
    [InlineData("attacks.overstated-samples", "1")]
    [InlineData("attacks.overstated-samples", "2")]
    [InlineData("attacks.alie-z", "0")]
    [InlineData("attacks.update-strength", "3")]
    [InlineData("attacks.malicious-votes", "true")]
    [InlineData("attacks.malicious-votes", "false")]
    [InlineData("attacks.sybil-identities", "1")]
    [InlineData("attacks.placement", "spare-server")]
    public void A_chosen_value_holds_for_every_attack(string key, string value)
    {
        var runs = Plan([$"{key}={value}"], design: "two-layer-robust").Questions.SelectMany(ListScenarios);

        Assert.Equal([value], runs.Select(run => run[key].Value.Yaml).Distinct());
    }

    /// <summary>An attack that sets a further key must also keep the user's value of it.</summary>
    [Fact]
    public void The_attacks_set_no_other_key_than_those_that_stay_and_those_that_name_them()
    {
        var keys = Plan([], design: "two-layer-robust").Questions.SelectMany(question => question.Attacks)
            .SelectMany(attack => attack.Definition.Settings).Select(setting => ScenarioOverride.Parse(setting).Key);

        string[] staying =
        [
            "attacks.alie-z", "attacks.malicious-votes", "attacks.overstated-samples", "attacks.placement",
            "attacks.sybil-identities", "attacks.target-from", "attacks.target-to", "attacks.update-strength",
        ];
        Assert.Equal(staying, keys.Except(AttackSuite.NamingKeys).Order());
    }

    [Theory]
    [InlineData("1", null)]
    [InlineData("2", ", but with your attacks.overstated-samples=2")]
    [InlineData("10", "to widen the check")]
    public void Overstated_samples_are_described_with_the_chosen_factor_or_left_out(string factor, string? end)
    {
        var attack = Plan([$"attacks.overstated-samples={factor}"]).Questions.SelectMany(question => question.Attacks)
            .SingleOrDefault(attack => attack.Name == "overstated");

        Assert.Equal(end is null, attack is null);
        Assert.EndsWith(end ?? "", attack?.Definition.Meaning ?? "");
    }

    /// <summary>A file from new --attack sign-flip has a strength of 1, which would tame the huge update.</summary>
    [Theory]
    [InlineData("ipm", 5)]
    [InlineData("sign-reversal", 1)]
    public void The_strength_of_a_named_attack_is_replaced_with_it(string name, int strength)
    {
        static IEnumerable<double> ListStrengths(params string[] settings) =>
            ListAttacks(Plan(settings)).Select(attack => attack.UpdateStrength);

        var strengths = ListStrengths($"attacks.update-attack={name}", $"attacks.update-strength={strength}");

        Assert.Equal(ListStrengths(), strengths);
        Assert.Contains(500, strengths);
    }

    [Fact]
    public void The_attack_that_comes_with_compromised_sites_is_not_taken_for_a_choice()
    {
        var withFlag = ListAttacks(Plan([], compromised: "1"));

        var withKeys = ListAttacks(Plan(["attacks.malicious-mec-nodes=1", $"attacks.malicious-fraction={1.0 / 12}"]));
        Assert.Equal(
            withKeys.Select(attack => (attack.Placement, attack.UpdateStrength)),
            withFlag.Select(attack => (attack.Placement, attack.UpdateStrength)));
    }

    [Fact]
    public void A_chosen_placement_of_devices_holds_beside_compromised_sites()
    {
        var question = Plan(["attacks.placement=together"], compromised: "1").Questions
            .Single(question => question.Kind == LimitKind.DevicesModel);

        Assert.All(ListAttacks(question), attack => Assert.Equal(AttackerPlacement.Together, attack.Placement));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false, "two-layer.quality-check=none")]
    [InlineData(false, "learning.mode=timing-only")]
    public void Longer_runs_on_a_local_chain_train_if_a_check_can_exclude_honest_voters(
        bool trains, params string[] settings)
    {
        var question = Plan(settings, design: "two-layer").Questions
            .Single(question => question.Kind == LimitKind.DevicesLedger);
        var confirmation = question.FirstTrial with { IsLong = true };

        Assert.False(question.Plan(question.FirstTrial).ReportsScores);
        Assert.Equal(trains, question.Plan(confirmation).ReportsScores);
        Assert.Equal(trains, question.Plan(question.GetPartner(confirmation)).ReportsScores);
        Assert.True(question.Plan(confirmation).Scenario.Settings.World.Attacks.MaliciousVotes);
    }

    [Theory]
    [InlineData("true", "collude lie")]
    [InlineData("false", "collude lie omit")]
    public void A_leader_omits_updates_only_where_the_protocol_lets_it(string hasBroadcast, string expected)
    {
        var question = Plan([$"consensus.early-broadcast={hasBroadcast}"]).Questions
            .Single(one => one.Kind == LimitKind.SitesModel);

        var tried = ListAttacks(question).Select(attack => $"{attack.MecAttack}".ToLowerInvariant()).Distinct();

        Assert.Equal(expected.Split(' '), tried);
    }

    /// <summary>Two attackers get 14 long runs, and three attackers 3 short ones.</summary>
    [Theory]
    [InlineData(0, 3, true, null)]
    [InlineData(6, 3, false, 2)]
    [InlineData(0, 2, false, 3)]
    [InlineData(6, 2, false, 2)]
    public void A_limit_is_confirmed_only_if_its_runs_agree(int longBroken, int broken, bool isConfirmed, int? disputed)
    {
        var question = Plan([]).Questions.First() with { Counts = [1, 2, 3] };
        TrialSample Create(int count, bool isLong, int breaks, int runs)
        {
            var trial = new AttackTrial(question.Attacks[0], count, isLong);
            var key = question.GetKey(trial);
            JudgedRun Judge(int run) => new(key, key, run < breaks ? AttackOutcome.Inaccurate : AttackOutcome.Holds, 0);
            return new(trial, [.. Enumerable.Range(0, runs).Select(Judge)]);
        }

        var limit = new Limit(question, [Create(2, true, longBroken, runs: 14), Create(3, false, broken, runs: 3)]);

        Assert.Equal((3, isConfirmed, disputed), (limit.Count, limit.IsConfirmed, limit.Dispute?.Trial.Count));
    }

    private static LimitPlan Plan(string[] settings, string design = "flchain-robust", string? compromised = null)
    {
        var sized = new Question().With(Flag.Designs, design).With(Flag.Sites, "4").With(Flag.Devices, "12");
        var question = settings.Select(ScenarioOverride.Parse).Aggregate(
            compromised is null ? sized : sized.With(Flag.Compromised, compromised),
            (asked, setting) => asked.With(setting));
        return new LimitPlan(QuestionResolver.Resolve(question, CommandTerms.Stress).Scenario!, Introduce);
    }

    private static ResolvedScenario Introduce(ResolvedScenario design) => design.WithProgramFacts(
        new ProgramFacts(design.Settings.World.Learning.Program, 0, 0, Aggregates: false)
        {
            Attacks = !design.Settings.World.Learning.Program.IsNone,
        });

    private static IEnumerable<AttackOptions> ListAttacks(LimitPlan plan) => plan.Questions.SelectMany(ListAttacks);

    private static IEnumerable<AttackOptions> ListAttacks(LimitQuestion question) =>
        ListScenarios(question).Select(run => run.Settings.World.Attacks);

    private static IEnumerable<ResolvedScenario> ListScenarios(LimitQuestion question) =>
        question.Attacks.Select(attack => question.Plan(new(attack, Count: 1)).Scenario);
}
