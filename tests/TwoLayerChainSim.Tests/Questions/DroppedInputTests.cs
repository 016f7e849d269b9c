using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Tests.EndToEnd.RandomQuestion;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The rule that an input changes the rows of every design and study, or the answer says it did not.</summary>
public class DroppedInputTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private static readonly string[] KeysOfTraffic = ["compression.bits", "collection.share", "environment"];

    /// <summary>The rows that may stay the same without a word.</summary>
    private static readonly (string Reason, Func<UnchangedRows, bool> Applies)[] Exceptions =
    [
        ("The design lacks a part that another compared design has, such as voters",
            rows => rows.ActsElsewhere && rows.Design?.Reads(rows.Input.Key) == false),
        ("Beside attacked designs, the ideal server is defined as the one without attacks and faults",
            rows => rows.ActsElsewhere && rows.Design?.Name == "vanilla-ideal"
                && rows.Input.Key.Split('.')[0] is "attacks" or "faults"),
        ("Pooled data are at the server already, so nothing is sent",
            rows => rows.AreOf("pooled") && KeysOfTraffic.Contains(rows.Input.Key)),
        ("A design to which nothing was added is as published already, and the answer names each addition",
            rows => rows.Input.Option == "--as-published" && !rows.AreOf("two-layer")),
        ("No baseline sends anything between sites",
            rows => rows.AreOf("pooled", "local") && rows.Input.Key is "backbone.rate" or "backbone.file"),
        ("Runs without training have no content that learning or an attack could change; the answer says 'timing only'",
            rows => !rows.Trains && (rows.Input.NeedsTraining || rows.Input.Key.StartsWith("attacks."))),
        ("No update is used with or without the input, and the answer opens with that", rows => rows.DecidesNothing),
    ];

    private static readonly RandomQuestion Small = new RandomQuestion(
        ["--sites 4", "--devices 12", "--episodes 2", "--replications 1", "--parameters 25k"]).Trained;

    /// <summary>Each input is removed once. TLC_QUESTIONS=1000 asks more questions.</summary>
    public static TheoryData<int> Seeds => RandomQuestionTests.ListSeeds(usual: QuestionInput.All.Count);

    [Theory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(Seeds))]
    public void An_input_of_a_random_question_acts_or_is_named(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("dropped-input");
        var input = QuestionInput.All[seed % QuestionInput.All.Count];
        var question = Draw(random).With("--replications 1").Without("--parameters");
        question = input.NeedsTraining ? question.Trained : question;
        var rival = Pick(random, "two-layer", "flchain-robust", "central", "local", "pooled");
        var pair = question.With($"--designs {question.Find("--designs")},{rival}", "--set compare.what-if={}");
        var (command, asked) = Pick(random, ("run", question), ("compare", pair), ("sweep --axis episodes=1,2", pair));
        asked = command.StartsWith("sweep") ? asked.Without("--episodes") : asked;

        var with = Ask(command, asked.With(input.Option));

        // A refusal names its cause, which RandomQuestionTests checks.
        if (!with.IsRefused && Ask(command, asked.Without(input.Option)) is { IsRefused: false } without)
        {
            AssertActsOrIsNamed(input, with, without);
        }
    }

    [Theory]
    [InlineData("run", "pooled", "gaussian")]
    [InlineData("run", "pooled", "--traces")]
    [InlineData("run", "local", "aggregation.rule")]
    [InlineData("run", "flchain", "start:~1~h,~stop")]
    [InlineData("run", "flchain-robust", "compression.bits")]
    [InlineData("compare", "central,local,pooled", "dp-sgd")]
    [InlineData("compare", "central,pooled", "--attackers")]
    [InlineData("compare", "flchain,flchain-robust", "compression.bits")]
    [InlineData("sweep", "flchain,flchain-robust", "compression.bits")]
    public void An_input_that_some_rows_lack_is_named(string command, string designs, string option)
    {
        var (input, question) = (QuestionInput.Find(option), Small.With($"--designs {designs}"));
        var (with, without) = (Ask(command, question.With(input.Option)), Ask(command, question));

        Assert.Contains(UnchangedRows.Find(input, with, without), rows => rows.Design is not null);
        AssertActsOrIsNamed(input, with, without);
    }

    [Fact]
    public void A_study_that_replaces_an_option_is_named()
    {
        var studies = "--set compare.studies={Calm:~{designs:~[flchain],~attacks.malicious-fraction:~0}}";
        var (input, question) = (QuestionInput.Find("--attackers"), Small.With("--designs flchain", studies));
        var (with, without) = (Ask("compare", question.With(input.Option)), Ask("compare", question));

        Assert.Contains("study study-calm", UnchangedRows.Find(input, with, without).Select(rows => $"{rows}"));
        Assert.Equal(["Instead of 40 % attackers, 'Calm' has no attackers."], input.ListDenials(with).Select(Trim));

        static string Trim(string sentence) => sentence[sentence.IndexOf("Instead", StringComparison.Ordinal)..];
    }

    /// <summary>No device sells data in the run that trains, but one does in a larger run that is only timed.</summary>
    [Fact]
    public void An_input_of_training_cannot_act_if_only_timed_runs_use_updates()
    {
        var question = Small.Without("--parameters").With(
            "--designs crowdsensing,local", "--sites 5", "--devices 25", "--episodes 1", "--seed 3",
            "--environment cross-silo", "--shards 1");
        var input = QuestionInput.Find("--non-iid");
        var (with, without) = (Ask("compare", question.With(input.Option)), Ask("compare", question));

        Assert.StartsWith("Crowdsensing used no update", with.Text);
        AssertActsOrIsNamed(input, with, without);
    }

    /// <summary>The plant is a command that never got the input, and so behaves like one that drops it.</summary>
    [Fact]
    public void A_planted_dropped_input_is_found()
    {
        var question = Small.With("--designs central");
        var (dropping, without) = (Ask("run", question), Ask("run", question));

        var failure = Record.Exception(() => AssertActsOrIsNamed(QuestionInput.Find("dp-sgd"), dropping, without));

        Assert.Contains("dp-sgd changes nothing in scheme vanilla-plain", failure?.Message);
    }

    private static void AssertActsOrIsNamed(QuestionInput input, CommandReply with, CommandReply without)
    {
        UnchangedRows[] silent =
        [
            .. from rows in UnchangedRows.Find(input, with, without)
               where !input.ListDenials(with).Any(rows.IsCoveredBy) && !Exceptions.Any(one => one.Applies(rows))
               select rows,
        ];
        Assert.True(silent is [], $"{input} changes nothing in {string.Join<UnchangedRows>(", ", silent)}: {with}");
    }

    private CommandReply Ask(string command, RandomQuestion question) =>
        CommandReply.Ask($"{command} {question}", scratch.NewFolder());
}
