namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The names by which users know the nodes of a backbone, or the devices or traces of a file.</summary>
internal sealed class NodeNames
{
    /// <summary>The dash between the ends in the name of a link.</summary>
    public const char LinkSeparator = '–';

    // Unicode does not decompose these letters.
    private const string Modified = "đðħıłø";
    private const string Unmodified = "ddhilo";

    private readonly BackboneGraph? _graph;
    private readonly string[] _names;

    /// <summary>Takes names as a file writes them. They may be numbers, and may repeat.</summary>
    public NodeNames(IEnumerable<string> names) => _names = [.. names];

    /// <summary>Gives each node a name of its own, which is one printable line.</summary>
    /// <remarks>No name is a whole number, because a whole number stands for a MEC node.</remarks>
    public NodeNames(BackboneGraph graph)
    {
        _graph = graph;
        var labels = graph.Nodes.ToLookup(GetLabel);
        var ids = graph.Nodes.ToLookup(node => MakePrintable(node.Name));
        _names = [.. graph.Nodes.Select(ChooseName)];

        string ChooseName(BackboneNode node, int index)
        {
            var id = MakePrintable(node.Name);
            if (GetLabel(node) is { } label && labels[label].Count() == 1 && (label == id || !ids.Contains(label)))
            {
                return label;
            }

            if (id.Length == 0 || ids[id].Count() > 1)
            {
                return FormattableString.Invariant($"{id} (node {index + 1} of {graph.Nodes.Length})").TrimStart();
            }

            return IsNumber(id) ? JoinLabelAndId(node) : id;
        }
    }

    public IReadOnlyList<string> All => _names;

    private ILookup<string, int> NodesByName =>
        field ??= Enumerable.Range(0, _names.Length).ToLookup(node => _names[node]);

    private ILookup<string, int> NodesByFoldedName => field ??= Enumerable.Range(0, _names.Length)
        .SelectMany(node => ListSpellings(node).Select(Fold).Distinct().Select(text => (text, node)))
        .ToLookup(pair => pair.text, pair => pair.node);

    /// <summary>Returns the label of a node if it is unique, and otherwise a name that contains its id.</summary>
    public string this[int node] => _names[node];

    public static bool IsNumber(string text)
    {
        var digits = text.StartsWith('-') ? text[1..] : text;
        return digits.Length > 0 && digits.All(char.IsAsciiDigit);
    }

    /// <summary>Returns a name in lower case, without accents, and with one blank between its words.</summary>
    public static string Fold(string name)
    {
        var characters = UnicodeForms.Decompose(UnicodeForms.MakeNarrow(name)).ToLowerInvariant()
            .Where(character => character is < '\u0300' or > '\u036F')
            .Select(letter => Modified.Contains(letter) ? Unmodified[Modified.IndexOf(letter)] : letter)
            .Select(character => char.IsWhiteSpace(character) || char.IsPunctuation(character) ? ' ' : character);
        return JoinWords(string.Concat(characters).Replace("ß", "ss", StringComparison.Ordinal));
    }

    /// <summary>Returns a text that is equal for the usual ways to type one name of a site or a device.</summary>
    public static string Identify(string name) =>
        UnicodeForms.Compose(UnicodeForms.MakeNarrow(name)).ToLowerInvariant().TrimEnd('.');

    /// <summary>Returns the one node that <see cref="FindAll"/> finds; null if it finds none or several.</summary>
    public int? Find(string name) => FindAll(name) is [var only] ? only : null;

    /// <summary>Returns the node of each name; null unless there are names, and each has a node of its own.</summary>
    public int[]? FindEach(ImmutableArray<string> names)
    {
        int[] nodes = [.. names.Select(Find).OfType<int>().Distinct()];
        return nodes.Length == names.Length && nodes.Length > 0 ? nodes : null;
    }

    /// <summary>
    /// Returns the node with this name, id or unique label. Without one, it returns all nodes that have the text as
    /// one of these apart from case, accents and punctuation.
    /// </summary>
    public ImmutableArray<int> FindAll(string name)
    {
        if (_graph?.Find(name) is { } node)
        {
            return [node];
        }

        return [.. NodesByName.Contains(name) ? NodesByName[name] : NodesByFoldedName[Fold(name)]];
    }

    /// <summary>Returns the names of a link's ends in an order that does not depend on the file.</summary>
    public (string First, string Second) GetEnds(BackboneLink link) =>
        string.CompareOrdinal(_names[link.From], _names[link.To]) < 0
            ? (_names[link.From], _names[link.To])
            : (_names[link.To], _names[link.From]);

    /// <summary>Returns the texts by which a user may know a node.</summary>
    public IEnumerable<string> ListSpellings(int node)
    {
        if (_graph is null)
        {
            return [_names[node]];
        }

        var named = _graph.Nodes[node];
        var id = MakePrintable(named.Name);
        string?[] spellings = [_names[node], GetLabel(named), JoinLabelAndId(named), id, $"node #{id}"];
        return spellings.OfType<string>().Where(text => !IsNumber(text));
    }

    private static string? GetLabel(BackboneNode node)
    {
        var label = MakePrintable(node.Label ?? "");
        return label.Length == 0 || IsNumber(label) ? null : label;
    }

    private static string JoinLabelAndId(BackboneNode node) =>
        $"{GetLabel(node) ?? "node"} #{MakePrintable(node.Name)}";

    /// <summary>Puts blanks for the characters that would steer a terminal, or turn the direction of a line.</summary>
    private static string MakePrintable(string text)
    {
        return JoinWords(string.Concat(text.Select(character => IsHidden(character) ? ' ' : character)));

        static bool IsHidden(char character) => char.IsControl(character)
            || character is (>= '\u2028' and <= '\u202E') or (>= '\u2066' and <= '\u2069') or '\uFEFF'
                or (>= '\uFFF9' and <= '\uFFFB') or >= '\uFFFE';
    }

    private static string JoinWords(string text) =>
        string.Join(' ', text.Split(' ', StringSplitOptions.RemoveEmptyEntries));
}
