using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Processes;

namespace TwoLayerChainSim.Tests.Engine;

public class SimulatorTests
{
    private static SimDuration Seconds(double seconds) => SimDuration.FromSeconds(seconds);

    [Fact]
    public void A_process_sees_the_clock_move_only_by_its_delays()
    {
        var simulator = new Simulator();
        var seen = new List<double>();
        simulator.Spawn(async () =>
        {
            await simulator.Delay(Seconds(1.5));
            seen.Add(simulator.Now.TotalSeconds);
            await simulator.Delay(SimDuration.Zero);
            seen.Add(simulator.Now.TotalSeconds);
            await simulator.Until(new(4_000_000_000));
            seen.Add(simulator.Now.TotalSeconds);
        });
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal([1.5, 1.5, 4], seen);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public void Separate_parts_start_now_run_to_completion_and_leave_the_clock_unchanged(int threads)
    {
        var simulator = new Simulator();
        var ends = new double[10];
        simulator.After(Seconds(3), () => simulator.RunApart(
            ends.Length,
            (part, own) => own.After(Seconds(part), () => ends[part] = own.Now.TotalSeconds),
            threads));
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal(Enumerable.Range(3, ends.Length).Select(second => (double)second), ends);
        Assert.Equal((3, 1 + ends.Length), (simulator.Now.TotalSeconds, simulator.ExecutedEvents));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public void An_exception_in_a_part_is_rethrown_unwrapped(int threads) => Assert.Throws<FormatException>(
        () => ParallelLoop.For(10, part => _ = part == 7 ? throw new FormatException() : part, threads));

    [Fact]
    public void A_countdown_ends_with_its_last_event_or_at_once_if_it_has_none()
    {
        var simulator = new Simulator();
        var ends = new List<double>();
        foreach (var things in (int[])[0, 3])
        {
            var countdown = new Countdown(simulator, things);
            simulator.Spawn(async () =>
            {
                await countdown.End();
                ends.Add(simulator.Now.TotalSeconds);
            });
            for (var thing = 1; thing <= things; thing++)
            {
                simulator.After(Seconds(thing), countdown, 0);
            }
        }

        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal([0, 3], ends);
    }

    [Fact]
    public void The_last_instant_of_a_run_is_executed()
    {
        var simulator = new Simulator();
        var executed = 0;
        simulator.After(Seconds(1), () => executed++);
        simulator.After(Seconds(1.000000001), () => executed++);
        simulator.Run(until: new(1_000_000_000), cancellation: TestContext.Current.CancellationToken);
        Assert.Equal(1, executed);
    }

    [Fact]
    public void An_exception_in_an_unawaited_process_fails_the_run_and_names_the_time()
    {
        var simulator = new Simulator();
        simulator.Spawn(async () =>
        {
            await simulator.Delay(Seconds(2));
            throw new InvalidOperationException("boom");
        });
        var exception = Assert.Throws<SimulationException>(
            () => simulator.Run(cancellation: TestContext.Current.CancellationToken));
        Assert.Contains("2 s", exception.Message, StringComparison.Ordinal);
        Assert.Contains("boom", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Waiters_of_a_completion_resume_in_order_at_its_instant()
    {
        var simulator = new Simulator();
        var order = new List<string>();
        var worker = simulator.Spawn(async () => await simulator.Delay(Seconds(3)));
        foreach (var name in new[] { "a", "b" })
        {
            simulator.Spawn(async () =>
            {
                await worker;
                order.Add(name + simulator.Now.TotalSeconds);
            });
        }

        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal(["a3", "b3"], order);
    }

    [Fact]
    public void A_loop_without_progress_of_time_reaches_the_limit()
    {
        var simulator = new Simulator(limits: new() { EventsPerInstant = 100 });
        void Again() => simulator.After(SimDuration.Zero, Again);
        Again();
        Assert.Throws<SimulationException>(() => simulator.Run(cancellation: TestContext.Current.CancellationToken));
    }

    [Fact]
    public void The_limit_of_events_ends_the_run_as_a_failure()
    {
        var simulator = new Simulator(limits: new() { Events = 100 });
        void Again() => simulator.After(Seconds(1), Again);
        Again();
        Assert.Throws<SimulationException>(() => simulator.Run(cancellation: TestContext.Current.CancellationToken));
    }

    [Fact]
    public void A_negative_delay_is_rejected()
    {
        var simulator = new Simulator();
        Assert.Throws<InvariantException>(() => simulator.After(Seconds(-1), () => { }));
    }

    [Fact]
    public void A_cancelled_run_stops()
    {
        using var source = new CancellationTokenSource();
        var simulator = new Simulator();
        void Again()
        {
            simulator.After(Seconds(1), Again);
            if (simulator.ExecutedEvents > 5_000)
            {
                source.Cancel();
            }
        }

        Again();
        Assert.Throws<OperationCanceledException>(() => simulator.Run(cancellation: source.Token));
    }

    /// <summary>
    /// The runtime moves deep inline continuations to the thread pool; the calendar must prevent that.
    /// </summary>
    [Fact]
    public void Ten_thousand_processes_in_a_chain_resume_on_the_event_loop()
    {
        var simulator = new Simulator();
        var last = simulator.Spawn(async () => await simulator.Delay(Seconds(1)));
        for (var i = 0; i < 10_000; i++)
        {
            var before = last;
            last = simulator.Spawn(async () => await before);
        }

        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.True(last.IsCompleted);
    }

    [Fact]
    public void Resuming_a_process_allocates_nothing()
    {
        var simulator = new Simulator();
        long allocated = -1;
        simulator.Spawn(async () =>
        {
            await simulator.Delay(Seconds(1));
            var before = GC.GetAllocatedBytesForCurrentThread();
            for (var i = 0; i < 10_000; i++)
            {
                await simulator.Delay(Seconds(1));
            }

            allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        });
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.InRange(allocated, 0, 1_000);
    }

    /// <summary>Seconds become nanoseconds in one place, rounded to nearest.</summary>
    [Theory]
    [InlineData(4e-8, 40)]
    [InlineData(1.23456789e-3, 1_234_568)]
    [InlineData(0.1, 100_000_000)]
    public void Seconds_are_rounded_to_the_nearest_nanosecond(double seconds, long nanoseconds) =>
        Assert.Equal(nanoseconds, SimDuration.FromSeconds(seconds).Nanoseconds);

    [Fact]
    public void A_time_beyond_the_clock_is_rejected()
    {
        Assert.Throws<InvariantException>(() => SimDuration.FromSeconds(1e11));
        Assert.Throws<InvariantException>(() => SimDuration.FromSeconds(double.NaN));
        Assert.Throws<OverflowException>(() => SimTime.MaxValue + new SimDuration(1));
    }
}
