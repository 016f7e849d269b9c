using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Confirmed advice of plan holds in a much longer, trained operation with another seed.</summary>
[Trait("Category", "EndToEnd")]
public class LastingAdviceTests(TinyStudy scratch, ITestOutputHelper output) : IClassFixture<TinyStudy>
{
    private const string Crashed = $"--sites 12 --devices 24 --crashed 2 --model-size 100kB --shards 1 {NarrowRadio}";
    private const int Replications = 20;

    [Fact]
    [Trait("Category", "LongSearch")]
    public void The_advice_for_a_few_questions_lasts() => AssertAdviceLasts(questions: 5);

    [Fact]
    [Trait("Category", "LongSearch")]
    public void The_advice_for_many_questions_lasts() => AssertAdviceLasts(questions: 40);

    [Fact]
    public void A_plan_times_the_turns_of_crashed_sites()
    {
        var reply = Ask($"plan {Crashed} --deadline 1s --quick {LeadersInTurn}");

        Assert.Matches("misses your 1 s deadline.* a leader that stays in office.* 83 %", reply.Text);
        Assert.Contains("meets", Ask($"plan {Crashed} --deadline 1s --quick").Text);
    }

    /// <summary>An eighth of the episodes is late, but only 2 of the first 40 are.</summary>
    [Fact]
    public void Lucky_outages_confirm_no_deadline()
    {
        var ring = Write(
            "ring.csv", "from,to,rate (Mbit/s),delay (ms)",
            ["A,B,1000,3", "B,C,1000,3", "C,D,1000,3", "D,A,1000,3"]);

        var reply = Ask($"plan --environment cross-silo --network {ring} --devices 8 --deadline 6s --outages 1 "
            + $"--parameters 25557032 --set learning.operations=4089000000 {Averaged} {LeadersInTurn}");

        Assert.Matches("^With 1 site down, .* misses your 6 s deadline", reply.Text);
    }

    [Fact]
    public void An_overloaded_chain_meets_no_deadline()
    {
        var reply = Ask("plan --sites 4 --devices 8 --model-size 1MB --deadline 20s --shards 1 --designs flchain "
            + "--set transactions.rate=22 --set transactions.arrivals=even --set consensus.entry-processing=50ms");

        Assert.Equal(4, reply.Result.ExitCode);
        Assert.Contains("at most 20 of 22 transactions/s", reply.Text);
    }

    /// <summary>Two named sites use up their shard's tolerance, so both attackers must miss its other five.</summary>
    [Theory]
    [InlineData("--crashed 2", 1 - (21.0 / 66))]
    [InlineData("--set faults=[{kind:~mec-down,count:~2}]", 1 - (21.0 * 21 / 1001))]
    public void The_risk_counts_crashed_sites(string crash, double risk)
    {
        var rows = Ask($"plan --sites 14 --devices 14 --compromised 2 --shards 1,2 {crash}").ReadRows("shards.csv");

        Assert.Equal(risk, double.Parse(rows[1]["capture_risk"]), 9);
        Assert.Equal(["use", "unsafe"], rows.Select(row => row["advice"]));
    }

    [Fact]
    public void A_deadline_must_hold_in_the_later_part_of_the_devices_own_traces()
    {
        int[] ids = [1, 2, 3, 4];
        var sites = Write("sites.csv", "name,latitude,longitude", ids.Select(id => $"s{id},48.{id},16"));
        var devices = Write("devices.csv", "device_id,latitude,longitude", ids.Select(id => $"{id},48.{id}01,16"));
        var traces = Write(
            "traces.csv", "device_id,time (s),uplink (Mbit/s),downlink (Mbit/s)",
            ids.Select(id => $"{id},0,50,50\n{id},60,0.2,50\n{id},600,0.2,50"));

        var reply = Ask($"plan --network {sites} --set network.device-file={devices} --traces {traces} "
            + "--deadline 2s --quick");

        Assert.Contains("misses your 2 s deadline", reply.Text);
    }

