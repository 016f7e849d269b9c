using System.Security.Cryptography;
using System.Text;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios;

/// <summary>
/// A complete, valid, immutable configuration: every scenario key with a validated value in SI units.
/// </summary>
internal sealed class ResolvedScenario
{
    /// <summary>The facts that the user's training program reported; null if none has reported.</summary>
    private readonly ProgramFacts? _program;

    internal ResolvedScenario(
        ImmutableArray<ResolvedValue> values, ProgramFacts? program = null, StoredConfig? stored = null)
    {
        Values = values;
        Stored = stored;
        _program = program;
    }

    /// <summary>The scenario in which every key has its default.</summary>
    public static ResolvedScenario Default => field ??= ScenarioReader.ReadText("{}", "scenario.yaml").Scenario!;

    /// <summary>The values of all keys, in the order of <see cref="ScenarioKeys.All"/>.</summary>
    public ImmutableArray<ResolvedValue> Values { get; }

    /// <summary>The config.yaml from which the scenario derives; null if a person wrote its file.</summary>
    public StoredConfig? Stored { get; }

    /// <summary>True if <c>backbone.file</c> has links, so that messages may pass through other sites.</summary>
    public bool HasNetworkOfLinks => new KeyCondition(BackboneOptions.WhenFileHasLinks).HoldsIn(this);

    public ScenarioSettings Settings => field ??= ScenarioSettings.FromValues(Values, _program);

    /// <summary>Name of the study; safe as a folder name.</summary>
    public string Name => Settings.Name;

    public ulong Seed => Settings.Seed;

    /// <summary>Whether devices really train; else only delays are measured.</summary>
    public bool Trains => Settings.World.Learning.Mode == LearningMode.Real;

    /// <summary>The key of the protocol by which the sites agree; null if they keep no chain.</summary>
    public string? ConsensusKey => SchemeCatalog.Find(Settings.Scheme).Committees
        .Where(committee => committee.Layer == ChainLayers.Global && !committee.IsRelayed)
        .FirstOrDefault(committee => committee.Members.Contains(FaultTarget.MecNodes))?.Consensus;

    /// <summary>Whether the sites keep a chain, and lead it in turn.</summary>
    public bool RotatesLeaders =>
        ConsensusKey is { } key && Settings.World.GetLeaderOrder(this[key].Value.Text) == LeaderOrder.Turns;

    /// <summary>The protocol by which the sites vote; null if they keep no chain, or mine it.</summary>
    internal CommitteeProtocol? SiteProtocol =>
        ConsensusKey is { } key ? ConsensusCatalog.Find(this[key].Value.Text).Committee : null;

    /// <summary>The voters per site of two-layer; null if all devices vote, and in other designs.</summary>
    public int? FewerVoters
    {
        get
        {
            if (Settings.Scheme != TwoLayerScheme.Entry.Name
                || !int.TryParse(this[Flag.Voters.Key].Value.Text, out var voters))
            {
                return null;
            }

            return voters < Settings.World.MostDevicesPerMec || Settings.World.DeviceFile is not null ? voters : null;
        }
    }

