namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The way in which one number stands for a metric in a whole run.</summary>
internal enum RunSummary
{
    /// <summary>The metric is measured once and covers the run, as a total or a rate does.</summary>
    WholeRun,

    /// <summary>The mean over the episodes, for what each episode does anew.</summary>
    Mean,

    /// <summary>The value after the last episode, for a state that the episodes build up.</summary>
    Final,
}

/// <summary>The definition of a measured quantity, from which result files, tables and figures are derived.</summary>
/// <param name="Unit">The unit of the values; <c>1</c> for a dimensionless number.</param>
/// <param name="Meaning">A description in one sentence.</param>
public record Metric(string Name, string Unit, string Meaning) : ICatalogueEntry
{
    /// <summary>True if the values are shares in [0, 1], which a colour scale can show. Default false.</summary>
    public bool IsShare { get; init; }

    internal virtual RunSummary Summary { get; init; }

    /// <summary>True for an amount, of which a deployment has the sum over its tasks, not their mean.</summary>
    internal bool IsAdditive { get; init; }
}

/// <summary>A metric together with the function that computes it from a report.</summary>
/// <typeparam name="TReport">The type of the report.</typeparam>
/// <param name="Unit">The unit of the values; <c>1</c> for a dimensionless number.</param>
/// <param name="Meaning">A description in one sentence.</param>
/// <param name="Of">
/// Computes the value. Null means that the metric does not apply. For a non-finite value, result files leave the field
/// empty.
/// </param>
public sealed record Metric<TReport>(string Name, string Unit, string Meaning, Func<TReport, double?> Of)
    : Metric(Name, Unit, Meaning)
{
    /// <summary>
    /// True if result files also contain the mean over a run's episodes; always true if <see cref="Stage"/> is set.
    /// </summary>
    public bool HasMean { get => field || Stage.Length > 0; init; }

    /// <summary>
    /// If the metric is the duration of one stage of an episode, such as training, the display name of that stage;
    /// otherwise empty.
    /// </summary>
    public string Stage { get; init; } = string.Empty;

    /// <summary>A metric of episodes that declares no mean is final, as those of users' programs expect.</summary>
    internal override RunSummary Summary { get => HasMean ? RunSummary.Mean : field; init; } =
        typeof(TReport) == typeof(EpisodeReport) ? RunSummary.Final : RunSummary.WholeRun;
}

/// <summary>The metrics that only one scheme reports.</summary>
/// <param name="Title">The heading of their table on the screen.</param>
/// <param name="Shown">The columns of that table, which may include metrics common to all schemes.</param>
/// <param name="Others">The metrics that appear only in result files.</param>
public sealed record SchemeMetrics(
    string Title, ImmutableArray<Metric<EpisodeReport>> Shown, ImmutableArray<Metric<EpisodeReport>> Others);
