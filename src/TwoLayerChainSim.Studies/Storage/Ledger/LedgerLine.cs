using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <summary>A line of blocks.csv or entries.csv, as <see cref="LedgerCheck"/> reads it.</summary>
/// <remarks>An invalid cell throws a <see cref="FormatException"/> that names its file, line and column.</remarks>
internal sealed class LedgerLine(string file, int number, Dictionary<string, int> columns, string[] cells)
{
    private static readonly string[] OpinionColumns = ["opinions", "passed", "failed"];
    private static readonly string[] PaymentColumns = ["serial", "payer", "payee", "amount"];

    public string Place => $"line {number} of {file}";

    /// <summary>The block to which the line belongs, as messages name it.</summary>
    public string BlockName => $"block {CsvNumbers.Text(CsvNumbers.TryParse(this["height"]))} of {this["chain"]}";

    /// <summary>True if a cell looks like 1.23E+11, to which a spreadsheet rounds a long number.</summary>
    public bool HasRoundedNumber =>
        cells.Any(cell => cell.Contains("E+", StringComparison.Ordinal) && CsvNumbers.TryParse(cell) is not null);

    public string this[string column] => cells[columns[column]];

    /// <exception cref="FormatException">The file is no table with the required columns.</exception>
    public static List<LedgerLine> ReadAll(Stream text, string file, IEnumerable<string> required)
    {
        try
        {
            var rows = Csv.Read(text).ToList();
            var columns = rows[0].Index().ToDictionary(column => column.Item, column => column.Index);
            if (required.FirstOrDefault(name => !columns.ContainsKey(name)) is { } missing)
            {
                throw new FormatException($"line 1 has no column '{missing}' between its commas");
            }

            var filled = rows.Index().Skip(1).Where(row => row.Item.Any(cell => cell.Length > 0));
            return [.. filled.Select(row => new LedgerLine(file, row.Index + 1, columns, row.Item))];
        }
        catch (FormatException error)
        {
            throw new FormatException($"{file}: {error.Message.TrimEnd('.')}", error);
        }
    }

    public BlockHeader ReadHeader()
    {
        var name = this["header_name"];
        if (name.Length is 0 or > BlockHeader.MaxChainNameLength)
        {
            throw Refuse("header_name", "the name of a chain");
        }

        return new BlockHeader(
            name, ReadLong("height"), ReadDigest("previous"), ReadDigest("merkle_root"), ReadInt("proposer"),
            new SimTime(ReadLong("time_ns")));
    }

    public Transaction ReadTransaction() => new(
        LedgerWords.ParseKind(this["kind"]) ?? throw Refuse("kind", "a kind of entry"),
        ReadInt("sender"),
        ReadLong("payload_bits"),
        ReadDigest("payload_digest"));

    /// <summary>Reads the opinions by device; null if the entry has none.</summary>
    public KeyValuePair<int, bool>[]? ReadOpinions()
    {
        if (AreEmpty(OpinionColumns))
        {
            return null;
        }

        IEnumerable<KeyValuePair<int, bool>> Read(string column, bool isGood) =>
            from word in this[column].Split(' ', StringSplitOptions.RemoveEmptyEntries)
            select KeyValuePair.Create((int)Parse(word, column, int.MaxValue), isGood);
        return [.. Read("passed", isGood: true), .. Read("failed", isGood: false)];
    }

    /// <summary>Reads the fields of a payment; null if the entry has none.</summary>
    public PaymentContent? ReadPayment()
    {
        if (AreEmpty(PaymentColumns))
        {
            return null;
        }

        var amount = new Tokens(Parse(this["amount"], "amount", long.MaxValue, scale: Tokens.MicroPerToken));
        return new PaymentContent(ReadLong("serial"), ReadAccount("payer"), ReadAccount("payee"), amount);
    }

    public int ReadInt(string column) => (int)Parse(this[column], column, int.MaxValue);

    public Digest ReadDigest(string column)
    {
        var text = this[column];
        if (text.Length == 2 * Digest.Bytes && text.All(char.IsAsciiHexDigitLower))
        {
            return new Digest(Convert.FromHexString(text));
        }

        // A spreadsheet saves a digest of zeros as the number 0.
        return CsvNumbers.TryParse(text) == 0 ? default : throw Refuse(column, "64 lower-case hexadecimal digits");
    }

    private long ReadLong(string column) => Parse(this[column], column, long.MaxValue);

    private Account ReadAccount(string column) =>
        LedgerWords.ParseAccount(this[column]) ?? throw Refuse(column, "an account, such as device 7");

    private bool AreEmpty(string[] names) => names.All(name => this[name].Length == 0);

    /// <summary>Parses a whole number of units. It accepts 3.0 and 1e-06, as pandas saves numbers.</summary>
    private long Parse(string text, string column, long max, long scale = 1)
    {
        var isValid = decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            && Math.Abs(value) <= (decimal)max / scale
            && decimal.IsInteger(value * scale);
        return isValid ? (long)(value * scale) : throw Refuse(column, "a number that the ledger can hold");
    }

    private FormatException Refuse(string column, string expected) => new($"'{column}' in {Place} is not {expected}");
}
