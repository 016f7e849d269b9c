using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Cli.Explore;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Browser;

[Trait("Category", "EndToEnd")]
public sealed class ExploreTests(Chromium chromium) : IClassFixture<Chromium>, IDisposable
{
    private const string Undecided = "class=\"verdict\">[^<]*(one replication cannot confirm|too close to rank)";
    /// <summary>A job of a minute or more.</summary>
    private const string Large = "sites=100&devices=20&network=public-5g";

    private const string IsDone = "document.querySelector('#status').textContent === 'Done.'";

    private readonly CliRunner _cli = new();

    [BrowserFact]
    [Trait("Category", "LongManual")]
    public async Task A_moved_slider_shows_the_numbers_of_the_displayed_commands()
    {
        using var server = Start();
        await using var page = await chromium.OpenAddressAsync($"{server.Address}#sites=4&devices=2&attackers=20%25");
        Task<string> ReadAsync(string selector) =>
            page.EvaluateExpressionAsync<string>($"document.querySelector('{selector}').innerText");
        await page.WaitForExpressionAsync(IsDone);

        await page.FocusAsync("#sites-input");
        await page.Keyboard.PressAsync("ArrowRight");
        await page.WaitForExpressionAsync(IsDone);

        var command = await ReadAsync("#command code");
        Assert.Contains("--sites 8", command);
        var (printed, folder) = Run(command);
        Assert.Contains(Flatten(await ReadAsync("#answer .verdict")), printed);
        var row = Flatten(await ReadAsync("#answer tr:nth-child(3)"));
        Assert.True(printed.Contains(row), $"{row} is not in: {printed}");
        var steps = (await ReadAsync("#shards code")).Split(" && ");
        _cli.Run(steps[0].Split(' ')[1..]);
        Assert.Contains(Flatten(await ReadAsync("#shards .verdict")), Run(steps[1]).Printed);
        Assert.Equal(6, await page.EvaluateExpressionAsync<int>("document.querySelectorAll('figure > svg').length"));
        Assert.Equal(390, await page.EvaluateExpressionAsync<int>("document.documentElement.scrollWidth"));

        async Task<string> DownloadAsync(string name) => Encoding.UTF8.GetString(Convert.FromBase64String(
            await page.EvaluateExpressionAsync<string>(
                $"document.querySelector('[download=\"{name}\"]').href.split(',')[1]")));
        Assert.Equal(File.ReadAllText($"{folder}/figures/reputation.csv"), await DownloadAsync("reputation.csv"));
        _cli.Write("saved.yaml", await DownloadAsync("compare.yaml"));
        var saved = Run("twolayerchain compare saved.yaml").Folder;
        Assert.Equal(File.ReadAllText($"{folder}/summary.csv"), File.ReadAllText($"{saved}/summary.csv"));
        _cli.Write("shards.yaml", await DownloadAsync("plan.yaml"));
        Assert.Contains(Flatten(await ReadAsync("#shards .verdict")), Run("twolayerchain plan shards.yaml").Printed);

        await page.ReloadAsync();
        await page.WaitForExpressionAsync(IsDone);
        Assert.Equal(command, await ReadAsync("#command code"));

        await page.ClickAsync("#watch");
        await page.WaitForExpressionAsync("!!frames[0]?.document.querySelector('.player button')");
    }

    [BrowserFact]
    [Trait("Category", "LongRandom")]
    public async Task An_impossible_choice_gets_its_message_and_leaves_the_charts_stale()
    {
        using var server = Start();
        await using var page = await chromium.OpenAddressAsync($"{server.Address}#sites=2&devices=2&shards=2");
        await page.WaitForSelectorAsync("#delay:not(.stale) svg");

        await page.FocusAsync("#shards-input");
        await page.Keyboard.PressAsync("ArrowRight");
        await page.WaitForExpressionAsync(IsDone);

        Assert.StartsWith(
            "Shards: found 3 (above Sites",
            await page.EvaluateExpressionAsync<string>("document.querySelector('#shards-error').innerText"));
        Assert.NotNull(await page.QuerySelectorAsync("#delay.stale svg"));
    }

