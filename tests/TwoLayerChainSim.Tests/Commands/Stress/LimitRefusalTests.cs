using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The breaks that <c>stress</c> reports, against separate runs that train on all sites.</summary>
/// <remarks>
/// The search shares runs between designs, ends ruined runs early, and attacks ledgers mostly without training, some
/// of them with only two sites.
/// </remarks>
[Trait("Category", "Soak")]
public class LimitRefusalTests(TinyStudy study, ITestOutputHelper output) : IClassFixture<TinyStudy>
{
    private const double Tolerance = 1e-9;

    public static TheoryData<int> Seeds => [1, 2, 3, 4];

    private static Question Small => new Question().With(Flag.Designs, "two-layer").With(Flag.Sites, "4")
        .With(Flag.Devices, "16").With(Flag.Episodes, "3").With(new("learning.test-samples", "300"));

    [Fact]
    public void Each_saved_attack_breaks_a_small_deployment_and_fails_with_fewer_attackers() =>
        AssertBreaksAreTrue(Small, "4 x 4,");

    [Theory]
    [Trait("Category", "LongSearch")]
    [MemberData(nameof(Seeds))]
    public void Each_saved_attack_breaks_its_design_and_fails_with_fewer_attackers(int seed)
    {
        string[] designs = ["two-layer,flchain", "two-layer-robust,flchain-robust,central-robust"];
        var (question, text) = LimitRuns.DrawQuestion(seed, designs[seed % designs.Length]);
        AssertBreaksAreTrue(question, text);
    }

    [Fact]
    public void Training_gives_the_same_limits_of_the_ledgers_in_a_small_deployment() =>
        AssertTrainingChangesNoLimit(Small, "4 x 4,");

    [Theory]
    [Trait("Category", "LongSearch")]
    [MemberData(nameof(Seeds))]
    public void Training_gives_the_same_limits_of_the_ledgers(int seed)
    {
        var (question, text) = LimitRuns.DrawQuestion(seed, "two-layer,two-layer-robust,flchain,central-robust");
        AssertTrainingChangesNoLimit(question, text);
    }

    /// <summary>Runs a saved attack on all sites and with training, for a number of attackers.</summary>
    private static ReplicationResult[] RunWhole(string file, LimitQuestion question, int count)
    {
        var saved = QuestionResolver.Resolve(new Question { File = file }, CommandTerms.Run).Scenario!;
        var deployment = question.System.Settings;

        // Each site that attacks the model has a malicious device of its own.
        var devices = question.Kind == LimitKind.SitesLedger ? 0 : count;

        // The longer runs of the search follow its short ones.
        var replications = question.Replications * (saved.Settings.Episodes > deployment.Episodes ? 2 : 1);
        var whole = saved.Changed(
            new(Flag.Sites.Key, $"{deployment.World.MecNodes}"), new("learning.mode", "real"),
            new(Flag.Attackers.Key, $"{(double)devices / deployment.World.DeviceCount}"),
            new(Flag.Compromised.Key, question.IsOfSites ? $"{count}" : "0"), new("replications", $"{replications}"));
        var trained = !saved.Trains && SmallModel.CanReplace(whole) ? SmallModel.Apply(whole) : whole;
        return LimitRuns.RunWhole(trained, question.Replications);
    }

    /// <summary>Applies the manual's definition of a broken model or ledger.</summary>
    private static bool IsBroken(ReplicationResult run, ReplicationResult unattacked, LimitQuestion question)
    {
        var stress = question.System.Settings.Stress;
        var (health, baseline) = (RunHealth.Measure(run), RunHealth.Measure(unattacked));
        if (question.IsOfModel)
        {
            return baseline.Accuracy - health.Accuracy > stress.MaxAccuracyLoss + Tolerance
                || health.BackdoorGain > stress.MaxBackdoorSuccess + Tolerance;
        }

        if (!question.IsOfSites)
        {
            return health.Classify(baseline, stress) is AttackOutcome.Stalled or AttackOutcome.Unsafe;
        }

        // A site that forges only its own mean breaks no ledger.
        return health.UndecidedShare > stress.MaxUndecided + Tolerance
            || PointStatuses.Judge(run) is DesignStatus.Stopped or DesignStatus.Captured;
    }

    private static string Describe(Limit limit) => string.Join(", ",
        from sample in limit.Samples
        where sample.Broken.Length > 0
        select $"{sample.Trial.Count} x {sample.Attack.Name}{(sample.Trial.IsLong ? " (long)" : "")}: "
            + $"{sample.Broken.Length} of {sample.Runs.Length} {sample.Typical.Outcome}");

    private void AssertBreaksAreTrue(Question question, string text)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunAsTyped(["stress", .. question.ToArguments(), "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Error);
        var plan = new LimitPlan(QuestionResolver.Resolve(question, CommandTerms.Stress).Scenario!, design => design);

        var breaks = ResultFolderCheck.Rows(Path.Combine(folder, "limits.csv")).Where(row => row["scenario"] != "");

        Assert.NotEmpty(breaks);
        Assert.All(breaks, row =>
        {
            var kind = Enum.Parse<LimitKind>(row["attackers"] + row["target"], ignoreCase: true);
            var limit = plan.Questions.Single(planned => planned.Design == row["scheme"] && planned.Kind == kind);
            var file = Path.Combine(folder, row["scenario"]);
            var unattacked = RunWhole(file, limit, count: 0);
            int CountBroken(int count) => (count == 0 ? unattacked : RunWhole(file, limit, count)).Zip(unattacked)
                .Count(pair => IsBroken(pair.First, pair.Second, limit));

            var (breaking, held) = (int.Parse(row["breaks_at"]), int.Parse(row["holds_up_to"]));
            var (broken, brokenWithFewer) = (CountBroken(breaking), CountBroken(held));
            var line = $"{text} {limit.Design}, {kind}, {row["attack"]}: {breaking} break {broken} of "
                + $"{limit.Replications} runs, and {held} break {brokenWithFewer}";
            output.WriteLine(line);
            Assert.True(2 * broken > limit.Replications && 2 * brokenWithFewer < limit.Replications, line);
        });
    }

    private void AssertTrainingChangesNoLimit(Question question, string text)
    {
        var usual = new LimitRuns(question);

        // The voters obstruct as they do without training, and only the ledger can break.
        var trained = new LimitRuns(
            question.With(new(AttackSuite.VotesKey, "true")).With(new("stress.max-accuracy-loss", "1")));

        Assert.All(usual.Plan.Questions.Where(ledger => !ledger.IsOfModel), ledger =>
        {
            var system = trained.Plan.Questions.First(model => model.IsOfModel && model.Design == ledger.Design).System;

            // With the same sites, both searches draw the same absences and voters.
            var whole = ledger with { HasIndependentSites = false };
            var limit = usual.Search(whole);
            var expected = trained.Search(whole with { System = system, TrainedSystem = null });

            var line = $"{text} {ledger.Design}, {ledger.Kind}: {Describe(limit)}; with training {Describe(expected)}";
            output.WriteLine(line);
            Assert.True(limit.Break?.Trial.Count == expected.Break?.Trial.Count, line);
        });
    }
}
