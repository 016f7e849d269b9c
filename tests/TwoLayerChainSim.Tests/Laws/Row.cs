namespace TwoLayerChainSim.Tests.Laws;

/// <summary>A row of a result file. Its cells can be changed, to plant an error.</summary>
internal sealed class Row(string file, Dictionary<string, string> cells)
{
    public (int Task, int Episode) Round => (ReadInt("task"), ReadInt("episode"));

    public (string Chain, string Height) Place => (this["chain"], this["height"]);

    /// <summary>The number in a row of metrics.csv.</summary>
    public double Value => ReadNumber("value");

    public string this[string column]
    {
        get => cells[column];
        set => cells[column] = value;
    }

    public bool Has(string column) => this[column] != "";

    public bool IsSet(string column) => this[column] == "1";

    public int ReadInt(string column) => int.Parse(this[column]);

    public double ReadNumber(string column) => double.Parse(this[column]);

    public int[] ReadList(string column) =>
        [.. this[column].Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse)];

    /// <summary>Returns an action that undoes all later changes.</summary>
    public Action Save()
    {
        var saved = new Dictionary<string, string>(cells);
        return () => cells = saved;
    }

    public override string ToString()
    {
        var shortCells = cells.Where(cell => cell.Value.Length is > 0 and < 28);
        return $"{file}: {string.Join(' ', shortCells.Select(cell => $"{cell.Key}={cell.Value}"))}";
    }
}