    /// <summary>
    /// The SHA-256 of the values that runs use, in SI units, in lower-case hexadecimal. It does not depend on whether a
    /// value is stated or derived.
    /// </summary>
    public string ConfigHash => field ??= Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        string.Concat(Portable.Where(value => IsReadByRuns(value.Key))
            .Select(value => $"{value.Key.Path}={value.Value.SiText(value.Key)}\n")))));

    /// <summary>The first 12 digits of the hash, which prefix the ids of runs.</summary>
    public string Configuration => ConfigHash[..12];

    /// <summary>
    /// All values except those of keys that name a folder, because such paths differ between machines. Other keys hold
    /// the name and hash of the data in those folders.
    /// </summary>
    private IEnumerable<ResolvedValue> Portable => Values.Where(value => value.Key.Kind != KeyKind.Folder);

    /// <summary>Key, value and origin of <paramref name="path"/>.</summary>
    /// <param name="path">Dotted key; it must exist.</param>
    public ResolvedValue this[string path]
    {
        get
        {
            var index = ScenarioKeys.IndexOf(path);
            Require.That(index >= 0, $"there is no scenario key {path}");
            return Values[index];
        }
    }

    /// <summary>Returns whether a key has the value that it has in an empty scenario, whoever set it.</summary>
    public bool HasDefault(string key) => this[key].Value.Yaml == Default[key].Value.Yaml;

    /// <summary>Returns whether the scheme reads a key, and the key's condition holds.</summary>
    public bool Uses(string key) => SchemeCatalog.Find(Settings.Scheme).Reads(key) && this[key].Key.When.HoldsIn(this);

    /// <inheritdoc cref="ResolvedValue.IsSet"/>
    public bool IsSet(string key) => this[key].IsSet;

    /// <summary>Applies overrides and validates the resulting scenario.</summary>
    public ScenarioReadResult With(params IEnumerable<ScenarioOverride> overrides) => WithChanges([], overrides);

    /// <summary>Applies the changes of a variant, then overrides, and validates the resulting scenario.</summary>
    /// <param name="derive">Sets further values before the validation.</param>
    public ScenarioReadResult WithChanges(
        IEnumerable<ResolvedValue> changes, IEnumerable<ScenarioOverride> overrides,
        Action<ScenarioLayers>? derive = null)
    {
        var layers = ScenarioLayers.CreateEmpty(Stored);
        layers.Set(Values);
        layers.Set(changes);
        layers.Set(overrides);
        derive?.Invoke(layers);
        var read = layers.Validate();
        if (read.Scenario is not { } changed || _program is null)
        {
            return read;
        }

        changed = new ResolvedScenario(changed.Values, _program, Stored);
        return _program is { HasOnlyRules: true } && _program.Command == changed.Settings.World.Learning.Program
            ? changed.ResolveAsWithoutProgram()
            : read with { Scenario = changed };
    }

    /// <summary>Applies the rules of the built-in model, which naming a program turns off.</summary>
    private ScenarioReadResult ResolveAsWithoutProgram()
    {
        var index = ScenarioKeys.IndexOf("learning.program");
        var read = new ResolvedScenario(Values.SetItem(index, Default.Values[index])).With();
        return read.Scenario is { } builtIn
            ? read with { Scenario = new(builtIn.Values.SetItem(index, Values[index]), _program, Stored) }
            : read;
    }

    /// <summary>
    /// Returns a copy that includes the facts that the user's training program reported, such as its model size.
    /// </summary>
    public ResolvedScenario WithProgramFacts(ProgramFacts program) => new(Values, program, Stored);

    public ResolvedScenario WithStored(StoredConfig? stored) => stored is null ? this : new(Values, _program, stored);

    /// <summary>Returns the place of the first of some keys that has one. A default has no place.</summary>
    public ValueOrigin FindOrigin(IEnumerable<string> keys) =>
        keys.Select(key => this[key].Origin).FirstOrDefault(place => place != ValueOrigin.Default, ValueOrigin.Default);

    /// <summary>Returns the text of config.yaml: every key except folders, as the scenario states it.</summary>
    /// <remarks>A comment gives the value that runs use, if that is another.</remarks>
    public string ToYaml()
    {
        var yaml = new StringBuilder(StoredConfig.Head);
        var section = "";
        foreach (var value in Portable)
        {
            var key = value.Key;
            if (key.Section != section)
            {
                section = key.Section;
                yaml.Append(section).Append(":\n");
            }

            var stated = (value.Stated ?? GetDefault(key)).RecordedYaml;
            yaml.Append(section.Length == 0 ? "" : "  ").Append(key.Leaf).Append(": ").Append(stated);
            if (stated != value.Value.RecordedYaml && !key.IsShorthand)
            {
                yaml.Append(StoredConfig.UsedValuePrefix).Append(value.Value.RecordedYaml);
            }

            yaml.Append('\n');
        }

        return yaml.ToString();
    }

    /// <summary>Returns false for a shorthand that other keys express completely.</summary>
    internal bool IsReadByRuns(ScenarioKey key) =>
        !key.IsShorthand || (key.Path == Shorthands.Devices && Settings.World.NeedsTotal);

    /// <summary>Returns the value that stands for an omitted key.</summary>
    public static ScenarioValue GetDefault(ScenarioKey key) =>
        key.IsAuto ? ScenarioValue.Auto : Default[key.Path].Value;
}
