using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The planned points of a study with axes, from which its <see cref="ResultGrid"/> is filled.</summary>
internal sealed class SweptGrid
{
    /// <summary>The parts of the names of axes whose words describe a situation, and not a choice.</summary>
    private static readonly string[] Situations =
    [
        "attack", "faults", "environment", "non-iid", "partition", "file", "learning.data", "movement", "incentive",
        "delays",
    ];

    private readonly string[] _conditions;
    private readonly string[] _choices;
    private readonly Dictionary<string, GridAxis> _axes;

    /// <summary>The position of each value of each condition.</summary>
    private readonly Dictionary<string, Dictionary<string, int>> _positions;

    /// <param name="runs">The runs, in the order in which the user gave the values.</param>
    /// <param name="keys">The swept keys, the horizontal axis first.</param>
    public SweptGrid(IEnumerable<PlannedRun> runs, IEnumerable<string> keys, Legend legend)
    {
        Planned = [.. runs.Where(run => run.ControlSuffix.Length == 0).DistinctBy(run => run.Key.Point)];
        (Keys, Labels) = ([.. keys], new SweepLabels(Planned, legend));
        var isChoice = Keys.Where(key => key != Swept.Scheme && CountValues(key) > 1).ToLookup(IsChoice);
        (_choices, _conditions) = ([.. isChoice[true]], [.. isChoice[false]]);
        _axes = Keys.ToDictionary(key => key, CreateAxis);
        _positions = _conditions.ToDictionary(
            key => key, key => OrderValues(key).Index().ToDictionary(value => value.Item, value => value.Index));
    }

    /// <summary>One run of each planned point.</summary>
    public PlannedRun[] Planned { get; }

    public IEnumerable<RunKey> Points => Planned.Select(run => run.Key);

    public string[] Keys { get; }

    public SweepLabels Labels { get; }

    public GridAxis GetAxis(string key) => _axes[key];

    public int CountValues(string key) => ListValues(key).Length;

    /// <summary>Returns whether a run has the first value of every condition, or the last of every one.</summary>
    public bool IsAtEnd(PlannedRun run) => _conditions.All(key => GetPosition(run, key) == 0)
        || _conditions.All(key => GetPosition(run, key) == _positions[key].Count - 1);

    /// <param name="runs">The study's own runs, or those with one <see cref="Study.ControlSuffix"/>.</param>
    public ResultGrid Fill(IEnumerable<PlannedRun> runs, MetricTable table, IReadOnlySet<string> blockchains)
    {
        var rows = table.Rows.ToLookup(row => row.Run);
        var points =
            from run in runs
            group run by GetIndex(run) into same
            orderby same.Key
            let point = new PointResult(same, [.. same.SelectMany(run => rows[run.Key])], Identify)
            where point.Designs.Length > 0
            select point;
        return new(run => Labels.Legend.Label(run.Design))
        {
            Points = [.. points],
            Conditions = [.. _conditions.Select(GetAxis)],
            Choices = [.. _choices.Select(GetAxis)],
            Blockchains = blockchains,
        };
    }

    /// <summary>Returns a value as a number. A word among numbers, such as "all", exceeds them.</summary>
    private static double ToNumber(string value) => CsvNumbers.TryParse(value) ?? double.PositiveInfinity;

    private string Identify(PlannedRun run) =>
        string.Join(", ", _choices.Select(key => Swept.GetValue(run.Key, key)).Prepend(run.Design));

    private int GetPosition(PlannedRun run, string key) => _positions[key][Swept.GetValue(run.Key, key)];

    private int GetIndex(PlannedRun run) =>
        _conditions.Aggregate(0, (index, key) => (index * _positions[key].Count) + GetPosition(run, key));

    private string[] ListValues(string key) => [.. Planned.Select(run => Swept.GetValue(run.Key, key)).Distinct()];

    private bool IsNumeric(string key) => ListValues(key).Any(value => CsvNumbers.TryParse(value) is not null);

    /// <remarks>The numbers of shards are forms of a design, as they are in a comparison without axes.</remarks>
    private bool IsChoice(string axis) => axis.Split('+').Any(key =>
    {
        var isSituation = IsNumeric(key) || Situations.Any(part => key.Contains(part, StringComparison.Ordinal));
        return !isSituation || key == Swept.Scheme || Flag.GetKey(key) == Flag.Shards.Key;
    });

    /// <summary>Sorts numbers. A falling list stays, because its first value is the user's starting point.</summary>
    private IEnumerable<string> OrderValues(string key)
    {
        var values = ListValues(key);
        return values.SequenceEqual(values.OrderByDescending(ToNumber)) ? values : values.OrderBy(ToNumber);
    }

    private GridAxis CreateAxis(string key)
    {
        if (key == Swept.Scheme)
        {
            return new(Labels.Name(key), run => Labels.Legend.Label(run.Design), label => label);
        }

        return new(Labels.Name(key), run => Labels.FormatValue(run.Key, key), value => Labels.Describe(key, value))
        {
            Locate = IsNumeric(key) ? run => ToNumber(Swept.GetValue(run.Key, key)) : null,
        };
    }
}
