using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Environments;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Seeded questions from all flags, designs and environments, to which all commands must agree.</summary>
public partial class RandomQuestionTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>Each is wrong in any question. The second word of the pair must be in the one error.</summary>
    private static readonly (string Option, string Cause)[] Mistakes =
    [
        ("--set learning.partition=non-iid", "learning.partition"), ("--voters some", "--voters"),
        ("--environment metro", "environment"), ("--model-size 5", "--model-size"), ("--shards 99", "shards"),
        ("--attackers 120%", "--attackers"), ("--devices 1,500", "--devices"), ("--compromised 99", "--compromised"),
        ("--designs flchian", "flchain"), ("--episodes 0", "episodes"), ("--backhaul 5", "--backhaul"),
        ("--tasks 0", "--tasks"), ("--devices 2", "devices"), ("--network missing.csv", "missing.csv"),
    ];

    /// <summary>A tilde stands for a space.</summary>
    private static readonly string[] Faults =
    [
        "--set faults=[{kind:~crash,on:~mec-nodes,fraction:~0.5}]", "--set faults=[{kind:~mec-down,count:~1}]",
        "--set attacks.malfunctioning-mec-nodes=1", "--set attacks.malfunctioning-mec-nodes=3",
        "--set two-layer.selection-threshold=0.99",
    ];

    /// <summary>TLC_QUESTIONS=1000 asks more than the soak tests do.</summary>
    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(3, int.Parse(Environment.GetEnvironmentVariable("TLC_QUESTIONS") ?? "25"))];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(361)]
    [InlineData(374)]
    [InlineData(984)]
    public void All_commands_agree_on_a_few_questions(int seed) => Check(seed);

    [Theory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(Seeds))]
    public void All_commands_agree_on_many_questions(int seed) => Check(seed);

    private static T Pick<T>(RandomStream random, params T[] choices) =>
        choices[(int)(random.NextDouble() * choices.Length)];

    private static List<string> Draw(RandomStream random)
    {
        string[] designs = [.. SchemeCatalog.Entries.Select(entry => entry.Name), .. DesignNames.ListOthers()];
        string[] environments = [.. EnvironmentCatalog.Entries.Select(entry => entry.Name)];
        var (sites, tasks) = (Pick(random, 4, 5, 8), Pick(random, 1, 1, 1, 2));
        string[] optional =
        [
            $"--environment {Pick(random, environments)}", $"--shards {(sites == 8 ? 2 : 1)}",
            $"--voters {Pick(random, "1", "3", "all")}", $"--attackers {Pick(random, "0", "1", "20%", "0.4")}",
            $"--compromised {Pick(random, "0", "1", "10%", "50%")}",
            "--non-iid", "--as-published", "--backhaul 200Mbit/s",
            Pick(random, "--incentive stackelberg", "--set movement.churn=0", "--set compression.bits=8"),
            Pick(random, Faults),
        ];
        return
        [
            $"--designs {Pick(random, "two-layer", "flchain", Pick(random, designs), Pick(random, designs))}",
            $"--sites {sites}", $"--devices {(sites * tasks * Pick(random, 1, 2, 5)) + Pick(random, 0, 0, 1)}",
            $"--episodes {Pick(random, 1, 2, 5)}", $"--seed {Pick(random, 1, 2, 3, 4)}",
            Pick(random, "--model-size 40kB", "--parameters 25k"), "--set learning.mode=timing-only",
            .. tasks > 1 ? ["--tasks 2"] : Array.Empty<string>(), .. optional.Where(_ => random.NextDouble() < 0.4),
        ];
    }

    private void Check(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("question");
        var options = Draw(random);
        var (planFlags, flags) = (string.Join(' ', options), $"{string.Join(' ', options)} --replications 1");
        var run = Ask($"run {flags}");
        if (run.Result.ExitCode == 2)
        {
            Assert.Equal(run.Cause, Ask($"compare {flags} --dry-run").Cause);
            return;
        }

        var file = WriteFile(flags, seed);
        foreach (var again in new[] { Ask("run", file), Ask("run", run.PathOf("config.yaml")) })
        {
            Assert.Equal(run.Config, again.Config);
            AssertSame(run, again, again.Delay);
        }

        var size = Regex.Match(run.Config, "devices-per-mec: ([0-9]+)").Groups[1].Value;
        var rivals = flags.Replace(options[0], $"{options[0]},{Pick(random, "two-layer", "flchain")}");
        var compare = Ask($"compare {rivals.Replace("replications 1", "replications 2")} "
            + $"--set compare.delay-devices=[{size}] --set compare.what-if={{}}");
        var own = ResultFolderCheck.Rows(compare.PathOf("metrics.csv")).Where(row => row["replication"] == "0"
            && (row["scheme"], row["metric"], row["episode"]) == (DesignNames.FindId(options[0][10..]), "delay", ""));
        AssertSame(run, compare, own.Average(row => double.Parse(row["value"])), unless: "Added:");
        CheckVerdict(compare);
        var axis = Pick(random, options[1], options[2], options[5]);
        var sweep = Ask($"sweep {flags.Replace(axis, $"--axis {axis[2..].Replace(' ', '=')}")}");
        AssertSame(run, sweep, sweep.Delay);
        var why = Ask($"why {flags} --format json");
        AssertSame(run, why, (double)JsonNode.Parse(why.Accepted.Out)!["mean_delay_s"]!);

        // Plan always lays out shards, so its counterpart is a run with --shards.
        var shards = flags.Contains("--shards") ? "" : " --shards 1";
        run = shards is "" ? run : Ask($"run {flags}{shards}");
        CheckPlan(run, Ask($"plan --quick --shards {(flags.Contains("--shards 2") ? 2 : 1)}", file), unless: null);
        CheckPlan(run, Ask($"plan {planFlags}{shards} --quick"), unless: "Unlike run");

        var (mistake, cause) = Pick(random, Mistakes);
        var name = mistake.Split(' ')[0];
        var others = options.Where(one => name == "--set" || !one.StartsWith(name, StringComparison.Ordinal))
            .Where(one => !one.StartsWith("--parameters", StringComparison.Ordinal) && one != "--non-iid");
        var command = Pick(random, "run", "compare", "why", "plan --deadline 1h", "sweep --axis radio.bs-power=40dBm");
        var refused = Ask($"{command} {string.Join(' ', others)} {mistake}");
        Assert.True(refused.Cause.Contains(cause), $"{refused}");
    }

    private static string[] Split(string command) => [.. command.Split(' ').Select(word => word.Replace('~', ' '))];

    /// <summary>Checks that a design without updates does not win, and that the times were measured.</summary>
    private static void CheckVerdict(Reply compare)
    {
        var verdict = compare.Text[..compare.Text.IndexOf("Per episode with", StringComparison.Ordinal)];
        var rows = ResultFolderCheck.Rows(compare.PathOf("summary.csv")).ToLookup(row => row["metric"]);
        foreach (var idle in rows["updates_aggregated"].GroupBy(row => row["scheme"])
            .Where(design => design.All(row => row["mean"] == "0")))
        {
            var name = Regex.Escape(SchemeStyle.Display(SchemeStyle.Get(idle.Key).Label));
            Assert.True(Regex.IsMatch(verdict, $"{name}[^.]* (stopped|used no update|captured)"), $"{compare}");
            Assert.False(Regex.IsMatch(verdict, $"{name} (is the fastest|takes)"), $"{compare}");
        }

        var means = rows["delay"].Where(row => row["episode"] == "")
            .GroupBy(row => row["scheme"], (_, tasks) => tasks.Average(row => double.Parse(row["mean"]))).ToArray();
        Assert.All(
            Regex.Matches(verdict, @"(?<!adds) ([0-9.]+) s\b").Select(time => double.Parse(time.Groups[1].Value)),
            seconds => Assert.True(means.Any(mean => Math.Abs((seconds / mean) - 1) < 0.006), $"{compare}"));
        Assert.DoesNotMatch(@"<td>[1-9][0-9]*\.[0-9]{9}", File.ReadAllText(compare.PathOf("report.html")));
    }

    private void CheckPlan(Reply run, Reply plan, string? unless)
    {
        if (plan.Result.ExitCode == 2)
        {
            Assert.True(plan.Cause.Contains("only compares numbers of shards"), $"{plan}");
        }
        else if (Suggestion().Match(plan.Result.Out) is { Success: true } suggested)
        {
            var delay = double.Parse(ResultFolderCheck.Rows(plan.PathOf("shards.csv")).Single()["delay_s"]);
            AssertSame(run, plan, delay, unless);
            AssertSame(Ask("run", suggested.Groups[1].Value), plan, delay);
        }
        else
        {
            Assert.True(plan.Text.Contains("No number of shards"), $"{plan}");
        }
    }

    private static void AssertSame(Reply run, Reply other, double delay, string? unless = null) => Assert.True(
        Math.Abs((delay / run.Delay) - 1) < 1e-6 || (unless is not null && other.Text.Contains(unless)),
        $"{delay} instead of {run.Delay} of {run.Command}: {other}");

    /// <remarks>The command writes into the working directory.</remarks>
    private string WriteFile(string flags, int seed)
    {
        var (name, path) = ($"question-{seed}", Path.Combine(scratch.NewFolder(), "mine.yaml"));
        Assert.Equal(0, InProcessCli.RunAsTyped(["new", name, .. Split(flags)]).ExitCode);
        File.Move($"{name}.yaml", path);
        return path;
    }

    private Reply Ask(string command, params string[] file)
    {
        var (words, folder) = (Split(command), scratch.NewFolder());
        string[] output = words[0] == "why" ? [] : ["--output", folder, "--progress", "off"];
        var result = InProcessCli.RunAsTyped([.. words, .. file, .. output, "--threads", "1"]);
        var text = words[0] == "why" ? Regex.Match(result.Out, "\"verdict\".*").Value : result.Out;
        Assert.False(Regex.IsMatch(text, @"([1-9]\.|\.0*[1-9])[0-9]{5}"), $"unrounded: {command}\n{text}");
        return new(command, result, folder);
    }

    [GeneratedRegex(@"Try it: twolayerchain run '?(.*\.yaml)")]
    private static partial Regex Suggestion();

    private sealed record Reply(string Command, CliResult Result, string Folder)
    {
        public CliResult Accepted =>
            Result.ExitCode is 1 or 2 ? throw new InvalidOperationException($"{this}") : Result;

        public string Text => Regex.Replace(Accepted.Out, @"\s+", " ");

        /// <summary>The stored keys, without those that only name the study and its designs.</summary>
        public string Config =>
            Regex.Replace(File.ReadAllText(PathOf("config.yaml")), @"(?m)^ *(name|designs|incentives): .*\n", "");

        public double Delay => ResultFolderCheck.Rows(PathOf("summary.csv"))
            .Where(row => row["metric"] == "delay" && row["episode"] == "").Average(row => double.Parse(row["mean"]));

        /// <summary>The single error of a refusal.</summary>
        public string Cause => Result.ExitCode == 2 && Result.Error.ReplaceLineEndings("\n").Split('\n')
            .Where(line => !Regex.IsMatch(line, "^$|warning:|nothing was done")).ToArray() is [var only]
            ? only
            : throw new InvalidOperationException($"not one cause: {this}");

        public string PathOf(string name)
        {
            _ = Accepted;
            return Path.Combine(Folder, name);
        }

        public override string ToString() => $"{Command}\n{Result.Error}{Result.Out}";
    }
}
