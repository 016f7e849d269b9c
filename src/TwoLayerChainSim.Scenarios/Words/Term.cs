using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Scenarios.Words;

internal enum TermKind
{
    Key,

    /// <summary>One of the words that a key takes.</summary>
    Choice,
    Option,
    Design,
    Metric,
    Command,
}

/// <summary>A name that the program knows, as <see cref="WordLookup"/> searches it.</summary>
internal sealed record Term(TermKind Kind, string Name, string Description = "")
{
    /// <summary>The key that it is, or of which it is a choice; null for other kinds.</summary>
    public ScenarioKey? Key { get; private init; }

    /// <summary>The unit of a metric, or of a key's default; empty without one.</summary>
    public string Unit { get; private init; } = "";

    /// <summary>The text by which <see cref="Synonyms"/> refers to it.</summary>
    public string Id => Kind == TermKind.Choice ? $"{Key!.Path}={Name}" : Name;

    /// <remarks>The condition in a description names other keys, for which this one must not be found.</remarks>
    public static Term FromKey(ScenarioKey key) =>
        new(TermKind.Key, key.Path, key.Description.Split("; only where ")[0])
        {
            Key = key,
            Unit = key.Dimension is null ? "" : key.Default.Split(' ')[^1],
        };

    public static Term FromMetric(Metric metric) =>
        new(TermKind.Metric, metric.Name, metric.Meaning) { Unit = metric.Unit };

    public static IEnumerable<Term> ListChoices(ScenarioKey key) => DesignNames.AreChoicesOf(key)
        ? ListDesigns()
        : key.Choices.Select(choice => new Term(TermKind.Choice, choice.Name, choice.Description) { Key = key });

    public static IEnumerable<Term> ListDesigns()
    {
        var schemes = ScenarioKeys.Get(DesignNames.Key).Choices;
        return
            from name in schemes.Select(scheme => scheme.Name).Concat(DesignNames.ListOthers())
            let scheme = schemes.FirstOrDefault(scheme => scheme.Name == DesignNames.FindId(name))
            select new Term(TermKind.Design, name, scheme?.Description ?? DesignNames.FindVariant(name)!.Name);
    }
}