    [BrowserFact]
    [Trait("Category", "LongManual")]
    public async Task The_switch_As_published_is_on_in_the_paper_and_changes_the_command()
    {
        using var server = Start();
        await using var page = await chromium.OpenAddressAsync($"{server.Address}#sites=2&devices=2");
        async Task<string> ClickAsync(string selector)
        {
            await page.EvaluateExpressionAsync($"document.querySelector('{selector}').click()");
            await page.WaitForSelectorAsync("#command:not(.stale) code");
            return await page.EvaluateExpressionAsync<string>("document.querySelector('#command code').innerText");
        }

        Assert.Contains("--as-published", await ClickAsync("#published-input"));
        Assert.DoesNotContain("published", await ClickAsync("#published-input"));
        Assert.Contains("--as-published", await ClickAsync("[data-preset]"));
        Assert.True(await page.EvaluateExpressionAsync<bool>("document.querySelector('#published-input').checked"));
        Assert.DoesNotContain("published", await ClickAsync("[data-preset]:nth-child(2)"));
    }

    [BrowserFact]
    [Trait("Category", "LongManual")]
    public async Task A_long_training_starts_by_itself_and_gives_way_to_a_change()
    {
        using var server = Start("--set", "learning.local-epochs=30");
        await using var page = await chromium.OpenAddressAsync($"{server.Address}#sites=8&devices=10");
        await page.WaitForExpressionAsync("/Training|Done/.test(document.querySelector('#status').textContent)");
        Assert.False(await page.EvaluateExpressionAsync<bool>(IsDone));

        await page.EvaluateExpressionAsync("location.hash = 'sites=2&devices=2'");

        await page.WaitForExpressionAsync(
            $"{IsDone} && document.querySelector('#command code').innerText.includes('--sites 2 ')");
        Assert.NotNull(await page.QuerySelectorAsync("#accuracy:not(.stale) svg"));
    }

    [Fact]
    public async Task The_server_answers_only_its_own_page()
    {
        using var server = Start();
        var port = new Uri(server.Address).Port;
        async Task<int> AskAsync(string address, string header = "Accept", string value = "*/*", string method = "GET")
        {
            using var request = new HttpRequestMessage(new(method), address) { Headers = { { header, value } } };
            using var response = await server.Client.SendAsync(request);
            return (int)response.StatusCode;
        }

        using var own = await server.Client.GetAsync(server.Address, TestContext.Current.CancellationToken);
        Assert.StartsWith("default-src 'none'", own.Headers.GetValues("Content-Security-Policy").Single());
        Assert.Equal(200, await AskAsync(server.Address, "Origin", $"http://127.0.0.1:{port}"));
        Assert.Equal(403, await AskAsync($"http://127.0.0.1:{port}/results"));
        Assert.Equal(403, await AskAsync(server.Address[..^1] + "x"));
        Assert.Equal(403, await AskAsync(server.Address, "Origin", "http://example.invalid"));
        Assert.Equal(403, await AskAsync(server.Address, "Origin", "http://127.0.0.1:9"));
        Assert.Equal(403, await AskAsync($"http://127.0.0.1:{port}/?ticket="));
        Assert.Equal(200, await AskAsync($"{server.Address}&id=a&vscodeBrowserReqId=1"));
        foreach (var host in (string[])[$"localhost:{port}", "localhost", "127.0.0.1:9000", "[::1]:9000"])
        {
            Assert.Equal(200, await AskAsync(server.Address, "Host", host));
            Assert.Equal(403, await AskAsync($"http://127.0.0.1:{port}/", "Host", host));
        }

        foreach (var host in (string[])["example.invalid", "localhost.example.invalid", "127.0.0.1.example.invalid"])
        {
            Assert.Equal(403, await AskAsync(server.Address, "Host", $"{host}:{port}"));
        }

        Assert.Equal(405, await AskAsync(server.Address, method: "DELETE"));
        Assert.Equal(404, await AskAsync(server.Locate("explore.js", "sites=4")));
        Assert.Equal(400, await AskAsync(server.Locate("results", "learning.program=mine.py")));
        Assert.Equal(400, await AskAsync(server.Locate("results", "network=mine.yaml")));
        Assert.Equal(400, await AskAsync(server.Locate("results", "designs=flchain,--help")));
        Assert.Contains(
            "Run: twolayerchain compare --sites 100",
            await server.ReadFirstAsync("answer", $"{Large}&designs=blade-fl"));
        Assert.Equal(
            IPAddress.Loopback,
            IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().First(one => one.Port == port).Address);
        Assert.Contains("choose another port", _cli.Run("explore", "--port", $"{port}").Error);
    }

