namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>Everything that a format says about a column of measurements.</summary>
/// <param name="Quantity">Its names and units.</param>
/// <param name="Minimum">The smallest value in SI units.</param>
/// <param name="Allowed">The range in words.</param>
/// <param name="UnitAdvice">The way out for a value without a unit.</param>
internal sealed record ColumnDeclaration(
    NamedQuantity Quantity, double Minimum, double Maximum, string Allowed, string UnitAdvice)
{
    /// <summary>True if 0 is allowed too, and means an outage.</summary>
    public bool HasOutages { get; init; }
}

/// <summary>A column of a table whose numbers have their unit in the heading or after each number.</summary>
/// <param name="headingFactor">The factor of the heading's unit; null if it has none.</param>
internal sealed class MeasuredColumn(UserTable table, int index, ColumnDeclaration declared, double? headingFactor)
{
    public int Index => index;

    public string Heading => table.Headings[index];

    /// <summary>The entry for <see cref="UserTable.CreateReport"/>.</summary>
    public (int? Column, string Use) Use => (index, declared.Quantity.Name);

    /// <summary>Returns the column that a declaration names; null if there is none.</summary>
    /// <exception cref="TableException">Two columns hold the quantity.</exception>
    public static MeasuredColumn? Find(UserTable table, ColumnDeclaration declared)
    {
        var quantity = declared.Quantity;
        MeasuredColumn[] named =
        [
            .. from heading in table.Headings.Index()
               where quantity.IsNamedBy(heading.Item) || quantity.IsNamedWithBrackets(heading.Item)
               select new MeasuredColumn(table, heading.Index, declared, quantity.FindFactor(heading.Item, value: "")),
        ];
        var withUnit = Array.FindAll(named, column => column.HasUnit());
        if (withUnit is [var first, var second, ..])
        {
            throw table.CreateError(
                table.FirstRow.Line,
                $"the columns '{UserText.Quote(first.Heading)}' and '{UserText.Quote(second.Heading)}' hold the same "
                + "quantity; keep one of them");
        }

        return withUnit.FirstOrDefault() ?? named.FirstOrDefault();
    }

    /// <summary>Returns true if the heading, the next column or the first value has a unit of the quantity.</summary>
    public bool HasUnit() => headingFactor is not null
        || table.Sample.Take(table.UnitColumns.Contains(index + 1) ? UserTable.SampleSize : 1).Any(HasUnitIn);

    public bool HasUnitIn(TableRow row) => FindFactor(row[index]) is not null;

    public bool IsMissingIn(TableRow row) => Gaps.IsMissing(row[index]);

    /// <summary>Lets the table learn its decimal sign from a row.</summary>
    public void Observe(TableRow row) => table.Numbers.Observe(CellNumbers.SplitUnit(row[index]).Number, index);

    /// <summary>Returns a row's value in SI units.</summary>
    /// <exception cref="TableException">The cell is invalid.</exception>
    public double Read(TableRow row)
    {
        var (text, unit) = CellNumbers.SplitUnit(row[index]);
        if (text.Length == 0 || table.Numbers.Read(text) is not { } number)
        {
            var outage = declared.HasOutages ? ", or 0 for an outage" : "";
            throw table.CreateError(row, index, $"; expected a number{outage}");
        }

        var factor = (unit.Length == 0 ? headingFactor : declared.Quantity.ParseUnit(unit))
            ?? throw CreateUnitError(row);
        if (CellNumbers.HasTwoReadings(text))
        {
            number = ChooseReading(row, text, isBelowThousand: 1000 * factor >= declared.Maximum);
        }

        var value = factor * number;
        return (value >= declared.Minimum && value <= declared.Maximum) || (value == 0 && declared.HasOutages)
            ? value
            : throw table.CreateError(row, index, $"; allowed: {declared.Allowed}");
    }

    /// <param name="wayOut">A further way out, which begins with its punctuation.</param>
    public TableException CreateUnitError(TableRow row, string wayOut = "") =>
        table.CreateError(row, index, $", without a known unit; {declared.UnitAdvice}{wayOut}");

    /// <summary>Returns the factor of a cell's unit, or else of the heading's; null for an unknown unit.</summary>
    public double? FindFactor(string cell) =>
        CellNumbers.SplitUnit(cell).Unit is [_, ..] unit ? declared.Quantity.ParseUnit(unit) : headingFactor;

    private double ChooseReading(TableRow row, string number, bool isBelowThousand)
    {
        if (!isBelowThousand && table.Numbers.IsAmbiguous(number))
        {
            throw table.CreateError(row, index, $", and {CellNumbers.DescribeAmbiguity(number)}");
        }

        return (isBelowThousand ? CellNumbers.ReadBelowThousand(number) : table.Numbers.Read(number))!.Value;
    }
}
