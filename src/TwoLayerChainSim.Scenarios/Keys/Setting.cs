using System.Collections;
using System.Reflection;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>
/// The link between a scenario key and the property that holds its value in a tree of settings records.
/// </summary>
/// <remarks>
/// Reflection derives the key from the property's attribute, name, type and initial value. The unit <c>t</c> is the
/// scenario's time unit. If a numeric property's range is given in <c>t</c>, the property holds multiples of <c>t</c>
/// instead of seconds.
/// </remarks>
/// <param name="Property">The property that holds the value.</param>
/// <param name="Owner">A function that leads from the root of a tree to the record with this property.</param>
internal sealed partial record Setting(ScenarioKey Key, PropertyInfo Property, Func<object, object> Owner)
{
    /// <summary>Returns all settings of a tree of default values, in declaration order.</summary>
    public static ImmutableArray<Setting> Discover(object defaults) =>
        [.. Collect(defaults, outerSection: "", outerCondition: "", findRecord: root => root)];

    public static IEnumerable<ScenarioKey> DiscoverKeys(object defaults) =>
        Discover(defaults).Select(setting => setting.Key);

    /// <summary>Converts a value to the property's type and assigns it.</summary>
    /// <param name="root">The root of the tree. It is changed in place, so its records must not be shared.</param>
    public void Set(object root, ScenarioValue value, SimDuration timeUnit) =>
        Property.SetValue(Owner(root), Key.Kind switch
        {
            KeyKind.Choice when Property.PropertyType.IsEnum => ParseEnum(Property.PropertyType, value.Text),
            KeyKind.Choice or KeyKind.Name or KeyKind.Text => value.Text,

            // The word "none" stands for no path.
            KeyKind.File or KeyKind.Folder => value.Text == "none" ? null : value.Text,
            KeyKind.Boolean => value.Number != 0, // A Boolean is stored as a number, and 0 is false.

            // Unset is the word that the key accepts in place of a number, such as "all".
            KeyKind.WholeOrWord => value.Text == Key.Unset ? null : (int)value.Number,
            KeyKind.NumberOrWord => value.Text == Key.Unset ? null : value.Number,
            KeyKind.FaultList => value.Faults,
            KeyKind.Variants => value.Variants,
            KeyKind.Command => new ProgramCommand(value.Items, value.Folder),
            KeyKind.WholeList =>
                value.Items.Select(item => int.Parse(item, CultureInfo.InvariantCulture)).ToImmutableArray(),
            KeyKind.NumberList =>
                value.Items.Select(item => double.Parse(item, CultureInfo.InvariantCulture)).ToImmutableArray(),

            // Call ParseEnums<T> by reflection, because the enum type is known only at run time.
            KeyKind.ChoiceList when ItemType(Property) is { IsEnum: true } type => typeof(Setting)
                .GetMethod(nameof(ParseEnums), BindingFlags.NonPublic | BindingFlags.Static)!.MakeGenericMethod(type)
                .Invoke(null, [value.Items]),
            KeyKind.ChoiceList or KeyKind.TextList => value.Items,

            // The remaining kinds are numbers.
            _ when Property.PropertyType == typeof(SimDuration) => SimDuration.FromSeconds(value.Number),
            _ when Property.PropertyType == typeof(SimTime) => SimTime.Zero + SimDuration.FromSeconds(value.Number),
            _ when Property.PropertyType == typeof(long) => (long)value.Number,
            _ when IsInTimeUnits(Key.Minimum) => value.Number / timeUnit.TotalSeconds,
            _ => Convert.ChangeType(value.Number, Property.PropertyType, CultureInfo.InvariantCulture),
        });

    /// <summary>Returns the settings of a record and, recursively, those of its nested records.</summary>
    /// <param name="outerSection">The section of the keys, unless a property names its own.</param>
    /// <param name="outerCondition">The <c>When</c> condition that the enclosing sections impose on all keys.</param>
    /// <param name="findRecord">A function that leads from the root of a tree to this record.</param>
    private static IEnumerable<Setting> Collect(
        object record, string outerSection, string outerCondition, Func<object, object> findRecord)
    {
        // The properties of a base class come first. Metadata tokens give the declaration order.
        foreach (var property in record.GetType().GetProperties()
            .OrderBy(property => property.DeclaringType == record.GetType()).ThenBy(property => property.MetadataToken))
        {
            var sectionAttribute = property.GetCustomAttribute<SectionAttribute>();
            var section = sectionAttribute?.Name ?? outerSection;
            var condition = JoinConditions(outerCondition, sectionAttribute?.When ?? "");
            if (property.GetCustomAttribute<SettingAttribute>() is { } setting)
            {
                var key = CreateKey(setting, property, section, property.GetValue(record));
                var when = new KeyCondition(JoinConditions(condition, setting.When));
                var description = when.Text.Length == 0 ? key.Description : $"{key.Description}; only where {when}";
                key = key with { When = when, AlsoNeeds = setting.AlsoNeeds, Description = description };
                yield return new Setting(key, property, findRecord);
            }
            else if (sectionAttribute is not null)
            {
                var child = property.GetValue(record)!;
                foreach (var inner in Collect(child, section, condition, root => property.GetValue(findRecord(root))!))
                {
                    yield return inner;
                }
            }
        }
    }

    private static string JoinConditions(string one, string other) =>
        one.Length == 0 || other.Length == 0 ? one + other : $"{one} and {other}";

