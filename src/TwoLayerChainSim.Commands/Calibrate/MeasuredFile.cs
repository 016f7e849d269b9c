using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Tables;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>One measurement of a real system.</summary>
/// <param name="Value">The measured value in the metric's unit; positive.</param>
/// <param name="Unit">The unit in which the file gives the value.</param>
/// <param name="IsFitted">
/// Whether calibration fits the scenario's settings to this row. The other rows are held out to test the prediction.
/// </param>
/// <param name="Keys">The settings in which the measured system differs from the scenario.</param>
internal sealed record MeasuredRow(
    int Line, Metric Metric, double Value, Unit Unit, bool IsFitted, ImmutableArray<ScenarioOverride> Keys)
{
    /// <summary>The row's settings as text. Rows with equal setups share their simulation runs.</summary>
    public string Setup { get; } = string.Join(", ", Keys.Select(key => $"{key.Key} = {key.Value}"));

    /// <summary>Returns the text that the row gives for a key; empty if the scenario's value applies.</summary>
    public string ValueOf(string key) =>
        Keys.Where(setting => setting.Key == key).Select(setting => setting.Value).FirstOrDefault("");

    /// <summary>Converts a value from the unit of the metric to the unit in which the file gives this row.</summary>
    public double InOwnUnit(double value)
    {
        // A file cannot use the scenario's time unit t, so the length of t does not matter.
        var unitSize = Unit.ToSi("1", timeUnitSeconds: 0);
        return value / unitSize;
    }
}

/// <summary>
/// A CSV file of measurements: metric, value, unit, fit, and one column per scenario key that varies.
/// </summary>
internal sealed partial class MeasuredFile
{
    private const int MaxRows = 1000;
    private const double MinValue = 1e-15;
    private const double MaxValue = 1e18;

    private readonly string[] _columns;

    /// <summary>The number parser, which infers from the whole file whether decimals have a point or a comma.</summary>
    private readonly CellNumbers _numbers;

    /// <exception cref="InputException">The file cannot be used.</exception>
    public MeasuredFile(string path)
    {
        Path = path;
        var (table, body) = ReadTable();
        var headingLine = table.FirstRow.Line;
        _columns = [.. table.Headings.Select(name => ScenarioKeys.GetCurrentName(name.ToLowerInvariant()))];
        CheckColumns(headingLine);
        if (body.Count is 0 or > MaxRows)
        {
            throw Error(
                headingLine, "", $"found {(body.Count == 0 ? "no" : "too many")} measurements", $"1 to {MaxRows} rows");
        }

        _numbers = table.Numbers;
        foreach (var (column, cell) in body.SelectMany(line => line.Cells.Index()))
        {
            if (IsNumberColumn(_columns.ElementAtOrDefault(column) ?? ""))
            {
                _numbers.Observe(CellNumbers.SplitUnit(cell).Number, column);
            }
        }

        var ignored = IgnoredColumns.List(
            _columns, column => MeasuredColumns.IsKnown(_columns[column]), body.Select(line => line.Cells));
        var message = ReadDiagnostics.DescribeIgnored(ignored, hints: [], "only scenario keys change the setup");
        var origin = new ValueOrigin(table.Location);
        var doubts = table.Warnings.Select(
            text => new ScenarioDiagnostic(Severity.Warning, new("measurements"), "", text));
        Warnings = message is null ? [.. doubts] : [.. doubts, message with { Origin = origin }];
        var rows = body.ConvertAll(line => ReadRow(line.Line, line.Cells));
        var marksFittedRows = rows.Exists(row => row.IsFitted);
        HasMarks = marksFittedRows;

        Rows = marksFittedRows ? [.. rows] : [.. rows.Select((row, index) => row with { IsFitted = index % 2 == 0 })];
    }

    public string Path { get; }

    public ImmutableArray<MeasuredRow> Rows { get; private set; }

    /// <summary>
    /// Whether the column <c>fit</c> selects any row for the fit; if not, every second row is fitted.
    /// </summary>
    public bool HasMarks { get; }

    /// <summary>The scenario keys among the columns.</summary>
    public IEnumerable<string> Keys => _columns.Where(ScenarioKeys.IsKey);

