using Microsoft.Extensions.Logging;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The progress display on standard error.</summary>
/// <remarks>
/// In live mode (the default on a terminal), one line is rewritten in place with carriage returns and spaces, without
/// escape codes. In plain mode, a line is written after 10 s and then once a minute. The mode <c>auto</c> is live if
/// the writer can rewrite a line, and plain otherwise.
/// </remarks>
internal sealed class ProgressReporter : IProgress<ExperimentProgress>, IDisposable
{
    private const int MaximumColumns = 80;
    private static readonly TimeSpan LiveInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan FirstPlainLineDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PlainInterval = TimeSpan.FromSeconds(60);

    private readonly Lock _lock = new();
    private readonly TextWriter _writer;
    private readonly TimeProvider _clock;
    private readonly long _start;

    /// <summary>The function that returns the terminal width in live mode; null in the other modes.</summary>
    private readonly Func<int>? _getTerminalWidth;

    /// <summary>The timer that refreshes the display; null if progress is off.</summary>
    private readonly ITimer? _timer;
    private ExperimentProgress _latest;

    /// <summary>
    /// The timestamp of the first report with a known total, from which the remaining time is estimated.
    /// </summary>
    private long? _workStart;
    private bool _isDisposed;
    private bool _showsHint;

    /// <param name="mode"><c>auto</c>, <c>live</c>, <c>plain</c> or <c>off</c>.</param>
    /// <param name="columns">
    /// The function that returns the current terminal width, or null if the writer cannot rewrite a line.
    /// </param>
    public ProgressReporter(string mode, TextWriter writer, Func<int>? columns, TimeProvider clock)
    {
        _writer = writer;
        _clock = clock;
        _start = clock.GetTimestamp();
        _getTerminalWidth = mode switch
        {
            "live" => columns ?? (() => MaximumColumns),
            "auto" => columns,
            _ => null,
        };
        if (mode != "off")
        {
            _timer = _getTerminalWidth is null
                ? clock.CreateTimer(_ => Show(), null, FirstPlainLineDelay, PlainInterval)
                : clock.CreateTimer(_ => Show(), null, LiveInterval, LiveInterval);
        }
    }

    public bool CanInterject => _timer is not null && AllowsInterjections;

    /// <summary>False within a command that prints each answer as soon as it is known.</summary>
    private bool AllowsInterjections { get; init; } = true;

    /// <summary>The terminal if the answer follows on the same screen; otherwise null.</summary>
    public Terminal? Screen { get; init; }

    /// <summary>Creates a reporter that writes to standard error, in the mode of <c>--progress</c>.</summary>
    /// <remarks>With <c>--quiet</c>, the mode <c>auto</c> means <c>off</c>.</remarks>
    public static ProgressReporter Create(Terminal terminal, ParseResult parsed)
    {
        var mode = parsed.GetValue(SharedOptions.Progress) ?? "auto";
        var effectiveMode = mode == "auto" && Log.IsQuiet ? "off" : mode;
        var canRewriteLines = terminal.IsErrorOnScreen && Environment.GetEnvironmentVariable("TERM") != "dumb";
        Func<int>? getTerminalWidth = canRewriteLines ? terminal.GetWidth : null;
        return new ProgressReporter(effectiveMode, terminal.Error, getTerminalWidth, TimeProvider.System)
        {
            AllowsInterjections = terminal.TakeOutcome is null,
            Screen = terminal is { IsOutOnScreen: true, IsErrorOnScreen: true } ? terminal : null,
        };
    }

    public void Report(ExperimentProgress value)
    {
        lock (_lock)
        {
            if (value.Notice is { } notice)
            {
                EraseLiveLine();
                var isWarning = notice.StartsWith("warning: ", StringComparison.Ordinal);
                Log.Write(isWarning ? LogLevel.Warning : LogLevel.Information, notice);
            }

            _latest = value;
            _workStart ??= value.Total > 0 ? _clock.GetTimestamp() : null;
        }
    }

