using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Cli.Output;
using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>Progress on standard error.</summary>
public class ProgressReporterTests
{
    [Fact]
    public void A_redirected_run_gets_a_line_after_ten_seconds_and_then_one_a_minute()
    {
        var (clock, text) = (new ManualClock(), new StringWriter { NewLine = "\n" });
        using var reporter = new ProgressReporter("auto", text, columns: null, clock);
        reporter.Report(new(30, 120, "two-layer, replication 3"));

        clock.Advance(TimeSpan.FromSeconds(9));
        Assert.Empty(text.ToString());
        clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal("0:10  25 % done, about 0:30 left: two-layer, replication 3\n", text.ToString());
        clock.Advance(TimeSpan.FromHours(1) - TimeSpan.FromSeconds(10));

        Assert.Equal(60, text.ToString().Count(character => character == '\n'));
        Assert.DoesNotContain('\r', text.ToString());
    }

    [Fact]
    public void A_terminal_shows_one_line_that_is_rewritten_and_removed()
    {
        var (clock, text) = (new ManualClock(), new StringWriter { NewLine = "\n" });
        var reporter = new ProgressReporter("auto", text, () => 80, clock);
        reporter.Report(new(0, 120, new string('x', 200)));

        clock.Advance(TimeSpan.FromSeconds(1));
        reporter.Dispose();

        Assert.DoesNotContain('\n', text.ToString());
        Assert.DoesNotContain('\u001b', text.ToString());
        Assert.Contains("\r0:01   0 % done, time left unknown: xxx", text.ToString(), StringComparison.Ordinal);
        Assert.All(
            text.ToString().Split('\r', StringSplitOptions.RemoveEmptyEntries), line => Assert.Equal(79, line.Length));
        Assert.EndsWith("\r" + new string(' ', 79) + "\r", text.ToString(), StringComparison.Ordinal);
    }

    /// <summary>A line as long as the terminal is wide would begin a new one with every refresh.</summary>
    [Fact]
    public void The_line_fits_a_narrow_terminal_also_after_it_was_made_narrower()
    {
        var (clock, text, columns) = (new ManualClock(), new StringWriter { NewLine = "\n" }, 60);
        using var reporter = new ProgressReporter("auto", text, () => columns, clock);
        reporter.Report(new(0, 120, new string('x', 200)));

        clock.Advance(TimeSpan.FromMilliseconds(200));
        columns = 41;
        clock.Advance(TimeSpan.FromMilliseconds(200));

        Assert.Equal(
            [59, 40], text.ToString().Split('\r', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Length));
    }

    [Fact]
    public void A_terminal_shows_an_early_headline_once_and_its_hint_in_the_progress_line()
    {
        var (clock, text) = (new ManualClock(), new StringWriter { NewLine = "\n" });
        var terminal = new Terminal(text, text);
        var reporter = new ProgressReporter("auto", text, () => 80, clock) { Screen = terminal };

        reporter.Interject(["FLchain wins.", StagedStudy.Continuation], table: null);
        clock.Advance(TimeSpan.FromSeconds(1));
        reporter.Dispose();
        terminal.WriteParagraphs([Paragraph.Wrap("FLchain wins."), Paragraph.Blank, Paragraph.Wrap("The setting.")]);

        var remaining = text.ToString().Split('\n').Select(line => line.Split('\r')[^1]);
        Assert.Equal(["FLchain wins.", "", "The setting.", ""], remaining);
        Assert.Contains("\r0:01 Ctrl-C ends the study with a report", text.ToString());
    }

    [Fact]
    public void An_explanation_after_early_blocks_repeats_its_question()
    {
        var text = new StringWriter { NewLine = "\n" };
        var terminal = new Terminal(text, text) { ShownEarly = { "Does it hold?", "Yes.", "And the cost?", "Low." } };
        StudyAnswer[] blocks =
        [
            new("Yes.") { Question = "Does it hold?", Explanation = ["It is close."], ShowsExplanation = true },
            new("Low.") { Question = "And the cost?" },
        ];

        terminal.WriteShortAnswer(StudyAnswer.FromBlocks(blocks));

        Assert.StartsWith("Does it hold?\nIt is close.\n\n--verbose", text.ToString());
    }

    [Fact]
    public void Progress_can_be_switched_off()
    {
        var (clock, text) = (new ManualClock(), new StringWriter { NewLine = "\n" });
        using (var reporter = new ProgressReporter("off", text, () => 80, clock))
        {
            clock.Advance(TimeSpan.FromHours(1));
        }

        Assert.Empty(text.ToString());
    }

    /// <summary>A clock that is its own only timer and is moved by the test.</summary>
    private sealed class ManualClock : TimeProvider, ITimer
    {
        private TimeSpan _now;
        private TimeSpan _due;
        private TimeSpan _period;
        private TimerCallback? _callback;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => _now.Ticks;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            (_callback, _due, _period) = (callback, _now + dueTime, period);
            return this;
        }

        public void Advance(TimeSpan time)
        {
            var end = _now + time;
            while (_callback is not null && _due <= end)
            {
                _now = _due;
                _due += _period;
                _callback(null);
            }

            _now = end;
        }

        public bool Change(TimeSpan dueTime, TimeSpan period) => false;

        public void Dispose() => _callback = null;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
