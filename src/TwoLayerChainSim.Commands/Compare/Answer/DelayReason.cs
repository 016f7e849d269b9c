using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The main reason why one scheme's episode takes longer than another's, in words.</summary>
internal static class DelayReason
{
    /// <summary>
    /// Names the kind of step on which the slower scheme loses the most time to the faster one. If a known change would
    /// shorten those steps, adds a sentence with the resulting delay.
    /// </summary>
    /// <param name="slow">The explanation of the slower scheme's median episode.</param>
    /// <param name="slowPath">The critical path of that episode.</param>
    /// <param name="fastPath">The critical path of the faster scheme's episode; null if it is unknown.</param>
    /// <returns>A phrase that completes "mainly because of", without the final full stop.</returns>
    public static string Describe(Explanation slow, CriticalPath slowPath, CriticalPath? fastPath)
    {
        // Steps with the same text template form a kind.
        var steps = slowPath.Segments
            .GroupBy(segment => segment.Cause.What)
            .MaxBy(kind => SumSeconds(slowPath, kind.Key) - SumSeconds(fastPath, kind.Key))!
            .ToArray();
        var cause = steps[0].Cause;

        var name = slow.Names.DescribeKind(cause);
        var stepTime = new SimDuration(steps.Sum(step => step.Time.Nanoseconds));
        var total = slow.Episode.Delay.Total;
        var reason = $"{name} ({Format(stepTime)} of a {Format(total)} median episode)";

        // Only a change that removes a fault, or speeds up the resource that these steps use, addresses the reason
        // given above.
        bool IsRelevant(Saving saving)
        {
            var removesFault = saving.Resource.What is null;
            return removesFault || saving.Resource.What == cause.Resource.What;
        }

        // The savings are sorted, the largest first.
        var remedy = slow.Savings.FirstOrDefault(IsRelevant);
        if (remedy is null || remedy.Time <= SimDuration.Zero)
        {
            return reason;
        }

        var condition = Phrases.Capitalise(remedy.Condition);
        return $"{reason}. {condition}, it would take {Format(total - remedy.Time)}";
    }

    /// <summary>Returns the time that a path spends on one kind of step.</summary>
    private static double SumSeconds(CriticalPath? path, string? kind) =>
        path?.Segments.Where(segment => segment.Cause.What == kind).Sum(segment => segment.Time.TotalSeconds) ?? 0;

    private static string Format(SimDuration time) => $"{EstimateText.Significant(time.TotalSeconds, digits: 3)} s";
}
