using System.Collections.Immutable;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Answers;

/// <summary>The "Setup:" sentence and the warnings state what happened in the runs, not what was configured.</summary>
public class SetupTests
{
    private const string TimingOnly = "learning.mode=timing-only";

    /// <summary>4 of 12 devices flip their labels, and 1 of 3 sites malfunctions.</summary>
    private static readonly string[] Attacked =
    [
        SchemeRuns.Training, "scheme=vanilla-plain", "replications=1", "attacks.malicious-fraction=0.3",
        "attacks.malfunctioning-mec-nodes=1", "attacks.malfunction=absolute",
    ];

    public static TheoryData<string> AttackedSchemes =>
        [.. SchemeCatalog.Entries.Where(scheme => !scheme.IgnoresAttacks).Select(scheme => scheme.Name)];

    [Theory]
    [InlineData("33.3 % of devices tamper with their labels (flip); 1 of 3 sites malfunctions in each episode")]
    [InlineData("% of devices falsify their updates (absolute);", "attacks.update-attack=absolute")]
    [InlineData(
        "their labels (flip) and falsify their updates (absolute);", "attacks.label-attack=flip",
        "attacks.update-attack=absolute")]
    [InlineData("no device tampers with its labels;", "attacks.label-attack=none")]
    [InlineData("no site malfunctions;", "attacks.malfunction-strength=0")]
    [InlineData("; no update is checked.", "aggregation.rule=median")]
    [InlineData("; all updates are checked alike (cosine).", "aggregation.check=cosine")]
    [InlineData("33.3 % of devices count as attackers", TimingOnly)]
    [InlineData("no device attacks;", TimingOnly, "attacks.detected=0", "attacks.detected-first=0")]
    public void Attacks_and_checks_that_acted_are_stated_without_a_warning(string expected, params string[] settings)
    {
        var points = Observe(settings);

        Assert.Contains(expected, AttackText.Describe(points), StringComparison.Ordinal);
        Assert.Empty(UnusedMechanisms.ListWarnings(points));
    }

    [Theory]
    [MemberData(nameof(AttackedSchemes))]
    public void Every_built_in_scheme_counts_its_attacks_and_defences(string scheme)
    {
        var points = Observe([$"scheme={scheme}", "aggregation.check=cosine", "aggregation.rule=median"]);

        Assert.Matches("devices tamper.*1 of 3 sites.*checked alike", AttackText.Describe(points));
        Assert.Empty(UnusedMechanisms.ListWarnings(points));
    }

