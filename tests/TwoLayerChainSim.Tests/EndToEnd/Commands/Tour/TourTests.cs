using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Commands.Tour;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd.Browser;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The tour at its real size, against its commands and the README.</summary>
[Trait("Category", "EndToEnd")]
public class TourTests(TourTests.Tour tour, TinyStudy scratch, Chromium chromium)
    : IClassFixture<TourTests.Tour>, IClassFixture<TinyStudy>, IClassFixture<Chromium>
{
    private static readonly string Readme = File.ReadAllText(Path.Combine(SourceTree.Root, "README.md"));

    [Fact]
    public void It_gives_four_answers_that_each_fit_a_screen() => AssertVerdicts(tour.Result);

    [Theory]
    [Trait("Category", "LongFindings")]
    [InlineData("2")]
    [InlineData("3")]
    [InlineData("4")]
    [InlineData("5")]
    public void The_verdicts_hold_for_other_seeds(string seed)
    {
        var result = InProcessCli.RunAsTyped("tour", "--seed", seed, "--output", scratch.NewFolder());

        AssertVerdicts(result);
        Assert.Equal(4, Regex.Count(result.Out, $"(?m) --seed {seed}$"));
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void With_the_same_check_the_others_are_almost_as_accurate() => Assert.Matches(
        @"Two-layer 0\.88 .* FLchain 0\.8[67] .* BlockFL \(BFT\) 0\.8[67] ",
        Flatten(InProcessCli.RunAsTyped(
            "compare", "paper", "--set", "compare.defence=same", "--output", scratch.NewFolder()).Out));

    [Theory]
    [Trait("Category", "LongFindings")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void The_check_excludes_the_attackers_also_for_a_server(int seed)
    {
        double[] Train(string options) =>
        [
            .. CommandReply.Ask(
                    "compare --environment feng2022 --devices 20 --attackers 60% --replications 3 --designs "
                        + $"two-layer,central --set learning.validation-samples=10 --seed {seed} {options}",
                    scratch.NewFolder())
                .ReadRows("table.csv").Select(row => double.Parse(row["Accuracy"])),
        ];

        var withCheck = Train("--set compare.defence=same");

        Assert.InRange(withCheck[1], 0.8, 1);
        Assert.InRange(Train("--set two-layer.quality-check=none")[0], 0, withCheck[0] - 0.2);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_printed_command_gives_its_block(int index)
    {
        var step = TourStep.All[index];
        var lines = Regex.Split(tour.Result.Out.Split(step.Heading)[1], @"\n\n(\d\.|Report:) ")[0].Split('\n');
        var folder = scratch.NewFolder();

        var alone = InProcessCli.RunAsTyped([.. lines[1].Split(' ')[2..], "--threads", "1", "--output", folder]);

        Assert.Contains(lines, line => line.StartsWith('─'));
        Assert.StartsWith($"{string.Join('\n', lines[2..])}\n\n", alone.Out);
        Assert.Equal(tour.Read($"{step.Folder}/metrics.csv"), File.ReadAllText(Path.Combine(folder, "metrics.csv")));
    }

    [Theory]
    [Trait("Category", "LongManual")]
    [InlineData(0)]
    [InlineData(2)]
    public void A_printed_comparison_gives_its_block(int index) => A_printed_command_gives_its_block(index);

    [Fact]
    public void Every_number_of_the_README_is_printed_by_its_command()
    {
        var printed = Flatten(tour.Result.Out.Replace("█", ""));
        var rows = Regex.Matches(Readme, @"(?m)^\|.* s \|.*").Select(row => Flatten(row.Value.Replace('|', ' ')));
        var headlines = Regex.Matches(Readme, @"(?m)^\*\*((Under|Use) [^*]+)").Select(bold => bold.Groups[1].Value);
        string[] phrases = ["attackers are shut out by episode 5", "at 50 devices per site"];
        var prose = Regex.Replace(Readme, @"```[^`]+```|`[^`]+`|\]\([^)]+\)|(?m)^\|.*", "");

        Assert.Equal((8, 2), (rows.Count(), headlines.Count()));
        Assert.All(rows.Concat(headlines).Concat(phrases), text => Assert.Contains(text, printed));
        Assert.Equal(
            "11 2022 30 0.86 50 3 3 8 5 12",
            string.Join(' ', Regex.Matches(prose, @"(?<=\s)\d+(\.\d+)?").Select(number => number.Value)));
        Assert.InRange(Flatten(prose).Split(' ').Length, 1, 1000);
        Assert.InRange(Flatten(Readme).Split(' ').Length, 1, 1050);
        GoldenFile.AssertHasText(
            Path.Combine(SourceTree.Root, "docs/images/paper.svg"), tour.Read("designs/figures/paper.svg"));
    }

    [Fact]
    public void The_figure_of_the_paper_draws_the_slowest_point()
    {
        var ticks = Regex.Matches(tour.Read("designs/figures/paper.svg").Split(">(b) ")[1], @"""end"">([\d.]+)<");
        var delays = tour.Read("designs/figures/paper.csv").Split('\n').Where(row => row.StartsWith('b'));
        static double Parse(string text) => double.Parse(text, CultureInfo.InvariantCulture);

        Assert.InRange(delays.Max(row => Parse(row.Split(',')[5])), 3, ticks.Max(tick => Parse(tick.Groups[1].Value)));
    }

    [Fact]
    public void The_accuracy_of_FLchain_with_a_check_is_that_of_the_findings()
    {
        var findings = File.ReadAllText(Path.Combine(SourceTree.Root, "docs/evidence/findings/paper.md"));

        var measured = double.Parse(Regex.Match(findings, @"\| 3 \| FLchain \|[^|]+\| (\S+)").Groups[1].Value);

        Assert.Contains($"FLchain reaches {measured:0.00}", Readme);
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_figure_of_throughput_in_the_guide_is_drawn_by_its_command()
    {
        var guide = File.ReadAllText(Path.Combine(SourceTree.Root, "docs/guides/plan.md"));
        var command = Regex.Match(guide, "twolayerchain (compare .*--transactions [0-9,]+)").Groups[1].Value;

        var figure = CommandReply.Ask(command, scratch.NewFolder()).GetPath("figures/transactions.svg");

        GoldenFile.AssertHasText(
            Path.Combine(SourceTree.Root, "docs/images/transactions.svg"), File.ReadAllText(figure));
    }

    [Fact]
    public void The_price_of_the_accuracy_is_the_delay_of_the_attacked_runs()
    {
        double GetDelay(string design) => ResultFolderCheck.Rows(Path.Combine(tour.Folder, "designs/summary.csv"))
            .Where(row => row["scheme"] == design && row["metric"] == "delay" && row["episode"] == "")
            .Where(row => row["study"] == "accuracy").Select(row => double.Parse(row["mean"])).Single();

        Assert.Matches(
            $@"Two-layer \S+ {GetDelay("two-layer"):0.00} s .* FLchain \S+ {GetDelay("flchain"):0.00} s ",
            Flatten(tour.Result.Out));
    }

    [Fact]
    public void The_full_answer_names_the_other_limits_of_the_lead() => Assert.Matches(
        "is faster with [^<]*model sent once [^<]* 3 sites", tour.Read("designs/report.html").Split("<h2")[0]);

    [Fact]
    public void The_data_go_to_each_step_that_trains()
    {
        var folder = scratch.NewFolder();

        var result = InProcessCli.RunAsTyped("tour", "--data", "no such.csv", "--label", "y", "--output", folder);

        Assert.Equal(ExitCodes.BadInput, result.ExitCode);
        Assert.DoesNotContain("rename", result.Error);
        Assert.Equal(
            [true, false, true, true],
            File.ReadLines(Path.Combine(folder, "commands.txt")).Skip(1)
                .Select(command => command.EndsWith(" --data 'no such.csv' --label y")));
        Assert.DoesNotContain("generated", result.Out);
    }

    [Fact]
    public void The_README_and_the_page_have_the_words_of_the_paper()
    {
        string[] chains = ["local chain (LMUC)", "global chain (GMUC)", "(MEC node)"];
        string[] terms = [.. chains, "(D2D)", "(BFT)", "shards", "Stackelberg game", "reputation contract"];
        string ReadHeader(string page) => tour.Read(page).Split("</header>")[0];

        Assert.All(terms, term => Assert.Contains(term, Readme));
        Assert.All(terms, term => Assert.Contains(term, ReadHeader("report.html")));
        Assert.All(chains, term => Assert.Contains(term, ReadHeader("shards/report.html")));
    }

    [Fact]
    public void Each_block_links_to_an_intact_study_on_SimSharp()
    {
        Assert.All(TourStep.All, step =>
        {
            Assert.Contains($"href=\"{step.Folder}/report.html\"", tour.Read("report.html"));
            Assert.Contains("\"engine\": \"simsharp\"", tour.Read($"{step.Folder}/timing.json"));
        });
        Assert.Equal(4, Regex.Count(InProcessCli.RunAsTyped("doctor", tour.Folder).Out, "files are intact"));
        Assert.Equal(
            ["paper", "shards", "accuracy-by-attackers", "work", "reputation"],
            Regex.Matches(tour.Read("report.html"), @"download=""([\w-]+)\.svg").Select(one => one.Groups[1].Value));
    }

    [Fact]
    public void Doctor_checks_the_studies_of_a_tour_with_other_questions()
    {
        var folder = Directory.CreateDirectory(scratch.NewFolder()).FullName;
        foreach (var file in Directory.GetFiles(tour.Folder, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(folder, Path.GetRelativePath(tour.Folder, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        var pay = Path.Combine(folder, "pay");
        Directory.Move(Path.Combine(folder, "incentives"), pay);
        Assert.NotEqual(ExitCodes.Done, InProcessCli.RunAsTyped("doctor", folder).ExitCode);

        var commands = tour.Read("commands.txt").Replace("run incentives\n", "run --incentive combined\n");
        File.WriteAllText(Path.Combine(folder, "commands.txt"), commands);
        Assert.Equal(ExitCodes.Done, InProcessCli.RunAsTyped("doctor", folder).ExitCode);

        File.AppendAllText(Path.Combine(pay, "summary.csv"), "changed");
        Assert.Contains("summary.csv was changed", InProcessCli.RunAsTyped("doctor", folder).Error);

        Directory.Delete(pay, recursive: true);
        Assert.Contains("only 3 of the 4 commands", InProcessCli.RunAsTyped("doctor", folder).Error);
    }

    [Fact]
    public void The_figure_of_attackers_has_the_accuracies_of_the_table()
    {
        var table = ResultFolderCheck.Rows(Path.Combine(tour.Folder, "attackers/table.csv")).Take(4).ToArray();
        var figure = ResultFolderCheck.Rows(Path.Combine(tour.Folder, "attackers/figures/accuracy-by-attackers.csv"));

        Assert.Equal(table.Select(row => row["Attackers"]), figure.Select(row => $"{row["attackers_percent"]} %"));
        Assert.All(table.Zip(figure), pair =>
            Assert.Equal(double.Parse(pair.First["FLchain"]), double.Parse(pair.Second["flchain_accuracy"]), 0.0006));
    }

    [BrowserFact]
    public async Task The_page_opens_with_the_two_curves()
    {
        await using var page = await chromium.OpenAsync(Path.Combine(tour.Folder, "report.html"));

        string[] parts = [".brief .verdict", ".brief svg", ".ledger .view table"];
        Assert.Equal([parts[^1]], await page.FindHiddenAsync(width: 1280, height: 800, parts));
    }

    [Fact]
    public void A_step_that_fails_ends_the_tour_and_its_folder_can_be_moved_aside()
    {
        using var cli = new CliRunner();
        File.WriteAllText(Path.Combine(cli.Folder, "paper.yaml"), "name: mine\n");

        var failed = cli.Run("tour", "--output", "t", "--format", "json");
        var refused = cli.Run("tour", "--output", "t");
        cli.Run("tour", "--output", "t", "--force", "--seed", "7");

        Assert.Equal(ExitCodes.BadInput, failed.ExitCode);
        Assert.Matches("(?s)paper.yaml.*the tour stopped", failed.Error);
        Assert.Equal(0, JsonElement.Parse(failed.Out).GetProperty("tables").GetProperty("tour").GetArrayLength());
        Assert.Contains("holds a tour; --force", refused.Error);
        Assert.Contains("paper --seed 7", File.ReadAllText(Path.Combine(cli.Folder, "t/commands.txt")));
        Assert.DoesNotContain("--seed", File.ReadAllText(Path.Combine(cli.Folder, "t.bak-1/commands.txt")));
        Assert.Contains("designs", cli.Run("doctor", "t").Error);
        Assert.Contains("unrelated files", cli.Run("tour", "--output", ".", "--force").Error);
    }

    private static void AssertVerdicts(CliResult result)
    {
        var lines = result.Out.TrimEnd().Split('\n').SkipLast(1).ToArray();

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.DoesNotContain(lines, line => line.Length > 80 && line[0] != '$');
        Assert.All(
            Regex.Split(result.Out, @"\n\n(?=\d\. |Report: )")[1..5],
            block => Assert.InRange(block.Split('\n').Length, 8, 20));
        Assert.Matches(
            @"Under attack, two-layer learns best, but FLchain is faster\. .* Two-layer 0\.8\d [34]\.\d\d s .*"
            + @"FLchain 0\.7\d 1\.\d\d s .* only two-layer checks .* With radio limits, .* FLchain beats two-layer .* "
            + @"Use 3 shards\. More are faster, .* <- use .* ! .* poison .* "
            + "Two-layer and FLchain checked (keep their|lose up to . points of) accuracy (even )?if 60 % attack. "
            + @".* Devices that compute faster earn more\. All attackers are shut out",
            Flatten(result.Out));
    }

    private static string Flatten(string text) => Regex.Replace(text, @"\s+", " ").Trim();

    public sealed class Tour : IDisposable
    {
        private readonly TinyStudy _scratch = new();
        private readonly Lazy<(string Folder, CliResult Result)> _run;

        public Tour() => _run = new(() =>
        {
            var folder = _scratch.NewFolder();
            return (folder, InProcessCli.RunAsTyped("tour", "--output", folder));
        });

        public string Folder => _run.Value.Folder;

        internal CliResult Result => _run.Value.Result;

        public string Read(string file) => File.ReadAllText(Path.Combine(Folder, file));

        public void Dispose() => _scratch.Dispose();
    }
}