    private static string DrawDeployment(int seed, RandomStream random)
    {
        string Pick(params string[] choices) => choices[(int)(random.NextDouble() * choices.Length)];
        string[] subjects =
        [
            Pick("--crashed 1", "--crashed 1 --set consensus.leader=elected", "--crashed 1 --validators 4"),
            Pick(
                "--transactions 300 --set transactions.arrivals=poisson", "--transactions 2900", "--transactions 3800",
                "--transactions 150 --crashed 1",
                $"--set transactions.rate={Pick("10", "14", "22")} --set transactions.arrivals=even "
                    + "--set consensus.entry-processing=50ms"),
            $"--validators {Pick("4", "7")} --backhaul {Pick("20Mbit/s", "1Gbit/s")}",
            QuestionInput.Find("--traces").Option + Pick("", " --crashed 1", " --validators 4"),
            $"--voters all --attackers 25% --attack {Pick("label-flip", "targeted", "sign-flip", "copy", "alie")} "
                + $"--set learning.partition={Pick("iid", "dirichlet", "label-shards")}",
        ];
        var subject = subjects[seed % subjects.Length];
        if (subject.Contains("--attackers"))
        {
            // Exclusions change the time most where many voters receive large updates.
            return $"--sites {Pick("1", "4")} --devices 20 --model-size 5MB --seed {seed} {subject}";
        }

        var sites = int.Parse(Pick("8", "10", "12"));
        return $"--sites {sites} --devices {2 * sites} --model-size {Pick("50kB", "200kB")} --seed {seed} "
            + $"--designs {Pick("two-layer", "flchain")} {subject}";
    }

    private static double[] ListDelays(CommandReply run) =>
    [
        .. from row in run.ReadRows("metrics.csv")
           where row["metric"] == "delay" && row["episode"] != ""
           select double.Parse(row["value"]),
    ];

    private void AssertAdviceLasts(int questions)
    {
        double[] sharesOnTime = [.. Enumerable.Range(1, questions).Select(MeasureAdvice).OfType<double>()];

        Assert.InRange(sharesOnTime.Length, questions / 2, questions);
        Assert.InRange(sharesOnTime.Count(share => share < 0.95), 0, sharesOnTime.Length / 20);
    }

    /// <summary>Returns the share of a long operation's episodes that is on time; null without an advice.</summary>
    private double? MeasureAdvice(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("deployment");
        var deployment = DrawDeployment(seed, random);

        // The first episodes meet the deadline, often narrowly, so a plan that saw only them would confirm it.
        var start = Ask($"run {deployment} --shards 1 --episodes 1 --set learning.mode=timing-only");
        var slack = 1.05 * Math.Pow(15, Math.Pow(random.NextDouble(), 3));
        var timeout = deployment.Contains("--crashed") && random.NextDouble() < 0.6 ? 4 : 0;
        var deadline = Math.Round(timeout + (slack * ListDelays(start).Max()), 2);
        var plan = Ask($"plan {deployment} --deadline {deadline}s --set plan.runs=250");
        if (plan.Accepted.ExitCode != 0)
        {
            output.WriteLine($"no advice: {plan.Command}");
            return null;
        }

        var advice = plan.GetPath("recommended.yaml");
        int Read(string key) => int.Parse(Regex.Match(File.ReadAllText(advice), $@"\b{key}: (\d+)").Groups[1].Value);
        var episodes = Math.Max(10 * Read("episodes"), (2 * Read("mec-nodes")) + 1);
        var replications = Math.Min(Replications, 500 / episodes);
        var length = $"--episodes {episodes} --replications {replications}";
        var run = Ask($"run --seed {1000 + seed} {length} --set learning.mode=real", advice);
        var share = run.Text.Contains("overloaded")
            ? 0
            : ListDelays(run).Average(delay => delay <= deadline ? 1 : 0);
        output.WriteLine($"{share:0.000} of {episodes} episodes: {plan.Command}");
        return share;
    }

    private string Write(string name, string heading, IEnumerable<string> rows)
    {
        File.WriteAllLines(scratch.PathOf(name), rows.Prepend(heading));
        return scratch.PathOf(name).Replace(' ', '~');
    }

    private CommandReply Ask(string command, params string[] file) =>
        CommandReply.Ask(command, scratch.NewFolder(), file);
}
