using SimSharp;

namespace TwoLayerChainSim.Engine.Events;

/// <summary>
/// A Sim# environment for a user's processes. It has no clock and no queue of its own: it puts each Sim# event on the
/// calendar of a <see cref="Simulator"/>. This works with every engine of the simulator.
/// </summary>
/// <remarks>
/// A <see cref="TimeSpan"/> of one second is one simulated second here, as is one unit of Sim#'s <c>TimeoutD</c> and
/// <c>NowD</c>. In contrast, <see cref="SimSharpCalendar"/> internally uses one tick for one simulated nanosecond.
/// </remarks>
/// <param name="processName">The name of the user's process, for error messages.</param>
/// <param name="seed">The seed of Sim#'s random numbers.</param>
/// <param name="isRunOver">Returns true once the run needs no more events. Endless processes then stop.</param>
internal sealed class SharedClockSimulation(Simulator simulator, string processName, int seed, Func<bool> isRunOver)
    : Simulation(DateTime.UnixEpoch, seed)
{
    /// <summary>The simulator's time, rounded down to a tick of 100 ns.</summary>
    public override DateTime Now => StartDate.AddTicks(simulator.Now.Nanoseconds / TimeSpan.NanosecondsPerTick);

    /// <summary>Throws, because only the simulator may advance the clock.</summary>
    public override object Run(Event? stopEvent = null) => throw CreateClockError();

    /// <summary>Throws, because only the simulator may advance the clock.</summary>
    public override object Run(DateTime until) => throw CreateClockError();

    /// <summary>Throws, because only the simulator may advance the clock.</summary>
    public override void Step() => throw CreateClockError();

    /// <summary>Schedules an event. Timeouts, resources and conditions all call this method.</summary>
    /// <returns>Null. Sim# uses the queue node only in its own run loop.</returns>
    protected override EventQueueNode? DoSchedule(DateTime date, Event @event, int priority = 0)
    {
        // A date beyond the simulator's clock (292 years) is never reached, so its event is dropped.
        var delayTicks = (date - Now).Ticks;
        var ticksLeft = (SimTime.MaxValue - simulator.Now).Nanoseconds / TimeSpan.NanosecondsPerTick;
        if (delayTicks <= ticksLeft)
        {
            var delay = new SimDuration(delayTicks * TimeSpan.NanosecondsPerTick);
            simulator.After(delay, () => Deliver(@event), priority);
        }

        return null;
    }

    private static InvalidOperationException CreateClockError() =>
        new("the simulator advances the clock; remove the call of Run or Step");

    /// <summary>Resumes the processes that wait for an event.</summary>
    private void Deliver(Event @event)
    {
        if (isRunOver())
        {
            return;
        }

        try
        {
            @event.Process();
            ProcessedEvents++;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            throw new SimulationException(
                $"the Sim# process '{processName}' failed at {simulator.Now}: {exception.Message}", exception);
        }
    }
}
