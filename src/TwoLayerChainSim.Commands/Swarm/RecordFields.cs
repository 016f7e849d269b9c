using System.Reflection;
using System.Text;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// The YAML reader and writer for a C# record type that describes a campaign scenario or an item of it, such as a
/// fault.
/// </summary>
/// <remarks>The fields are the writable scalar properties, which are found by reflection.</remarks>
/// <param name="defaults">The default values. Fields that equal them are not written.</param>
internal sealed class RecordFields<T>(T defaults)
    where T : class
{
    private static readonly ImmutableArray<RecordField> Fields = [.. typeof(T).GetProperties()
        .Where(property =>
            property.CanWrite && !property.PropertyType.Name.StartsWith("ImmutableArray", StringComparison.Ordinal))
        .Select(property => new RecordField(property))];

    /// <summary>The compiler-generated clone method of the record type.</summary>
    private static readonly Func<T, T> Copy = typeof(T).GetMethod("<Clone>$")!.CreateDelegate<Func<T, T>>();

    /// <summary>Returns "key: value" for each field that differs from its default.</summary>
    public IEnumerable<string> Write(T record) => Fields
        .Where(field => field.Get(record) != field.Get(defaults))
        .Select(field => $"{field.Key}: {field.Get(record)}");

    /// <summary>Appends a YAML list with one record per line; nothing for an empty list.</summary>
    public void WriteList(StringBuilder text, string key, ImmutableArray<T> items)
    {
        text.Append(items.IsEmpty ? "" : $"{key}:\n");
        foreach (var item in items)
        {
            text.Append("  - {").AppendJoin(", ", Write(item)).Append("}\n");
        }
    }

    /// <summary>Reads a record from a section and reports errors to the diagnostics.</summary>
    /// <param name="otherKeys">Keys that are allowed in the section but read by the caller.</param>
    public T Read(SectionNode section, DiagnosticList diagnostics, params string[] otherKeys)
    {
        var record = Copy(defaults);
        var seen = new HashSet<string>();
        foreach (var (writtenKey, value) in section.Entries)
        {
            var key = ResolveRenamedKey(writtenKey, IsKnownKey, diagnostics);
            var field = Find(key.Value);
            if (!seen.Add(key.Value))
            {
                diagnostics.Error(key.Origin, key.Value, problem: "the key stands twice");
            }
            else if (!IsKnownKey(key.Value))
            {
                var knownKeys = string.Join(", ", Fields.Select(candidate => candidate.Key).Concat(otherKeys));
                diagnostics.Error(key.Origin, key.Value, problem: "there is no such key", allowed: knownKeys);
            }
            else if (field is not null)
            {
                var isValid = value is TextNode text && TrySet(record, field, text, diagnostics);
                if (!isValid)
                {
                    diagnostics.Error(value.Origin, key.Value, $"found {value.Quoted}", field.Allowed);
                }
            }
        }

        return record;

        bool IsKnownKey(string name) => otherKeys.Contains(name) || Find(name) is not null;
    }

    private static RecordField? Find(string key) => Fields.FirstOrDefault(field => field.Key == key);

    /// <summary>
    /// Sets a field from its text. Returns false if the text is invalid. A value that has been renamed is translated to
    /// its current name, with a warning.
    /// </summary>
    private static bool TrySet(T record, RecordField field, TextNode text, DiagnosticList diagnostics)
    {
        var renamed = RenamedWords.Find(text.Value, isKnown: field.IsCurrentWord);
        if (renamed is null)
        {
            return field.TrySet(record, text.Value);
        }

        diagnostics.WarnRenamed(text.Origin, field.Key, renamed);
        if (!field.TrySet(record, renamed.Name))
        {
            return false;
        }

        // The old name may imply the value of a second field, e.g. "pause: true".
        if (renamed.Adds.Split(": ") is [var impliedKey, var impliedValue])
        {
            return Find(impliedKey)?.TrySet(record, impliedValue) ?? false;
        }

        return true;
    }

    /// <summary>Translates a renamed key of a stored record to its current name, with a warning.</summary>
    private static TextNode ResolveRenamedKey(TextNode key, Func<string, bool> isKnown, DiagnosticList diagnostics)
    {
        if (RenamedWords.Find(key.Value, isKnown) is not { } renamed)
        {
            return key;
        }

        diagnostics.WarnRenamed(key.Origin, key.Value, renamed);
        return key with { Value = renamed.Name };
    }

    /// <summary>Reads the list of records under a key; empty if the key is absent.</summary>
    public ImmutableArray<T> ReadList(SectionNode root, string key, DiagnosticList diagnostics)
    {
        var items = ImmutableArray.CreateBuilder<T>();
        var entries = root.Entries.Where(
            entry => RenamedWords.GetCurrentName(entry.Key.Value, isKnown: name => name == key) == key);
        foreach (var (_, value) in entries)
        {
            if (value is not ListNode list)
            {
                diagnostics.Error(value.Origin, key, $"found {value.Quoted}", "a list");
                continue;
            }

            foreach (var node in list.Items)
            {
                if (node is SectionNode section)
                {
                    items.Add(Read(section, diagnostics));
                }
                else
                {
                    diagnostics.Error(node.Origin, key, $"found {node.Quoted}", "keys with their values");
                }
            }
        }

        return items.DrainToImmutable();
    }
}

