using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>Stores a <see cref="ResultTable"/> in a result folder.</summary>
internal static class ResultTableFile
{
    /// <summary>
    /// Writes the table as CSV, without rounding, and returns its description for the data dictionary.
    /// </summary>
    /// <param name="path">Path of the file, relative to the folder.</param>
    public static TableDescription WriteTo(this ResultTable table, ResultFolder folder, string path)
    {
        string[] primaryKey = [.. table.Columns.Take(table.KeyColumns).Select(column => column.Name)];
        return new TableDescription(folder.Write(path, table.WriteCsv), table.Title, table.Columns, primaryKey);
    }
}
