using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The names of sites or devices in an input file.</summary>
/// <param name="File">The file as messages call it.</param>
internal sealed record NameList(string File, IReadOnlyList<string> Names);

/// <summary>The result of looking up each name of one input file in another.</summary>
internal sealed class NameMatch
{
    private const int MaxListed = 8;

    private readonly NameList _wanted;
    private readonly NameList _known;
    private readonly List<string> _found = [];
    private readonly List<string> _missing = [];
    private readonly Dictionary<int, string> _nameByPosition = [];

    /// <param name="find">Returns the position of a name in <paramref name="known"/>; null if it has none.</param>
    public NameMatch(NameList wanted, NameList known, Func<string, int?> find)
    {
        (_wanted, _known) = (wanted, known);
        foreach (var name in wanted.Names.Distinct())
        {
            // Two different names cannot both stand for one thing.
            var isFound = find(name) is { } position && _nameByPosition.TryAdd(position, name);
            (isFound ? _found : _missing).Add(name);
        }
    }

    public IReadOnlyList<string> Found => _found;

    public bool IsComplete => _missing.Count == 0 && _found.Count > 0;

    /// <summary>True if a common name is no number. Files that have nothing in common still share numbers.</summary>
    public bool SharesWords => !_found.All(NodeNames.IsNumber);

    public bool LeavesNamesUnused => _nameByPosition.Count < _known.Names.Count;

    /// <summary>Says how far the names agree, and lists those of both files.</summary>
    public string Describe()
    {
        string[] unused = [.. _known.Names.Where((_, position) => !_nameByPosition.ContainsKey(position))];
        (string Place, IReadOnlyList<string> Names)[] groups =
            [($"only in {_wanted.File}", _missing), ($"only in {_known.File}", unused), ("in both", _found)];
        var lists = groups.Where(group => group.Names.Count > 0)
            .Select(group => $"{group.Place}: {UserText.QuoteFirst(group.Names, MaxListed)}");
        var extent = _found.Count == 0 ? "no name matches" : "the names match only in part";
        return $"{extent} ({string.Join("; ", lists)})";
    }

    public string DescribeRepair() => $"spell them alike, or add the missing ones to {_known.File}";
}
