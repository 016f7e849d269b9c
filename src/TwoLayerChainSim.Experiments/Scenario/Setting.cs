using System.Collections;
using System.Reflection;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>A setting of a tree of records: the key that its attribute, name, type and initial value make, and how it is set.</summary>
/// <param name="Property">The property that holds the value.</param>
/// <param name="Owner">The record with this property in a tree.</param>
internal sealed partial record Setting(ScenarioKey Key, PropertyInfo Property, Func<object, object> Owner)
{
    /// <summary>All settings in the order in which they are declared.</summary>
    public static ImmutableArray<Setting> Of(object defaults) => [.. Of(defaults, "", "", root => root)];

    public static IEnumerable<ScenarioKey> KeysOf(object defaults) => Of(defaults).Select(setting => setting.Key);

    /// <summary>Puts a value into a tree.</summary>
    /// <param name="root">The tree; its records are new, since they are changed.</param>
    public void Set(object root, ScenarioValue value, SimDuration timeUnit) => Property.SetValue(Owner(root), Key.Kind switch
    {
        KeyKind.Choice when Property.PropertyType.IsEnum => Member(Property.PropertyType, value.Text),
        KeyKind.Choice or KeyKind.Name or KeyKind.Text => value.Text,
        KeyKind.File or KeyKind.Folder => value.Text == "none" ? null : value.Text,
        KeyKind.Boolean => value.Number != 0,
        KeyKind.WholeOrWord => value.Text == Key.Unset ? null : (int)value.Number,
        KeyKind.FaultList => value.Faults,
        KeyKind.Variants => value.Variants,
        KeyKind.Command => new ProgramCommand(value.Items, value.Folder),
        KeyKind.WholeList => value.Items.Select(item => int.Parse(item, CultureInfo.InvariantCulture)).ToImmutableArray(),
        KeyKind.NumberList => value.Items.Select(item => double.Parse(item, CultureInfo.InvariantCulture)).ToImmutableArray(),
        KeyKind.ChoiceList when ItemType(Property) is { IsEnum: true } type => typeof(Setting)
            .GetMethod(nameof(Members), BindingFlags.NonPublic | BindingFlags.Static)!.MakeGenericMethod(type).Invoke(null, [value.Items]),
        KeyKind.ChoiceList or KeyKind.TextList => value.Items,
        _ when Property.PropertyType == typeof(SimDuration) => SimDuration.FromSeconds(value.Number),
        _ when Property.PropertyType == typeof(SimTime) => SimTime.Zero + SimDuration.FromSeconds(value.Number),
        _ when Property.PropertyType == typeof(long) => (long)value.Number,
        _ when IsInTimeUnits(Key.Minimum) => value.Number / timeUnit.TotalSeconds,
        _ => Convert.ChangeType(value.Number, Property.PropertyType, CultureInfo.InvariantCulture),
    });

    private static IEnumerable<Setting> Of(object record, string around, string when, Func<object, object> find)
    {
        // Those of a base class come first.
        foreach (var property in record.GetType().GetProperties()
            .OrderBy(property => property.DeclaringType == record.GetType()).ThenBy(property => property.MetadataToken))
        {
            var place = property.GetCustomAttribute<SectionAttribute>();
            var section = place?.Name ?? around;
            var condition = Both(when, place?.When ?? "");
            if (property.GetCustomAttribute<SettingAttribute>() is { } setting)
            {
                var key = KeyOf(setting, property, section, property.GetValue(record));
                var acts = new KeyCondition(Both(condition, setting.When));
                var described = acts.Text.Length == 0 ? key.Description : $"{key.Description}; only where {acts}";
                yield return new(key with { When = acts, Description = described }, property, find);
            }
            else if (place is not null)
            {
                foreach (var inner in Of(property.GetValue(record)!, section, condition, root => property.GetValue(find(root))!))
                {
                    yield return inner;
                }
            }
        }
    }

    private static string Both(string one, string other) =>
        one.Length == 0 ? other : other.Length == 0 ? one : $"{one} and {other}";

