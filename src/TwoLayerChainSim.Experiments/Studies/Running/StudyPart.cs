namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>A share of a study for one of several machines, written <c>3/10</c>.</summary>
/// <param name="Number">Number of the part, from 1.</param>
/// <param name="Count">Number of parts.</param>
public sealed record StudyPart(int Number, int Count)
{
    private const int Most = 100_000;

    /// <summary>
    /// Where job arrays say which of their jobs this is, and its first number. How many there are is never taken from there: who
    /// submits some jobs again would change it, and with it the share of each.
    /// </summary>
    private static readonly (string Variable, int First)[] Arrays = [("SLURM_ARRAY_TASK_ID", 1), ("JOB_COMPLETION_INDEX", 0)];

    /// <summary>Name of its folder in the folder of the study.</summary>
    public string FolderName => $"part-{Number}-of-{Count}";

    /// <summary>Reads <c>3/10</c>, or <c>auto/10</c> in a job of an array.</summary>
    /// <param name="variable">The value of an environment variable; null where there is none.</param>
    /// <exception cref="InputException">It is something else, or no job of an array.</exception>
    public static StudyPart Parse(string text, Func<string, string?> variable)
    {
        const string Form = "write --part 3/10 for the third of ten parts, or --part auto/10 in an array job";
        if (text.Split('/') is not [var number, var count] || Whole(count) is not (>= 1 and <= Most and var parts))
        {
            throw new InputException($"--part {text}: {Form}");
        }

        if (number == "auto")
        {
            number = Arrays.Select(array => Whole(variable(array.Variable)) is { } index
                    ? (index - array.First + 1).ToString(CultureInfo.InvariantCulture)
                    : null)
                .FirstOrDefault(index => index is not null) ?? throw new InputException(
                    $"--part {text}: neither {string.Join(" nor ", Arrays.Select(array => array.Variable))} is set; {Form}");
        }

        return Whole(number) is >= 1 and var part && part <= parts
            ? new(part, parts)
            : throw new InputException($"--part {text}: part {number} is not among 1 to {parts}; {Form}");
    }

    /// <summary>
    /// The runs of this part, the same for every machine: the longest first, each goes to the part with the least work so far, so
    /// that all parts take about the same time.
    /// </summary>
    internal ImmutableArray<PlannedRun> Of(IEnumerable<PlannedRun> runs)
    {
        var parts = new PriorityQueue<int, (double Work, int Number)>(
            Enumerable.Range(1, Count).Select(number => (number, (0.0, number))));
        var own = ImmutableArray.CreateBuilder<PlannedRun>();
        foreach (var run in runs.OrderByDescending(run => run.Work))
        {
            parts.TryDequeue(out var part, out var load);
            parts.Enqueue(part, (load.Work + run.Work, part));
            if (part == Number)
            {
                own.Add(run);
            }
        }

        return own.ToImmutable();
    }

    private static int? Whole(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
