namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>
/// What answers and figures ask of the rows of a run, or of a point of a study: the numbers of the whole, and of each metric the last
/// episode and the last one with a value. All others are in files only, so that a study may have more rows than fit into memory.
/// </summary>
/// <param name="numberOf">The number of a row.</param>
internal sealed class LastRows<TRow>(Func<TRow, Measurement> numberOf)
{
    private readonly List<TRow> _ofWhole = [];
    private readonly Dictionary<(string Metric, string Task), Last> _ofEpisodes = [];

    /// <summary>Takes the next row; those of a task come in the order of their episodes.</summary>
    public void Add(TRow row)
    {
        var (metric, value, episode, task) = numberOf(row);
        if (episode is null)
        {
            _ofWhole.Add(row);
        }
        else
        {
            _ofEpisodes[(metric.Name, task)] = value is not null
                ? new(row, row, IsValued: true)
                : _ofEpisodes.TryGetValue((metric.Name, task), out var before) ? before with { Row = row, IsValued = false }
                : new(row, row, IsValued: true);
        }
    }

    /// <summary>The rows, which are forgotten here.</summary>
    public TRow[] Take()
    {
        TRow[] rows =
            [.. _ofWhole, .. _ofEpisodes.Values.SelectMany(last => last.IsValued ? (TRow[])[last.Row] : [last.WithValue, last.Row])];
        _ofWhole.Clear();
        _ofEpisodes.Clear();
        return rows;
    }

    /// <param name="IsValued">Whether the last row is also the last one with a value, or there is none with one.</param>
    private readonly record struct Last(TRow Row, TRow WithValue, bool IsValued);
}
