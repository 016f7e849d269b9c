namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>The attributes that the nodes or the links of a network have, and which of them were read.</summary>
internal sealed class AttributeUse
{
    /// <summary>The number of values from which the content of an attribute is inferred.</summary>
    private const int SampleSize = 20;

    /// <summary>The attributes that only identify an element or its ends.</summary>
    private static readonly string[] Structure = ["id", "key", "source", "target"];

    private readonly string _kind;
    private readonly OrderedDictionary<GraphMlKey, List<string>> _samples = [];
    private readonly Dictionary<string, string> _quantities = [];
    private readonly HashSet<string> _usedNames = new(Structure, StringComparer.OrdinalIgnoreCase);

    /// <param name="domain">"node" or "edge".</param>
    public AttributeUse(GraphMlDocument document, string domain)
    {
        var isOfNodes = domain == "node";
        _kind = isOfNodes ? IgnoredField.NodeAttribute : IgnoredField.LinkAttribute;
        _usedNames.UnionWith(NetworkAttribute.All.Where(known => known.Domain == domain).SelectMany(
            known => known.Names));

        // Cytoscape declares the attributes of edges with the domain "node", so a key of any domain may be in use.
        var keyById = document.Keys.OrderByDescending(key => key.Domain == domain)
            .DistinctBy(key => key.Id)
            .ToDictionary(key => key.Id, key => key.Domain is "all" || key.Domain == domain
                ? key
                : key with { Default = null });
        var elements = isOfNodes ? document.Nodes.Select(node => node.Data) : document.Edges.Select(edge => edge.Data);
        var defaults = keyById.Values.Select(key => KeyValuePair.Create(key.Id, key.Default ?? ""));
        foreach (var (id, value) in elements.SelectMany(data => data).Concat(defaults))
        {
            if (!Gaps.IsMissing(value.Trim()) && keyById.TryGetValue(id, out var key))
            {
                _samples.TryAdd(key, []);
                if (_samples[key].Count < SampleSize)
                {
                    _samples[key].Add(value.Trim());
                }
            }
        }
    }

    /// <summary>Returns the attributes that name a quantity, with or without a unit.</summary>
    public IEnumerable<GraphMlKey> FindKeys(NamedQuantity quantity) =>
        _samples.Keys.Where(key => !_usedNames.Contains(key.Name) && quantity.IsNamedBy(key.Name));

    /// <summary>Returns true if the name or the values of an attribute give a known unit of a quantity.</summary>
    public bool HasUnit(GraphMlKey key, NamedQuantity quantity) =>
        _samples[key].Exists(value => quantity.FindFactor(key.Name, value) is not null);

    public void MarkUsed(string name, NamedQuantity quantity)
    {
        _usedNames.Add(name);
        _quantities[name] = quantity.Name;
    }

    public IEnumerable<UsedField> ListUsed() =>
        from key in _samples.Keys
        where _usedNames.Contains(key.Name)
        select new UsedField(key.Name, _quantities.GetValueOrDefault(key.Name, _kind));

    public IEnumerable<IgnoredField> ListIgnored() =>
        from entry in _samples
        where !_usedNames.Contains(entry.Key.Name)
        select new IgnoredField(_kind, entry.Key.Name, entry.Value.Exists(IgnoredColumns.IsMeasurement));
}
