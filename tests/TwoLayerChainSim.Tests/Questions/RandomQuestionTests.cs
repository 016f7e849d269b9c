using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.RandomQuestion;
using static TwoLayerChainSim.Tests.EndToEnd.ReplyComparison;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Seeded questions from all flags, designs and environments, to which all commands must agree.</summary>
/// <remarks>
/// Each command must store the keys of <c>run</c>, measure what <c>run</c> measures with those keys, and repeat its
/// files from its config.yaml. No words of an answer excuse a difference.
/// </remarks>
public class RandomQuestionTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string CheckKey = "aggregation.check";

    /// <summary>Each is wrong in any question. The second word of the pair must be in the one error.</summary>
    private static readonly (string Option, string Cause)[] Mistakes =
    [
        ("--set learning.partition=non-iid", "learning.partition"), ("--voters some", "--voters"),
        ("--environment metro", "environment"), ("--model-size 5", "--model-size"), ("--shards 99", "shards"),
        ("--attackers 120%", "--attackers"), ("--devices 1,500", "--devices"), ("--compromised 99", "--compromised"),
        ("--designs flchian", "flchain"), ("--episodes 0", "episodes"), ("--backhaul 5", "--backhaul"),
        ("--tasks 0", "--tasks"), ("--devices 2", "devices"), ("--network missing.csv", "missing.csv"),
    ];

    private static readonly string[] VariantFlags =
        ["--sites", "--devices", "--shards", "--tasks", "--voters", "--backhaul", "--attackers", "--compromised"];

    /// <summary>Options with their column in metrics.csv, and rising values as an answer shows them.</summary>
    private static readonly (string Flag, string Column, string[] Values)[] Lists =
    [
        ("--sites", "sites", ["4", "8"]), ("--backhaul", "backbone.rate", ["50 Mbit/s", "2 Gbit/s"]),
        ("--compromised", "compromised", ["0", "1"]), ("--crashed", "crashed", ["0 %", "25 %"]),
        ("--voters", "two-layer.lmuc-committee", ["1", "2"]), ("--episodes", "episodes", ["1", "2", "3"]),
        ("--model-size", "model-size", ["20 kB", "80 kB"]), ("--tasks", "tasks", ["1", "2"]),
        ("--validators", "gmuc.validators", ["1", "4"]),
    ];

    /// <summary>The replies of <c>run</c> by their options, because several commands need the same one.</summary>
    private readonly Dictionary<string, CommandReply> _runs = [];

    /// <summary>TLC_QUESTIONS=1000 asks more questions.</summary>
    public static TheoryData<int> Seeds => ListSeeds(usual: 25);

    public static TheoryData<int> ListSeeds(int usual) =>
        [.. Enumerable.Range(1, int.Parse(Environment.GetEnvironmentVariable("TLC_QUESTIONS") ?? $"{usual}"))];

    /// <summary>A new design or option changes what the seeds draw, but not this question.</summary>
    [Fact]
    public void All_commands_agree_on_a_question_with_shards_voters_and_training()
    {
        var question = new RandomQuestion(
        [
            "--designs two-layer", "--sites 8", "--devices 17", "--shards 2", "--voters 1", "--attackers 2",
            "--episodes 1", "--parameters 25k", "--set d2d.enabled=true",
        ]);

        Check(seed: 0, _ => question.Trained);
    }

    [Theory]
    [InlineData(361)]
    [InlineData(374)]
    [InlineData(984)]
    [Trait("Category", "LongRandom")]
    public void All_commands_agree_on_a_few_questions(int seed) => Check(seed, Draw);

    [Theory]
    [Trait("Category", "LongRandom")]
    [MemberData(nameof(Seeds))]
    public void All_commands_agree_on_many_questions(int seed) => Check(seed, Draw);

    [Fact]
    public void A_misspelt_design_is_one_mistake_although_stress_stores_it_twice() =>
        Assert.Contains("did you mean 'flchain'", Ask("stress --designs flchian").Cause);

    [Fact]
    public void Suggestions_are_found_in_the_words_of_an_answer()
    {
        const string Text = "Try --episodes 30. Or add --devices 8 --set 'backbone.rate=1 Gbit/s'; see --verbose.";

        Assert.Equal(
            [["--episodes 30"], ["--devices 8", "--set backbone.rate=1~Gbit/s"]], ReplyRules.ListSuggestions(Text));
    }

    private void Check(int seed, Func<RandomStream, RandomQuestion> draw)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("question");
        var question = draw(random).With("--replications 1");
        if (Run(question) is { IsRefused: true } refused)
        {
            Assert.Equal(refused.Cause, Ask($"compare {question} --dry-run").Cause);
            return;
        }

        var file = WriteFile(question, seed);
        var axis = Pick(random, ListFlags(question, "--sites", "--devices", "--model-size", "--parameters"));
        Assert.Multiple(
            () => CheckRun(question, file),
            () => CheckCompare(question, rival: Pick(random, "two-layer", "flchain")),
            () => CheckSweep(question, axis),
            () => CheckWhy(question),
            () => CheckPlans(question, file),
            () => CheckStress(question),
            () => CheckMap(question),
            () => CheckIncentives(question, other: Pick(random, "contract", "deadline")),
            () => CheckVariant(question, Pick(random, ListFlags(question, VariantFlags))),
            () => CheckMistake(question, random),
            () => CheckList(question, random),
            () => CheckDeadline(question, random));
    }

    private void CheckRun(RandomQuestion question, string file)
    {
        static string RemoveNames(string yaml) => Regex.Replace(yaml, @"(?m)^ *(name|designs|incentives): .*\n", "");
        var run = Run(question);

        var ofFile = Ask("run", file);

        Assert.Equal(RemoveNames(run.Config), RemoveNames(ofFile.Config));
        AssertSameResults(run, ofFile);
        AssertRepeats(run);
    }

    private void CheckCompare(RandomQuestion question, string rival)
    {
        var size = Run(question).Keys["network.devices-per-mec"];
        var rivals = question.With($"--designs {question.Find("--designs")},{rival}", "--replications 2");

        var compare = Ask($"compare {rivals} --set compare.delay-devices=[{size}] --set compare.what-if={{}}");

        var design = ("scheme", question.Design);
        (string, string)[] own = question.Trains ? [design, ("study", "accuracy")] : [design];
        AssertSameKeys(RunWithoutDesign(question), compare);
        AssertSameResults(RunWithDefence(question, compare), compare, own);
        AssertRepeats(compare);
        ReplyRules.CheckVerdict(compare);
    }

    private void CheckSweep(RandomQuestion question, string flag)
    {
        var sweep = Ask($"sweep {question.Without(flag)} --axis {question.FormatAssignment(flag)}");

        AssertSameResults(Run(question), sweep);
        AssertRepeats(sweep);
    }

    /// <summary>Checks that each listed value has a row, and that the last one gives the result of run.</summary>
    private void CheckList(RandomQuestion question, RandomStream random)
    {
        var (flag, column, values) = Pick(random, Lists);
        var command = Pick(random, "compare", "sweep");
        question = flag == "--model-size" ? question.Without("--tasks", "--parameters") : question;
        var singles = Array.ConvertAll(values, value => question.With($"{flag} {value.Replace(" ", "")}"));
        var list = string.Join(',', singles.Select(single => single.Find(flag)));
        var reply = Ask($"{command} {question.With($"{flag} {list}")}");
        if (reply.IsRefused)
        {
            Assert.True(singles.Any(single => Run(single).IsRefused), $"{reply}");
            return;
        }

        var cells = ReplyRules.ReadTable(reply).SelectMany(row => row.SkipLast(1));
        Assert.All(values, value => Assert.True(cells.Contains(value), $"no row for {value}: {reply}"));

        var run = command == "compare" ? RunWithDefence(singles[^1], reply) : Run(singles[^1]);
        var largest = reply.ReadRows("metrics.csv").Select(row => row[column]).MaxBy(double.Parse)!;
        AssertSameResults(run, reply, ("scheme", question.Design), (column, largest));
        AssertRepeats(reply);
    }

    /// <summary>Asks for a deadline, because its answer has the most suggestions.</summary>
    private void CheckDeadline(RandomQuestion question, RandomStream random)
    {
        var deadline = $"--deadline {Pick(random, "10ms", "2s", "1min")}";
        var plan = Ask($"plan --quick {question.Timed.Without("--replications").With(deadline)}");
        Assert.True(plan.IsRefused || plan.Result.ExitCode is 0 or 3 or 4, $"{plan}");
    }

    private void CheckWhy(RandomQuestion question)
    {
        var why = Ask($"why {question} --format json");

        AssertSameDelay(question, Run, why, (double)JsonNode.Parse(why.Accepted.Out)!["mean_delay_s"]!);
    }

    private void CheckPlans(RandomQuestion question, string file)
    {
        // Plan always lays out shards, so its counterpart is a run with --shards.
        var shards = $"--shards {question.Find("--shards") ?? "1"}";
        var sharded = question.With(shards);
        var ofFile = Ask($"plan --quick {shards}", file);
        var ofFlags = Ask($"plan --quick {sharded.Without("--replications")}");
        CheckPlan(AddAssumptions(sharded.Timed, ofFile), ofFile);

        // With this flag, plan only computes a risk, and no site attacks.
        CheckPlan(AddAssumptions(sharded.Without("--compromised"), ofFlags), ofFlags);
    }

    /// <summary>Adds what a plan may choose: its runs' length and patience, training, and shards by area.</summary>
    private RandomQuestion AddAssumptions(RandomQuestion question, CommandReply plan)
    {
        if (plan.IsRefused)
        {
            return question;
        }

        string[] choices =
        [
            "episodes", "learning.mode", "consensus.patience", "gmuc.chains", "gmuc.shared-sending", "load.tasks",
            "load.task-cells",
        ];
        var run = Run(question).Keys;
        var open = choices.Where(key => plan.Keys[key] != run[key] && (run.IsAuto(key) || key == "load.tasks"));
        return open.Aggregate(question, (changed, key) => changed.WithKey(key, plan.Keys[key]));
    }

    private void CheckPlan(RandomQuestion counterpart, CommandReply plan)
    {
        if (plan.IsRefused)
        {
            Assert.True(plan.Cause.Contains("only compares numbers of shards"), $"{plan}");
            return;
        }

        // Plan stores the number of a task's sites where run stores 0 for all.
        AssertSameKeys(Run(counterpart), plan, except: "load.task-cells");
        AssertRepeats(plan);
        if (Regex.Match(plan.Result.Out, @"Try it: twolayerchain run '?(.*\.yaml)") is { Success: true } suggested)
        {
            var delay = double.Parse(plan.ReadRows("shards.csv").Single()["delay_s"]);

            // Plan leaves out the warm-up of concurrent tasks, as this metric does.
            var metric = counterpart.Find("--tasks") is null ? "delay" : "load_delay";
            var page = File.ReadAllText(plan.GetPath("report.html"));
            if (Regex.Match(page, @"Timed: the last (\d+) of (\d+) episodes") is { Success: true } timed)
            {
                var episodes = $"--episodes {timed.Groups[2]}";
                Assert.All(
                    [Run(counterpart.With(episodes)), Ask($"run {episodes}", suggested.Groups[1].Value)],
                    run => Assert.Equal(delay, MeasureLast(run, metric, int.Parse(timed.Groups[1].Value)), 1e-6));
                return;
            }

            AssertSame(Run(counterpart), plan, metric, delay);
            AssertSame(Ask("run", suggested.Groups[1].Value), plan, metric, delay);
        }
        else
        {
            const string Unsafe = @"No number of shards|^2 shards are not safe|^\d validators? cannot keep the chain";
            Assert.True(Regex.IsMatch(plan.Text, Unsafe), $"{plan}");
        }
    }

    private static double MeasureLast(CommandReply run, string metric, int episodes) => metric == "delay"
        ? run.ReadRows("summary.csv").Where(row => row["metric"] == metric && row["episode"] != "").TakeLast(episodes)
            .Average(row => double.Parse(row["mean"]))
        : run.Measure(metric);

    private void CheckStress(RandomQuestion question)
    {
        // Given attackers spare the search for their number.
        var attacked = question.With("--compromised 1");
        var unattacked = question.Without("--attackers", "--compromised");
        var design = ("scheme", $"limit-{question.Design}");

        var stress = Ask($"stress {attacked}");

        // Unlike run, the search gives each design only its own check.
        AssertSameKeys(RunWithoutDesign(attacked), stress, except: CheckKey);
        AssertSameResults(Run(unattacked.Timed), stress, design, ("stress.misbehaviours", "none-without-training"));
        AssertRepeats(stress);
        if (question.Trains)
        {
            AssertSameResults(Run(unattacked), stress, design, ("stress.misbehaviours", "none"));
        }
    }

    private void CheckMap(RandomQuestion question)
    {
        var rival = question.Design == "flchain" ? "vanilla-plain" : "flchain";
        var common = question.Without("--sites", "--episodes").With($"--designs {question.Design},{rival}");

        var map = Ask(
            $"map {common} --x {question.FormatAssignment("--sites")} --y {question.FormatAssignment("--episodes")}");

        AssertSameDelay(question, Run, map, map.Measure("delay", ("scheme", question.Design)));
        AssertRepeats(map);
    }

    private void CheckIncentives(RandomQuestion question, string other)
    {
        string[] incentives = [question.Find("--incentive") ?? "none", other];

        var compare = Ask($"compare {question.With($"--incentive {string.Join(',', incentives)}")}");

        if (compare.IsRefused)
        {
            Assert.True(Run(question.With($"--incentive {other}")).IsRefused, $"{compare}");
            return;
        }

        AssertSameKeys(RunWithoutDesign(question), compare, except: "incentive");
        AssertRepeats(compare);
        foreach (var incentive in incentives)
        {
            var run = RunWithDefence(question.With($"--incentive {incentive}"), compare);
            AssertSameResults(run, compare, ("scheme", question.Design), ("incentive", incentive));
        }
    }

    private void CheckVariant(RandomQuestion question, string flag)
    {
        var variant = $"--variant Mine:scheme={question.Design},{question.FormatAssignment(flag)}";

        var sweep = Ask($"sweep {question.Without("--designs", flag)} {variant}");

        AssertSameResults(Run(question), sweep);
        AssertRepeats(sweep);
    }

    private void CheckMistake(RandomQuestion question, RandomStream random)
    {
        var (mistake, cause) = Pick(random, Mistakes);
        var command = Pick(
            random, "run", "compare", "why", "stress", "plan --deadline 1h", "sweep --axis radio.bs-power=40dBm");

        var refused = Ask($"{command} {question.Without("--parameters", "--non-iid", "--replications").With(mistake)}");

        Assert.True(refused.Cause.Contains(cause), $"{refused}");
    }

    private static string[] ListFlags(RandomQuestion question, params string[] candidates) =>
        [.. candidates.Where(flag => question.Find(flag) is not null)];

    private void AssertRepeats(CommandReply first)
    {
        var again = Ask(first.Command.Split(' ')[0], first.GetPath("config.yaml"));

        var changed = ResultFolderCheck.Hashes(first.Folder).Except(ResultFolderCheck.Hashes(again.Folder));
        var names = string.Join(", ", changed.Select(file => file.Key));
        Assert.True(names == "", $"a rerun changes {names} of {first}\n{again}");
    }

    /// <summary>Runs the keys that several designs share. A named design would add keys of its own.</summary>
    private CommandReply RunWithoutDesign(RandomQuestion question) => Run(question.With("--designs two-layer"));

    /// <summary>Runs a question with the check that a comparison gives to each design without its own.</summary>
    private CommandReply RunWithDefence(RandomQuestion question, CommandReply compare)
    {
        var run = Run(question);
        Assert.Equal(run.Keys["compare.defence"], compare.Keys["compare.defence"]);
        var addsCheck = compare.Keys["compare.defence"] == "same" && run.Keys[CheckKey] == "none";
        return addsCheck ? Run(question.WithKey(CheckKey, compare.Keys["two-layer.quality-check"])) : run;
    }

    private CommandReply Run(RandomQuestion question)
    {
        var command = $"run {question}";
        if (!_runs.TryGetValue(command, out var reply))
        {
            reply = Ask(command);
            _runs.Add(command, reply);
        }

        return reply;
    }

    /// <remarks>The command writes into the working directory.</remarks>
    private string WriteFile(RandomQuestion question, int seed)
    {
        var (name, path) = ($"question-{seed}", Path.Combine(scratch.NewFolder(), "mine.yaml"));
        Assert.Equal(0, InProcessCli.RunAsTyped(CommandReply.Split($"new {name} {question}")).ExitCode);
        File.Move($"{name}.yaml", path);
        return path;
    }

    private CommandReply Ask(string command, params string[] file)
    {
        var reply = CommandReply.Ask(command, scratch.NewFolder(), file);
        var isJson = command.Contains("--format json");
        var text = isJson ? Regex.Match(reply.Result.Out, "\"verdict\".*").Value : reply.Result.Out;

        // The template of a question without a file has the origin "built-in".
        Assert.False(
            Regex.IsMatch(reply.Result.Error, @"(?m)^(built-in|derived)\b"), $"blames its own value: {reply}");
        Assert.False(Regex.IsMatch(text, @"([1-9]\.|\.0*[1-9])[0-9]{5}"), $"unrounded: {command}\n{text}");
        ReplyRules.AssertHasOnlyNumbers(reply);
        foreach (var suggested in reply.IsRefused || isJson ? [] : ReplyRules.ListSuggestedCommands(reply))
        {
            var trial = CommandReply.Ask($"{suggested.TrimEnd()} --dry-run", scratch.NewFolder(), file);
            Assert.True(trial.Result.ExitCode == 0, $"a suggestion is refused: {trial}\nIt is from {reply}");
        }

        return reply;
    }
}
