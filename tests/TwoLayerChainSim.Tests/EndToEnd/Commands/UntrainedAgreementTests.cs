using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Tests.Architecture;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Times that skip training agree with those of trained runs, and any others are trained.</summary>
[Trait("Category", "EndToEnd")]
public class UntrainedAgreementTests(TinyStudy scratch, ITestOutputHelper output) : IClassFixture<TinyStudy>
{
    /// <summary>Every update is copied to all voters here, so each excluded device shortens an episode.</summary>
    private const string Sensitive = $"--sites 1 --model-size 5MB --environment metro-5g {NarrowRadio}";

    /// <summary>Without memory, the check rejects many honest updates once the model has learned.</summary>
    private const string Strict = "--set aggregation.reference-memory=0 --set learning.validation-samples=300";

    private const string StrictAndKind = "--set learning.validation-samples=300 "
        + "--variant Strict:scheme=two-layer,aggregation.reference-memory=0 --variant Kind:scheme=two-layer";

    private const string Assumed = "exclusions assumed (attacks.detected)";

    private static readonly string Table =
        $"--data {Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv").Replace(' ', '~')} --label fault "
        + "--ignore plant,machine";

    /// <summary>The attack "program" needs a user's code.</summary>
    private static readonly string[] Attacks =
        [.. NamedAttacks.Key.Choices.Select(choice => choice.Name).Where(name => name != "program")];

    public static TheoryData<string> AllAttacks => [.. Attacks];

    [Theory]
    [InlineData("free-rider")]
    [InlineData("backdoor")]
    [InlineData("sign-flip")]
    public void Both_modes_keep_the_same_attackers_out(string attack)
    {
        var reply = SweepModes($"{Sensitive} --devices 20 --attackers 20% --attack {attack} --replications 2");

        var keptOut = MeasureBoth(reply, "malicious_kept_out");
        var delay = MeasureBoth(reply, "delay");
        output.WriteLine($"{attack}: kept out {keptOut}, error {(delay.Untrained / delay.Trained) - 1:P1}");
        Assert.InRange(keptOut.Untrained - keptOut.Trained, -0.25, 0.25);
        Assert.InRange(delay.Untrained / delay.Trained, 0.95, 1.05);
    }

    [Theory]
    [InlineData("watermark", "label-flip", 0)]
    [InlineData("watermark", "copy", 1)]
    [InlineData("cosine", "copy", 0)]
    [InlineData("cosine", "noise", 0)]
    [InlineData("watermark", "absolute", 0)]
    [InlineData("cosine", "absolute", 0)]
    [InlineData("roni", "ipm-weak", 0)]
    [InlineData("roni", "absolute", 0)]
    [InlineData("roni", "within-bounds", 1)]
    public void Each_check_notices_the_same_attacks_in_both_modes(string check, string attack, double excluded)
    {
        var reply = SweepModes("--sites 1 --devices 10 --attackers 20% --episodes 2 --replications 1 "
            + $"--attack {attack} --set two-layer.quality-check={check}");

        // An exclusion starts with the second of the two episodes.
        Assert.Equal((excluded / 2, excluded / 2), MeasureBoth(reply, "excluded_malicious"));
    }

    [Fact]
    public void A_tiny_update_makes_no_honest_one_a_copy()
    {
        var reply = SweepModes("--sites 1 --devices 10 --attackers 30% --episodes 3 --replications 1 "
            + "--attack free-rider-noise --set two-layer.quality-check=watermark");

        Assert.Equal((0, 0), MeasureBoth(reply, "excluded_honest"));
    }

    [Theory]
    [Trait("Category", "LongRandom")]
    [MemberData(nameof(AllAttacks))]
    public void Both_modes_keep_the_same_attackers_out_in_every_attack(string attack) =>
        Both_modes_keep_the_same_attackers_out(attack);

    [Theory]
    [InlineData(0, TrainingNeed.MaxTestedEpisodes, "false")]
    [InlineData(TrainingNeed.MaxTestedAttackers, 2, "false")]
    [InlineData(TrainingNeed.MaxTestedAttackers, 2, "true")]
    [InlineData(TrainingNeed.MaxTestedAttackers, TrainingNeed.MaxTestedEpisodes, "false")]
    [InlineData(TrainingNeed.MaxTestedAttackers, TrainingNeed.MaxTestedEpisodes, "true")]
    public void The_times_agree_at_the_ends_of_the_tested_range(double attackers, int episodes, string falseVotes)
    {
        var reply = SweepModes($"{Sensitive} --devices 20 --attackers {100 * attackers}% --episodes {episodes} "
            + $"--set attacks.malicious-votes={falseVotes}");

        var (trained, untrained) = MeasureBoth(reply, "delay");
        Assert.InRange(untrained / trained, 0.97, 1.03);
        Assert.DoesNotContain(Assumed, reply.Text);
    }

    [Fact]
    public void A_long_run_on_a_table_differs_without_training_and_says_so()
    {
        var reply = SweepModes($"{Sensitive} {Table} {Strict} --devices 20 --episodes 60 --replications 1");

        var (trained, untrained) = MeasureBoth(reply, "delay");
        Assert.True(untrained > 1.1 * trained, $"{untrained} s against {trained} s");
        Assert.Contains(Assumed, reply.Text);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_table_and_the_figure_agree_with_trained_runs(int seed)
    {
        var (deployment, devices) = DrawQuestion(seed);
        var reply = Ask($"compare {deployment} --devices {devices} --designs two-layer");

        var curve = reply.ReadRows("figures/delay-by-devices.csv")
            .ToDictionary(row => int.Parse(row["devices"]), row => double.Parse(row["two_layer_delay_s"]));
        var cell = reply.ReadRows("table.csv")[0].First(one => one.Key.StartsWith("Time")).Value;
        Assert.InRange(double.Parse(cell.Split(' ')[0]) / curve[devices], 0.99, 1.01);
        foreach (var size in new[] { devices, curve.Keys.Max() })
        {
            var run = Ask($"run {deployment} --devices {size}");
            var error = (curve[size] / AverageEpisodes(run, "delay", _ => true)) - 1;
            output.WriteLine($"{error:P1}: {run.Command}");
            Assert.InRange(error, -0.05, 0.05);
        }
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public void The_tables_and_figures_of_many_questions_agree_with_trained_runs() =>
        Assert.All(Enumerable.Range(1, 40), The_table_and_the_figure_agree_with_trained_runs);

    [Theory]
    [InlineData("30%")]
    [InlineData("2")]
    public void The_order_of_a_list_of_devices_changes_no_time(string attackers)
    {
        string[] ListTimes(string devices) =>
        [
            .. Ask($"compare {Sensitive} --designs two-layer --devices {devices} --attackers {attackers} "
                    + "--episodes 4 --replications 1 --set learning.partition=label-shards")
                .ReadRows("figures/delay-by-devices.csv").Select(row => row["two_layer_delay_s"]),
        ];

        Assert.Equal(ListTimes("6,14"), ListTimes("14,6"));
    }

    [Fact]
    public void A_trained_curve_adds_no_scores_that_a_script_could_select()
    {
        var reply = Ask($"compare {Sensitive} --devices 6 --attackers 2 --attack backdoor --episodes 2 --quick");

        var scores = reply.ReadRows("metrics.csv")
            .Where(row => row["metric"] is "accuracy" or "loss" or "backdoor_success" or "time_to_accuracy");
        Assert.Equal(["accuracy"], scores.Select(row => row["study"]).Distinct());
        Assert.DoesNotContain(Assumed, reply.Text);
    }

    [Fact]
    public void A_rate_of_the_user_acts_on_every_attack()
    {
        var reply = Ask($"compare {Sensitive} --designs two-layer --devices 10 --attackers 20% --attack backdoor "
            + "--episodes 4 --replications 1 --set attacks.detected=1");

        Assert.Equal(1, reply.Measure("malicious_kept_out", ("study", "delay"), ("episode", "4")));
        Assert.Contains(Assumed, reply.Text);
    }

    [Theory]
    [InlineData("--attack backdoor", "training on")]
    [InlineData("--set learning.mode=real", "training on")]
    [InlineData("--attack label-flip", "timing only;")]
    [InlineData("--attack backdoor --set learning.mode=timing-only", $"timing only, {Assumed}")]
    public void Why_trains_unless_the_times_agree_or_the_user_objects(string options, string setup)
    {
        var command = $"why --devices 8 --attackers 25% --episodes 2 --replications 1 {options}";

        var text = Ask(command).Accepted.Out.ReplaceLineEndings(" ");
        Assert.Contains($"Simulated: {setup}", text);
    }

    [Theory]
    [InlineData("compare --devices 6,10")]
    [InlineData("compare --devices 10,6")]
    [InlineData("map --x network.devices-per-mec=6,10 --y backbone.delay-mean=1ms,2ms")]
    public void A_ruined_design_is_not_ranked_where_only_times_are_asked_for(string command)
    {
        var reply = Ask($"{command} {Sensitive} --attackers 40% --attack ipm-strong --designs two-layer,flchain "
            + "--set compare.defence=own --episodes 3 --replications 2");

        Assert.StartsWith("FLchain learned nothing", reply.Text);
        Assert.DoesNotMatch("FLchain is (the )?fastest|to confirm the fastest", reply.Text);
    }

    [Fact]
    public void A_map_trains_if_the_user_asks() => Assert.Contains(
        "Simulated: training",
        Ask("map --x network.devices-per-mec=2,3 --y backbone.delay-mean=1ms,2ms --designs two-layer,flchain "
            + "--episodes 1 --replications 1 --set learning.mode=real").Text);

    [Fact]
    public void A_rate_without_attackers_keeps_the_curve_trained()
    {
        string ReadCurve(string rate) => File.ReadAllText(
            Ask($"compare {Sensitive} {Table} --devices 6 --episodes 40 --designs two-layer --replications 1{rate}")
                .GetPath("figures/delay-by-devices.csv"));

        Assert.Equal(ReadCurve(""), ReadCurve(" --set attacks.detected=0.99"));
    }

    /// <summary>Attackers are slowest before they are excluded, and free riders after it.</summary>
    [Theory]
    [InlineData($"{Sensitive} --devices 20 --voters all --attackers 30% --episodes 10 --deadline 23s")]
    [InlineData("--sites 1 --devices 12 --model-size 1MB --attackers 5 --attack free-rider --episodes 20 "
        + $"--set collection.share=0.25 --set learning.mode=timing-only --deadline 1.6s {NarrowRadio}")]
    public void A_deadline_must_hold_before_and_after_exclusions(string question) =>
        Assert.Contains("Two-layer misses your", Ask($"plan {question} --quick").Text);

    [Theory]
    [InlineData("", 0)]
    [InlineData("", 1)]
    [InlineData(", delay-replications: 1", 0)]
    public void The_curve_of_a_file_without_designs_passes_through_its_table(string replications, int malfunctions)
    {
        var file = scratch.PathOf($"hand-{replications.Length}-{malfunctions}.yaml");
        File.WriteAllText(file, "{environment: metro-5g, episodes: 5, replications: 1, "
            + "network: {mec-nodes: 1, devices-per-mec: 10}, learning: {parameters: 1250000}, "
            + $"attacks: {{malicious-fraction: 0.4, malfunctioning-mec-nodes: {malfunctions}}}, "
            + $"compare: {{delay-devices: [5, 10]{replications}}}}}");

        var reply = CommandReply.AskVerbose("compare --designs two-layer", scratch.NewFolder(), file);

        Assert.Equal(
            reply.Measure("delay", ("study", "accuracy")),
            reply.Measure("delay", ("study", "delay"), ("network.devices-per-mec", "10")));
    }

    [Fact]
    public void The_remedy_for_a_miss_keeps_the_check()
    {
        var reply = Ask($"plan {Sensitive} --devices 20 --voters all --attackers 25% --attack replacement "
            + "--deadline 20s --quick --verbose");

        Assert.Contains("(--designs flchain --set aggregation.check=reference)", reply.Text);
    }

    /// <summary>The check catches these attackers. If it did not, a seventh of the episodes would be late.</summary>
    [Fact]
    public void A_refusal_does_not_rest_on_assumed_exclusions()
    {
        const string Question = $"plan {Sensitive} --devices 20 --voters all --attackers 25% --attack ipm-strong "
            + "--deadline 27s --set plan.runs=240 --verbose";

        var (usual, untrained) = (Ask(Question), Ask($"{Question} --set learning.mode=timing-only"));

        Assert.Equal("answer", Assert.Single(usual.ReadRows("plan.csv"))["verdict"]);
        Assert.Contains("Runs trained where", usual.Text);
        Assert.DoesNotContain("has no effect", usual.Result.Error);
        Assert.Matches(@"^Two-layer misses your 27 s deadline in the worse case[^.]*\(not confirmed", untrained.Text);
    }

    [Theory]
    [InlineData("map --designs two-layer,flchain --y backbone.delay-mean=1ms,2ms --x")]
    [InlineData("sweep --axis")]
    public void A_number_of_attackers_stays_along_a_key_of_size(string command) => Assert.Contains(
        "10 to 40 % malicious devices",
        Ask($"{command} network.devices-per-mec=5,20 --sites 1 --devices 10 --attackers 2 --episodes 1 "
            + "--replications 1").Text);

    [Fact]
    public void A_map_has_the_times_of_trained_runs()
    {
        const string Deployment = $"{Sensitive} --attackers 40% --episodes 4 --replications 1";
        var map = Ask($"map {Deployment} --x network.devices-per-mec=5,10 --y backbone.delay-mean=1ms,2ms "
            + "--designs two-layer,flchain");

        var run = Ask($"run {Deployment} --devices 10");
        var mapped = map.Measure("delay", ("scheme", "two-layer"), ("network.devices-per-mec", "10"));
        Assert.InRange(mapped / run.Measure("delay"), 0.999, 1.001);
    }

    /// <summary>With attackers excluded, nearly all episodes are on time. With them in, a tenth are late.</summary>
    [Theory]
    [InlineData("--attack targeted", true)]
    [InlineData("--attack label-flip", false)]
    [InlineData("--attack targeted --set attacks.detected=0.99", false)]
    public void A_deadline_must_hold_without_assumed_exclusions(string attack, bool isMissed)
    {
        var reply = Ask($"plan {Sensitive} --devices 20 --voters all --attackers 25% {attack} --deadline 26s --quick");

        Assert.Equal(isMissed, reply.Text.Contains("Two-layer misses your 26 s deadline"));
    }

    [Fact]
    public void A_design_that_excludes_honest_devices_is_not_called_the_fastest()
    {
        var reply = Ask($"compare {Sensitive} {Table} --devices 12 --episodes 50 --replications 1 "
            + StrictAndKind);

        Assert.Matches(@"^Strict excluded \d\d % of the honest devices", reply.Text);
        Assert.Matches("The lead of Strict.* does not count", reply.Text);
        Assert.DoesNotContain("Strict is the fastest", reply.Text);
        Assert.Contains("of honest devices out", File.ReadAllText(reply.GetPath("figures/delay-by-devices.svg")));
    }

    [Fact]
    public void A_lead_counts_if_exclusions_cannot_explain_it()
    {
        var reply = Ask($"compare --sites 4 --devices 32 {Table} --episodes 60 --designs two-layer,flchain "
            + "--environment rural-lte --model-size 1MB --backhaul 1Mbit/s --replications 2 "
            + $"--set compare.delay-devices=[8] {Strict} {Averaged}");

        Assert.Matches(@"^Two-layer excluded many honest devices.* ! Two-layer excluded \d\d % of", reply.Text);
        Assert.DoesNotContain("does not count", reply.Text);
    }

    [Fact]
    public void A_strong_form_of_alie_is_caught_in_both_modes()
    {
        var (trained, untrained) = MeasureBoth(
            SweepModes($"{Sensitive} --devices 20 --attackers 30% --attack alie --set attacks.alie-z=5"), "delay");

        Assert.InRange(untrained / trained, 0.95, 1.05);
    }

    [Fact]
    public void An_undecided_plan_that_looks_good_seeks_no_fewer_devices()
    {
        var reply = Ask($"plan {Sensitive} --devices 20 --voters all --attackers 25% --episodes 10 --deadline 25s "
            + "--set plan.runs=60 --verbose");

        Assert.Matches(@"^[^.]* meets your 25 s deadline so far \(not confirmed", reply.Text);
        Assert.DoesNotContain("devices would fit", reply.Text);
    }

    [Fact]
    public void Stress_lengthens_its_runs_for_a_late_attack() => Assert.Contains(
        "for 14 episodes",
        Ask("stress --sites 4 --devices 8 --designs flchain --attackers 2 --quick --verbose "
            + "--set attacks.first-episode=10").Text);

    [Fact]
    [Trait("Category", "LongFindings")]
    public void A_search_of_assumptions_discounts_a_lead_by_exclusions()
    {
        var reply = Ask($"compare {Sensitive} {Table} --devices 12 --episodes 50 --assumptions "
            + StrictAndKind);

        Assert.StartsWith("Strict is the fastest only without many of its honest", reply.Text);
    }

    private static (string Deployment, int Devices) DrawQuestion(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("question");
        string Pick(params string[] choices) => choices[random.NextInt(choices.Length)];
        var data = Pick(
            "", "", "--set learning.partition=dirichlet", "--set learning.partition=label-shards",
            "--set learning.validation-samples=10", $"{Table} --episodes 40");

        // A table has no pixels for a trigger, and other classes than the digits.
        var attack = data.StartsWith("--data") ? Pick("label-flip", "free-rider", "alie", "sign-flip") : Pick(Attacks);
        var attackers = Pick("", "10%", "20%", "30%", "30%", "45%");
        var sites = int.Parse(Pick("1", "2", "4"));
        string[] options =
        [
            $"--sites {sites} --model-size 5MB --environment {Pick("metro-5g", $"metro-5g {NarrowRadio}", "feng2022")}",
            $"--seed {seed} --replications {Pick("1", "2")}", data,
            attackers == "" ? "" : $"--attackers {attackers} --attack {Pick(attack, attack, "label-flip")}",
        ];
        return (string.Join(' ', options.Where(option => option != "")), sites == 4 ? 16 : 12);
    }

    private static (double Trained, double Untrained) MeasureBoth(CommandReply reply, string metric) => (
        AverageEpisodes(reply, metric, row => row["learning.mode"] == "real"),
        AverageEpisodes(reply, metric, row => row["learning.mode"] == "timing-only"));

    private static double AverageEpisodes(
        CommandReply reply, string metric, Func<Dictionary<string, string>, bool> isSelected) => reply
        .ReadRows("metrics.csv")
        .Where(row => row["metric"] == metric && row["episode"] != "" && row["value"] != "" && isSelected(row))
        .Select(row => double.Parse(row["value"])).DefaultIfEmpty().Average();

    private CommandReply SweepModes(string options) =>
        Ask($"sweep {options} --designs two-layer --axis learning.mode=real,timing-only");

    private CommandReply Ask(string command) => CommandReply.AskVerbose(command, scratch.NewFolder());
}
