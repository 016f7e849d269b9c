namespace TwoLayerChainSim.Cli.Output;

/// <summary>
/// Shows progress on standard error: on a terminal one line that is rewritten in place with carriage returns and blanks (no
/// escape codes at all), elsewhere a line after 10 s and then one a minute.
/// </summary>
internal sealed class ProgressReporter : IProgress<ExperimentProgress>, IDisposable
{
    private const int MostColumns = 80;
    private static readonly TimeSpan LiveInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan FirstPlainLine = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PlainInterval = TimeSpan.FromSeconds(60);

    private readonly Lock _lock = new();
    private readonly TextWriter _writer;
    private readonly TimeProvider _clock;
    private readonly long _start;
    private readonly Func<int>? _columns;
    private readonly ITimer? _timer;
    private ExperimentProgress _latest;
    private long? _workStart;
    private bool _isDisposed;

    /// <param name="mode"><c>auto</c>, <c>live</c>, <c>plain</c> or <c>off</c>.</param>
    /// <param name="columns">Width of the terminal, which may change; null where no line can be rewritten.</param>
    public ProgressReporter(string mode, TextWriter writer, Func<int>? columns, TimeProvider clock)
    {
        (_writer, _clock, _start) = (writer, clock, clock.GetTimestamp());
        _columns = mode == "live" ? columns ?? (() => MostColumns) : mode == "auto" ? columns : null;
        if (mode != "off")
        {
            _timer = _columns is null
                ? clock.CreateTimer(_ => Show(), null, FirstPlainLine, PlainInterval)
                : clock.CreateTimer(_ => Show(), null, LiveInterval, LiveInterval);
        }
    }

    public static ProgressReporter OnStandardError(string mode) => new(
        mode,
        Console.Error,
        Console.IsErrorRedirected || Environment.GetEnvironmentVariable("TERM") == "dumb" ? null : () => Console.WindowWidth,
        TimeProvider.System);

    public void Report(ExperimentProgress value)
    {
        lock (_lock)
        {
            if (value.Notice is { } notice)
            {
                WriteAboveProgress(notice);
            }

            _latest = value;
            _workStart ??= value.Total > 0 ? _clock.GetTimestamp() : null;
        }
    }

    /// <summary>Writes sentences and a table that stay above the line of progress; nothing when progress is off.</summary>
    public void Interject(IEnumerable<string> sentences, ResultTable? table)
    {
        string[] lines =
        [
            .. sentences.SelectMany(sentence => TextTable.Lines(sentence, MostColumns)),
            .. table is null ? [] : TextTable.Lines(table, MostColumns),
        ];
        if (_timer is null || lines.Length == 0)
        {
            return;
        }

        lock (_lock)
        {
            WriteAboveProgress(string.Join('\n', lines) + '\n');
        }
    }

    public void Dispose()
    {
        _timer?.Dispose();
        lock (_lock)
        {
            if (_columns is not null && !_isDisposed)
            {
                Rewrite(string.Empty);
                _writer.Write('\r');
            }

            _isDisposed = true;
        }
    }

    private void WriteAboveProgress(string text)
    {
        if (_columns is not null)
        {
            Rewrite(string.Empty);
            _writer.Write('\r');
        }

        _writer.WriteLine(text);
    }

    private void Show()
    {
        lock (_lock)
        {
            if (_isDisposed)
            {
                return;
            }

            if (_columns is null)
            {
                _writer.WriteLine(Line());
            }
            else
            {
                Rewrite(Line());
            }
        }
    }

    /// <summary>Writes over the last line; the last column stays free, since a full line would push the cursor to the next one.</summary>
    private void Rewrite(string line)
    {
        var columns = _columns!();
        var width = Math.Min(MostColumns, columns > 0 ? columns : MostColumns) - 1;
        _writer.Write('\r' + (line.Length > width ? line[..width] : line.PadRight(width)));
    }

    /// <summary>Time since the start, share done, time left in proportion to the work, activity.</summary>
    private string Line()
    {
        var (done, total, activity) = _latest;
        var elapsed = Clock(_clock.GetElapsedTime(_start));
        if (total <= 0)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{elapsed} {activity}");
        }

        var left = done <= 0
            ? "time left unknown"
            : $"about {Clock(_clock.GetElapsedTime(_workStart!.Value) * Math.Max(0, (total / done) - 1))} left";
        return string.Create(CultureInfo.InvariantCulture, $"{elapsed} {Math.Floor(100 * done / total),3:0} % done, {left}: {activity}");
    }

    private static string Clock(TimeSpan time) =>
        string.Create(CultureInfo.InvariantCulture, $"{(int)time.TotalMinutes}:{time.Seconds:00}");
}

/// <summary>Adds up what workers have done and shows it.</summary>
internal sealed class CountedProgress(IProgress<ExperimentProgress> reporter, long total, string unit) : IProgress<long>
{
    private long _done;

    public void Report(long value)
    {
        var done = Interlocked.Add(ref _done, value);
        reporter.Report(new(done, total, $"{done} of {total} {unit}"));
    }
}
