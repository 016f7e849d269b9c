using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The rows of a table that can be used, each with its class, site and device.</summary>
internal sealed class TableRows
{
    /// <summary>One row in this many is held out for testing.</summary>
    private const int TestInterval = 5;

    private const int MinimumRows = 20;

    /// <summary>The most values that a label of numbers may have. More are taken for a measurement.</summary>
    private const int MaximumNumberedClasses = 30;

    private readonly TableText _text;

    /// <exception cref="DataFormatException">The columns do not exist, or the label has no classes.</exception>
    public TableRows(TableText text, TableOptions options)
    {
        _text = text;
        int? FindOptional(string name, string option) =>
            name == TableOptions.NoColumn ? null : FindColumn(name, option);

        LabelColumn = FindColumn(options.Label, "--label");
        WarnOfNumberedLabel(options.Label);
        DeviceColumn = FindOptional(options.DeviceColumn, "--device-column");
        SiteColumn = FindOptional(options.SiteColumn, "--site-column");
        if (LabelColumn == DeviceColumn || LabelColumn == SiteColumn)
        {
            throw text.CreateError("the column of --label cannot also name the devices or the sites; choose another");
        }

        Columns = [.. new[] { LabelColumn, DeviceColumn, SiteColumn }.OfType<int>()];
        Indices = [.. Enumerable.Range(0, text.RowCount)];
        Drop("without a label", row => IsMissingLabel(text.GetCell(row, LabelColumn)));
        Drop("without a device or site", row => Columns.Any(column => text.GetCell(row, column) is ""));

        // Such a class cannot be both learned and tested. It is often a total or a typing error.
        var classes = ReadClasses();
        var counts = classes.Values.CountBy(code => code).ToDictionary();
        var singles = Indices.Where((_, index) => counts[classes.Values[index]] == 1).ToHashSet();
        Drop("with a label that occurs only once", singles.Contains);
        Classes = singles.Count > 0 ? ReadClasses() : classes;
        Labels = Array.ConvertAll(Classes.Values, code => (byte)code);

        // Each site may have a "machine 1" of its own.
        Devices = ReadNames(DeviceColumn);
        Sites = AreFilesSites ? ReadFileNames() : ReadNames(SiteColumn);
        WarnOfLostSites();
        var places = Sites.Values.Zip(Devices.Values).ToArray();
        var numbers = places.Distinct().Order().Index().ToDictionary(place => place.Item, place => place.Index);
        Owners = Array.ConvertAll(places, place => numbers[place]);
        DeviceNames = DeviceColumn is null
            ? []
            : [.. numbers.OrderBy(place => place.Value).Select(place => Devices.Categories[(int)place.Key.Second])];
        if (Owners.CountBy(owner => owner).FirstOrDefault(owner => owner.Value == 1) is (var lone, 1))
        {
            var line = text.Locate(Indices[Array.IndexOf(Owners, lone)]);
            Warnings.Add($"A device or site has only one row, in {line}; check the spelling.");
        }
    }

    public int LabelColumn { get; }

    public int? DeviceColumn { get; }

    public int? SiteColumn { get; }

    /// <summary>The columns of the label, the devices and the sites.</summary>
    public int[] Columns { get; }

    /// <summary>The rows of the text that are kept. All other arrays are in this order.</summary>
    public int[] Indices { get; private set; }

    public InputColumn Classes { get; }

    /// <summary>The names of the devices; all 0 if the table has none.</summary>
    public InputColumn Devices { get; }

    /// <summary>The names of the sites, from their column or their files; all 0 if the table has none.</summary>
    public InputColumn Sites { get; }

    public bool AreFilesSites => SiteColumn is null && _text.Files.Paths.Length > 1;

    public byte[] Labels { get; }

    /// <summary>The device of each row; its site if the table names no devices.</summary>
    public int[] Owners { get; }

    /// <summary>The name of each owner; empty if the table names no devices.</summary>
    public string[] DeviceNames { get; }

    public List<string> Warnings { get; } = [];

    public string[] ReadCells(int column) => Array.ConvertAll(Indices, row => _text.GetCell(row, column));

    /// <summary>Holds out the same share of each class and owner. Every owner keeps a row for training.</summary>
    /// <remarks>Like the test set of a benchmark, the result is the same for every seed.</remarks>
    public (int[] Train, int[] Test) Split()
    {
        int[] rows = [.. Enumerable.Range(0, Indices.Length)];
        new RandomStreams(0, 0).Stream("test-rows").Shuffle<int>(rows);
        var remaining = Owners.CountBy(owner => owner).ToDictionary();
        var isTest = new bool[rows.Length];
        foreach (var ofClass in rows.OrderBy(row => Owners[row]).GroupBy(row => Labels[row]))
        {
            foreach (var row in ofClass.Where((_, position) => position % TestInterval == 1))
            {
                isTest[row] = --remaining[Owners[row]] > 0;
            }
        }

        var byRole = Enumerable.Range(0, rows.Length).ToLookup(row => isTest[row]);
        return byRole.Contains(true) ? ([.. byRole[false]], [.. byRole[true]]) : throw _text.CreateError(
            "each device or site has a single row, so none is left for testing; choose a column that groups the rows");
    }

