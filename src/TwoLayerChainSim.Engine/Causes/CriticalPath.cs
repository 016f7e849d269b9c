namespace TwoLayerChainSim.Engine.Causes;

/// <summary>A segment of a critical path: one activity, or several consecutive ones with the same label.</summary>
/// <param name="Cause">The label of the activity; its text is null for unlabelled time.</param>
/// <param name="Times">Number of consecutive activities merged into the segment.</param>
/// <param name="Shared">The part of the time that is due to sharing a resource, such as a link, with others.</param>
/// <param name="Note">
/// A remark on the last of the merged activities, stored like a label. Its text is null if there is no remark.
/// </param>
/// <param name="Next">
/// The runner-up, if the segment was the last of several awaited activities: the activity that ended second to last,
/// and how much earlier it ended.
/// </param>
internal sealed record PathSegment(
    Cause Cause, SimDuration Time, int Times, SimDuration Shared, Cause Note, (Cause Cause, SimDuration Earlier)? Next);

/// <summary>
/// The chain of activities that determined the time between two instants. Its segments sum exactly to that time.
/// </summary>
internal sealed record CriticalPath(ImmutableArray<PathSegment> Segments)
{
    /// <summary>The total duration of the path.</summary>
    public SimDuration Total => new(Segments.Sum(segment => segment.Time.Nanoseconds));

    /// <summary>Builds the path that leads to an event by following its causes backwards.</summary>
    /// <param name="start">The start of the path; an activity that began earlier is cut off here.</param>
    /// <returns>The path; null if the chain of causes does not reach back to <paramref name="start"/>.</returns>
    public static CriticalPath? To(CausalStep last, SimTime start)
    {
        var segments = new List<PathSegment>();
        (Cause, SimDuration)? runnerUp = null;
        Cause note = default; // The default value means no note.

        for (var step = last; step.At > start; step = step.Before)
        {
            if (step.Before is null)
            {
                return null;
            }

            // A step without duration gets no segment. Its note and runner-up pass to the next earlier step that has a
            // duration.
            runnerUp ??= step.RunnerUp;
            var hasNote = note.What is not null;
            note = hasNote ? note : step.Note;
            var time = step.At - SimTime.Max(start, step.Before.At);
            if (time == SimDuration.Zero)
            {
                continue;
            }

            // The segments are collected backwards in time, so the last one in the list follows this step.
            var later = segments.Count > 0 ? segments[^1] : null;
            if (later is not null && later.Cause == step.Cause)
            {
                segments[^1] = later with
                {
                    Time = later.Time + time,
                    Times = later.Times + step.Times,
                    Shared = later.Shared + step.Shared,
                };
            }
            else
            {
                segments.Add(new PathSegment(step.Cause, time, step.Times, step.Shared, note, runnerUp));
            }

            runnerUp = null;
            note = default;
        }

        segments.Reverse();
        return new CriticalPath([.. segments]);
    }
}