    [ProgramFact("script --version")]
    [Trait("Category", "Linux")]
    public async Task The_browser_gets_a_single_use_address_and_is_out_of_the_reach_of_the_terminal()
    {
        // The seventh field of stat is the controlling terminal, from which Ctrl-C would come.
        _cli.Write("xdg-open", "#!/bin/sh\necho \"$1 $(cut -d' ' -f7 /proc/$$/stat)\" > opened\n");
        _cli.Execute("sh", "-c", "chmod +x xdg-open; mkfifo opened");
        _cli.Environment["PATH"] = $"{_cli.Folder}:{Environment.GetEnvironmentVariable("PATH")}";
        _cli.Environment["DISPLAY"] = ":77";
        using var terminal = _cli.StartProgram("script", ["-qec", $"dotnet '{_cli.Program}' explore", "/dev/null"]);
        try
        {
            var opened = _cli.Execute("cat", "opened").Out;
            Assert.Matches(@"^http://127\.0\.0\.1:\d+/\?ticket=\w+ 0$", opened);

            var address = opened.Split(' ')[0];
            using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            using var wrong = await client.GetAsync($"{address}0");
            using var first = await client.GetAsync(address);
            using var reloaded = await client.GetAsync(first.RequestMessage!.RequestUri);
            using var second = await client.GetAsync(address);
            using var asToken = await client.GetAsync(address.Replace("ticket", "token"));
            HttpResponseMessage[] responses = [wrong, first, reloaded, second, asToken];
            Assert.Equal([403, 200, 200, 403, 403], responses.Select(response => (int)response.StatusCode));
        }
        finally
        {
            terminal.Kill(entireProcessTree: true);
        }
    }

    [Fact]
    public void The_program_of_a_variant_is_named_before_the_page_loads()
    {
        _cli.Write("rules.py", "");
        using var server =
            Start(_cli.Write("s.yaml", "compare: {variants: {A: {}, B: {learning.program: [python, rules.py]}}}"));
        server.Process.Kill();

        Assert.Contains("rules.py", server.Process.StandardError.ReadToEnd());
    }

    [Theory]
    [InlineData("GET / HTTP/1.1\r\nHost: localhost\r\n", 0, "\r\n", true)]
    [InlineData("GET / HTTP/1.1\r\nCookie: ", 30_000, "\r\n\r\n", true)]
    [InlineData("GET / HTTP/1.1\r\nCookie: ", 70_000, "\r\n\r\n", false)]
    [InlineData("GET / HTTP/1.1\r\nHost: localhost\r\n", 0, "", false)]
    [InlineData("hello", 0, "\r\n\r\n", false)]
    public async Task Only_a_whole_request_of_bounded_size_is_valid(string start, int filler, string end, bool isValid)
    {
        using var request = new MemoryStream(Encoding.ASCII.GetBytes(start + new string('x', filler) + end));

        Assert.Equal(isValid, (await HttpExchange.ReadAsync(request)).IsValid);
    }