    /// <summary>Returns the column that an option names, which every part of the table must have.</summary>
    private int FindColumn(string name, string option)
    {
        var column = _text.FindColumn(name, option);
        if (_text.Parts.FirstOrDefault(part => part.FindCell(column) < 0) is { } lacking)
        {
            throw new DataFormatException(
                $"{lacking.Path}:{lacking.Line}: {option}: found no column {TableText.Quote([_text.Headings[column]])} "
                + $"among {TableText.Quote(lacking.Headings)}; add or rename it, or remove this table");
        }

        return column;
    }

    /// <remarks>The first row of a table without headings can look like headings that are numbers.</remarks>
    private void WarnOfNumberedLabel(string label)
    {
        var position = TableLayout.FindPosition(label, _text.Headings.Count);
        var isWrittenByPandas = _text.Headings[0] is "" or "0";
        if (position is not null && position != LabelColumn && !isWrittenByPandas)
        {
            Warnings.Add($"--label {position + 1} is read as a heading, that of column {LabelColumn + 1}. If "
                + $"{_text.Locate(_text.Parts[0], _text.Parts[0].Line)} holds data, add a row of headings above it.");
        }
    }

    private static bool IsMissingLabel(string cell) => Gaps.IsGap(cell) || Gaps.IsGap(cell.TrimEnd('.'));

    private void Drop(string kind, Predicate<int> isDropped)
    {
        var dropped = Array.FindAll(Indices, isDropped);
        if (dropped.Length > 0)
        {
            Warnings.Add($"Rows {kind} are left out: {dropped.Length:N0}, the first in {_text.Locate(dropped[0])}.");
            Indices = Array.FindAll(Indices, row => !isDropped(row));
        }
    }

    private InputColumn ReadNames(int? column)
    {
        if (column is not { } index)
        {
            return new InputColumn("", new double[Indices.Length], Categories: []);
        }

        // A program that met a gap writes 1.0 for 1.
        static string Normalise(string cell) => cell is [.. var whole, '.' or ',', '0'] ? whole : cell;
        var cells = Array.ConvertAll(ReadCells(index), Normalise);
        return InputColumn.FromTexts(_text.Headings[index], cells, isGap: _ => false);
    }

    private InputColumn ReadFileNames()
    {
        var paths = Array.ConvertAll(Indices, row => _text.GetPart(row).Path);
        var nameOfPath = paths.Distinct().ToDictionary(path => path, TableFiles.GetSiteName);
        var names = InputColumn.Sort(nameOfPath.Values);
        var sites = names.Index().ToDictionary(name => name.Item, name => (double)name.Index);
        return new InputColumn("", Array.ConvertAll(paths, path => sites[nameOfPath[path]]), names);
    }

    private void WarnOfLostSites()
    {
        var (all, kept) = SiteColumn is { } column
            ? (Enumerable.Range(0, _text.RowCount).Select(row => _text.GetCell(row, column)), ReadCells(column))
            : (_text.Files.Paths.Select(TableFiles.GetSiteName), Sites.Categories);
        string[] lost = Sites.IsNumeric ? [] : [.. all.Except(kept.Append(""), StringComparer.OrdinalIgnoreCase)];
        if (lost.Length > 0)
        {
            Warnings.Add($"Sites without a usable row are left out: {TableText.Quote(lost)}.");
        }
    }

    private InputColumn ReadClasses()
    {
        var classes = ReadNames(LabelColumn);
        var names = classes.Categories;
        var areNumbers = names.All(CellNumbers.IsNumber);
        var limit = Math.Min(areNumbers ? MaximumNumberedClasses : InputColumn.MaximumCategories, Indices.Length / 3);
        var problem = names.Length switch
        {
            _ when Indices.Length < MinimumRows => $"has {Indices.Length} labelled rows; give at least {MinimumRows}",
            1 => $"has only one class that repeats, {TableText.Quote(names)}; learning needs at least two classes",
            var count when count > limit => $"has {count} different values, like "
                + $"{(areNumbers ? "a continuous measurement" : "an identifier")}; only classes can be learned, so "
                + $"group them into at most {limit}, or choose another column",
            _ => null,
        };
        return problem is null
            ? classes
            : throw _text.CreateError($"--label: column {TableText.Quote([classes.Heading])} {problem}");
    }
}
