using TwoLayerChainSim.Experiments.Scenario.Keys;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>The fields of one item of the list <c>faults</c>, as far as they could be read.</summary>
/// <param name="path">Its place in the list, such as <c>faults[0]</c>.</param>
internal sealed class FaultFields(string path, ValueOrigin origin)
{
    public string Path { get; } = path;

    /// <summary>True when nothing is wrong with it so far.</summary>
    public bool IsValid { get; set; } = true;

    public ValueOrigin Origin { get; } = origin;

    /// <summary>Values by field.</summary>
    public Dictionary<string, ScenarioValue> Values { get; } = [];

    /// <summary>Places of all fields, also of those that could not be read.</summary>
    public Dictionary<string, ValueOrigin> Origins { get; } = [];

    /// <summary>The kind; null when it could not be read.</summary>
    public MisbehaviourEntry? Entry => Values.TryGetValue("kind", out var kind)
        ? MisbehaviourCatalog.Entries.First(entry => entry.Name == kind.Text)
        : null;

    /// <summary>Among whom the fault chooses: what is written, else the first target of the kind.</summary>
    public FaultTarget Target => Values.TryGetValue("on", out var on)
        ? Enum.GetValues<FaultTarget>().First(target => FaultKeys.Word(target) == on.Text)
        : Entry?.Targets[0] ?? FaultTarget.Validators;

    /// <summary>Place of a field, or of the item when the field was not written.</summary>
    public ValueOrigin PlaceOf(string field) => Origins.GetValueOrDefault(field, Origin);

    /// <summary>The fields in the order of the table, as YAML that reads back to the same values.</summary>
    public string Yaml => Write((_, value) => value.Yaml);

    /// <summary>The same with quantities in SI units.</summary>
    public string SiText => Write((key, value) => value.SiText(key));

    /// <summary>The fault; all its fields are valid.</summary>
    public ScenarioFault ToFault()
    {
        var spec = new FaultSpec { Kind = Entry!, On = Target, Select = new() };
        foreach (var setting in FaultKeys.Settings.Where(setting => setting.Key.Path != "kind" && Values.ContainsKey(setting.Key.Path)))
        {
            setting.Set(spec, Values[setting.Key.Path], DelayDistribution.UsualUnit);
        }

        return new(Path, spec, Yaml, Origin, Origins.ToImmutableDictionary());
    }

    private string Write(Func<ScenarioKey, ScenarioValue, string> text) => "{" + string.Join(", ",
        FaultKeys.All.Where(field => Values.ContainsKey(field.Leaf))
            .Select(field => $"{field.Leaf}: {text(field, Values[field.Leaf])}")) + "}";
}