    [Fact]
    public async Task The_first_answer_names_no_winner_and_a_new_job_ends_the_running_one()
    {
        using var server = Start();
        await using var first =
            server.ReadAsync(Large).Where(part => part.Id is "answer" or "shards")
                .GetAsyncEnumerator(TestContext.Current.CancellationToken);
        await first.MoveNextAsync();
        Assert.Matches(Undecided, first.Current.Html);

        Assert.Contains("2 sites", await server.ReadFirstAsync("answer", "sites=2"));
        while (await first.MoveNextAsync())
        {
            Assert.NotEqual("shards", first.Current.Id);
        }
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public async Task A_closed_tab_stops_its_runs()
    {
        using var server = Start();
        await server.ReadFirstAsync("status", Large);
        for (var before = TimeSpan.MinValue; server.Process.TotalProcessorTime > before + TimeSpan.FromSeconds(0.05);)
        {
            before = server.Process.TotalProcessorTime;
            await Task.Delay(1000, TestContext.Current.CancellationToken);
        }

        // A job that had gone on would have cached all replications, and its first answer would name the winner.
        Assert.Matches(Undecided, await server.ReadFirstAsync("answer", Large));
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public async Task Two_hundred_changes_fit_into_a_small_heap()
    {
        _cli.Environment["DOTNET_GCHeapHardLimit"] = "6000000"; // Hexadecimal: 96 MiB.
        using var server = Start();
        var changes =
            from sites in (int[])[2, 3, 4, 8, 12]
            from percent in (int[])[0, 10, 20, 30, 40]
            from rate in (int[])[10, 20, 50, 100]
            from devices in (int[])[2, 5]
            select $"sites={sites}&attackers={percent}%25&rate={rate}+Mbit/s&devices={devices}";
        foreach (var values in changes)
        {
            Assert.Contains("<table", await server.ReadFirstAsync("answer", values));
        }
    }

    [Theory]
    [InlineData("feng2022", "3 sites")]
    [InlineData("mobility", "7 sites")]
    [InlineData("hospitals", "Permissioned chain")]
    [Trait("Category", "LongRandom")]
    public async Task A_scenario_is_the_base_and_a_signal_ends_the_command_without_files(string name, string expected)
    {
        using var server = Start(name);
        Assert.Contains(expected, await server.ReadFirstAsync("answer", "shards=1"));
        if (!OperatingSystem.IsWindows())
        {
            _cli.Execute("sh", "-c", $"kill {server.Process.Id}");
            await server.Process.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.Equal(0, server.Process.ExitCode);
        }

        Assert.Empty(Directory.GetFileSystemEntries(_cli.Folder));
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public async Task The_shards_and_the_stages_are_those_of_the_design_in_the_verdict()
    {
        _cli.Write("mine.yaml", """
            environment: metro-5g
            episodes: 1
            replications: 4
            network: {mec-nodes: 4, devices-per-mec: 3}
            backbone: {rate: 20 Mbit/s}
            attacks: {malicious-fraction: 0.3, malicious-mec-nodes: 1, malfunctioning-mec-nodes: 0}
            learning: {mode: timing-only}
            compare:
              defence: own
              delay-replications: 0
              variants:
                Small: {scheme: flchain, compression.bits: 8, backbone.rate: 10 Mbit/s}
            """);
        using var server = Start("mine.yaml");
        var parts = await server.ReadLastAsync("attackers=0%25&compromised=0");

        var seconds = FindNumber(parts["answer"], @"takes ([\d.]+) s");
        Assert.Equal(seconds, FindNumber(parts["shards"], @"takes ([\d.]+) s"), tolerance: 0.02 * seconds);
        Assert.Equal(seconds, SumStages(parts["stages"]), tolerance: 0.01 * seconds);
        Assert.Contains("--variant small", parts["shards"]);
        Assert.Contains("no attackers", parts["shards"]);
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public async Task The_stages_include_a_late_fault()
    {
        _cli.Write("late.yaml", """
            episodes: 14
            replications: 2
            network: {mec-nodes: 2, devices-per-mec: 2}
            learning: {mode: timing-only}
            compare: {delay-schemes: [flchain], accuracy-schemes: [flchain], delay-devices: [2], delay-replications: 2}
            attacks: {malfunctioning-mec-nodes: 0}
            faults: [{kind: slow-device, on: devices, fraction: 1, factor: 1000, from-episode: 13}]
            """);
        using var server = Start("late.yaml");
        var parts = await server.ReadLastAsync("shards=1");

        var seconds = FindNumber(parts["answer"], @"takes ([\d.]+) s");
        Assert.True(seconds > 4, $"{seconds}");
        Assert.Equal(seconds, SumStages(parts["stages"]), tolerance: 0.01 * seconds);
    }

    public void Dispose() => _cli.Dispose();

    private static string Flatten(string text) => Regex.Replace(text, @"\s+", " ").Trim();

    private static double FindNumber(string html, string pattern) =>
        double.Parse(Regex.Match(html, pattern).Groups[1].Value, CultureInfo.InvariantCulture);

    /// <summary>Adds up the first bar in the CSV file that the chart offers.</summary>
    private static double SumStages(string html)
    {
        var encoded = Regex.Match(html, "stages.csv\" href=\"[^,]*,([^\"]*)").Groups[1].Value;
        var lines = Encoding.UTF8.GetString(Convert.FromBase64String(encoded)).Split('\n');
        return lines[0].Split(',').Zip(lines[1].Split(','))
            .Where(cell => cell.First.EndsWith("_time_s", StringComparison.Ordinal))
            .Sum(cell => double.Parse(cell.Second, CultureInfo.InvariantCulture));
    }

    private ExploreProcess Start(params string[] options) => new(_cli.Start(["explore", "--threads", "2", .. options]));

    private (string Printed, string Folder) Run(string command)
    {
        var folder = Path.Combine(_cli.Folder, Path.GetRandomFileName());
        using var process = _cli.StartProgram("dotnet", [_cli.Program, .. command.Split(' ')[1..], "--output", folder]);
        return (Flatten(CliRunner.Finish(process, TimeSpan.FromMinutes(5)).Out), folder);
    }
}
