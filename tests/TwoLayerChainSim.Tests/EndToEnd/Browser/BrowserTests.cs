using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Browser;

/// <summary>report.html and the episode player in headless Chromium, at the width of a phone.</summary>
[Trait("Category", "EndToEnd")]
public class BrowserTests(TinyStudy study, Chromium chromium) : IClassFixture<TinyStudy>, IClassFixture<Chromium>
{
    private const string LongWord = "fedavg_cifar10_resnet18_dirichlet05_seed7_final";

    private string Report => Path.Combine(study.Baseline, "report.html");

    [BrowserFact]
    public async Task The_short_answer_and_its_figure_need_no_scrolling_on_a_laptop()
    {
        await using var page = await chromium.OpenAsync(Report);

        string[] parts = [".brief .verdict", ".brief table", ".brief svg", ".brief .notes", "main > :last-child"];
        Assert.Equal(["main > :last-child"], await page.FindHiddenAsync(width: 1280, height: 800, parts));
    }

    [BrowserFact]
    public async Task The_player_of_a_report_runs_between_play_and_pause()
    {
        await using var page = await chromium.OpenAsync(Report);
        Assert.False(await page.IsPlayingAsync());

        await page.ClickAsync("Play");
        Assert.True(await page.IsPlayingAsync());

        await page.ClickAsync("Pause");
        Assert.False(await page.IsPlayingAsync());
        await AssertFitsWithoutErrorsAsync(page);
    }

    [BrowserFact]
    public async Task The_page_of_the_player_starts_by_itself()
    {
        var file = study.PathOf("browser-episode.html");
        var result = InProcessCli.RunReal("why", study.Scenario, "--play", file, "--set", $"name={LongWord}");
        Assert.True(result.ExitCode == 0, result.Error);

        await using var page = await chromium.OpenAsync(file);
        Assert.True(await page.HasStartedAsync());
        await AssertFitsWithoutErrorsAsync(page);
    }

    [BrowserFact]
    public async Task Stepping_shows_every_line_of_the_narration_once_and_all_five_steps()
    {
        const string ReadCaption = "document.querySelector('.now').textContent";
        await using var page = await OpenClassroomAsync();

        // The page starts to play by itself, so go back to the first line.
        await page.RunAsync("document.querySelector('[data-order=\"0\"]').click()");
        var lines = await page.EvaluateAsync<int>("document.querySelectorAll('[data-order]').length");
        var captions = new List<string>();
        for (var line = 0; line < lines; line++)
        {
            captions.Add(await page.EvaluateAsync<string>(ReadCaption));
            await page.ClickAsync("Step");
        }

        Assert.Distinct(captions);
        Assert.Equal(
            ["Step 1", "Step 2", "Step 3", "Step 4", "Step 5"], captions.Select(text => text[..6]).Distinct());
        Assert.Equal(captions[0], await page.EvaluateAsync<string>(ReadCaption));
        await page.ClickAsync("Step");
        await page.ClickAsync("Step");
        await page.ClickAsync("Back");
        Assert.Equal(captions[1], await page.EvaluateAsync<string>(ReadCaption));
        await AssertFitsWithoutErrorsAsync(page);
    }

    [BrowserTheory]
    [InlineData("layOutLayers(data, 1200, 0)")]
    [InlineData("layOutMap(data, 1200)")]
    public async Task A_view_keeps_the_devices_of_a_hot_spot_apart_and_uses_the_width(string layOut)
    {
        await using var page = await OpenClassroomAsync();
        var folder = Path.Combine(SourceTree.Root, "src", "TwoLayerChainSim.Answers", "Explaining");
        await page.RunAsync(await File.ReadAllTextAsync(Path.Combine(folder, "Player", "layout.js")));
        await page.RunAsync("var data = JSON.parse(document.querySelector('.episode').dataset.episode)");

        var places = await page.EvaluateAsync<double[][]>($"{layOut}.locate(0)");

        var distances = places.SelectMany(
            (one, i) => places[..i].Select(other => double.Hypot(one[0] - other[0], one[1] - other[1])));
        Assert.Equal(8 + 48, places.Length);
        Assert.InRange(distances.Min(), 24, 100);
        Assert.InRange(places.Min(place => place[0]), 0, 200);
        Assert.InRange(places.Max(place => place[0]), 1000, 1200);
    }

    [BrowserTheory]
    [InlineData("run", "--set", "replications=1")]
    [InlineData(
        "sweep", "--axis", "network.devices-per-mec=2,3", "--variant", $"{LongWord}:",
        "--variant", "b: scheme=flchain")]
    [InlineData("stress", "--set", "stress.trials=3", "--set", "stress.replications=1")]
    [InlineData(
        "plan", "--set", "plan.vary=['network.devices-per-mec=2,3']", "--set", "plan.targets=['delay p50 <= 100 s']")]
    public async Task A_report_with_long_names_fits_a_phone(string command, params string[] options)
    {
        string[] names = ["--set", $"name={LongWord}", "--set", $"description={LongWord}"];
        var folder = study.Done(command, study.Scenario, $"browser-{command}", [.. options, .. names]);

        await using var page = await chromium.OpenAsync(Path.Combine(folder, "report.html"));
        await AssertFitsWithoutErrorsAsync(page);
    }

    [BrowserFact]
    public async Task The_checks_detect_a_blocked_script()
    {
        var tampered = study.PathOf("browser-tampered.html");
        File.WriteAllText(
            tampered, File.ReadAllText(Report).Replace("PLAY_SECONDS", "SECONDS", StringComparison.Ordinal));

        await using var page = await chromium.OpenAsync(tampered);
        await page.FindOverflowAsync();
        Assert.Contains(page.Errors, error => error.Contains("Content Security Policy", StringComparison.Ordinal));
    }

    [BrowserFact]
    public async Task The_checks_detect_a_player_that_throws_and_an_element_that_is_too_wide()
    {
        await using var page = await chromium.OpenAsync(Report);
        await page.RunAsync(
            "CanvasRenderingContext2D.prototype.clearRect = null; document.querySelector('h1').style.width = '400px'");
        await page.ClickAsync("Play");

        Assert.False(await page.IsPlayingAsync());
        Assert.Contains(page.Errors, error => error.Contains("clearRect", StringComparison.Ordinal));
        Assert.Contains("<h1> A study for tests", await page.FindOverflowAsync());
    }

    private Task<PhonePage> OpenClassroomAsync()
    {
        var file = study.PathOf("browser-classroom.html");
        if (!File.Exists(file))
        {
            Assert.Equal(0, InProcessCli.RunReal("why", "classroom", "--play", file).ExitCode);
        }

        return chromium.OpenAsync(file);
    }

    private static async Task AssertFitsWithoutErrorsAsync(PhonePage page)
    {
        var overflow = await page.FindOverflowAsync();
        await page.ClickAllButtonsAsync();
        string[] problems = [.. overflow, .. await page.FindOverflowAsync(), .. page.Errors];
        Assert.True(problems.Length == 0, string.Join('\n', problems.Distinct()));
    }
}
