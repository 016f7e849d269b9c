using System.Reflection;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Engine.Settings;

/// <summary>
/// Marks a property as a scenario setting. Its key is the property name without a unit suffix, and its default is the
/// initial value. Parsing, validation and documentation follow from its type and this attribute.
/// </summary>
/// <param name="source">The paper and section, or <c>[P]</c> for a choice of this project, with its reason.</param>
/// <param name="minimum">Smallest allowed value with its unit; for a list, of each item.</param>
/// <param name="maximum">Largest allowed value with its unit; for a list, of each item.</param>
[AttributeUsage(AttributeTargets.Property)]
internal class SettingAttribute(string meaning, string source, string minimum = "", string maximum = "") : Attribute
{
    /// <summary>Creates a numeric setting without a unit.</summary>
    public SettingAttribute(string meaning, string source, double minimum, double maximum)
        : this(
            meaning, source, minimum.ToString(CultureInfo.InvariantCulture),
            maximum.ToString(CultureInfo.InvariantCulture))
    {
    }

    /// <summary>Meaning in one line.</summary>
    public string Meaning { get; } = meaning;

    /// <summary>The origin of the default: a paper, or <c>[P]</c> for a choice of this project.</summary>
    public string Source { get; } = source;

    /// <summary>Smallest allowed value; empty without range.</summary>
    public string Minimum { get; } = minimum;

    /// <summary>Largest allowed value; empty without range.</summary>
    public string Maximum { get; } = maximum;

    /// <summary>The key; null to derive it from the property name.</summary>
    public string? Name { get; init; }

    /// <summary>The unit in which the default is shown; null for the unit that gives the shortest text.</summary>
    public string? Unit { get; init; }

    /// <summary>
    /// The word that a user writes to set an optional numeric setting to null. The default, <c>all</c>, suits a count
    /// for which null means no limit.
    /// </summary>
    public string Unset { get; init; } = "all";

    /// <summary>
    /// The condition under which the setting has an effect, such as <c>learning.partition=dirichlet and
    /// learning.mode=real</c>; empty for always.
    /// </summary>
    /// <remarks>
    /// Clauses are joined by <c>and</c>. Each is <c>key=word</c>, <c>key=word|word</c> (either word), <c>key!=word</c>,
    /// or several of these joined by <c>or</c>. A user who sets the key while the condition is false gets a warning.
    /// </remarks>
    public string When { get; init; } = "";

    /// <summary>A further condition in the form of <see cref="When"/>, which only gives the warning.</summary>
    /// <remarks>Unlike <see cref="When"/>, it leaves the setting in a review of assumptions.</remarks>
    public string AlsoNeeds { get; init; } = "";

    /// <summary>The kind of text that a string setting without choices accepts.</summary>
    public TextForm Form { get; init; }

    /// <summary>True for a list of numbers that keeps its order and repetitions. Others become sorted sets.</summary>
    public bool AllowsAnyOrder { get; init; }

    /// <summary>The allowed words. An enum setting takes them from its members instead.</summary>
    public virtual ImmutableArray<KeyChoice> Choices => [];

    /// <summary>
    /// Returns the reason why this setting rejects a word; null if it has no objection. For example, a setting that
    /// selects a consensus protocol may accept only some protocols of the catalogue.
    /// </summary>
    public virtual string? Objection(string word) => null;
}

/// <summary>The kind of text that a string setting accepts.</summary>
internal enum TextForm
{
    /// <summary>A short name that is safe to use in files.</summary>
    Name,

    /// <summary>A line of free text.</summary>
    Line,

    /// <summary>A file path, or null.</summary>
    File,

    /// <summary>A folder path, or null.</summary>
    Folder,

    /// <summary>The heading of a column in a user's table, which may be any printable text.</summary>
    Heading,
}

/// <summary>Assigns a setting, or all settings of a nested record, to a section of the scenario.</summary>
/// <param name="name">The section name; null for the section of the enclosing record.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class SectionAttribute(string? name = null) : Attribute
{
    /// <summary>The section name; null for the section of the enclosing record.</summary>
    public string? Name { get; } = name;

    /// <summary>
    /// The condition under which the section has an effect, as in <see cref="SettingAttribute.When"/>. Each setting may
    /// add its own.
    /// </summary>
    public string When { get; init; } = "";
}

/// <summary>Marks an enum member as a documented choice of a setting.</summary>
/// <param name="source">The paper and section, or <c>[P]</c> for a choice of this project, with its reason.</param>
[AttributeUsage(AttributeTargets.Field)]
internal sealed class ChoiceAttribute(string meaning, string source) : Attribute
{
    /// <summary>The meaning of the choice in one line.</summary>
    public string Meaning { get; } = meaning;

    /// <summary>The origin of the choice: a paper, or <c>[P]</c> for this project.</summary>
    public string Source { get; } = source;
}

/// <summary>A word that a setting accepts.</summary>
internal sealed partial record KeyChoice(string Name, string Description, string Source)
{
    /// <summary>Returns the choices of an enum, in declaration order.</summary>
    public static ImmutableArray<KeyChoice> Of(Type enumeration) =>
    [
        .. from field in enumeration.GetFields(BindingFlags.Public | BindingFlags.Static)
           let choice = field.GetCustomAttribute<ChoiceAttribute>()
           where choice is not null
           select new KeyChoice(Word(field.Name), choice.Meaning, choice.Source),
    ];

    /// <summary>Converts a name to kebab case, such as <c>HotSpot</c> to <c>hot-spot</c>.</summary>
    public static string Word(string name) => WordStart().Replace(name, "-$0").ToLowerInvariant();

    [GeneratedRegex("(?<!^)[A-Z]", RegexOptions.CultureInvariant)]
    private static partial Regex WordStart();
}