    /// <summary>Writes sentences and a table above the progress line. Writes nothing if progress is off.</summary>
    /// <remarks>Sentences before <see cref="StagedStudy.Continuation"/> are the headline of the answer.</remarks>
    public void Interject(IEnumerable<string> sentences, ResultTable? table)
    {
        var emphasis = sentences.Contains(StagedStudy.Continuation) ? Emphasis.Headline : Emphasis.None;

        // As a line of its own, the hint would remain between the headline and the table.
        var movesHint = emphasis == Emphasis.Headline && _getTerminalWidth is not null;
        List<Paragraph> paragraphs =
        [
            .. sentences.Where(sentence => !movesHint || sentence != StagedStudy.Continuation).Select(
                sentence => Paragraph.Wrap(sentence, sentence == StagedStudy.Continuation ? Emphasis.None : emphasis)),
            .. table is null ? [] : new[] { ShortAnswer.FormatTable(table) },
        ];
        if (!CanInterject || paragraphs.All(paragraph => paragraph.Lines.Length == 0))
        {
            return;
        }

        Suspend(() =>
        {
            paragraphs.ForEach(paragraph => paragraph.WriteTo(_writer, Screen is { HasStyles: true }));
            _writer.WriteLine();
            _showsHint |= movesHint;
            if (emphasis == Emphasis.Headline)
            {
                Screen?.ShownEarly.UnionWith(paragraphs.Select(paragraph => paragraph.Text));
            }
        });
    }

    /// <summary>Lets another writer use the screen, without the progress line.</summary>
    public void Suspend(Action write)
    {
        lock (_lock)
        {
            EraseLiveLine();
            write();
        }
    }

    public void Dispose()
    {
        _timer?.Dispose();
        lock (_lock)
        {
            if (!_isDisposed)
            {
                EraseLiveLine();
            }

            _isDisposed = true;
        }
    }

    /// <summary>In live mode, blanks the progress line and moves the cursor to its start.</summary>
    private void EraseLiveLine()
    {
        if (_getTerminalWidth is not null)
        {
            Rewrite(string.Empty);
            _writer.Write('\r');
        }
    }

    private void Show()
    {
        lock (_lock)
        {
            if (_isDisposed)
            {
                return;
            }

            if (_getTerminalWidth is null)
            {
                _writer.WriteLine(FormatProgressLine());
            }
            else
            {
                Rewrite(FormatProgressLine());
            }
        }
    }

    /// <summary>
    /// Overwrites the progress line. The last column stays empty, because a full line would move the cursor to the next
    /// line.
    /// </summary>
    private void Rewrite(string line)
    {
        var columns = _getTerminalWidth!();

        // A width of 0 or less means that the terminal's width is unknown.
        var width = Math.Min(MaximumColumns, columns > 0 ? columns : MaximumColumns) - 1;
        _writer.Write('\r' + (line.Length > width ? line[..width] : line.PadRight(width)));
    }

    /// <summary>
    /// Formats the elapsed time, the percentage done, the extrapolated remaining time and the current activity.
    /// </summary>
    private string FormatProgressLine()
    {
        var (done, total, _) = _latest;
        var activity = _showsHint ? "Ctrl-C ends the study with a report" : _latest.Activity;
        var elapsed = FormatDuration(_clock.GetElapsedTime(_start));
        if (total <= 0)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{elapsed} {activity}");
        }

        var left = "time left unknown";
        if (done > 0)
        {
            var timeSpent = _clock.GetElapsedTime(_workStart!.Value);

            var remainingToDoneRatio = Math.Max(0, (total / done) - 1);
            var timeLeft = timeSpent * remainingToDoneRatio;
            left = $"about {FormatDuration(timeLeft)} left";
        }

        return string.Create(
            CultureInfo.InvariantCulture, $"{elapsed} {Math.Floor(100 * done / total),3:0} % done, {left}: {activity}");
    }

    private static string FormatDuration(TimeSpan time) =>
        string.Create(CultureInfo.InvariantCulture, $"{(int)time.TotalMinutes}:{time.Seconds:00}");
}

/// <summary>An adapter that sums the counts that parallel workers report, and forwards the sum as progress.</summary>
internal sealed class CountedProgress(IProgress<ExperimentProgress> reporter, long total, string unit) : IProgress<long>
{
    private long _done;

    public void Report(long value)
    {
        var done = Interlocked.Add(ref _done, value);
        reporter.Report(new ExperimentProgress(done, total, $"{done} of {total} {unit}"));
    }
}