    [Theory]
    [InlineData("Ideal server: a baseline ignores attacks", "scheme=vanilla-ideal")]
    [InlineData("attacks.malicious-fraction 0.02 rounds to no device", "attacks.malicious-fraction=0.02")]
    [InlineData("rounds to no device", "attacks.malicious-fraction=0.02", TimingOnly)]
    [InlineData("attacks.strike-reputation", "scheme=two-layer", "attacks.strike-reputation=1")]
    [InlineData("it changed no label", "attacks.label-attack=targeted", "learning.samples-per-device=1")]
    public void An_attack_that_never_acted_is_not_claimed_and_gets_a_warning(string cause, params string[] settings)
    {
        var points = Observe(settings);

        Assert.DoesNotContain("% of devices", AttackText.Describe(points), StringComparison.Ordinal);
        Assert.Contains(cause, Assert.Single(UnusedMechanisms.ListWarnings(points)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_program_that_loads_its_own_data_counts_no_tampered_labels()
    {
        var program = new ProgramFacts(ProgramCommand.None, 7850, 47100, Aggregates: false) { LoadsOwnData = true };

        var points = Observe([], program);

        Assert.Contains("no device tampers", AttackText.Describe(points), StringComparison.Ordinal);
        Assert.Contains("the program's own data", SetupText.Describe(points).Text, StringComparison.Ordinal);
        Assert.EndsWith("the program loads its own data.", Assert.Single(UnusedMechanisms.ListWarnings(points)).Text);
    }

    [Fact]
    public void A_reference_scheme_is_named_as_an_exception_without_a_warning()
    {
        ImmutableArray<ObservedPoint> points = [.. Observe([]), .. Observe(["scheme=vanilla-ideal"])];

        var sentence = AttackText.Describe(points);

        Assert.Contains("(flip), except in Ideal server; 1 of 3", sentence, StringComparison.Ordinal);
        Assert.Contains("(absolute), except in Ideal server;", sentence, StringComparison.Ordinal);
        Assert.Empty(UnusedMechanisms.ListWarnings(points));
    }

    [Fact]
    public void A_share_that_varies_is_stated_as_a_range()
    {
        ImmutableArray<ObservedPoint> points =
            [.. Observe(["attacks.malicious-fraction=0"]), .. Observe(["attacks.malicious-fraction=0.5"])];

        Assert.Contains("0 to 50 % of devices tamper", AttackText.Describe(points), StringComparison.Ordinal);
    }

    [Fact]
    public void A_users_scheme_that_skips_the_check_and_the_malfunction_gets_warnings()
    {
        string[] settings = ["aggregation.check=cosine"];
        var builtIn = Observe(settings)[0];
        var activity = RunOwnScheme(settings, (world, task) => new UncheckedScheme(world, task));
        ImmutableArray<ObservedPoint> points = [builtIn, builtIn with { Label = "Mine", Counts = [activity] }];

        Assert.EndsWith("updates are checked (cosine), except in Mine.", AttackText.Describe(points));
        Assert.Equal(
            [
                "The malfunction of sites (absolute) never acted in Mine",
                "The update check (cosine) never acted in Mine",
            ],
            UnusedMechanisms.ListWarnings(points).Select(warning => warning.Text.Split(':')[0]));
    }

    [Fact]
    public void A_check_that_a_stall_kept_from_acting_gets_no_warning()
    {
        var points = Observe(
            ["scheme=blockfl-bft", "aggregation.check=cosine", "faults=[{kind: crash, on: validators, fraction: 1}]"]);
        var withoutChecks = points[0] with { Counts = [points[0].Counts[0] with { Checks = [] }] };

        Assert.DoesNotContain(UnusedMechanisms.ListWarnings([withoutChecks]), IsAboutCheck);
        Assert.Contains(UnusedMechanisms.ListWarnings([withoutChecks with { HasStalled = false }]), IsAboutCheck);

        static bool IsAboutCheck(StudyFinding warning) => warning.Text.Contains("check", StringComparison.Ordinal);
    }

    [Fact]
    public void The_example_scheme_applies_the_check_and_the_malfunction()
    {
        var activity = RunOwnScheme(["aggregation.check=cosine"], (world, task) => new PeerFl(world, task));

        Assert.Equal(["cosine"], activity.Checks);
        Assert.Equal(1, activity.MalfunctioningNodes);
    }

    [Fact]
    public void Timing_only_runs_without_attacks_have_no_setup_sentence() => Assert.Empty(AttackText.Describe(
        Observe([TimingOnly, "attacks.malicious-fraction=0", "attacks.malfunctioning-mec-nodes=0"])));

    private static ImmutableArray<ObservedPoint> Observe(string[] settings, ProgramFacts? program = null)
    {
        var scenario = SchemeRuns.Scenario([.. Attacked, .. settings]);
        var runs = Study.FromScenario(scenario).PlanRuns();
        if (program is not null)
        {
            runs = [.. runs.Select(run => run with { Scenario = run.Scenario.WithProgramFacts(program) })];
        }

        var results = new StudyRunner().Simulate(scenario, runs);
        Assert.All(results, result => Assert.Null(result.Outcome.Reason));
        return ObservedPoint.Collect(runs, results, Legend.OfSchemes);
    }

    private static RunActivity RunOwnScheme(string[] settings, Func<SimulatedWorld, FederatedTask, IScheme> create)
    {
        var host = SchemeRuns.Create("vanilla-plain", [.. Attacked, .. settings]);
        var task = host.Tasks[0].Task;
        var run = new SchemeRun(host.World, [(task, create(host.World, task))], host.Episodes);
        run.Execute(CancellationToken.None);
        return RunActivity.Count(run, reports: []);
    }

    /// <summary>A scheme that aggregates the updates as the devices computed them.</summary>
    private sealed class UncheckedScheme(SimulatedWorld world, FederatedTask task) : IScheme
    {
        public GlobalModel Model { get; private set; } = task.Learning.InitialModel;

        public IReadOnlyList<CertifiedChain> Chains => [];

        public async Task Run(Episode episode)
        {
            var updates = episode.ComputeUpdates(Model, world.DevicesOf(task));
            await world.ForEach(updates, update => episode.Train(update.Device));
            Model = task.Learning.Aggregate(Model, updates).Model;
        }
    }
}
