namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The messages about runs that ended with an error.</summary>
internal static class FailedRuns
{
    /// <summary>Returns the number of failed runs and the first error; null if there are no errors.</summary>
    /// <param name="errors">The error of each failed run.</param>
    /// <param name="runs">The number of all runs.</param>
    public static string? Summarise(IReadOnlyList<string> errors, int runs) =>
        errors.Count == 0 ? null : $"{errors.Count} of {runs} runs failed; {errors[0]}";
}
