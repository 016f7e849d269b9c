using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The rules that make a short answer safe to quote, each in the commands that can break it.</summary>
[Trait("Category", "EndToEnd")]
public partial class AnswerRulesTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Run = "run";
    private const string Compare = "compare";
    private const string Sweep = "sweep --axis network.cell-radius=200m,400m";
    private const string Map = "map --x network.cell-radius=200m,400m --y radio.uplink-bandwidth=10MHz,20MHz";
    private const string Plan = "plan --set plan.vary=[network.cell-radius=400m] --set plan.targets=[delay~p50~<=~1~h]";
    private const string Why = "why";

    private const string Timed = """
        scheme: flchain
        episodes: 2
        replications: 2
        learning: {mode: timing-only, model: softmax}
        network: {mec-nodes: 4, devices-per-mec: 3}
        attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
        compare: {delay-schemes: [two-layer, flchain], delay-devices: [3], delay-replications: 2}
        """;

    private const string Trained = """
        scheme: vanilla-plain
        episodes: 3
        replications: 2
        network: {mec-nodes: 4, devices-per-mec: 5}
        learning: {model: softmax, samples-per-device: 20, validation-samples: 20, train-samples: 500,
          test-samples: 100, learning-rate: 0.3}
        attacks: {malicious-fraction: 0.3, malfunctioning-mec-nodes: 0}
        compare: {accuracy-schemes: [vanilla-plain, flchain], delay-replications: 0}
        stress: {schemes: [vanilla-plain], malicious-devices: [0, 30], byzantine-mec-nodes: [0], trials: 1,
          replications: 1}
        """;

    public static TheoryData<string> AllCommands => [Run, Compare, Sweep, Map, Plan, Why];

    [Theory]
    [MemberData(nameof(AllCommands))]
    public void The_long_form_and_the_json_say_all_that_the_short_answer_says(string command)
    {
        string[] attack = ["attacks.malicious-mec-nodes=2"];

        var brief = Ask(command, Timed, attack);
        var verbose = Ask($"{command} --verbose", Timed, attack);
        var json = JsonElement.Parse(Execute($"{command} --format json", Timed, attack));

        var verdict = json.GetProperty("verdict").GetString()!;
        string[] caveats = [.. json.GetProperty("caveats").EnumerateArray().Select(caveat => caveat.GetString()!)];
        Assert.NotEmpty(verdict);
        Assert.StartsWith(verdict, verbose, StringComparison.Ordinal);
        Assert.StartsWith(WhiteSpace().Replace(Execute(command, Timed, attack).Split("\n\n")[0], " "), verdict);
        Assert.Contains($"! {caveats[0]}", brief, StringComparison.Ordinal);
        var setup = json.GetProperty("setup").GetString()!;
        Assert.Contains(setup, verbose, StringComparison.Ordinal);
        Assert.All(
            ["4 sites × 3 devices", "metro-5g", "2 compromised sites (colluding)", "31.4 kB"],
            fact => Assert.All([brief.Split("Simulated:")[1], setup], text => Assert.Contains(fact, text)));
        Assert.All(caveats, caveat => Assert.Contains(caveat, verbose, StringComparison.Ordinal));
    }

    [Fact]
    public void The_settings_that_an_answer_names_remove_all_its_additions()
    {
        var yaml = Trained.Replace("compare: {", "compare: {partition: dirichlet, ");
        var named = Regex.Matches(Ask($"{Compare} --verbose", yaml), @"\(off with ([^ )]+)");

        var without = Ask($"{Compare} --verbose", yaml, [.. named.Select(setting => setting.Groups[1].Value)]);

        Assert.Single(named);
        Assert.DoesNotContain("Added:", without);
    }

    [Theory]
    [InlineData(Compare)]
    [InlineData("compare --assumptions")]
    public void The_verdict_is_for_the_size_that_the_scenario_sets(string command)
    {
        var yaml = Timed.Replace(" delay-devices: [3],", "", StringComparison.Ordinal);

        var answer = Ask(command, yaml, "network.devices-per-mec=1");

        Assert.Matches(@"Simulated: 4 sites × 1 device\b", answer);
    }

    [Fact]
    public void The_config_of_a_comparison_at_its_own_size_gives_the_same_answer()
    {
        var yaml = Timed.Replace(" delay-devices: [3],", "", StringComparison.Ordinal);
        var folder = scratch.NewFolder();

        var first = Ask($"compare --output {folder}", yaml);
        var again = Ask(Compare, File.ReadAllText(Path.Combine(folder, "config.yaml")));

        Assert.Contains("4 sites × 3 devices", first, StringComparison.Ordinal);
        Assert.Equal(first.Split("Report:")[0], again.Split("Report:")[0]);
    }

    [Fact]
    public void An_accuracy_from_another_deployment_stays_out_of_the_table()
    {
        string[] timing = ["compare.delay-replications=2", "compare.delay-schemes=[vanilla-plain, flchain]"];

        var same = Ask(Compare, Trained, [.. timing, "compare.delay-devices=[2]"]);
        var other = Ask($"{Compare} --verbose", Trained,
        [
            .. timing, "compare.delay-devices=[2]", "network.mec-nodes=3", "network.devices-per-mec=10",
            "compare.city-sites=[4]", "compare.city-devices=2",
        ]);

        Assert.Matches("Design Episode Accuracy [^─]*─", same);
        Assert.Matches("4 sites × 2 devices.* Trained on 3 sites × 10 devices, ", other);
        Assert.DoesNotContain("Accuracy", other.Split('─')[0]);
    }

    [Theory]
    [MemberData(nameof(AllCommands))]
    public void Only_the_nodes_with_devices_and_all_tasks_are_counted(string command)
    {
        var answer = Ask(
            command, Timed, "scheme=two-layer", "network.mec-nodes=10", "gmuc.shards=2", "gmuc.shard-mec-nodes=4");

        Assert.Contains("8 of 10 sites × 3 devices in 2 tasks", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Run)]
    [InlineData(Compare)]
    [InlineData(Sweep)]
    public void The_share_of_attackers_does_not_depend_on_who_was_sampled(string command) => Assert.Contains(
        ", 30 % attackers", Ask(command, Trained, "collection.sample=0.2"), StringComparison.Ordinal);

    [Theory]
    [InlineData(Compare, @"seems to be the fastest.* one replication cannot confirm it.* [\d.]+ s .* [\d.]+ s")]
    [InlineData(Sweep + " --verbose", @"takes [\d.]+ s instead of [\d.]+ s; one replication cannot confirm a change")]
    [InlineData(
        Sweep + " --verbose", @"Difference \(s\): \S+ \(one pair\)")]
    public void Too_few_runs_give_both_means_and_no_claim(string command, string pattern)
    {
        var answer = Ask(command, Timed, "replications=1", "compare.delay-replications=1");

        Assert.Matches(pattern, answer);
        Assert.DoesNotMatch("is significant|less than", answer);
    }

    [Theory]
    [InlineData(Compare, "equally fast to within 1 %")]
    [InlineData("sweep --axis backbone.rate=10Gbit/s,11Gbit/s --verbose", "stays at about")]
    public void No_difference_is_claimed_if_the_interval_lies_within_the_margin(string command, string expected)
    {
        var variants = "compare.variants={A: {scheme: flchain}, B: {scheme: flchain, consensus.processing: 1 us}}";
        string[] settings = ["replications=8", "compare.delay-replications=8", "consensus.processing=2 us", variants];

        Assert.Contains(expected, Ask(command, Timed, settings), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(AllCommands))]
    public void Faulty_members_beyond_the_bound_get_a_caveat_even_if_the_run_survives(string command)
    {
        var beyond = Ask(command, Timed, "network.mec-nodes=3", "attacks.malicious-mec-nodes=1");
        var within = Ask(command, Timed, "attacks.malicious-mec-nodes=1");

        Assert.Matches(
            @"! Too many faulty voters in .*FLchain: a vote of 3 sites \(pbft\) tolerates 0 faulty, but has 1", beyond);
        Assert.DoesNotContain("Too many faulty", within, StringComparison.Ordinal);
    }

    /// <summary>Of 12 devices 3 lie, and 2 of 3 scorers suffice: (3 × 9 + 1) / 220 = 13 %.</summary>
    [Theory]
    [InlineData("attacks.malicious-fraction=0.25", "3 scorers tolerates 1, but 13 % of random committees")]
    [InlineData("attacks.malicious-mec-nodes=2", "a majority vote of 4 servers tolerates 1, but 2 can be faulty")]
    public void The_majorities_of_a_contract_name_their_bounds(string attack, string expected) => Assert.Contains(
        expected,
        Ask(
            "run", Timed, "scheme=smart-contract", "smart-contract.scorers=3", "network.devices-per-mec=3",
            "expect.verdicts=[safe-and-live, no-progress]", "attacks.malicious-votes=true", attack),
        StringComparison.Ordinal);

    /// <summary>Three devices and their MEC node vote. Of 12 devices 3 collude: (3 × 9 + 1) / 220 = 13 %.</summary>
    /// <remarks>Only the committees of the first episode are random.</remarks>
    [Fact]
    public void The_risk_of_colluding_devices_is_that_of_a_random_cell() => Assert.Matches(
        "stalled (4[4-9]|5[0-9]) of 400 local votes",
        Ask(
            Run, Timed, "scheme=two-layer", "attacks.malicious-fraction=0.25", "attacks.malicious-votes=true",
            "replications=100", "episodes=1"));

    [Theory]
    [InlineData(3, true)]
    [InlineData(2, false)]
    public void Faults_count_together_only_if_they_overlap(int lastEpisodeOfFirst, bool hasCaveat)
    {
        var faults = $"faults=[{{kind: mec-down, nodes: [1], to-episode: {lastEpisodeOfFirst}}}, "
            + "{kind: double-voting, on: mec-nodes, nodes: [2], from-episode: 3}]";

        var answer = Ask(Run, Timed, "episodes=4", faults);

        Assert.Equal(hasCaveat, answer.Contains("tolerates 1 faulty, but has 2", StringComparison.Ordinal));
        Assert.DoesNotContain("stopped", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void A_plan_speaks_in_the_users_units_and_mentions_capture_only_with_attackers()
    {
        const string Question = "plan: {devices: 8, sites: 4, deadline: 1 min, runs: 150, "
            + "vary: ['backbone.rate=100Mbit/s,1Gbit/s'], prices: ['backbone.rate=1e-6']}";

        var peaceful = Ask("plan", Question);
        var attacked = Ask("plan --verbose", Question, "attacks.malicious-mec-nodes=1");

        Assert.StartsWith("Use two-layer with 1 shard and 100 Mbit/s between sites:", peaceful);
        Assert.DoesNotMatch("100000000|Assumed:.*bit/s|risk|break", peaceful);
        Assert.Contains("cannot break a shard; that takes 2", attacked, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(AllCommands))]
    public void Faults_are_listed_with_their_episodes(string command) => Assert.Contains(
        "Faults: outage in episode 1.",
        Ask(command, Timed, "compare.delay-episodes=2", "faults=[{kind: mec-down, nodes: [1], to-episode: 1}]"),
        StringComparison.Ordinal);

    [Fact]
    public void A_run_with_faults_shows_its_stall_and_the_recovery()
    {
        var answer = Ask(
            Run, Timed, "episodes=4",
            "faults=[{kind: partition, on: mec-nodes, count: 2, from-episode: 2, to-episode: 2}]");

        Assert.Contains("A chain stalls in episode 2 of at least one replication, and recovers.", answer);
        Assert.Matches(@" 1 none [\d.]+ s no 2 partition [\d.]+ s yes 3 to 4 none [\d.]+ s no", answer);
    }

    [Theory]
    [MemberData(nameof(AllCommands))]
    [InlineData("plan --sites 4 --devices 12")]
    public void Moving_devices_are_named_with_the_limit_of_their_handovers(string command) => Assert.Matches(
        "Simulated: .*, devices move at 30 km/h, and handovers take no time",
        Ask(command, Timed, "movement.model=random-waypoint", "movement.speed=30 km/h"));

    [Fact]
    public void Devices_without_speed_are_not_said_to_move()
    {
        const string Model = "movement.model=gauss-markov";

        Assert.DoesNotContain("handovers take", Ask(Run, Timed, Model, "movement.speed=0 m/s"));
        Assert.Contains(
            "devices stand or move at 2 m/s to 10 m/s,",
            Ask("sweep --axis movement.speed=10m/s,0m/s,2m/s", Timed, Model));
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhiteSpace();

    /// <summary>Returns the standard output of a command as one line.</summary>
    private string Ask(string command, string yaml, params string[] settings) =>
        WhiteSpace().Replace(Execute(command, yaml, settings), " ");

    /// <param name="command">The words of the command line, with "~" for a space within a word.</param>
    private string Execute(string command, string yaml, string[] settings)
    {
        var file = Path.Combine(scratch.NewFolder(), "rules.yaml");
        File.WriteAllText(file, yaml);
        string[] words = [.. command.Split(' ').Select(word => word.Replace('~', ' '))];
        string[] output = words[0] == Why || words.Contains("--output") ? [] : ["--output", scratch.NewFolder()];
        var result = InProcessCli.RunAsTyped(
            [.. words, file, .. output,
                .. settings.SelectMany(one => one[0] == '-' ? [one] : new[] { "--set", one })]);
        Assert.True(result.Out.Length > 0, result.Error);
        return result.Out;
    }
}
