using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command <c>stress</c> without a scenario of its own.</summary>
[Trait("Category", "EndToEnd")]
public class StressLimitTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Small =
        ["stress", "--episodes", "2", "--replications", "1", "--set", "learning.test-samples=300"];

    private static readonly string[] Trained =
        ["--sites", "7", "--devices", "21", "--designs", "flchain,flchain-robust"];

    [Fact]
    public void One_attacker_breaks_a_mean_but_not_a_median()
    {
        // Accuracy still rises steeply in so short a run, so slightly slower learning costs the usual limit of 0.05.
        var (text, folder) = Stress([.. Trained, "--set", "stress.max-accuracy-loss=0.15"]);

        Assert.StartsWith("Choose FLchain robust. One malicious device or one compromised site breaks FLchain.", text);
        Assert.InRange(ReadLimit(folder, "flchain-robust", "sites", "model"), 2, 4);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        Assert.True(File.Exists(Path.Combine(folder, "figures", "limits.csv")));
    }

    [Fact]
    public void The_short_answer_has_the_limits_of_the_file_and_names_the_device_that_helps_a_site()
    {
        var folder = study.NewFolder();

        var result = InProcessCli.RunAsTyped(
            [.. Small, "--sites", "4", "--devices", "12", "--designs", "flchain", "--output", folder]);

        var text = Regex.Replace(result.Out, @"\s+", " ");
        Assert.StartsWith("One malicious device or one compromised site breaks FLchain. Fewest", text);
        int Read(string attackers, string target) => ReadLimit(folder, "flchain", attackers, target);
        Assert.Matches(
            $"FLchain {Read("devices", "model")} [a-z ]+ {Read("sites", "model")} {Read("sites", "ledger")} ", text);
        Assert.Contains("A site that attacks the model has a malicious device too.", text);
        Assert.InRange(result.Out.TrimEnd().Split('\n').Length, 1, 24);
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void One_lying_site_breaks_a_mean_of_the_sites_that_withstands_a_colluding_one()
    {
        var folder = study.NewFolder();

        var text = Execute(
        [
            "stress", "--episodes", "8", .. Small[3..], "--sites", "7", "--devices", "70", "--output", folder,
            "--set", "attacks.sybil-identities=1", "--variant", "Edge: scheme=flchain-robust, aggregation.rule=fedavg",
        ]);

        var limit = ResultFolderCheck.Rows(Path.Combine(folder, "limits.csv"))
            .Single(row => (row["attackers"], row["target"]) == ("sites", "model"));
        Assert.Equal(("1", "lying-site"), (limit["breaks_at"], limit["attack"]));
        Assert.Contains("1: lying site", text);
    }

    [Theory]
    [InlineData("local", "Sites alone")]
    [InlineData("vanilla-ideal", "The ideal server")]
    public void A_design_that_ignores_attackers_is_not_chosen_and_has_no_limit(string id, string name)
    {
        var (text, folder) = Stress("--sites", "4", "--devices", "8", "--designs", $"flchain,{id}");

        Assert.DoesNotContain("Choose", text);
        Assert.Contains($"{name} ignores attackers", text);
        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "limits.csv")).Where(row => row["scheme"] == id);
        Assert.Equal([("", "0")], rows.Select(row => (row["holds_up_to"], row["confirmed"])).Distinct());
        var drawn = ResultFolderCheck.Rows(Path.Combine(folder, "figures", "limits.csv"));
        Assert.Equal(["flchain"], drawn.Select(row => row["scheme"]).Distinct());
    }

    [Theory]
    [InlineData("^FLchain (br|with)", "stress.suite=v2", "stress.attacks=[sybils]", "stress.partitions=[iid]")]
    [InlineData("^FLchain (holds up to|does not hold against)", "device-table=always")]
    public void The_suite_and_the_trials_do_not_rank_a_design_that_ignores_attackers(
        string verdict, params string[] settings)
    {
        var text = Execute(
        [
            "stress", "--sites", "4", "--devices", "8", "--episodes", "2", "--replications", "1", "--designs",
            "local,flchain", "--output", study.NewFolder(), "--set", "stress.trials=1", "--set",
            "stress.malicious-devices=[0,50]", "--set", "stress.byzantine-mec-nodes=[0]",
            .. settings.SelectMany(setting => (string[])["--set", setting]),
        ]);

        var opening = text[..text.IndexOf("Design", StringComparison.Ordinal)];
        Assert.Matches(verdict, opening);
        Assert.DoesNotContain("Sites alone", opening);
        Assert.Matches("Sites alone +not attacked", text);
    }

    [Fact]
    public void The_files_of_the_suite_have_no_results_for_a_design_that_ignores_attackers()
    {
        var folder = study.NewFolder();

        Execute(
        [
            "stress", "--sites", "4", "--devices", "8", "--episodes", "2", "--replications", "2", "--designs",
            "vanilla-ideal,flchain", "--output", folder, "--set", "stress.malicious-devices=[0,50]", "--set",
            "stress.suite=v2", "--set", "stress.attacks=[sybils]", "--set", "stress.partitions=[iid]",
        ]);

        var points = ResultFolderCheck.Rows(Path.Combine(folder, "breaking-points.csv"))
            .ToDictionary(row => row["scheme"]);
        Assert.Equal("unattacked", points["vanilla-ideal"]["outcome"]);
        Assert.All(["holds_up_to_percent", "by_replication", "accuracy_loss"], column =>
        {
            Assert.Empty(points["vanilla-ideal"][column]);
            Assert.NotEmpty(points["flchain"][column]);
        });
        var shares = ResultFolderCheck.Rows(Path.Combine(folder, "break-probabilities.csv"));
        Assert.Equal(
            [("vanilla-ideal", false), ("flchain", true)],
            shares.Select(row => (row["scheme"], row["probability"] != "")).Distinct());
        var figure = File.ReadAllText(Path.Combine(folder, "figures", "break-probability-iid.svg"));
        Assert.Contains("FLchain", figure);
        Assert.DoesNotContain("Ideal", figure);
    }

    [Theory]
    [InlineData("stress.targets=[leaders]", "stress.targets: has no effect on the search for limits")]
    [InlineData("stress.malicious-devices=[50]", "stress.malicious-devices: has no effect on the search for limits")]
    [InlineData("seed=2", "")]
    public void The_search_warns_of_the_keys_of_the_trials(string setting, string warning)
    {
        var result = InProcessCli.RunAsTyped("stress", "--quick", "--dry-run", "--set", setting);

        Assert.Contains(warning, result.Error);
        Assert.Equal(warning.Length > 0, result.Error.Contains("consensus trials", StringComparison.Ordinal));
        Assert.DoesNotMatch("hardened|Votes", result.Out);
    }

    [Theory]
    [InlineData("stress.suite=none")]
    [InlineData("stress.suite=v2", "stress.attacks=[sybils]", "stress.partitions=[iid]")]
    public void A_study_without_an_attacked_design_has_one_warning_and_no_caveat_on_attacks(params string[] settings)
    {
        var result = InProcessCli.RunAsTyped(
        [
            "stress", "--sites", "4", "--devices", "8", "--episodes", "2", "--replications", "2", "--designs",
            "vanilla-ideal", "--output", study.NewFolder(), "--set", "stress.trials=1",
            .. settings.SelectMany(setting => (string[])["--set", setting]),
        ]);

        Assert.StartsWith("The ideal server ignores attackers", result.Out);
        Assert.DoesNotContain("\n! ", result.Out);
        Assert.Single(result.Error.Split('\n'), line => line.Contains(" ignores ", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Category", "LongSearch")]
    public void A_server_that_averages_falls_to_any_site()
    {
        var (text, _) = Stress(
            "--sites", "7", "--devices", "49", "--set", "attacks.sybil-identities=1",
            "--variant", "Mean: scheme=central-robust, aggregation.rule=fedavg");

        Assert.Matches(@"^One (malicious device or one )?compromised site breaks Mean\.", text);
    }

    [Fact]
    public void A_robust_blockchain_that_falls_to_one_site_has_its_loss_beside_that_of_the_server()
    {
        var (text, _) = Stress(
            "--sites", "4", "--devices", "12", "--designs", "flchain-robust,central-robust",
            "--set", "stress.max-accuracy-loss=0.001");

        var losses = Regex.Match(text, @"site is (\S+) in FLchain robust and (\S+) in central robust; over 0\.001 ");
        Assert.True(losses.Success, text);
        double Read(int group) => double.Parse(losses.Groups[group].Value, CultureInfo.InvariantCulture);
        Assert.InRange(Read(1), 0.001, Read(2) / 3);
    }

    [Fact]
    [Trait("Category", "LongSearch")]
    public void The_robust_server_falls_only_with_its_own_site()
    {
        var (text, folder) = Stress("--sites", "15", "--devices", "45", "--designs", "flchain-robust,central-robust");

        Assert.StartsWith("Choose FLchain robust. One compromised site, that of the server, breaks central", text);
        Assert.Contains("1: server forges", text);
        Assert.DoesNotContain("counts as broken.", text);
        Assert.Equal(1, ReadLimit(folder, "central-robust", "sites", "model"));
    }

    /// <summary>PBFT among n voters tolerates (n - 1) / 3 of them, rounded down.</summary>
    [Theory]
    [InlineData("1", 5)]
    [InlineData("2", 3)]
    public void Shards_lower_the_limit_of_the_ledger(string shards, int sites)
    {
        var (text, folder) = Stress(
            "--sites", "14", "--devices", "28", "--designs", "two-layer", "--shards", shards, "--set",
            "learning.mode=timing-only");

        Assert.Equal(sites, ReadLimit(folder, "two-layer", "sites", "ledger"));
        Assert.Contains($" {sites}: false votes", text);
    }

    /// <summary>Of 7 sites, one slows a median about as much as a break requires, so the seed would decide.</summary>
    [Theory]
    [InlineData(15, "1", "FLchain robust survives 1 malicious device with 1 compromised site.")]
    [InlineData(7, "5", "No design survives 5 malicious devices with 5 compromised sites.")]
    public void Given_attackers_replace_the_search(int sites, string compromised, string verdict)
    {
        var text = Stress(
            "--sites", $"{sites}", "--devices", $"{3 * sites}", "--designs", "flchain,flchain-robust",
            "--compromised", compromised, "--set", "attacks.sybil-identities=1").Text;

        Assert.StartsWith(verdict, text);
        Assert.Contains("sites also help the malicious devices", text);
    }

    [Fact]
    public void One_device_with_many_identities_breaks_a_single_median()
    {
        var text = Stress("--devices", "20", "--designs", "flchain-hardened", "--attackers", "2").Text;

        Assert.Contains(" 1: 100 identities", text);
    }

    [Fact]
    public void A_stalled_shard_hides_no_poison()
    {
        var (text, folder) = Stress(
            "--sites", "8", "--devices", "16", "--shards", "2", "--compromised", "2", "--designs", "two-layer");

        Assert.Equal(1, ReadLimit(folder, "two-layer", "sites", "model"));
        Assert.Contains("only at 3 sites with 1 shard", text);
    }

    /// <summary>PBFT among 31 outlasts 10 leaders in a row. Two of ten miners win over a tenth of the blocks.</summary>
    [Theory]
    [InlineData("flchain", "31", "1", " 11: false votes")]
    [InlineData("blockfl", "10", "1", " 2: censorship")]
    [InlineData("blockfl", "10", "3", " 2: censorship")]
    public void The_limit_of_a_ledger_is_that_of_its_design(string design, string sites, string seed, string cell)
    {
        var (text, folder) = Stress(
            "--sites", sites, "--devices", sites, "--designs", design, "--seed", seed, "--set",
            "learning.mode=timing-only");

        Assert.Contains(cell, text);
        Assert.Contains(cell, Execute("stress", Path.Combine(folder, "config.yaml"), "--output", study.NewFolder()));
    }

    /// <summary>In 25 episodes, each site leads first once.</summary>
    [Fact]
    public void A_committee_outlasts_all_compromised_leaders_in_a_row() => Assert.DoesNotContain("stopped", Execute(
        "run", "--sites", "25", "--devices", "25", "--compromised", "8", "--designs", "flchain", "--episodes", "25",
        "--replications", "1", "--set", "learning.mode=timing-only", "--output", study.NewFolder()));

    [Fact]
    public void The_scenario_of_a_break_repeats_its_run()
    {
        var sites = Path.Combine(study.NewFolder(), "sites.csv");
        File.WriteAllText(sites, "name,latitude,longitude\nA,52,13\nB,52.1,13\nC,52,13.1\nD,52.1,13.1\n");
        var folder = Stress("--network", sites, "--devices", "12", "--designs", "flchain", "--attackers", "1").Folder;
        var limit = Assert.Single(ResultFolderCheck.Rows(Path.Combine(folder, "limits.csv")));
        var again = study.NewFolder();
        File.Delete(sites);

        var replay = InProcessCli.RunAsTyped("run", Path.Combine(folder, limit["scenario"]), "--output", again);

        Assert.StartsWith("FLchain learned the attackers' backdoor. The backdoor succeeds", replay.Out);
        Assert.DoesNotContain("malicious-votes", replay.Error);
        string[] Read(string results) =>
        [
            .. ResultFolderCheck.Rows(Path.Combine(results, "metrics.csv"))
                .Where(row => row["metric"] is "accuracy" or "backdoor_success" or "delay")
                .Where(row => results == again || row["stress.misbehaviours"] == limit["attack"])
                .Select(row => row["value"]),
        ];
        Assert.NotEmpty(Read(again));
        Assert.Equal(Read(folder), Read(again));
    }

    [Fact]
    public void A_backdoored_design_wins_no_comparison()
    {
        var text = Execute(
            "compare", "--sites", "4", "--devices", "12", "--episodes", "3", "--replications", "1", "--as-published",
            "--attackers", "50%", "--set", "attacks.label-attack=backdoor", "--variant", "Fast: scheme=flchain",
            "--variant", "Clean: scheme=flchain, attackers=0, backhaul=10Mbit/s", "--output", study.NewFolder());

        Assert.StartsWith("Fast learned the attackers' backdoor. ", text);
        Assert.Contains("An episode of Clean takes", text);
    }

    [Fact]
    public void A_sleeping_attacker_is_found_although_the_given_episodes_end_before_it_wakes()
    {
        var folder = Stress(
            "--devices", "12", "--designs", "flchain", "--attackers", "2", "--set", "attacks.first-episode=4", "--set",
            "attacks.sybil-identities=1", "--set", "stress.max-backdoor-success=0.5").Folder;

        Assert.Contains("episodes: 5", File.ReadAllText(Path.Combine(folder, "attacks/flchain-devices-model.yaml")));
    }

    [Fact]
    public void A_quick_search_confirms_no_limit_and_ends_each_curve_at_its_break()
    {
        var (full, quick) = (Stress(Trained).Folder, Stress([.. Trained, "--quick"]).Folder);

        string[] Read(string folder, string file, string column) =>
            [.. ResultFolderCheck.Rows(Path.Combine(folder, file)).Select(row => row[column]).Distinct()];
        Assert.Contains("1", Read(full, "limits.csv", "confirmed"));
        Assert.Equal(["0"], Read(quick, "limits.csv", "confirmed"));
        Assert.InRange(Read(quick, "metrics.csv", "run_id").Length, 1, Read(full, "metrics.csv", "run_id").Length - 10);
    }

    [Fact]
    public void A_study_that_ignores_the_given_attackers_says_so() => Assert.Contains(
        "--attackers and --compromised have no effect",
        InProcessCli.RunAsTyped("stress", "classroom", "--attackers", "2", "--dry-run").Error);

    [Fact]
    [Trait("Category", "LongSearch")]
    public void Parts_and_the_stored_scenario_give_the_same_results()
    {
        var (whole, parts) = (Stress(Trained).Folder, study.NewFolder());
        var (merged, again) = (study.NewFolder(), study.NewFolder());

        Execute([.. Small, .. Trained, "--part", "1/2", "--output", parts]);
        Execute([.. Small, .. Trained, "--part", "2/2", "--output", parts]);
        Execute("collect", parts, "--output", merged);
        Execute("stress", Path.Combine(whole, "config.yaml"), "--threads", "1", "--output", again);

        foreach (var file in (string[])["limits.csv", "metrics.csv"])
        {
            var expected = File.ReadAllText(Path.Combine(whole, file));
            Assert.All([merged, again], other => Assert.Equal(expected, File.ReadAllText(Path.Combine(other, file))));
        }
    }

    private static int ReadLimit(string folder, string design, string attackers, string target) => int.Parse(
        ResultFolderCheck.Rows(Path.Combine(folder, "limits.csv")).Single(
            row => (row["scheme"], row["attackers"], row["target"]) == (design, attackers, target))["breaks_at"],
        CultureInfo.InvariantCulture);

    private static string Execute(params string[] arguments)
    {
        var result = InProcessCli.RunReal(arguments);
        Assert.True(result.ExitCode == 0, result.Error);
        return result.Out.ReplaceLineEndings(" ");
    }

    private (string Text, string Folder) Stress(params string[] options)
    {
        var folder = study.NewFolder();
        return (Execute([.. Small, .. options, "--output", folder]), folder);
    }
}
