using System.Collections.Concurrent;
using PuppeteerSharp;

namespace TwoLayerChainSim.Tests.EndToEnd.Browser;

/// <summary>A page that is open in a browser window 390 pixels wide, and the errors that it has logged.</summary>
internal sealed class PhonePage(IPage page) : IAsyncDisposable
{
    private const int Width = 390;
    private const int Height = 844;

    /// <summary>Lists the innermost elements that widen the page. Content in a box that scrolls does not.</summary>
    private const string FindOverflow = """
        () => {
          document.querySelectorAll("details").forEach(details => details.open = true);
          const width = document.documentElement.clientWidth;
          const scrolls = box =>
            box && (/auto|scroll/.test(getComputedStyle(box).overflowX) || scrolls(box.parentElement));
          const right = box => box.getBoundingClientRect().left + Math.max(box.scrollWidth, box.offsetWidth);
          const wide = [...document.body.querySelectorAll("*")].filter(
            box => box instanceof HTMLElement && !scrolls(box) && right(box) > width + 1);
          const names = wide.filter(box => !wide.some(other => other !== box && box.contains(other))).map(
            box => `<${box.localName}> ${box.textContent.slice(0, 40)}`);
          const pageWidth = document.documentElement.scrollWidth;
          return pageWidth > width ? [...names, `the page is ${pageWidth} pixels wide`] : names;
        }
        """;

    /// <summary>
    /// Waits for animation frames. The player's clock follows frames, so no test depends on real time.
    /// </summary>
    private const string WaitForFrames = """
        async () => {
          for (let frame = 0; frame < 20; frame++) await new Promise(requestAnimationFrame);
        }
        """;

    private const string ReadPlayer = """
        () => [document.querySelector(".player output").value, document.querySelector(".episode canvas").toDataURL()]
        """;

    private readonly ConcurrentQueue<string> _errors = new();

    /// <summary>Uncaught exceptions, console errors and violations of the content security policy.</summary>
    public IEnumerable<string> Errors => _errors;

    public static async Task<PhonePage> OpenAsync(IBrowser browser, string file)
    {
        var page = await browser.NewPageAsync();
        page.DefaultTimeout = Chromium.TimeoutMilliseconds;
        var opened = new PhonePage(page);
        page.PageError += (_, error) => opened._errors.Enqueue(error.Message);
        page.Console += (_, entry) =>
        {
            if (entry.Message.Type == ConsoleType.Error)
            {
                opened._errors.Enqueue(entry.Message.Text);
            }
        };
        await page.SetViewportAsync(new ViewPortOptions { Width = Width, Height = Height });
        await page.GoToAsync(new Uri(file).AbsoluteUri);
        return opened;
    }

    /// <summary>Expands all collapsed sections and describes each element that does not fit the window.</summary>
    public Task<string[]> FindOverflowAsync() => page.EvaluateFunctionAsync<string[]>(FindOverflow);

    /// <summary>
    /// Resizes the window and returns the selectors whose first element is missing or needs scrolling.
    /// </summary>
    public async Task<string[]> FindHiddenAsync(int width, int height, string[] selectors)
    {
        await page.SetViewportAsync(new ViewPortOptions { Width = width, Height = height });
        return await page.EvaluateFunctionAsync<string[]>(
            """
            list => list.split(",").filter(selector => {
              const box = document.querySelector(selector)?.getBoundingClientRect();
              return !box || box.bottom > innerHeight || box.right > innerWidth;
            })
            """,
            string.Join(',', selectors));
    }

    /// <summary>Clicks the player's button with the given text.</summary>
    public Task ClickAsync(string text) => page.EvaluateFunctionAsync(
        "text => [...document.querySelectorAll('.player button')].find(button => button.textContent === text).click()",
        text);

    /// <summary>Clicks each button of the player and of the legends once.</summary>
    public Task ClickAllButtonsAsync() => page.EvaluateFunctionAsync(
        "() => document.querySelectorAll('.player button, .curves button').forEach(button => button.click())");

    /// <summary>Returns whether the player's clock and its map both change over some animation frames.</summary>
    public async Task<bool> IsPlayingAsync()
    {
        var before = await page.EvaluateFunctionAsync<string[]>(ReadPlayer);
        await page.EvaluateFunctionAsync(WaitForFrames);
        var after = await page.EvaluateFunctionAsync<string[]>(ReadPlayer);
        return before[0] != after[0] && before[1] != after[1];
    }

    /// <summary>Returns whether the player's clock has left zero after some animation frames.</summary>
    public async Task<bool> HasStartedAsync()
    {
        await page.EvaluateFunctionAsync(WaitForFrames);
        return await page.EvaluateExpressionAsync<bool>(
            "parseFloat(document.querySelector('.player output').value) > 0");
    }

    /// <summary>Returns the value of a JavaScript expression, regardless of the content security policy.</summary>
    public Task<T> EvaluateAsync<T>(string expression) => page.EvaluateExpressionAsync<T>(expression);

    /// <summary>Runs a script in the page, regardless of its content security policy.</summary>
    public Task RunAsync(string script) => page.EvaluateExpressionAsync(script);

    public ValueTask DisposeAsync() => page.DisposeAsync();
}