    private static ScenarioKey KeyOf(SettingAttribute setting, PropertyInfo property, string section, object? initial)
    {
        var type = ItemType(property);
        var choices = type.IsEnum ? KeyChoice.Of(type) : setting.Choices;
        var dimension = type == typeof(SimTime) ? Dimension.Delay : Dimension.OfQuantity(setting.Minimum);
        var leaf = setting.Name ?? KeyChoice.Word(dimension is null ? property.Name : Unit().Replace(property.Name, ""));
        return new()
        {
            Path = section.Length == 0 ? leaf : $"{section}.{leaf}",
            Kind = type != property.PropertyType
                ? type == typeof(ScenarioFault) ? KeyKind.FaultList
                    : type == typeof(Variant) ? KeyKind.Variants
                    : type == typeof(int) ? KeyKind.WholeList
                    : type == typeof(double) ? KeyKind.NumberList
                    : choices.IsEmpty ? KeyKind.TextList : KeyKind.ChoiceList
                : type == typeof(ProgramCommand) ? KeyKind.Command
                : setting is Model.Schemes.WordOrNameAttribute ? KeyKind.Name
                : !choices.IsEmpty ? KeyKind.Choice
                : dimension is not null ? KeyKind.Quantity
                : type == typeof(bool) ? KeyKind.Boolean
                : type == typeof(int?) ? KeyKind.WholeOrWord
                : type == typeof(string) ? KindOf(setting.Form)
                : type == typeof(double) || type == typeof(float) ? KeyKind.Number : KeyKind.Whole,
            Default = Text(initial, dimension, setting),
            Before = setting.Before,
            SinceRevision = setting.SinceRevision,
            Description = setting.Meaning,
            Source = setting.Source,
            Dimension = dimension,
            Minimum = setting.Minimum,
            Maximum = setting.Maximum,
            Choices = choices,
            Objection = setting.Objection,
            Unset = setting.Unset,
        };
    }

    private static KeyKind KindOf(TextForm form) => form switch
    {
        TextForm.Line => KeyKind.Text,
        TextForm.File => KeyKind.File,
        TextForm.Folder => KeyKind.Folder,
        _ => KeyKind.Name,
    };

    /// <summary>The initial value as it would be written.</summary>
    private static string Text(object? value, Dimension? dimension, SettingAttribute setting) => value switch
    {
        null => setting.Form == TextForm.Name ? setting.Unset : "none",
        bool flag => flag ? "true" : "false",
        Enum member => KeyChoice.Word(member.ToString()),
        string text => text,
        ProgramCommand command => Text(command.Words, null, setting),
        ImmutableArray<Variant> => "{}",
        IEnumerable list => $"[{string.Join(", ", list.Cast<object>().Select(item => Text(item, null, setting)))}]",
        SimDuration time => dimension!.Write(time.TotalSeconds, setting),
        SimTime time => dimension!.Write(time.TotalSeconds, setting),
        _ when dimension is null => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        _ => dimension.Write(
            Convert.ToDouble(value, CultureInfo.InvariantCulture)
                * (IsInTimeUnits(setting.Minimum) ? DelayDistribution.UsualUnit.TotalSeconds : 1),
            setting),
    };

    /// <summary>The type of the items of a list, else that of the property.</summary>
    private static Type ItemType(PropertyInfo property) =>
        property.PropertyType is { IsGenericType: true } type && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>)
            ? type.GenericTypeArguments[0]
            : property.PropertyType;

    /// <summary>Whether a number counts in <c>t</c>, as its range does.</summary>
    private static bool IsInTimeUnits(string minimum) => minimum.EndsWith(" t", StringComparison.Ordinal);

    private static object Member(Type type, string word) =>
        Enum.Parse(type, word.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);

    private static ImmutableArray<T> Members<T>(ImmutableArray<string> words) => [.. words.Select(word => (T)Member(typeof(T), word))];

    [GeneratedRegex("(DbmPerHertz|BitsPerSecond|MetresPerSecond|Hz|Metres|Dbm|Db|Bits|Seconds|Units)$", RegexOptions.CultureInvariant)]
    private static partial Regex Unit();
}
