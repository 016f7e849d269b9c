using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>Takes the removed words out of a stored scenario, also from its lists, variants and axes.</summary>
internal sealed class WordRemoval
{
    private readonly List<string> _changes = [];

    /// <summary>The removals that can change results, as clauses.</summary>
    public IEnumerable<string> Changes => _changes.Distinct();

    public ImmutableArray<(TextNode Key, ScenarioNode Value)> Apply(
        IEnumerable<(TextNode Key, ScenarioNode Value)> entries) =>
    [
        .. from entry in entries
           let value = Apply(entry.Key.Value, entry.Value)
           where value is not null
           select (entry.Key, value),
    ];

    /// <returns>Null if nothing is left of the value.</returns>
    private ScenarioNode? Apply(string key, ScenarioNode node) => node switch
    {
        SectionNode section => section with { Entries = Apply(section.Entries) },
        ListNode list => ApplyToList(key, list),
        _ => ApplyToText(key, (TextNode)node),
    };

    private ListNode ApplyToList(string key, ListNode list)
    {
        var items = list.Items.Select(item => Apply(key, item)).OfType<ScenarioNode>().ToArray();

        // A sweep of nothing but a removed key cannot be repeated. That key's error then names the upgrade step.
        if (items.Length == 0 || items.SequenceEqual(list.Items))
        {
            return list;
        }

        // A successor may be in the list already.
        return list with { Items = [.. items.DistinctBy(item => (item as TextNode)?.Value ?? (object)item)] };
    }

    private TextNode? ApplyToText(string key, TextNode text)
    {
        var isAxis = key is "sweep.axes" or "compare.axes" or "plan.vary" or "map.x" or "map.y";
        var value = isAxis ? ApplyToAxis(text.Value) : Replace(key, text.Value);
        return value is null ? null : text with { Value = value };
    }

    private string? ApplyToAxis(string axis)
    {
        if (axis.Split('=', 2) is not [var key, var list])
        {
            return axis;
        }

        var values = list.Split(',');
        var kept = values.Select(value => Replace(key, value)).OfType<string>().ToArray();
        if (kept.SequenceEqual(values))
        {
            return axis;
        }

        return kept.Length == 0 ? null : $"{key}={string.Join(',', kept.Distinct())}";
    }

    private string? Replace(string key, string value)
    {
        if (RemovedWords.Find(key, value) is not { } word)
        {
            return value;
        }

        if (word.Successor is not null)
        {
            _changes.Add($"{word.Successor} replaces {value} in {key}");
        }
        else if (value == word.RetiredValue)
        {
            _changes.Add($"{key}={value} is left out");
        }

        return word.Successor;
    }
}
