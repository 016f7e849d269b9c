using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Simulation;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The short answer of plan to an operator: the deadline, the model, and the ways to meet it.</summary>
[Trait("Category", "EndToEnd")]
public class PlanAdviceTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Small = ["--devices", "8", "--sites", "4"];

    /// <summary>A network of four sites.</summary>
    private static readonly string Towns = SensitivityContexts.GraphMl("towns.graphml");

    [Fact]
    public void The_question_of_the_manual_gets_confirmed_remedies_with_smaller_numbers()
    {
        var smaller = new Dictionary<string, string> { ["80"] = "8", ["8"] = "4", ["20s"] = "8s" };
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "guides", "plan.md"));
        var question = Regex.Match(page, "(?m)^twolayerchain plan (--devices.* --sites .*)$").Groups[1].Value;
        question += $" {NarrowRadio} {SpreadCells}";
        string[] arguments = [.. question.Split(' ').Select(word => smaller.GetValueOrDefault(word, word))];

        var (result, answer, folder) = Plan([.. arguments, "--threads", "1"]);

        Assert.Equal(4, result.ExitCode);
        Assert.Matches(
            @"^Two-layer misses your 8 s deadline\. One way to meet it: a model of .* as planned .* "
                + @"a model of .* 100 % .* samples per device .* 100 % .* Simulated: ",
            answer);
        Assert.InRange(result.Out.Split('\n').Length, 10, 30);
        Assert.Matches(
            @"FLchain with 1 shard is too slow as well .* 6\.4 MB that trains in 1[01].* "
                + @"a deadline of \d+ s can be met",
            Plan([.. arguments, "--verbose"]).Answer);
        Assert.Empty(ResultFolderCheck.Problems(folder));

        // Training alone takes longer than the deadline, so no change to the transfers can help.
        var changes = ResultFolderCheck.Rows(Path.Combine(folder, "changes.csv")).ToDictionary(row => row["lever"]);
        const string LessTraining = "local-training+sampling";
        Assert.All(["model-size", LessTraining], lever => Assert.Equal("confirmed", changes[lever]["status"]));
        Assert.All(["backhaul", "compression"], lever => Assert.Equal("insufficient", changes[lever]["status"]));

        var report = File.ReadAllText(Path.Combine(folder, "report.html"));
        Assert.Matches("(?s)<section class=\"brief\".*One way to meet it.*target 8 s.*<details", report);
        Assert.DoesNotMatch("not as expected|asks for", report);

        // A plan that starts from a remedy reaches the same conclusion by its own test.
        var settings = changes[LessTraining]["settings"].Split("; ").SelectMany(setting => new[] { "--set", setting });
        var remedied = Plan([.. arguments, .. settings, "--set", "plan.runs=160"]);
        Assert.StartsWith("Use two-layer with 1 shard", remedied.Answer, StringComparison.Ordinal);
    }

    [Fact]
    public void The_headline_says_that_an_outage_misses_the_deadline()
    {
        string[] stated = $"{NarrowRadio} {LeadersInTurn}".Split(' ');
        var (result, answer, folder) =
            Plan([.. Small, "--deadline", "1s", "--outages", "1", "--network", Towns, .. stated]);

        Assert.Equal(4, result.ExitCode);
        Assert.Matches(
            @"^With 1 site down, two-layer misses your 1 s deadline\. One way .* as planned, 1 site down [\d.]+ s .*"
                + "a leader timeout of (?!.*estimated)",
            answer);
        Assert.Contains(
            "target 1 s", File.ReadAllText(Path.Combine(folder, "figures", "deadline.svg")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(@"a model of 100 kB that trains in 0\.1\d+ s", "--parameters", "25000")]
    [InlineData("a model of 200 kB", "--parameters", "50k", "--set", "environment=metro-5g")]
    [InlineData("a model of 200 kB", "--parameters", "50000")]
    public void The_answer_names_the_model_and_its_training_time(string model, params string[] options) =>
        Assert.Matches(
            model, Plan([.. Small, "--deadline", "1h", "--set", "plan.runs=3", "--verbose", .. options]).Answer);

    [Fact]
    public void A_default_link_rate_is_not_attributed_to_the_network_file()
    {
        var file = study.PathOf("line.gml");
        var nodes = Enumerable.Range(0, 4).Select(id => $"node [ id {id} Latitude 50.{id} Longitude 8 ]");
        File.WriteAllText(
            file,
            $"graph [ {string.Join(' ', nodes)} edge [ source 0 target 1 LinkSpeedRaw 1.0e10 ] "
                + "edge [ source 1 target 2 ] edge [ source 2 target 3 ] ]");

        var (_, answer, _) = Plan([.. Small, "--deadline", "1h", "--network", file, "--set", "plan.runs=1"]);

        Assert.Contains(
            "slowest rated link has 10,000 Mbit/s; 1 Gbit/s for its 2 unrated links", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void A_cheapest_candidate_that_looks_good_is_confirmed_before_the_others_get_more_runs()
    {
        var (_, _, folder) = Plan(["--devices", "16", "--sites", "16", "--deadline", "1h", "--set", "plan.runs=16"]);

        // The search gets three quarters of the runs. The rest gives the other candidates a few runs for the figures.
        var cheapest = ResultFolderCheck.Rows(Path.Combine(folder, "plan.csv"))[0];
        Assert.Equal("12", cheapest["runs"]);
    }

    [Theory]
    [InlineData("--parameters: found '1.6MB'", "--parameters", "1.6MB")]
    [InlineData("--parameters: found '1.6'", "--parameters", "1.6")]
    [InlineData("--parameters: found '2G'", "--parameters", "2G")]
    [InlineData("--parameters: found '0'", "--parameters", "0")]
    [InlineData("keep one", "--parameters", "1M", "--model-size", "2MB")]
    public void An_invalid_number_of_parameters_is_rejected(string message, params string[] options)
    {
        var (result, _, _) = Plan([.. Small, "--deadline", "1s", .. options]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    /// <summary>Runs the command. The answer is its output on one line.</summary>
    private (CliResult Result, string Answer, string Folder) Plan(string[] arguments)
    {
        var folder = Path.Combine(study.NewFolder(), "results");
        var result = InProcessCli.RunAsTyped(["plan", .. arguments, "--output", folder, "--progress", "off"]);
        return (result, Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
