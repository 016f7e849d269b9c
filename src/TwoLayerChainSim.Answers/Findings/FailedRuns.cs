using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The messages about runs that failed, were overloaded, diverged or depend on leaked state.</summary>
internal static class FailedRuns
{
    /// <summary>The maximum number of different errors that are quoted for one scheme.</summary>
    private const int MaxErrors = 3;

    /// <summary>Returns the number of failed runs and the first error; null if none failed.</summary>
    /// <param name="runs">The number of all runs.</param>
    public static string? Summarise(IEnumerable<RunOutcome> outcomes, int runs) =>
        outcomes.Where(outcome => outcome.Status == RunStatus.Failed).ToArray() is [var first, ..] failed
            ? $"{failed.Length} of {runs} runs failed; {first.Cause}"
            : null;

    /// <summary>Returns one sentence per exceeded capacity, which lists the points that were skipped.</summary>
    public static IEnumerable<string> DescribeOverloads(IEnumerable<ReplicationResult> results, Legend legend) =>
        from result in results
        where result.Outcome.Status == RunStatus.Overloaded
        group string.Join(", ", [legend.Name(result.Run.Scheme), .. result.Run.Swept.Select(swept => $"{swept}")])
            by result.Outcome.Cause into points
        select $"Overloaded and not run: {string.Join("; ", points.Distinct())}. There {points.Key}.";

    /// <summary>Names the schemes whose models diverged; empty if no model did.</summary>
    public static string DescribeDivergence(IEnumerable<ReplicationResult> results, Legend legend)
    {
        var schemes = string.Join(", ", results.Where(result => result.Outcome.DivergedInEpisode is not null)
            .CountBy(result => result.Run.Scheme)
            .Select(scheme => $"{Phrases.Count([scheme.Value], "run")} of {legend.Name(scheme.Key)}"));
        return schemes.Length == 0
            ? string.Empty
            : $"The model diverged under attack in {schemes}. These runs count as results; "
                + "updates that were not finite were dropped.";
    }

    /// <summary>Warns if a user's program passed state from one device to another; otherwise empty.</summary>
    public static string DescribeLeakedState(IEnumerable<ReplicationResult> results) =>
        results.Any(result => result.Outcome.HasLeakedState)
            ? "The program keeps state between calls: its first request gave another update at the end of the run. "
                + "Create optimisers and schedulers inside train, and derive schedules from task.episode."
            : string.Empty;

    /// <summary>
    /// Returns one warning for each distinct error of each scheme or variant. It gives the number of runs with that
    /// error and quotes the message of the first.
    /// </summary>
    public static IEnumerable<StudyFinding> ListWarnings(IEnumerable<ReplicationResult> results, Legend legend) =>
        results.GroupBy(result => result.Run.Scheme).SelectMany(scheme =>
            Caveat.From(CaveatKind.FailedRuns, DescribeErrors(legend.Label(scheme.Key), [.. scheme])));

    /// <summary>Lists the messages of the failed runs, which may quote a user's program.</summary>
    public static IEnumerable<string> ListErrors(IEnumerable<ReplicationResult> results) =>
        results.Select(run => run.Outcome).Where(outcome => outcome.Status == RunStatus.Failed).Select(GetError);

    /// <summary>A cause has the form "scenario, scheme, swept values, replication, seed: error".</summary>
    private static string GetError(RunOutcome outcome) => outcome.Cause.Split(": ", count: 2)[^1];

    private static IEnumerable<string> DescribeErrors(string label, ReplicationResult[] runs)
    {
        var errors = runs.Select(run => run.Outcome).Where(outcome => outcome.Status == RunStatus.Failed)
            .GroupBy(GetError)
            .ToArray();
        foreach (var reasons in errors.Take(MaxErrors))
        {
            yield return $"{label}: {Summarise(reasons, runs.Length)}";
        }

        if (errors.Length > MaxErrors)
        {
            var others = errors.Skip(MaxErrors).Sum(reasons => reasons.Count());
            yield return $"{label}: {others} of {runs.Length} runs failed with other errors; see manifest.json.";
        }
    }
}
