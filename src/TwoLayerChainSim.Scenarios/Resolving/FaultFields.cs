using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The fields of one item of the list <c>faults</c>, as far as they could be read.</summary>
/// <param name="path">The item's position in the list, such as <c>faults[0]</c>.</param>
/// <param name="origin">The item's source location.</param>
internal sealed class FaultFields(string path, ValueOrigin origin)
{
    public string Path { get; } = path;

    /// <summary>Whether no error has been reported for this item so far.</summary>
    public bool IsValid { get; set; } = true;

    public ValueOrigin Origin { get; } = origin;

    /// <summary>The values of the valid fields, by field name.</summary>
    public Dictionary<string, ScenarioValue> Values { get; } = [];

    /// <summary>The source locations of all written fields, including the invalid ones.</summary>
    public Dictionary<string, ValueOrigin> Origins { get; } = [];

    /// <summary>
    /// The catalogue entry that the field <c>kind</c> names; null if the field is missing or invalid.
    /// </summary>
    public MisbehaviourEntry? Entry => Values.TryGetValue("kind", out var kind)
        ? MisbehaviourCatalog.Entries.First(entry => entry.Name == kind.Text)
        : null;

    /// <summary>
    /// The group that the fault affects, such as devices or links: the field <c>on</c>, or else the first group that
    /// the fault's kind can affect.
    /// </summary>
    public FaultTarget Target => Values.TryGetValue("on", out var on)
        ? Enum.GetValues<FaultTarget>().First(target => FaultKeys.Word(target) == on.Text)
        : Entry?.Targets[0] ?? FaultTarget.Validators;

    /// <summary>The items of the field <c>nodes</c> that are no numbers.</summary>
    public ImmutableArray<string> SiteNames => [.. Nodes.Where(item => !NodeNames.IsNumber(item))];

    private ImmutableArray<string> Nodes => Values.TryGetValue("nodes", out var nodes) ? nodes.Items : [];

    /// <summary>Returns the source location of a field, or of the item if the field is not written.</summary>
    public ValueOrigin GetOrigin(string field) => Origins.GetValueOrDefault(field, Origin);

    /// <summary>
    /// The fields in the order of <see cref="FaultKeys.All"/>, as YAML that parses back to the same values.
    /// </summary>
    public string Yaml => Write((_, value) => value.Yaml);

    /// <summary>The fields like <see cref="Yaml"/>, but with quantities in SI units.</summary>
    public string SiText => Write((key, value) => value.SiText(key));

    /// <summary>Creates the fault. All fields must be valid.</summary>
    public ScenarioFault ToFault()
    {
        // The loop below overwrites the fault's properties in place, including those of Select. Each fault therefore
        // needs a Select of its own.
        var numbers = Nodes.Where(NodeNames.IsNumber).Select(item => int.Parse(item, CultureInfo.InvariantCulture));
        var spec = new FaultSpec
        {
            Kind = Entry!,
            On = Target,
            Select = new() { Nodes = [.. numbers], Names = SiteNames },
        };
        var writtenSettings = FaultKeys.Settings
            .Where(setting => setting.Key.Path is not ("kind" or "nodes") && Values.ContainsKey(setting.Key.Path));

        // Set requires the length of the time unit t. The scenario's t is unknown here, so pass the default, 0.1 s.
        var defaultTimeUnit = DelayDistribution.UsualUnit;
        foreach (var setting in writtenSettings)
        {
            setting.Set(spec, Values[setting.Key.Path], defaultTimeUnit);
        }

        return new ScenarioFault(Path, spec, Yaml, Origin, Origins.ToImmutableDictionary())
        {
            Values = [.. ListWritten().Select(field => (field.Leaf, Values[field.Leaf].Yaml))],
        };
    }

    private IEnumerable<ScenarioKey> ListWritten() => FaultKeys.All.Where(field => Values.ContainsKey(field.Leaf));

    /// <summary>Formats the fields as <c>{kind: crash, count: 1}</c>.</summary>
    private string Write(Func<ScenarioKey, ScenarioValue, string> format)
    {
        var pairs = ListWritten().Select(field => $"{field.Leaf}: {format(field, Values[field.Leaf])}");
        return "{" + string.Join(", ", pairs) + "}";
    }
}
