namespace TwoLayerChainSim.Tests.Releases;

internal enum ObservationKind
{
    Exit,
    Files,
    Columns,
    Words,
    Fields,
    Means,
    Intervals,
}

/// <summary>One part of a command's output that a user's script may rely on.</summary>
/// <param name="Subject">What has the values: a folder, a CSV file, a column, a JSON object or a metric.</param>
internal sealed record Observation(ObservationKind Kind, string Subject, string[] Values)
{
    public static Observation Parse(string line)
    {
        var cells = line.Split('\t');
        return new(Enum.Parse<ObservationKind>(cells[0]), cells[1], cells[2..]);
    }

    public override string ToString() => string.Join('\t', [$"{Kind}", Subject, .. Values]);

    /// <summary>Lists what a later output has lost or changed of this observation. Additions do not count.</summary>
    public IEnumerable<string> ListDifferences(IEnumerable<Observation> later)
    {
        var now = later.SingleOrDefault(other => other.Kind == Kind && other.Subject == Subject)?.Values;
        if (now is null)
        {
            return [$"{Kind} of {Subject}: all are missing"];
        }

        var differences = Kind switch
        {
            ObservationKind.Exit => Values.Except(now).Select(code => $"{code} became {now[0]}"),
            ObservationKind.Columns => ListMissing(now).Concat(ListMoved(now)),
            ObservationKind.Means => CompareMeans(now),
            _ => ListMissing(now),
        };
        return differences.Select(difference => $"{Kind} of {Subject}: {difference}");
    }

    private IEnumerable<string> ListMissing(string[] now) => Values.Except(now).Select(value => $"{value} is missing");

    private IEnumerable<string> ListMoved(string[] now) =>
        from column in Values.Intersect(now)
        where Array.IndexOf(Values, column) != Array.IndexOf(now, column)
        select $"{column} has moved";

    private IEnumerable<string> CompareMeans(string[] now)
    {
        var means = now.Select(DesignMean.Parse).ToDictionary(mean => mean.Design);
        foreach (var released in Values.Select(DesignMean.Parse))
        {
            if (!means.TryGetValue(released.Design, out var current))
            {
                yield return $"{released.Design} is missing";
            }
            else if (!released.IsWithinNoise(current.Mean))
            {
                yield return FormattableString.Invariant($"{released} became {current.Mean}");
            }
        }
    }
}
