using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>
/// The settings that control how a study is executed and where it is stored. None of them changes a result.
/// </summary>
internal sealed record ExperimentSettings
{
    /// <summary>The maximum number of parallel runs, at least 1. Default: the number of processors.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>
    /// The factory of each run's event calendar. Default: the simulator's own <c>LadderCalendar</c>, not the Sim#
    /// calendar that the command line uses by default.
    /// </summary>
    public Func<IEventCalendar> Calendar { get; init; } = () => new LadderCalendar();

    /// <summary>
    /// For a study that is split over several machines: the part of its runs that this machine executes, and the
    /// command-line arguments that all parts have in common. Null (the default) runs the whole study.
    /// </summary>
    public (StudyPart Part, ImmutableArray<string> Command)? Share { get; init; }

    /// <summary>The location of the result folder. Default: below <c>output/</c>.</summary>
    public ResultLocation Location { get; init; } = new();
}

/// <summary>A report of the progress of a study.</summary>
/// <param name="Done">The number of finished units of work.</param>
/// <param name="Total">The total number of units, each of which takes about the same time; 0 while unknown.</param>
/// <param name="Activity">A short description of the current activity.</param>
internal readonly record struct ExperimentProgress(double Done, double Total, string Activity)
{
    /// <summary>A line for the user that stays on the screen, even if progress is off; null for none.</summary>
    internal string? Notice { get; init; }
}
