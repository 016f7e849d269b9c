using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Figures.Data.Swept;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The words and units in which a study shows its axes and their values.</summary>
/// <param name="runs">The planned runs, whose settings give the nouns and the total numbers of devices.</param>
internal sealed class SweepLabels(IReadOnlyList<PlannedRun> runs, Legend legend)
{
    private const string DevicesKey = "network.devices-per-mec";
    private const string FaultsKey = "faults";

    /// <summary>The keys whose words are names, besides those of protocols.</summary>
    private static readonly string[] KeysOfNames = ["environment", "aggregation.rule"];

    private static readonly ReadableUnit Percent = new("%", 0.01);

    private readonly Vocabulary _nouns = Vocabulary.Choose([.. runs.Select(run => run.Scenario.Settings)]);

    /// <summary>The total number of devices by the swept number of devices; empty if that does not fix it.</summary>
    private readonly Dictionary<string, int> _totals = CountTotals(runs);

    private readonly int _protocolAxes =
        runs.Take(1).SelectMany(run => run.Key.Swept).Count(swept => IsProtocol(swept.Key));

    private readonly Axis[] _axes = [.. runs.Select(run => run.Axes).Distinct().SelectMany(axes => axes)];

    /// <summary>The words for each label of an axis of faults.</summary>
    private readonly Dictionary<string, string> _faults = NameFaults(runs);

    public Legend Legend => legend;

    /// <summary>Names an axis, such as "backbone rate" or "clients".</summary>
    public string Name(string axis) => ShowsTotal(axis)
        ? $"{_nouns.Device}s"
        : PlainNames.NameKey(axis)
            .Replace(Vocabulary.Mobile.Device, _nouns.Device, StringComparison.Ordinal)
            .Replace(Vocabulary.Mobile.Node, _nouns.Node, StringComparison.Ordinal);

    /// <summary>Returns a run's value on an axis, such as "1 Gbit/s" or a design's label.</summary>
    public string FormatValue(RunKey run, string axis)
    {
        var value = GetValue(run, axis);
        if (axis == Scheme)
        {
            return legend.Label(value);
        }

        var number = ShowsTotal(axis) ? _totals[value] : CsvNumbers.TryParse(value);
        var isShare = ListAmounts(axis).Any(amount => amount.IsShare && (double)amount.Value == number);
        var unit = isShare ? Percent : FindWrittenUnit(axis, GetUnit(axis));
        return number is null ? FormatWord(axis, value) : FormatQuantity(number.Value / unit.Size, unit.Symbol);
    }

    /// <summary>Returns the displayed form of a word in the result files.</summary>
    public string FormatWord(string axis, string word)
    {
        if (axis == FaultsKey)
        {
            return _faults.GetValueOrDefault(word, word);
        }

        return IsProtocol(axis) ? ConsensusCatalog.Find(word).Label : word;
    }

    /// <summary>Names a run's value on an axis, such as "backbone rate 1 Gbit/s" or "12 clients".</summary>
    public string Describe(RunKey run, string axis) => Describe(axis, FormatValue(run, axis));

    public string Describe(RunKey run, string[] axes) => string.Join(" and ", axes.Select(axis => Describe(run, axis)));

    /// <param name="value">One or more formatted values.</param>
    public string Describe(string axis, string value)
    {
        var name = Name(axis);
        var isOnlyProtocol = IsProtocol(axis) && _protocolAxes == 1;
        if (axis == Scheme || isOnlyProtocol || KeysOfNames.Contains(axis))
        {
            return value;
        }

        if (axis == FaultsKey)
        {
            return value == FaultWords.None ? "no fault" : value;
        }

        if (Flag.IsAmount(axis))
        {
            return PlainNames.NameAmount(axis, value);
        }

        if (axis == Flag.Transactions.Name)
        {
            return $"{value} {name}";
        }

        if (PlainNames.EndsInPhrase(axis))
        {
            return $"{name} = {value}";
        }

        // A whole number precedes a regular plural, as in "4 devices per site".
        var noun = name.Split(" per ")[0];
        var isCount = (Flag.FindTranslated(axis)?.Key ?? axis) is var key
            && ScenarioKeys.IsKey(key) && ScenarioKeys.Get(key).Kind is KeyKind.Whole or KeyKind.WholeOrWord
            && noun.EndsWith('s') && !noun.EndsWith("ies", StringComparison.Ordinal);
        return isCount ? $"{value} {(value == "1" ? name.Remove(noun.Length - 1, 1) : name)}" : $"{name} {value}";
    }

