using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The main reason why one scheme's episode takes longer than another's, in words.</summary>
/// <remarks>A critical path is the chain of steps whose durations add up to the delay of an episode.</remarks>
internal static class DelayReason
{
    /// <summary>Names the kind of step with the largest extra delay, and a change that would remove it.</summary>
    /// <param name="slow">The explanation of the slower scheme's median episode.</param>
    /// <param name="slowPath">The critical path of that episode.</param>
    /// <param name="fastPath">The critical path of the faster scheme's episode; null if it is unknown.</param>
    /// <returns>A phrase that completes "mainly because of", without the final full stop.</returns>
    public static string Describe(Explanation slow, CriticalPath slowPath, CriticalPath? fastPath)
    {
        var steps = slowPath.Segments
            .GroupBy(segment => segment.Cause.What)
            .MaxBy(kind => SumSeconds(slowPath, kind.Key) - SumSeconds(fastPath, kind.Key))!
            .ToArray();
        var cause = steps[0].Cause;
        var name = CauseKind.Find(cause)?.Noun ?? $"steps such as '{slow.Names.Describe(cause)}'";
        var stepTime = new SimDuration(steps.Sum(step => step.Time.Nanoseconds));
        var total = slow.Episode.Delay.Total;
        var reason = $"{name} ({Format(stepTime)} of a {Format(total)} median episode)";

        // A saving on another resource would help the faster scheme too. A saving without a resource removes a fault.
        var remedy = slow.Savings.FirstOrDefault(
            saving => saving.Resource.What is null || saving.Resource.What == cause.Resource.What);
        return remedy is { Time: var saved, Condition: var condition } && saved > SimDuration.Zero
            ? $"{reason}. {char.ToUpperInvariant(condition[0])}{condition[1..]}, it would take {Format(total - saved)}"
            : reason;
    }

    /// <summary>Returns the time that a path spends on one kind of step.</summary>
    private static double SumSeconds(CriticalPath? path, string? kind) =>
        path?.Segments.Where(segment => segment.Cause.What == kind).Sum(segment => segment.Time.TotalSeconds) ?? 0;

    private static string Format(SimDuration time) => $"{EstimateText.Significant(time.TotalSeconds, 3)} s";
}
