namespace TwoLayerChainSim.Tests.Laws;

/// <summary>A row to which a law applies, and whether the law holds for it.</summary>
/// <param name="Expected">What the law asks of the row, for the message of a violation.</param>
internal sealed record Instance(Row Row, bool Holds, string Expected = "")
{
    private const double Rounding = 1e-6;

    public static Instance AtLeast(Row metric, double bound) => Between(metric, bound, double.PositiveInfinity);

    public static Instance AtMost(Row metric, double bound) => Between(metric, 0, bound);

    public static Instance Near(Row metric, double value, double tolerance = 0) =>
        Between(metric, value - (tolerance * Math.Abs(value)), value + (tolerance * Math.Abs(value)));

    public static Instance Between(Row metric, double low, double high) =>
        new(metric, metric.Value >= low - Rounding && metric.Value <= high + Rounding, $"expected {low} to {high}");
}

/// <summary>A statement that is true of the result files of every run, or of related runs.</summary>
/// <param name="Plant">Changes the row of an instance so that it breaks the law.</param>
internal sealed record Law(Func<RunFiles, IEnumerable<Instance>> Check, Action<RunFiles, Row> Plant)
{
    /// <summary>Creates a law that one wrong cell breaks.</summary>
    public Law(Func<RunFiles, IEnumerable<Instance>> check, string column, string wrongValue)
        : this(check, (_, row) => row[column] = wrongValue)
    {
    }

    /// <summary>Creates a relation, which derives further runs from a run's deployment.</summary>
    public Law(Func<Deployment, IEnumerable<Instance>> check, string column, string wrongValue)
        : this((RunFiles run) => check(run.Deployment!), column, wrongValue) => Name = check.Method.Name;

    public static IReadOnlyList<Law> OfOneRun { get; } =
    [
        .. BlockLaws.All, .. CommitteeLaws.All, .. UpdateLaws.All, .. MetricLaws.All, .. PaymentLaws.All,
        .. ResourceLaws.All, .. CopyLaws.All, .. TotalLaws.All,
    ];

    public static IReadOnlyList<Law> Relations { get; } =
        [.. TimeRelations.All, .. FaultRelations.All, .. NeutralRelations.All, .. FeatureRelations.All];

    public static IReadOnlyList<Law> All { get; } = [.. OfOneRun, .. Relations];

    public string Name { get; } = Check.Method.Name;

    /// <summary>Describes the first violation of each law; by default of those that need no further run.</summary>
    public static IEnumerable<string> ListViolations(RunFiles run, IEnumerable<Law>? laws = null) =>
        from law in laws ?? OfOneRun
        from violation in law.Check(run).Where(instance => !instance.Holds).Take(1)
        select $"{law.Name}: {violation.Row} {violation.Expected}";
}