    private static ScenarioKey CreateKey(
        SettingAttribute setting, PropertyInfo property, string section, object? initial)
    {
        var type = ItemType(property);
        var isList = type != property.PropertyType;
        var choices = type.IsEnum ? KeyChoice.Of(type) : setting.Choices;

        // The unit of the minimum, such as "1 ms", gives the dimension.
        var dimension = type == typeof(SimTime) ? Dimension.Delay : Dimension.FindByQuantity(setting.Minimum);
        var nameWithoutUnit = dimension is null ? property.Name : UnitSuffix().Replace(property.Name, "");
        var nameInSection = setting.Name ?? KeyChoice.Word(nameWithoutUnit); // Word converts to kebab case.
        return new ScenarioKey
        {
            Path = section.Length == 0 ? nameInSection : $"{section}.{nameInSection}",
            Kind = isList
                ? GetListKind(type, hasChoices: !choices.IsEmpty)
                : GetScalarKind(type, setting, hasChoices: !choices.IsEmpty, hasUnit: dimension is not null),
            Default = FormatDefault(initial, dimension, setting),
            Description = setting.Meaning,
            Source = setting.Source,
            Dimension = dimension,
            Minimum = setting.Minimum,
            Maximum = setting.Maximum,
            Choices = choices,
            Objection = setting.Objection, // A function that gives the key's own reason for rejecting a text.
            Unset = setting.Unset,
            AllowsAnyOrder = setting.AllowsAnyOrder,
            IsHeading = setting.Form == TextForm.Heading,
        };
    }

    private static KeyKind GetListKind(Type itemType, bool hasChoices) => itemType switch
    {
        _ when itemType == typeof(ScenarioFault) => KeyKind.FaultList,
        _ when itemType == typeof(Variant) => KeyKind.Variants,
        _ when itemType == typeof(int) => KeyKind.WholeList,
        _ when itemType == typeof(double) => KeyKind.NumberList,
        _ => hasChoices ? KeyKind.ChoiceList : KeyKind.TextList,
    };

    private static KeyKind GetScalarKind(Type type, SettingAttribute setting, bool hasChoices, bool hasUnit) =>
        type switch
        {
            _ when type == typeof(ProgramCommand) => KeyKind.Command,

            // This attribute only suggests its choices. The key accepts any other name too.
            _ when setting is WordOrNameAttribute => KeyKind.Name,
            _ when hasChoices => KeyKind.Choice,
            _ when hasUnit => KeyKind.Quantity,
            _ when type == typeof(bool) => KeyKind.Boolean,
            _ when type == typeof(int?) => KeyKind.WholeOrWord,
            _ when type == typeof(double?) => KeyKind.NumberOrWord,
            _ when type == typeof(string) => GetTextKind(setting.Form),
            _ when type == typeof(double) || type == typeof(float) => KeyKind.Number,
            _ => KeyKind.Whole,
        };

    private static KeyKind GetTextKind(TextForm form) => form switch
    {
        TextForm.Line or TextForm.Heading => KeyKind.Text,
        TextForm.File => KeyKind.File,
        TextForm.Folder => KeyKind.Folder,
        _ => KeyKind.Name,
    };

    /// <summary>Formats the initial value of a property in the syntax of a scenario file.</summary>
    private static string FormatDefault(object? value, Dimension? dimension, SettingAttribute setting) => value switch
    {
        // Null is written as "none" for a file or folder. For a number, it is written as the setting's Unset word, such
        // as "all". The setting of a number does not set Form, so Form has its default value, TextForm.Name.
        null => setting.Form == TextForm.Name ? setting.Unset : "none",
        bool flag => flag ? "true" : "false",
        Enum member => KeyChoice.Word(member.ToString()),
        string text => text,
        ProgramCommand command => FormatDefault(command.Words, dimension: null, setting),
        ImmutableArray<Variant> => "{}",
        IEnumerable list =>
            $"[{string.Join(", ", list.Cast<object>().Select(item => FormatDefault(item, dimension: null, setting)))}]",
        SimDuration time => dimension!.Write(time.TotalSeconds, setting),
        SimTime time => dimension!.Write(time.TotalSeconds, setting),
        _ when dimension is null => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        _ => dimension.Write(ToSi(Convert.ToDouble(value, CultureInfo.InvariantCulture), setting), setting),
    };

    /// <summary>Converts a default in multiples of <c>t</c> to seconds. Other numbers are already in SI.</summary>
    private static double ToSi(double number, SettingAttribute setting)
    {
        var defaultTimeUnit = DelayDistribution.UsualUnit;
        return IsInTimeUnits(setting.Minimum) ? number * defaultTimeUnit.TotalSeconds : number;
    }

    /// <summary>Returns the item type of a list property, or else the property's own type.</summary>
    private static Type ItemType(PropertyInfo property) =>
        property.PropertyType is { IsGenericType: true } type
            && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>)
            ? type.GenericTypeArguments[0]
            : property.PropertyType;

    /// <summary>Returns whether a setting's minimum, and therefore its stored number, is in <c>t</c>.</summary>
    private static bool IsInTimeUnits(string minimum) => minimum.EndsWith(" t", StringComparison.Ordinal);

    private static object ParseEnum(Type type, string word) =>
        Enum.Parse(type, word.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);

    private static ImmutableArray<T> ParseEnums<T>(ImmutableArray<string> words) =>
        [.. words.Select(word => (T)ParseEnum(typeof(T), word))];

    /// <summary>Matches the unit at the end of a property's name, as in <c>RadiusMetres</c>.</summary>
    [GeneratedRegex(
        "(DbmPerHertz|BitsPerSecond|MetresPerSecond|Hz|Metres|Dbm|Db|Bits|Seconds|Units)$",
        RegexOptions.CultureInvariant)]
    private static partial Regex UnitSuffix();
}
