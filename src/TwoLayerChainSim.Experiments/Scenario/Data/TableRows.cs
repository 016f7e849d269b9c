using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Scenario;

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
        int? Find(string name, string option) => name == TableOptions.NoColumn ? null : text.FindColumn(name, option);

        _text = text;
        var label = text.FindColumn(options.Label, "--label");
        var (device, site) = (Find(options.DeviceColumn, "--device-column"), Find(options.SiteColumn, "--site-column"));
        if (label == device || label == site)
        {
            throw text.CreateError("the column of --label cannot also name the devices or the sites; choose another");
        }

        Columns = [.. new[] { label, device, site }.OfType<int>()];
        Indices = [.. Enumerable.Range(0, text.Lines.Count)];
        Drop("without a label", row => InputColumn.IsGap(text.GetCell(row, label)));
        Drop("without a device or site", row => Columns.Any(column => text.GetCell(row, column) is ""));

        // Such a class cannot be both learned and tested. It is often a total or a typing error.
        var classes = ReadClasses(label);
        var counts = classes.Values.CountBy(code => code).ToDictionary();
        var singles = Indices.Where((_, index) => counts[classes.Values[index]] == 1).ToHashSet();
        Drop("with a label that occurs only once", singles.Contains);
        classes = singles.Count > 0 ? ReadClasses(label) : classes;
        (ClassNames, Labels) = (classes.Categories, Array.ConvertAll(classes.Values, code => (byte)code));

        // Each site may have a "machine 1" of its own.
        var sites = ReadNames(site);
        var places = sites.Values.Zip(ReadNames(device).Values).ToArray();
        var numbers = places.Distinct().Order().Index().ToDictionary(place => place.Item, place => place.Index);
        (SiteNames, Sites) = (sites.Categories, Array.ConvertAll(sites.Values, code => (int)code));
        Owners = Array.ConvertAll(places, place => numbers[place]);
        if (Owners.CountBy(owner => owner).FirstOrDefault(owner => owner.Value == 1) is (var lone, 1))
        {
            var line = text.Lines[Indices[Array.IndexOf(Owners, lone)]];
            Warnings.Add($"Line {line} is the only row of its device or site; check the spelling.");
        }
    }

    /// <summary>The columns of the label, the devices and the sites.</summary>
    public int[] Columns { get; }

    /// <summary>The rows of the text that are kept. All other arrays are in this order.</summary>
    public int[] Indices { get; private set; }

    public string[] ClassNames { get; }

    public byte[] Labels { get; }

    public string[] SiteNames { get; }

    public int[] Sites { get; }

    /// <summary>The device of each row; its site if the table names no devices.</summary>
    public int[] Owners { get; }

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

    private void Drop(string kind, Predicate<int> isDropped)
    {
        if (Array.FindAll(Indices, isDropped) is [var first, ..] dropped)
        {
            Warnings.Add($"Rows {kind} are left out: {dropped.Length:N0}, the first in line {_text.Lines[first]}.");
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
        return InputColumn.ReadCategories(_text.Headings[index], cells, isGap: _ => false);
    }

    private InputColumn ReadClasses(int column)
    {
        var classes = ReadNames(column);
        var names = classes.Categories;
        var areNumbers = names.All(name => CellNumbers.ReadBelowThousand(name) is not null);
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
