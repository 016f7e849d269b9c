namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The text of a table, which can be read several times without being held in memory.</summary>
internal sealed class TableSource(string path, Func<TextReader> open, ColumnNames? names = null)
{
    /// <summary>The number of characters in which the headings are sought.</summary>
    private const int OpeningLength = 1 << 18;

    public string Path => path;

    public ColumnNames Names { get; } = names ?? ColumnNames.None;

    public string Opening => field ??= ReadOpening();

    /// <summary>The first line with content, as a message may quote it.</summary>
    public string FirstLine => UserText.Quote(Opening.TrimStart().Split('\r', '\n')[0]);

    /// <summary>Reads a plain or gzipped file.</summary>
    /// <exception cref="IOException">The file cannot be read, is damaged, is too large, or is no text.</exception>
    public static T Read<T>(
        string path, ColumnNames? names, Func<TableSource, T> read, long maximumBytes = InputFile.MaximumTextBytes) =>
        InputFile.ReadRepeatedly(path, maximumBytes, open => read(new TableSource(path, open, names)));

    public TextReader Open() => open();

    private string ReadOpening()
    {
        using var text = open();
        var characters = new char[OpeningLength];
        return new string(characters, startIndex: 0, length: text.ReadBlock(characters));
    }
}
