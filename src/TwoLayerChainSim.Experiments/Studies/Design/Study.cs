using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>A run of a study.</summary>
/// <param name="Key">Names its rows, and says which replication it is.</param>
internal sealed record PlannedRun(RunKey Key, ResolvedScenario Scenario, WorkEstimate Size)
{
    /// <summary>Estimated work as one number, for progress and for starting long runs first.</summary>
    public double Work => Size.Seconds;

    /// <summary>Committees to be tried instead of a run of a scheme; null for a run.</summary>
    public TrialPoint? Trials { get; init; }

    public bool Trains => Trials is null && Scenario.Trains;

    /// <summary>Whether it only tries what the answer depends on.</summary>
    public bool IsWhatIf => Key.ValueOf(Study.PurposeColumn).StartsWith(Comparison.If, StringComparison.Ordinal);
}

/// <summary>
/// A scenario that is run at every combination of the values of its axes. A replication has the same random numbers at every
/// point, so that differences between points are those of the axes.
/// </summary>
/// <param name="Base">What all points have in common.</param>
/// <param name="Axes">The axes; none for a single point.</param>
/// <param name="Replications">Runs of each point, at least 1.</param>
internal sealed partial record Study(ResolvedScenario Base, ImmutableArray<Axis> Axes, int Replications)
{
    /// <summary>The column that says what runs are made for, where a table holds several studies.</summary>
    public const string PurposeColumn = "study";

    private const string Scheme = "scheme";

    /// <summary>What its runs are made for, where a table holds several studies; else empty.</summary>
    public string Purpose { get; init; } = string.Empty;

    /// <summary>Committees to be tried at each point instead of runs of its scheme. Default: none.</summary>
    internal Func<ResolvedScenario, TrialPoint>? Trials { get; init; }

    /// <summary>The replications of the scheme that a scenario names.</summary>
    internal static Study OfScheme(ResolvedScenario scenario) => new(scenario, [], scenario.Settings.Replications);

    /// <summary>Every run, the first axis changing slowest.</summary>
    /// <exception cref="InputException">A point is not a valid scenario, or is listed twice.</exception>
    internal ImmutableArray<PlannedRun> Runs()
    {
        IEnumerable<ImmutableArray<int>> places = [[]];
        foreach (var axis in Axes)
        {
            places = places.SelectMany(_ => Enumerable.Range(0, axis.Values.Length), (place, value) => place.Add(value));
        }

        var points = places.Select(place => (Place: place, Read: ScenarioAt(place))).ToArray();
        var wrong = points.Where(point => point.Read.Scenario is null).SelectMany(point => point.Read.Diagnostics).Distinct();
        if (wrong.ToArray() is { Length: > 0 } diagnostics)
        {
            throw new InputException(diagnostics);
        }

        ImmutableArray<PlannedRun> runs = [.. points.SelectMany(point => RunsOf(point.Read.Scenario!, point.Place))];
        return runs.GroupBy(run => run.Key).FirstOrDefault(run => run.Count() > 1) is { Key: var twice }
            ? throw new InputException(
                [new(Severity.Error, new(Axes[0].Source), "", $"{string.Join(", ", twice.Swept)} of {twice.Scheme} is listed twice")])
            : runs;
    }

    private Variant? VariantAt(ImmutableArray<int> place) =>
        Axes.Select((axis, i) => axis.VariantOf(axis.Values[place[i]])).OfType<Variant>().FirstOrDefault();

    private ScenarioReadResult ScenarioAt(ImmutableArray<int> place)
    {
        ScenarioOverride[] values =
        [
            .. Axes.SelectMany((axis, i) => !axis.Variants.IsEmpty ? [] :
                axis.Keys.Zip(axis.Parts(axis.Values[place[i]]), (key, value) => new ScenarioOverride(key, value, axis.Source))),
        ];
        var changes = VariantAt(place)?.Changes ?? [];
        return changes.FirstOrDefault(change => values.Any(value => value.Key == change.Key.Path)) is { } clash
            ? new(null, [new(
                Severity.Error, clash.Origin, clash.Key.Path,
                $"this study varies the key itself; remove it from the variant '{VariantAt(place)!.Name}', or sweep another key")])
            : Base.WithChanges(changes, values);
    }

    private IEnumerable<PlannedRun> RunsOf(ResolvedScenario point, ImmutableArray<int> place)
    {
        SweptValue[] swept =
        [
            .. Purpose.Length > 0 ? (SweptValue[])[new(PurposeColumn, Purpose)] : [],
            .. Axes.SelectMany((axis, i) => axis.Column is { } column
                ? [new SweptValue(column.Key, column.Values[place[i]])]
                : axis.Keys.Where(key => key != Scheme).Select(key => new SweptValue(key, Cell(point[key])))), // It has a column anyway.
        ];
        var trials = Trials?.Invoke(point);
        var size = trials is null ? WorkEstimate.Of(point) : WorkEstimate.OfTrials(point, trials);
        return Enumerable.Range(0, Replications).Select(replication => new PlannedRun(
            new(Base.Name, trials?.Committee ?? VariantAt(place)?.Id ?? point.Settings.Scheme, swept, replication, Base.Seed), point, size)
        {
            Trials = trials,
        });
    }

    /// <summary>A number in SI units or a word; of anything else what a cell may hold.</summary>
    private static string Cell(ResolvedValue value)
    {
        var text = value.Key.Kind == KeyKind.Quantity ? NumberText.Shortest(value.Value.Number) : value.Value.Yaml;
        return NameRule.IsValue(text) ? text : Others().Replace(text, "-").Trim('-') is { Length: > 0 } words
            ? words[..Math.Min(words.Length, NameRule.MostCharacters)]
            : "none";
    }

    [GeneratedRegex("[^A-Za-z0-9]+")]
    private static partial Regex Others();
}
