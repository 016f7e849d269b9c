using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments.Commands.Compare.Studies;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What users get, and are told, when they use the files that a release wrote.</summary>
/// <remarks>Each folder <c>Data/released/revision-*</c> is a part that the release of its revision wrote.</remarks>
[Trait("Category", "EndToEnd")]
public class UpgradeTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Environments = "measured environments";
    private const string Probation = "on probation";
    private const string SlowLinks = "on slow links";
    private const string Target = "plan.targets=[delay mean <= 99 s]";

    private static readonly string Released = Path.Combine(AppContext.BaseDirectory, "Data", "released");

    private readonly string _folder = study.NewFolder();

    public static TheoryData<string, bool> ReleasedParts
    {
        get
        {
            var parts = new TheoryData<string, bool>();
            foreach (var folder in Directory.GetDirectories(Released, "revision-*"))
            {
                parts.Add(Path.GetFileName(folder), false);
                parts.Add(Path.GetFileName(folder), true);
            }

            return parts;
        }
    }

    [Fact]
    public void The_comparison_of_a_new_file_has_the_figures_and_columns_of_release_0_4()
    {
        File.WriteAllText(PathOf("mine.yaml"), ScenarioTemplate.Write("mine"));

        Run(
            "compare", PathOf("mine.yaml"), "--devices", "8", "--episodes", "2", "--replications", "1",
            "--set", "learning.model=softmax", "--output", PathOf("out"));

        Assert.All(["fig5a", "fig5b", "fig5b-stages", "added-delay", "accuracy-by-time"], figure =>
            Assert.Equal(4, Directory.GetFiles(PathOf("out/figures"), $"{figure}.*").Length));
        Assert.All(["metrics", "summary", "verdicts"], table =>
            Assert.EndsWith(",attacks.malfunctioning-mec-nodes", File.ReadLines(PathOf($"out/{table}.csv")).First()));
        Assert.Empty(ResultFolderCheck.Problems(PathOf("out")));
    }

    [Theory]
    [MemberData(nameof(ReleasedParts))]
    public void Collected_parts_keep_their_settings_and_run_ids(string release, bool hasScenario)
    {
        CopyPart(release, hasScenario);

        var result = Run("collect", PathOf("part"), "--output", PathOf("all"));

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(File.ReadAllText(PathOf("part/config.yaml")), File.ReadAllText(PathOf("all/config.yaml")));
        var hasTodaysModel = File.ReadAllText(PathOf("part/journal.ndjson")).Contains(ModelSources.Sha256);
        Assert.Equal(!hasTodaysModel, result.Out.Contains("another build", StringComparison.Ordinal));
        Assert.DoesNotContain("corrected since", result.Error, StringComparison.Ordinal);
        Assert.Empty(ResultFolderCheck.Problems(PathOf("all")));
        string[] runs = [.. File.ReadLines(PathOf("part/journal.ndjson")).Skip(1)];
        var prefix = JsonDocument.Parse(runs[0]).RootElement.GetProperty("Configuration").GetString()!;
        string[] ids = [.. ResultFolderCheck.Rows(PathOf("all/metrics.csv")).Select(row => row["run_id"]).Distinct()];
        Assert.Equal(runs.Length, ids.Length);
        Assert.All(ids, id => Assert.StartsWith(prefix, id, StringComparison.Ordinal));
    }

    [Fact]
    public void Collect_does_not_add_runs_to_the_search_of_another_build()
    {
        CopyPart("revision-2-suite", hasScenario: false);
        var journal = PathOf("part/journal.ndjson");
        File.WriteAllLines(journal, File.ReadAllLines(journal)[..^1]);
        var note = PathOf("part/part.json");
        File.WriteAllText(note, Regex.Replace(File.ReadAllText(note), "\"runs\": \\d+", "\"runs\": 1"));

        var result = Run("collect", PathOf("part"), "--output", PathOf("all"));

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("collect them with that build", result.Error, StringComparison.Ordinal);
    }

    /// <summary>Today's <c>stress</c> sets <c>aggregation.check</c>, which that of revision 1 did not.</summary>
    [Theory]
    [InlineData("revision-1-stress", "stress")]
    [InlineData("revision-2-suite", "stress")]
    [InlineData("revision-2", "run", "--seed", "5")]
    public void Resume_names_the_other_build_and_blames_no_setting(string release, params string[] command)
    {
        CopyPart(release, hasScenario: true);
        var before = ResultFolderCheck.Hashes(PathOf("part"));

        var result = Run([.. command, PathOf("s.yaml"), "--resume", "--output", PathOf("part")]);

        Assert.Equal(2, result.ExitCode);
        Assert.Matches(@"--force .* another build \(commit (410e39e|080f334)\)", result.Error);
        Assert.DoesNotContain(" was ", result.Error, StringComparison.Ordinal);
        Assert.Equal(before, ResultFolderCheck.Hashes(PathOf("part")));
    }

    [Fact]
    public void Resume_does_not_describe_runs_of_the_first_release_with_todays_defaults()
    {
        CopyPart("revision-0", hasScenario: true);

        var resumed = Run("run", PathOf("s.yaml"), "--resume", "--output", PathOf("part"));

        Assert.Equal(2, resumed.ExitCode);
        Assert.Contains("give different numbers when repeated", resumed.Error, StringComparison.Ordinal);
    }

    /// <summary>The release stored its axes as comments, and fixed the defaults that they move.</summary>
    [Fact]
    public void The_config_of_a_released_sweep_repeats_the_sweep()
    {
        CopyPart("revision-2-sweep", hasScenario: true);
        var typed = JsonDocument.Parse(File.ReadAllText(PathOf("part/part.json"))).RootElement.GetProperty("arguments");
        string[] words = [.. typed.EnumerateArray().Select(word => word.GetString()!)];

        // A stored study fixes these two defaults, which a new one writes as comments.
        string[] links = ["--set", "backbone.transfer=store-and-forward", "--set", "backbone.routes=lowest-delay"];
        string[] former =
        [
            "--set", "network.servers-fail=false", "--set", "consensus.patience=2", "--set", "attacks.detected=0.99",
            "--set", "attacks.detected-first=0.18",
        ];
        Run([.. words, .. links, .. former, "--quiet", "--output", PathOf("typed")]);

        var result = Run(["sweep", PathOf("part/config.yaml"), .. links, "--output", PathOf("stored")]);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(ResultFolderCheck.Hashes(PathOf("typed")), ResultFolderCheck.Hashes(PathOf("stored")));
    }

    [Theory]
    [InlineData(null, "run", "--dry-run")]
    [InlineData(null, "run", "--dry-run", "--set", "compare.edge=metro-5g")] // Only compare uses that key.
    [InlineData(null, "plan", "--dry-run", "--time", "1s", "--set", "plan.vary=[gmuc.shards=1]", "--set", Target)]
    [InlineData(
        Environments, "compare", "--dry-run", "--set", "compare.edge=metro-5g",
        "--set", "compare.delay-schemes=[two-layer, flchain]")]
    [InlineData(Environments, "run", "--dry-run", "--quick", "--set", "environment=campus")]
    [InlineData(Environments, "sweep", "--dry-run", "--axis", "environment=feng2022,campus", "--scheme", "flchain")]
    [InlineData(
        Environments, "stress", "--dry-run", "--variant", "A: environment=campus", "--set", "learning.mode=real")]
    [InlineData(Environments, "why", "--set", "environment=campus")]
    [InlineData(Environments, "validate", "--set", "environment=campus")]
    [InlineData(
        Environments, "plan", "--dry-run", "--time", "1s", "--set", "plan.vary=[environment=campus]", "--set", Target)]
    [InlineData("learning programs", "show-config", "--set", "learning.program=[python, model.py]")]
    [InlineData(Probation, "run", "--dry-run")]
    [InlineData(SlowLinks, "run", "--dry-run")]
    [InlineData("in sweeps", "sweep", "--dry-run", "--axis", "episodes=2,3", "--metric", "forks")]
    [InlineData("cells interfere", "run", "--dry-run", "--set", "radio.neighbour-load=0.4")]
    [InlineData("uplink band", "run", "--dry-run", "--set", "d2d.channels=40")]
    [InlineData(null, "run", "--dry-run", "--set", "d2d.channels=40", "--scheme", "flchain")]
    public void A_stored_config_is_told_of_the_corrections_that_concern_its_runs(
        string? subject, string command, params string[] options)
    {
        var result = Run([command, Path.Combine(Released, "revision-1", "config.yaml"), .. options]);

        Assert.True(result.ExitCode == 0, result.Error);
        var subjects = Regex.Matches(result.Error, @"corrected since \(see CHANGELOG.md\): (.*)")
            .SelectMany(warning => warning.Groups[1].Value.Split("; "));

        // The stored study has attackers in two-layer, so two corrections concern it without any option.
        subjects = subjects.Where(named => subject == Probation || !named.Contains(Probation));
        subjects = subjects.Where(named => subject == SlowLinks || !named.Contains(SlowLinks));

        // The malfunctioning sites of stress can leave devices without a valid copy.
        Assert.Equal(command == "stress", subjects.Any(named => named.Contains("missed models")));
        subjects = subjects.Where(named => !named.Contains("missed models"));
        Assert.True(command is not ("compare" or "sweep") || subjects.Any(named => named.Contains("ranking")));
        subjects = subjects.Where(named => command is "run" or "plan" || !named.Contains("ranking"));
        if (subject is null)
        {
            Assert.Empty(subjects);
        }
        else
        {
            Assert.NotEmpty(subjects);
            Assert.All(subjects, named => Assert.Contains(subject, named, StringComparison.Ordinal));
        }
    }

    [Fact]
    public void A_calibration_is_told_of_the_corrections_that_concern_its_rows()
    {
        File.WriteAllText(PathOf("m.csv"), "metric,value,unit,environment\ndelay,1,s,campus\n");

        var result = Run(
            "calibrate", PathOf("m.csv"), Path.Combine(Released, "revision-1", "config.yaml"), "--fit",
            "consensus.store", "--output", PathOf("out"));

        Assert.Contains(Environments, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_added_size_of_a_comparison_is_no_difference_from_an_earlier_release()
    {
        const string Text = "{network: {devices-per-mec: 7}, compare: {delay-episodes: 1}}";
        var scenario = ScenarioReader.ReadText(Text, "s.yaml").Scenario!;
        var today = ComparisonTerms.DeriveKeys(scenario).ToYaml();
        var earlier = scenario.ToYaml().Replace($"revision {ModelRevision.Current}", "revision 2");

        Assert.Contains("[2, 5, 7, 10,", today, StringComparison.Ordinal);
        Assert.Empty(ResultBasis.DescribeDifferences(earlier, today));
    }

    [Fact]
    public void Every_released_revision_has_a_part() => Assert.All(
        Enumerable.Range(0, ModelRevision.Current),
        revision => Assert.True(File.Exists(Path.Combine(Released, $"revision-{revision}", "journal.ndjson"))));

    private static CliResult Run(params string[] arguments) => InProcessCli.RunReal(arguments);

    /// <summary>Copies a part, whose command then names s.yaml in this test's folder.</summary>
    private void CopyPart(string release, bool hasScenario)
    {
        Directory.CreateDirectory(PathOf("part"));
        var scenarioPath = JsonSerializer.Serialize(PathOf("s.yaml"));
        foreach (var name in (string[])["config.yaml", "journal.ndjson", "part.json"])
        {
            var text = File.ReadAllText(Path.Combine(Released, release, name));
            text = text.Replace("\"s.yaml\"", scenarioPath, StringComparison.Ordinal);
            File.WriteAllText(PathOf($"part/{name}"), text);
        }

        if (hasScenario)
        {
            File.Copy(Path.Combine(Released, release, "s.yaml"), PathOf("s.yaml"));
        }
    }

    private string PathOf(string name) => Path.Combine(_folder, name);
}
