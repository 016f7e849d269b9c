namespace TwoLayerChainSim.Tests.Laws;

/// <summary>A row to which a law applies, and whether the law holds for it.</summary>
internal sealed record Instance(Row Row, bool Holds);

/// <summary>A statement that is true of the result files of every run.</summary>
/// <param name="Plant">Changes the row of an instance so that it breaks the law.</param>
internal sealed record Law(Func<RunFiles, IEnumerable<Instance>> Check, Action<RunFiles, Row> Plant)
{
    /// <summary>Creates a law that one wrong cell breaks.</summary>
    public Law(Func<RunFiles, IEnumerable<Instance>> check, string column, string wrongValue)
        : this(check, (_, row) => row[column] = wrongValue)
    {
    }

    public static IReadOnlyList<Law> All { get; } =
        [.. BlockLaws.All, .. CommitteeLaws.All, .. UpdateLaws.All, .. MetricLaws.All, .. PaymentLaws.All];

    public string Name => Check.Method.Name;

    /// <summary>Describes the first violation of each law.</summary>
    public static IEnumerable<string> ListViolations(RunFiles run) =>
        from law in All
        from violation in law.Check(run).Where(instance => !instance.Holds).Take(1)
        select $"{law.Name}: {violation.Row}";
}
