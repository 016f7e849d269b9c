namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>
/// A filter that reduces the rows of one run, or of one point of a study, to those that reports need. The others stay
/// in files only, so a study may have more rows than fit in memory.
/// </summary>
/// <remarks>
/// It keeps all rows that describe a whole run and so have no episode. The rows of one metric and task form a series
/// over the episodes. Of each series it keeps the last row and, if that has no value, also the last row that has one.
/// </remarks>
internal sealed class LastRows<TRow>(Func<TRow, Measurement> getMeasurement)
{
    private readonly List<TRow> _wholeRunRows = [];
    private readonly Dictionary<(string Metric, string Task), SeriesEnd> _seriesEnds = [];

    /// <summary>Adds the next row. The rows of a task must come in episode order.</summary>
    public void Add(TRow row)
    {
        var (metric, value, episode, task) = getMeasurement(row);
        var series = (metric.Name, task);
        if (episode is null)
        {
            _wholeRunRows.Add(row);
        }
        else if (value is null && _seriesEnds.TryGetValue(series, out var earlier))
        {
            _seriesEnds[series] = earlier with { Last = row, IsOneRow = false };
        }
        else
        {
            _seriesEnds[series] = new SeriesEnd(Last: row, LastWithValue: row, IsOneRow: true);
        }
    }

    /// <summary>Returns the kept rows and empties the filter.</summary>
    public TRow[] Take()
    {
        TRow[] rows = [.. _wholeRunRows, .. _seriesEnds.Values.SelectMany(end => end.Rows)];
        _wholeRunRows.Clear();
        _seriesEnds.Clear();
        return rows;
    }

    /// <summary>The rows that are kept of one series.</summary>
    /// <param name="LastWithValue">The last row that has a value, or the first row if none has.</param>
    /// <param name="IsOneRow">Whether the two rows are the same.</param>
    private readonly record struct SeriesEnd(TRow Last, TRow LastWithValue, bool IsOneRow)
    {
        public TRow[] Rows => IsOneRow ? [Last] : [LastWithValue, Last];
    }
}
