using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The share of a study's runs that one of several machines executes, written as <c>3/10</c>.</summary>
/// <param name="Number">Number of the part, from 1.</param>
/// <param name="Count">Number of parts.</param>
internal sealed record StudyPart(int Number, int Count)
{
    private const int MaximumParts = 100_000;

    /// <summary>
    /// The environment variables that hold the index of a job in a job array, in Slurm and in Kubernetes. <c>First</c>
    /// is the index of the job that executes part 1.
    /// </summary>
    /// <remarks>
    /// The number of parts is never read from the environment: resubmitting some jobs would change it, and with it the
    /// runs of each part.
    /// </remarks>
    private static readonly (string Variable, int First)[] JobIndexVariables =
        [("SLURM_ARRAY_TASK_ID", 1), ("JOB_COMPLETION_INDEX", 0)];

    /// <summary>The name of the part's subfolder in the study's output folder.</summary>
    public string FolderName => $"part-{Number}-of-{Count}";

    /// <summary>Parses <c>3/10</c>, or <c>auto/10</c>, which takes the number from the index of an array job.</summary>
    /// <param name="variable">A function that returns an environment variable, or null if it is not set.</param>
    /// <exception cref="InputException">The text is invalid, or it says <c>auto</c> outside an array job.</exception>
    public static StudyPart Parse(string text, Func<string, string?> variable)
    {
        const string Usage = "write --part 3/10 for the third of ten parts, or --part auto/10 in an array job";
        var fields = text.Split('/');
        var partCount = fields.Length == 2 ? ParseInteger(fields[1]) : null;
        if (partCount is not { } parts || parts < 1 || parts > MaximumParts)
        {
            throw new InputException($"--part {text}: {Usage}");
        }

        var number = fields[0];
        if (number == "auto")
        {
            var names = string.Join(" nor ", JobIndexVariables.Select(entry => entry.Variable));
            number = FindJobNumber(variable)?.ToString(CultureInfo.InvariantCulture)
                ?? throw new InputException($"--part {text}: neither {names} is set; {Usage}");
        }

        return ParseInteger(number) is { } part && part >= 1 && part <= parts
            ? new StudyPart(part, parts)
            : throw new InputException($"--part {text}: part {number} is not among 1 to {parts}; {Usage}");
    }

    /// <summary>Selects the runs of this part; every machine computes the same division.</summary>
    /// <remarks>
    /// Runs are assigned longest first, each to the part with the least work so far, so that all parts take about the
    /// same time.
    /// </remarks>
    internal ImmutableArray<PlannedRun> SelectRuns(IEnumerable<PlannedRun> runs)
    {
        var parts = new PriorityQueue<int, (double Work, int Number)>(
            Enumerable.Range(1, Count).Select(number => (number, (0.0, number))));
        var selected = ImmutableArray.CreateBuilder<PlannedRun>();
        foreach (var run in runs.OrderByDescending(run => run.Work))
        {
            parts.TryDequeue(out var part, out var load);
            parts.Enqueue(part, (load.Work + run.Work, part));
            if (part == Number)
            {
                selected.Add(run);
            }
        }

        return selected.ToImmutable();
    }

    /// <summary>Returns the number of this array job, counted from 1, or null outside an array job.</summary>
    private static int? FindJobNumber(Func<string, string?> getVariable)
    {
        foreach (var (name, firstIndex) in JobIndexVariables)
        {
            if (ParseInteger(getVariable(name)) is { } index)
            {
                return index - firstIndex + 1;
            }
        }

        return null;
    }

    private static int? ParseInteger(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
