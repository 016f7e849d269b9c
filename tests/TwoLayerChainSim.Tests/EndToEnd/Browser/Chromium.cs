using System.Runtime.CompilerServices;
using PuppeteerSharp;
using TwoLayerChainSim.Studies.Programs.Processes;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd.Browser;

/// <summary>The installed Chromium, started headless on first use and shared by the tests of a class.</summary>
public sealed class Chromium : IAsyncLifetime
{
    /// <summary>The reason why a browser test is skipped or fails.</summary>
    internal const string Missing = "needs Chromium or Chrome on the PATH, or its path in TLC_CHROMIUM";

    /// <summary>A generous limit for each step, so that a loaded machine does not fail a test.</summary>
    internal const int TimeoutMilliseconds = 180_000;

    private static readonly string[] Names = ["chromium", "chromium-browser", "google-chrome"];

    /// <summary>These flags keep the browser off the network.</summary>
    private static readonly string[] Flags =
    [
        "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
        "--disable-component-update", "--disable-sync",
    ];

    private readonly Lazy<Task<IBrowser>> _browser = new(LaunchAsync);

    /// <summary>The browser's executable; null if none is installed.</summary>
    internal static string? ExecutablePath { get; } = Environment.GetEnvironmentVariable("TLC_CHROMIUM")
        ?? Names.Select(Executable.FindOnPath).FirstOrDefault(path => path is not null);

    /// <summary>The reason for skipping a browser test; null if it runs.</summary>
    internal static string? SkipReason => ExecutablePath is null && !OptionalTool.IsRequired ? Missing : null;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_browser is { IsValueCreated: true, Value.IsCompletedSuccessfully: true })
        {
            await (await _browser.Value).DisposeAsync();
        }
    }

    /// <summary>Opens an HTML file in a window as wide as a phone.</summary>
    internal async Task<PhonePage> OpenAsync(string file) => await PhonePage.OpenAsync(await _browser.Value, file);

    internal async Task<IPage> OpenAddressAsync(string address)
    {
        var page = await (await _browser.Value).NewPageAsync();
        page.DefaultTimeout = page.DefaultNavigationTimeout = TimeoutMilliseconds;
        await page.SetViewportAsync(new ViewPortOptions { Width = 390, Height = 800 });
        await page.GoToAsync(address);
        return page;
    }

    private static Task<IBrowser> LaunchAsync() => Puppeteer.LaunchAsync(new LaunchOptions
    {
        ExecutablePath = ExecutablePath ?? throw new InvalidOperationException($"This test {Missing}."),
        Headless = true,
        Timeout = TimeoutMilliseconds,

        // Chromium does not start as root with its sandbox.
        Args = Environment.IsPrivilegedProcess ? [.. Flags, "--no-sandbox"] : Flags,
    });
}

/// <summary>A test that needs Chromium; skipped without it, except in CI.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class BrowserFactAttribute : FactAttribute
{
    public BrowserFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Chromium.SkipReason;
}

/// <inheritdoc cref="BrowserFactAttribute"/>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class BrowserTheoryAttribute : TheoryAttribute
{
    public BrowserTheoryAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Chromium.SkipReason;
}