    /// <summary>The messages about ignored columns and doubtful lines.</summary>
    public IReadOnlyList<ScenarioDiagnostic> Warnings { get; }

    /// <summary>Fits the rows that were held out, and holds out the others.</summary>
    public void SwapRoles() => Rows = [.. Rows.Select(row => row with { IsFitted = !row.IsFitted })];

    /// <summary>Creates the exception for a problem in a line of the file.</summary>
    /// <param name="column">The name of the column; empty if the problem is not in one column.</param>
    public InputException Error(
        int line, string column, string problem, string? allowed = null, string? suggestion = null) =>
            new([new ScenarioDiagnostic(Severity.Error, new($"{Path}:{line}"), column, problem, allowed, suggestion)]);

    /// <summary>Returns the headings and at most one row beyond the limit. Gaps become empty cells.</summary>
    private (UserTable Table, List<TableRow> Rows) ReadTable()
    {
        (UserTable, List<TableRow>) Read(TableSource source)
        {
            var table = UserTable.ListReadings(source).FirstOrDefault(one => one.FindColumn("metric") is not null)
                ?? throw Error(line: 1, column: "", "found no header; start the file with metric,value,unit");
            var rows = table.ReadRows(allowsExtraCells: true)
                .Select(row => row with { Cells = Array.ConvertAll(row.Cells, cell => Gaps.IsGap(cell) ? "" : cell) });
            return (table, [.. rows.Where(row => row.Length > 0).Take(MaxRows + 1)]);
        }

        try
        {
            return File.Exists(Path)
                ? TableSource.Read(Path, names: null, Read)
                : throw new IOException("there is no such file");
        }
        catch (TableException exception)
        {
            throw new InputException(exception.Message, exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new InputException($"{Path} cannot be read: {exception.Message}", exception);
        }
    }

    private void CheckColumns(int line)
    {
        foreach (var name in _columns.Where(name => name.Length > 0))
        {
            if (!MeasuredColumns.IsKnown(name))
            {
                RejectMisspeltColumn(line, name);
                continue;
            }

            if (ScenarioKeys.IsKey(name) && ScenarioKeys.Get(name).Kind == KeyKind.Command)
            {
                throw Error(line, name, "measurements cannot name a program; set it in the scenario");
            }

            if (_columns.Count(other => other == name) > 1)
            {
                throw Error(line, name, "this column appears twice; remove one");
            }
        }

        if (!_columns.Contains("value"))
        {
            throw Error(line, "value", "this column is missing; start the file with metric,value,unit");
        }
    }

    /// <summary>Throws if an unknown column looks like a misspelt known one.</summary>
    private void RejectMisspeltColumn(int line, string name)
    {
        const string Allowed = "metric, value, unit, fit, note and scenario keys";
        var shownName = TextNode.Printable(name);
        var intended = MeasuredColumns.FindIntended(name);
        if (intended is not null || MeasuredColumns.StartsWithSection(name))
        {
            throw Error(line, shownName, "unknown column", Allowed, intended);
        }
    }

    private MeasuredRow ReadRow(int line, string[] cells)
    {
        string Cell(string column) => cells.ElementAtOrDefault(Array.IndexOf(_columns, column)) ?? "";
        var columnCount = Array.FindLastIndex(_columns, name => name.Length > 0) + 1;
        if (cells.Skip(columnCount).Any(cell => cell.Length > 0))
        {
            throw Error(
                line, "", "the row has more cells than the header; put cells that contain commas in double quotes");
        }

        var metric = FindMetric(line, Cell("metric").ToLowerInvariant());
        var units = ListUnits(metric);

        // Accept the micro sign and the Greek letter mu. An empty unit is "1", the unit of a plain number.
        var symbol = Cell("unit").Replace('µ', 'u').Replace('μ', 'u');
        var unit = units.FirstOrDefault(unit => unit.Symbol == (symbol.Length == 0 ? "1" : symbol))
            ?? throw Error(line, "unit", DescribeCell(symbol), string.Join(", ", units.Select(unit => unit.Symbol)));
        var value = ReadValue(line, Cell("value"));
        var isFitted = RemoveZeroFraction(Cell("fit")).ToLowerInvariant() switch
        {
            "yes" or "y" or "true" or "1" or "x" => true,
            "no" or "n" or "false" or "0" or "" => false,
            _ => throw Error(line, "fit", DescribeCell(Cell("fit")), "yes, no or an empty cell"),
        };
        return new MeasuredRow(
            line, metric, unit.ToSi(NumberText.FormatShortest(value), timeUnitSeconds: 0), unit, isFitted,
            [
                .. Keys.Where(key => Cell(key).Length > 0)
                    .Select(key => new ScenarioOverride(key, ToScenarioText(line, key, Cell(key)), $"{Path}:{line}")),
            ]);
    }

    private double ReadValue(int line, string text)
    {
        RequireOneReading(line, "value", text);
        return _numbers.Read(text) is >= MinValue and <= MaxValue and var value
            ? value
            : throw Error(line, "value", DescribeCell(text), "a number above 0, without unit");
    }

    private void RequireOneReading(int line, string column, string number)
    {
        if (_numbers.IsAmbiguous(number))
        {
            throw Error(line, column, $"{DescribeCell(number)}, and {CellNumbers.DescribeAmbiguity(number)}");
        }
    }

    /// <summary>Rewrites a key's cell from the number format of a spreadsheet or pandas to that of scenarios.</summary>
    private string ToScenarioText(int line, string key, string cell) => ScenarioKeys.Get(key).Kind switch
    {
        KeyKind.Whole or KeyKind.WholeOrWord => RemoveZeroFraction(ToPlainNumber(line, key, cell)),
        KeyKind.Number or KeyKind.NumberOrWord or KeyKind.Quantity => ToPlainNumber(line, key, cell),
        KeyKind.Text => RemoveZeroFraction(cell),
        KeyKind.Boolean => RemoveZeroFraction(cell) switch { "1" => "true", "0" => "false", _ => cell },
        _ => cell,
    };

    /// <summary>Rewrites the number with which a cell begins, and keeps its unit.</summary>
    private string ToPlainNumber(int line, string key, string cell)
    {
        var number = CellNumbers.SplitUnit(cell).Number;
        RequireOneReading(line, key, number);

        // Settings are often typed by hand, so the separator between the cells is too weak a sign of a decimal comma.
        var isOpen = CellNumbers.HasTwoReadings(number) && !_numbers.ShowsDecimalSign;
        return isOpen ? cell : _numbers.ToPlain(number) + cell[number.Length..];
    }

    /// <summary>Returns false for lists, such as 3,5, and for texts. They say nothing about the decimal sign.</summary>
    private static bool IsNumberColumn(string name) => ScenarioKeys.IsKey(name)
        ? ScenarioKeys.Get(name).Kind is KeyKind.Whole or KeyKind.WholeOrWord or KeyKind.Number or KeyKind.Quantity
            or KeyKind.NumberOrWord
        : name is "value" or "fit";

    /// <summary>Turns 4.0 into 4. pandas writes whole numbers in that way if their column has an empty cell.</summary>
    private static string RemoveZeroFraction(string cell) => ZeroFraction().Replace(cell, "");

    private static string DescribeCell(string cell) => $"found '{TextNode.Printable(cell)}'";

    /// <summary>
    /// Matches a fraction of only zeros, such as ".0" or ",00". Exactly three zeros do not match, because they may mean
    /// thousands.
    /// </summary>
    [GeneratedRegex(@"(?<=\A-?[0-9]+)[.,](0{1,2}|0{4,})\z")]
    private static partial Regex ZeroFraction();

    private static ImmutableArray<Unit> ListUnits(Metric metric)
    {
        if (metric.Unit == "1")
        {
            return [new Unit("1"), new Unit("%", -2)]; // -2 is the power of ten.
        }

        return Dimension.FindByQuantity($"1 {metric.Unit}") is { } dimension && dimension.SiUnit == metric.Unit
            ? dimension.Units
            : [new Unit(metric.Unit)];
    }

    private Metric FindMetric(int line, string name)
    {
        try
        {
            return MetricCatalog.Find(name);
        }
        catch (FormatException)
        {
            throw Error(
                line, "metric", DescribeCell(name), "a metric of metrics.csv, such as delay or client_wait",
                WordLookup.FindName(name, MetricCatalog.RunMetrics.Select(Term.FromMetric)));
        }
    }
}