    /// <summary>Returns a figure in words and readable units.</summary>
    /// <param name="figure">A metric over an axis, in the units of the result files.</param>
    /// <param name="curveLabels">The label of each curve.</param>
    public Figure Present(Figure figure, Metric metric, IEnumerable<string> curveLabels)
    {
        var axis = figure.X.Column;
        var isNumeric = figure.X.Names.IsEmpty;
        var xUnit = isNumeric && figure.X.HasUnitPrefixes
            ? ReadableUnit.Choose(figure.X.Unit, figure.Positions.FirstOrDefault(x => x > 0))
            : FindWrittenUnit(axis, figure.X.Unit);
        var points = figure.Curves.SelectMany(curve => curve.Points);
        var yUnit = ReadableUnit.Choose(metric.Unit, points.Max(point => point.Y));
        return figure with
        {
            Title = $"{Title(metric)} by {(ShowsTotal(axis) ? "number of " : "")}{Name(axis)}",
            Description =
                $"{metric.Meaning} Bands and whiskers are 95 % confidence intervals of the mean over replications.",
            X = figure.X with
            {
                Column = NameDrawnColumn(axis),
                Title = Phrases.Capitalise(ShowsPercent(axis) ? $"{Name(axis)} (%)" : Name(axis)),
                Unit = ShowsPercent(axis) ? figure.X.Unit : xUnit.Symbol,
                Labels = axis == Scheme ? figure.X.Labels : [.. figure.X.Names.Select(word => FormatWord(axis, word))],
            },
            Y = figure.Y with { Title = TitleSummary(metric), Unit = yUnit.Symbol },
            Curves =
            [
                .. figure.Curves.Zip(curveLabels, (curve, label) => curve with
                {
                    Style = curve.Style with { Label = label },
                    Points = [.. curve.Points.Select(Convert)],
                }),
            ],
            InStoredUnits = figure,
        };

        CurvePoint Convert(CurvePoint point) => point with
        {
            X = ShowsTotal(axis) ? _totals[CsvNumbers.Text(point.X)] : RoundOff(point.X / xUnit.Size),
            Estimate = yUnit.Convert(point.Estimate),
        };
    }

    private static bool IsProtocol(string axis) => axis == Flag.Consensus.Name
        || SchemeCatalog.Entries.Any(scheme => scheme.Committees.Any(committee => committee.Consensus == axis));

    /// <remarks>Faults that differ only in their names get numbers, so that no two rows of a table merge.</remarks>
    private static Dictionary<string, string> NameFaults(IEnumerable<PlannedRun> runs) => (
        from run in runs.DistinctBy(run => GetValue(run.Key, FaultsKey))
        let label = GetValue(run.Key, FaultsKey)
        where label.Length > 0
        group label by FaultWords.Describe(run.Scenario.Settings.Faults) into same
        from label in same.Index()
        select (label.Item, label.Index == 0 ? same.Key : $"{same.Key}, no. {label.Index + 1}")).ToDictionary();

    /// <summary>Removes the error that a conversion between units leaves in a whole number.</summary>
    private static double RoundOff(double value) =>
        Math.Abs((Math.Round(value) / value) - 1) < 1e-12 ? Math.Round(value) : value;

    /// <summary>Returns whether all values of an axis are shares of the devices or of the sites.</summary>
    private bool ShowsPercent(string axis) =>
        ListAmounts(axis).Any() && ListAmounts(axis).All(amount => amount.IsShare || amount.Value == 0);

    /// <summary>Lists the values of a flag that takes shares and counts; empty for any other axis.</summary>
    private IEnumerable<Amount> ListAmounts(string name) =>
        from axis in _axes
        where Flag.IsAmount(name) && axis.Keys.Contains(name)
        from value in axis.Values
        select Amount.Parse(Flag.Find(name)!, axis.SplitValue(value)[axis.Keys.IndexOf(name)].Trim());

    /// <summary>Names the column of the x values as they are drawn.</summary>
    private string NameDrawnColumn(string axis)
    {
        if (ShowsTotal(axis))
        {
            return "devices";
        }

        return ShowsPercent(axis) ? $"{axis}_percent" : axis;
    }

    /// <summary>Returns the user's unit of a share or a speed, and the SI unit of any other axis.</summary>
    private ReadableUnit FindWrittenUnit(string axis, string siUnit)
    {
        if (ShowsPercent(axis))
        {
            return Percent;
        }

        var symbol = siUnit == Dimension.Speed.SiUnit ? runs[^1].Scenario[axis].Value.Yaml.Split(' ')[^1] : siUnit;
        return new(symbol, Dimension.Speed.Units.FirstOrDefault(unit => unit.Symbol == symbol)?.Factor ?? 1);
    }

    private bool ShowsTotal(string axis) => axis == DevicesKey && _totals.Count > 0;

    private static Dictionary<string, int> CountTotals(IReadOnlyList<PlannedRun> runs)
    {
        (string Value, int Total)[] pairs =
        [
            .. runs.Select(run => (GetValue(run.Key, DevicesKey), run.Scenario.Settings.World.DeviceCount)).Distinct(),
        ];

        // Another axis may change the number of MEC nodes, and a list of devices fixes the total.
        var isOneToOne = pairs.DistinctBy(pair => pair.Value).Count() == pairs.Length
            && pairs.DistinctBy(pair => pair.Total).Count() == pairs.Length;
        return isOneToOne ? pairs.ToDictionary() : [];
    }
}
