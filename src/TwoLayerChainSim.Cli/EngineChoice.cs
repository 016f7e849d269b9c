using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Grids.Forecasts;

namespace TwoLayerChainSim.Cli;

/// <summary>The choices of <c>--engine</c>: implementations of the event calendar that give the same results.</summary>
/// <remarks>
/// An event costs more time on Sim# (a simulation library) than on the built-in calendar. The choice <c>auto</c>
/// prefers Sim#, but takes the built-in calendar if a study has many events and spends most of its time on them.
/// </remarks>
internal static class EngineChoice
{
    private const string Auto = "auto";
    private const string BuiltIn = "built-in";
    public const string SimSharp = "simsharp";

    /// <summary>The number of events up to which Sim# adds no more than a few seconds to a study.</summary>
    private const double FewEvents = 1e7;

    /// <summary>The words that the option accepts; the first is the default.</summary>
    public static string[] Names { get; } = [Auto, BuiltIn, SimSharp];

    /// <summary>Returns the factory of the calendars of a study.</summary>
    /// <param name="name">One of <see cref="Names"/>, or null for the default.</param>
    /// <param name="runs">
    /// The runs of the study, or null for a search such as <c>plan</c>, whose runs are not known in advance. A search
    /// is assumed to spend most of its time on events.
    /// </param>
    public static Func<IEventCalendar> GetCalendarFactory(string? name, IReadOnlyList<PlannedRun>? runs)
    {
        var usesSimSharp = (name ?? Auto) switch
        {
            Auto => runs is not null && !IsDominatedByEvents(runs),
            BuiltIn => false,
            SimSharp => true,
            _ => throw new InvariantException($"unknown engine {name}"),
        };

        return usesSimSharp ? () => new SimSharpCalendar() : () => new LadderCalendar();
    }

    private static bool IsDominatedByEvents(IReadOnlyList<PlannedRun> runs)
    {
        var events = runs.Sum(run => run.Size.Events);
        var multicasts = runs.Sum(run => run.Size.MulticastEvents);
        var secondsForEvents = new WorkEstimate(events) { MulticastEvents = multicasts }.Seconds;
        var totalSeconds = runs.Sum(run => run.Size.Seconds);
        return events > FewEvents && secondsForEvents > totalSeconds * 3 / 4;
    }
}
