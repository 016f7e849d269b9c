namespace TwoLayerChainSim.Model.World;

/// <summary>A column of rates or processor speeds, with its unit in the heading or after each number.</summary>
internal sealed class MeasuredColumn
{
    private readonly NamedQuantity _quantity;
    private readonly double? _headingFactor;

    private MeasuredColumn(int index, string heading, NamedQuantity quantity)
    {
        Index = index;
        Heading = heading;
        _quantity = quantity;
        _headingFactor = quantity.FindFactor(heading, value: "");
    }

    public int Index { get; }

    public string Heading { get; }

    private bool IsSpeed => _quantity == NamedQuantity.Frequency;

    private string UnitAdvice => IsSpeed
        ? "call the column 'cpu (GHz)' or 'cpu (MHz)'"
        : "put the unit into the heading, as in 'uplink (Mbit/s)'; allowed: bit/s, kbit/s, Mbit/s, Gbit/s, kB/s, MB/s";

    /// <summary>Returns the column of a quantity; null if there is none.</summary>
    /// <param name="firstRow">The first row of values, which may hold the units.</param>
    /// <exception cref="FormatException">Two columns hold the quantity.</exception>
    public static MeasuredColumn? Find(NamedQuantity quantity, IReadOnlyList<string> headings, string[] firstRow)
    {
        MeasuredColumn[] named =
        [
            .. headings.Index()
                .Where(heading => quantity.IsNamedBy(heading.Item) || quantity.IsNamedWithBrackets(heading.Item))
                .Select(heading => new MeasuredColumn(heading.Index, heading.Item, quantity)),
        ];
        var withUnit = Array.FindAll(named, column => column.HasUnit(firstRow));
        if (withUnit.Length > 1)
        {
            throw new FormatException(
                $"the columns '{InputFile.Quote(withUnit[0].Heading)}' and '{InputFile.Quote(withUnit[1].Heading)}' "
                + "hold the same quantity; keep one of them");
        }

        return withUnit.FirstOrDefault() ?? named.FirstOrDefault();
    }

    /// <summary>Creates an error that quotes a cell. The problem begins with its punctuation.</summary>
    public static FormatException CreateError(string heading, string cell, string problem) => new(
        $"{InputFile.Quote(heading)} is {(cell.Length == 0 ? "empty" : $"'{InputFile.Quote(cell)}'")}{problem}");

    /// <summary>Returns true if the heading or a row's cell has a unit of the quantity.</summary>
    public bool HasUnit(string[] cells) => _quantity.FindFactor(Heading, GetCell(cells)) is not null;

    public bool IsMissingIn(string[] cells) => LatencyCells.IsMissing(GetCell(cells));

    /// <summary>Lets a parser learn the decimal sign from a row.</summary>
    public void Observe(string[] cells, CellNumbers numbers) =>
        numbers.Observe(CellNumbers.SplitUnit(GetCell(cells)).Number, Index);

    /// <summary>Returns a row's value in bit/s or Hz.</summary>
    /// <exception cref="FormatException">The cell is invalid. The message lacks the file and the line.</exception>
    public double Read(string[] cells, CellNumbers numbers)
    {
        var cell = GetCell(cells);
        var (text, unit) = CellNumbers.SplitUnit(cell);
        if (text.Length == 0 || numbers.Read(text) is not { } number)
        {
            throw CreateError(cell, IsSpeed ? "; expected a number" : "; expected a number, or 0 for an outage");
        }

        var factor = (unit.Length == 0 ? _headingFactor : _quantity.FindFactor(Heading, cell))
            ?? throw CreateError(cell, $", without a known unit; {UnitAdvice}");
        if (numbers.IsAmbiguous(text))
        {
            throw CreateError(cell, $", and {CellNumbers.DescribeAmbiguity(text)}");
        }

        var value = factor * number;
        var isInRange = IsSpeed ? value is >= 1e3 and <= 1e12 : value is 0 or (>= 1e-3 and <= 1e13);
        return isInRange
            ? value
            : throw CreateError(
                cell, IsSpeed ? "; allowed: 1 kHz to 1000 GHz" : "; allowed: 0 for an outage, or up to 10000 Gbit/s");
    }

    private string GetCell(string[] cells) => Index < cells.Length ? cells[Index] : "";

    private FormatException CreateError(string cell, string problem) => CreateError(Heading, cell, problem);
}

/// <summary>The columns of a device's rates. One column may serve both directions.</summary>
internal sealed record RateColumns(MeasuredColumn Uplink, MeasuredColumn Downlink)
{
    public bool AreOne => Uplink == Downlink;

    /// <summary>Finds the columns; returns null if the table has no rates.</summary>
    /// <exception cref="FormatException">A column is missing. The message lacks the file and the line.</exception>
    public static RateColumns? Find(IReadOnlyList<string> headings, string[] firstRow)
    {
        var uplink = MeasuredColumn.Find(NamedQuantity.Uplink, headings, firstRow);
        var downlink = MeasuredColumn.Find(NamedQuantity.Downlink, headings, firstRow);
        if (uplink is not null && downlink is not null)
        {
            return new RateColumns(uplink, downlink);
        }

        if ((uplink ?? downlink) is { } only)
        {
            throw new FormatException(
                $"found '{InputFile.Quote(only.Heading)}', but no {(only == uplink ? "downlink" : "uplink")}; add that "
                + "column with its unit, or use one column 'bandwidth (Mbit/s)' for both directions");
        }

        // Without a unit, a heading such as "speed" or "capacity" may mean something else.
        var both = MeasuredColumn.Find(NamedQuantity.Bandwidth, headings, firstRow);
        var isRate = both is not null && (both.HasUnit(firstRow)
            || PositionColumns.SplitWords(both.Heading) is ["bandwidth" or "bw" or "throughput", ..]);
        return isRate ? new RateColumns(both!, both!) : null;
    }

    public void Observe(string[] cells, CellNumbers numbers)
    {
        Uplink.Observe(cells, numbers);
        Downlink.Observe(cells, numbers);
    }
}
