namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>Gives the equivalent cells of a table one Unicode encoding.</summary>
internal sealed class CellEncodings
{
    private readonly Dictionary<string, string> _firstByComposed = [];

    /// <summary>Returns a row with each cell in the encoding in which this instance first saw it.</summary>
    public TableRow Unify(TableRow row) =>
        Array.Exists(row.Cells, UnicodeForms.MayDiffer)
            ? row with { Cells = Array.ConvertAll(row.Cells, Unify) }
            : row;

    private string Unify(string cell)
    {
        if (!UnicodeForms.MayDiffer(cell))
        {
            return cell;
        }

        var composed = UnicodeForms.Compose(cell);
        return _firstByComposed.TryAdd(composed, cell) ? cell : _firstByComposed[composed];
    }
}
