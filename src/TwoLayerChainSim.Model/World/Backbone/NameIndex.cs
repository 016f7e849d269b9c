namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The names in one input file, among which a name of another file is looked up.</summary>
internal sealed class NameIndex(IReadOnlyList<string> names)
{
    private readonly ILookup<string, int> _byName = Enumerable.Range(0, names.Count).ToLookup(index => names[index]);

    private ILookup<string, int> ByFoldedName =>
        field ??= Enumerable.Range(0, names.Count).ToLookup(index => NodeNames.Fold(names[index]));

    /// <summary>Returns the position of a name, apart from case, accents and punctuation if need be.</summary>
    /// <returns>Null if there is no such name, or several.</returns>
    public int? Find(string name)
    {
        int[] found = [.. _byName.Contains(name) ? _byName[name] : ByFoldedName[NodeNames.Fold(name)]];
        return found.Length == 1 ? found[0] : null;
    }
}
