using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The messages about runs that ended with an error.</summary>
internal static class FailedRuns
{
    /// <summary>The id of the findings that <see cref="ListWarnings"/> returns.</summary>
    public const string FindingId = "failed-runs";

    /// <summary>The maximum number of different errors that are quoted for one scheme.</summary>
    private const int MaxErrors = 3;

    /// <summary>Returns the number of failed runs and the first error; null if there are no errors.</summary>
    /// <param name="errors">The error of each failed run.</param>
    /// <param name="runs">The number of all runs.</param>
    public static string? Summarise(IReadOnlyList<string> errors, int runs) =>
        errors.Count == 0 ? null : $"{errors.Count} of {runs} runs failed; {errors[0]}";

    /// <summary>
    /// Returns one warning for each distinct error of each scheme or variant. It gives the number of runs with that
    /// error and quotes the message of the first.
    /// </summary>
    /// <param name="results">
    /// The runs that have ended. A run that was skipped because the simulated system is overloaded is no failure.
    /// </param>
    public static IEnumerable<StudyFinding> ListWarnings(IEnumerable<ReplicationResult> results, Legend legend) =>
        results.GroupBy(result => result.Run.Scheme).SelectMany(scheme =>
            StudyFinding.From(FindingId, Importance.Warning, DescribeErrors(legend.Label(scheme.Key), [.. scheme])));

    private static IEnumerable<string> DescribeErrors(string label, ReplicationResult[] runs)
    {
        // CensoredBecause is the reason why a run has no measurements, or null if it finished. A reason has the form
        // "scenario, scheme, swept values, replication, seed: error". Group the reasons by the error, which is the text
        // after the first ": ".
        var errors = runs.Select(run => run.CensoredBecause).OfType<string>()
            .Where(reason => !Overload.IsReason(reason))
            .GroupBy(reason => reason.Split(": ", count: 2)[^1])
            .ToArray();
        foreach (var reasons in errors.Take(MaxErrors))
        {
            yield return $"{label}: {Summarise([.. reasons], runs.Length)}";
        }

        if (errors.Length > MaxErrors)
        {
            var others = errors.Skip(MaxErrors).Sum(reasons => reasons.Count());
            yield return $"{label}: {others} of {runs.Length} runs failed with other errors; see manifest.json.";
        }
    }
}
