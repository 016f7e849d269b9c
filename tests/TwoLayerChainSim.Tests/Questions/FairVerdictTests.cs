using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Architecture;
using static TwoLayerChainSim.Tests.EndToEnd.RandomQuestion;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The rule that neither the length nor the added update check decides a verdict without a warning.</summary>
[Trait("Category", "Soak")]
public class FairVerdictTests(TinyStudy scratch, ITestOutputHelper output) : IClassFixture<TinyStudy>
{
    private const string LengthWarning = "! [^!]*try --episodes";

    private const string CheckWarning = "! The update check";

    private static readonly RandomQuestion Common = new(
        ["--environment metro-5g", "--replications 4", "--set compare.delay-replications=0"]);

    private static readonly string[] Sensors =
    [
        $"--data {Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv").Replace(' ', '~')}",
        "--label fault", "--device-column machine", "--site-column plant",
    ];

    private static readonly string[] Digits =
    [
        "--set learning.model=softmax", "--set learning.samples-per-device=60", "--set learning.test-samples=300",
        "--set learning.validation-samples=30", "--set learning.train-samples=2000",
    ];

    /// <summary>TLC_QUESTIONS=20 asks more questions.</summary>
    public static TheoryData<int> Seeds => RandomQuestionTests.ListSeeds(usual: 3);

    [Theory]
    [Trait("Category", "LongRandom")]
    [MemberData(nameof(Seeds))]
    public void A_confirmed_verdict_on_a_random_question_holds_or_has_a_warning(int seed) =>
        Check(DrawTraining(new RandomStreams((ulong)seed, 0).Stream("fair-verdict")));

    /// <summary>Random questions are seldom reversed, so this one and the next keep the test able to fail.</summary>
    [Theory]
    [InlineData(33)] // The gap still closes.
    [InlineData(40)] // Both curves are flat, and the sites overfit later.
    [Trait("Category", "LongFindings")]
    public void A_win_of_learning_alone_that_vanishes_with_more_episodes_has_a_warning(int episodes)
    {
        var question = Common.With(Sensors).With("--designs central", $"--episodes {episodes}", "--replications 2");

        Assert.NotEqual(0, Check(question));
    }

    [Fact]
    public void A_failure_that_the_added_check_causes_has_a_warning()
    {
        var question = Common.With(Digits).With(
            "--designs central", "--devices 8", "--episodes 3", "--replications 2",
            "--set compare.defence=same", "--set aggregation.reference-threshold=0.99",
            "--set aggregation.reference-memory=0");

        Assert.NotEqual(0, Check(question));
    }

    private static RandomQuestion DrawTraining(RandomStream random)
    {
        string[] size = [$"--sites {Pick(random, 3, 4)}", $"--devices {Pick(random, 12, 24)}"];
        string[] table = [$"--data {RandomData.Table}", "--label fault"];
        string[] split = Pick<string[]>(random, [], ["--non-iid"]);
        string[] digits = [.. Digits, .. size, .. split, $"--set learning.learning-rate={Pick(random, "0.05", "0.3")}"];
        string[] sensors = [.. Sensors[..2], .. size, .. split];
        var data = Pick(random, digits, digits, digits, [.. table, .. size, .. split], sensors, Sensors, Sensors);
        var designs = Pick(
            random, "central", "two-layer,flchain", "two-layer,central", "flchain-robust,blockfl",
            "two-layer-robust,flchain", "two-layer,two-layer-tuned");
        var baselines = data == digits ? Pick(random, "", ",local", ",local,pooled") : "";
        var privacy = Pick<string[]>(
            random, [], [], ["--set privacy.noise=dp-sgd", $"--set privacy.epsilon={Pick(random, 2, 8)}"]);
        return Common.With(
        [
            .. data, .. privacy, $"--designs {designs}{baselines}", $"--episodes {Pick(random, 3, 5, 8, 12, 20)}",
            $"--seed {Pick(random, 1, 2, 3, 4)}",
        ]);
    }

    /// <summary>Returns the number of reversals, each of which the answer must have warned of.</summary>
    private int Check(RandomQuestion question)
    {
        var reply = Ask(question);
        AccuracyClaim[] claims = [.. AccuracyClaim.List(reply)];
        output.WriteLine($"{question}");
        output.WriteLine($"confirmed: {claims.Length} ({string.Join("; ", claims.Select(claim => claim.Words))})");
        if (claims.Length == 0)
        {
            return 0;
        }

        var longer = Ask(question.With($"--episodes {3 * int.Parse(question.Find("--episodes")!)}"));
        var reversals = CountReversals(reply, claims, longer, LengthWarning);
        return reversals + CountReversals(reply, claims, Ask(question.With("--set compare.defence=own")), CheckWarning);
    }

    private int CountReversals(CommandReply reply, AccuracyClaim[] claims, CommandReply changed, string warning)
    {
        string[] reversed = [.. claims.Where(claim => claim.IsReversedBy(changed)).Select(claim => claim.Words)];
        var hasWarned = Regex.IsMatch(reply.Text, warning);
        output.WriteLine($"reversed: {reversed.Length} ({string.Join("; ", reversed)}), warned: {hasWarned}");
        Assert.True(reversed.Length == 0 || hasWarned, $"'{reversed.FirstOrDefault()}' of {reply}\nfails in {changed}");
        return reversed.Length;
    }

    private CommandReply Ask(RandomQuestion question) => CommandReply.Ask($"compare {question}", scratch.NewFolder());
}
