using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>How a scenario is run; none of it changes a result.</summary>
public sealed record ExperimentSettings
{
    /// <summary>Runs at the same time, at least 1. Default: the number of processors.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Makes the event calendar of each run. Default: the built-in one.</summary>
    public Func<IEventCalendar> Calendar { get; init; } = () => new LadderCalendar();

    /// <summary>The only part of a study that is run, with the command that all parts have; null (default) for all of it.</summary>
    public (StudyPart Part, ImmutableArray<string> Command)? Share { get; init; }

    /// <summary>Where the results go. Default: below <c>output/</c>.</summary>
    public ResultLocation Location { get; init; } = new();
}

/// <summary>Work done so far.</summary>
/// <param name="Done">Finished units of work.</param>
/// <param name="Total">All units of work; 0 while unknown. Units should take about the same time.</param>
/// <param name="Activity">What is going on, in a few words.</param>
public readonly record struct ExperimentProgress(double Done, double Total, string Activity)
{
    /// <summary>A line for the user that stays on the screen, even if progress is off; null for none.</summary>
    internal string? Notice { get; init; }
}