/// <summary>
/// The inclusive range of a numeric field. An upper bound of <see cref="long.MaxValue"/> marks a time for which files
/// may give the word "never".
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class BetweenAttribute(long low, long high) : Attribute
{
    public long Low { get; } = low;

    public long High { get; } = high;
}

/// <summary>The text form of one property of a record: its key and its allowed values.</summary>
internal sealed class RecordField(PropertyInfo property)
{
    /// <summary>
    /// The maximum of a numeric field that declares no range. It is chosen for times in µs, and equals 1000 s.
    /// </summary>
    private const long DefaultMaxUs = 1_000_000_000;

    private const string NeverWord = "never";

    private readonly BetweenAttribute? _range = property.GetCustomAttribute<BetweenAttribute>();

    /// <summary>
    /// For a property with a fixed set of choices, each value by its word in files; null for a numeric property.
    /// </summary>
    private readonly Dictionary<string, object>? _choices = GetChoices(property.PropertyType);

    /// <summary>The key in files: the property's name in kebab case, without a leading "Is".</summary>
    public string Key { get; } = string.Concat(
        (property.Name.StartsWith("Is", StringComparison.Ordinal) ? property.Name[2..] : property.Name)
            .Select((letter, i) => (char.IsUpper(letter) && i > 0 ? "-" : "") + char.ToLowerInvariant(letter)));

    /// <summary>A description of the allowed values, for error messages.</summary>
    public string Allowed => this switch
    {
        { _choices: not null } => string.Join(", ", _choices.Keys),
        { IsReplicaSet: true } => "indices of replicas with blanks between them",
        _ when property.PropertyType == typeof(ulong) => $"a whole number from 0 to {ulong.MaxValue}",
        { AllowsNever: true } => $"a whole number of microseconds or {NeverWord}",
        _ => string.Create(CultureInfo.InvariantCulture, $"a whole number from {Low} to {High}"),
    };

    /// <summary>Returns false only for a word that is missing from the field's fixed set of choices.</summary>
    public bool IsCurrentWord(string word) => _choices is null || _choices.ContainsKey(word);

    /// <summary>
    /// True for the field that holds the replicas on one side of a network partition. It is a bit set, which is written
    /// as a list of indices.
    /// </summary>
    private bool IsReplicaSet => property.Name == nameof(PartitionPeriod.Side);

    private long Low => _range?.Low ?? 0;

    private long High => _range?.High ?? DefaultMaxUs;

    private bool AllowsNever => High == long.MaxValue;

    /// <summary>Returns the field's value in a record as text.</summary>
    public string Get(object record)
    {
        var value = property.GetValue(record)!;
        if (_choices is not null)
        {
            return _choices.First(word => word.Value.Equals(value)).Key;
        }

        if (IsReplicaSet)
        {
            // Each of the 64 bits stands for one replica.
            return string.Join(' ', Enumerable.Range(0, 64).Where(index => ((ulong)value >> index & 1) != 0));
        }

        return value is long.MaxValue ? NeverWord : Convert.ToString(value, CultureInfo.InvariantCulture)!;
    }

    /// <summary>Sets the field in a record from text. Returns false if the text is invalid.</summary>
    public bool TrySet(object record, string text)
    {
        var value = Parse(text);
        if (value is not null)
        {
            property.SetValue(record, value);
        }

        return value is not null;
    }

    private static Dictionary<string, object>? GetChoices(Type type) => type switch
    {
        { IsEnum: true } =>
            Enum.GetValues(type).Cast<object>().ToDictionary(value => value.ToString()!.ToLowerInvariant()),
        _ when type == typeof(bool) => new Dictionary<string, object> { ["true"] = true, ["false"] = false },

        // The only string field is the protocol.
        _ when type == typeof(string) => SwarmGenerator.AllProtocols.ToDictionary(name => name, name => (object)name),
        _ when type == typeof(MisbehaviourEntry) =>
            ReplicaFaultRecord.Kinds.ToDictionary(kind => kind.Name, kind => (object)kind),
        _ => null,
    };

    private object? Parse(string text)
    {
        if (_choices is not null)
        {
            return _choices.GetValueOrDefault(text);
        }

        return IsReplicaSet ? ReadReplicaSet(text) : ReadNumber(text);
    }

    private static ulong? ReadReplicaSet(string text)
    {
        var set = 0UL;
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            // The set has no bit for an index above 63.
            if (!int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var index) || index > 63)
            {
                return null;
            }

            set |= 1UL << index;
        }

        return set;
    }

    private object? ReadNumber(string text)
    {
        if (property.PropertyType == typeof(ulong))
        {
            // Apart from the set of replicas, the only field of this type is the seed, which may have any value.
            return ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed : null;
        }

        if (AllowsNever && text == NeverWord)
        {
            return long.MaxValue;
        }

        // If the field allows "never", High is only the marker for that word. Numbers then keep the default limit.
        var maximum = AllowsNever ? DefaultMaxUs : High;
        var isValid = long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number >= Low
            && number <= maximum;
        return isValid ? Convert.ChangeType(number, property.PropertyType, CultureInfo.InvariantCulture) : null;
    }
}
