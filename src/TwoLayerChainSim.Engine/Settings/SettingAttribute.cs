using System.Reflection;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// Makes a property a setting. Its key is the name of the property without a unit at the end, its default the initial value; how it
/// is read, checked, listed and documented follows from its type and from this attribute.
/// </summary>
/// <param name="source">Paper and place, or <c>[P]</c> and the reason of this project.</param>
/// <param name="minimum">Smallest allowed value with its unit; for a list, of each item.</param>
/// <param name="maximum">Largest allowed value with its unit; for a list, of each item.</param>
[AttributeUsage(AttributeTargets.Property)]
public class SettingAttribute(string meaning, string source, string minimum = "", string maximum = "") : Attribute
{
    /// <summary>A setting without unit.</summary>
    public SettingAttribute(string meaning, string source, double minimum, double maximum)
        : this(meaning, source, minimum.ToString(CultureInfo.InvariantCulture), maximum.ToString(CultureInfo.InvariantCulture))
    {
    }

    /// <summary>Meaning in one line.</summary>
    public string Meaning { get; } = meaning;

    /// <summary>Where it comes from.</summary>
    public string Source { get; } = source;

    /// <summary>Smallest allowed value; empty without range.</summary>
    public string Minimum { get; } = minimum;

    /// <summary>Largest allowed value; empty without range.</summary>
    public string Maximum { get; } = maximum;

    /// <summary>The key, where it is not the name of the property.</summary>
    public string? Name { get; init; }

    /// <summary>The unit in which the default is shown; without it the one that gives the shortest text.</summary>
    public string? Unit { get; init; }

    /// <summary>The word for null, where a whole number may be missing.</summary>
    public string Unset { get; init; } = "all";

    /// <summary>
    /// For a setting that came after the first release, the value with which runs are as if it did not exist; null for older ones.
    /// </summary>
    public string? Before { get; init; }

    /// <summary>
    /// For a setting with <see cref="Before"/>, the first model revision that had it. A config.yaml that an earlier
    /// revision stored gets that value. Revisions count the releases from 0. Default 1.
    /// </summary>
    public int SinceRevision { get; init; } = 1;

    /// <summary>
    /// When the setting changes anything, in terms of other keys, such as <c>learning.partition=dirichlet and learning.mode=real</c>:
    /// clauses joined by <c>and</c>, each of which is <c>key=word</c>, <c>key=word|word</c>, <c>key!=word</c> or several of these joined
    /// by <c>or</c>. Empty when it always does. Users who set it in vain are told, and tests try it where it acts.
    /// </summary>
    public string When { get; init; } = "";

    /// <summary>What a text is, when there are no words to choose from.</summary>
    public TextForm Form { get; init; }

    /// <summary>The words to choose from; those of an enumeration come by themselves.</summary>
    public virtual ImmutableArray<KeyChoice> Choices => [];

    /// <summary>Why a known word makes no sense here; null for others.</summary>
    public virtual string? Objection(string word) => null;
}

/// <summary>What the text of a setting is.</summary>
public enum TextForm
{
    /// <summary>A short name that is safe in files.</summary>
    Name,

    /// <summary>A line of free text.</summary>
    Line,

    /// <summary>A file, or null.</summary>
    File,

    /// <summary>A folder, or null.</summary>
    Folder,
}

/// <summary>The settings of the record in this property, or this setting, belong to a section.</summary>
/// <param name="name">The section; null for that of the record around it.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SectionAttribute(string? name = null) : Attribute
{
    /// <summary>The section.</summary>
    public string? Name { get; } = name;

    /// <summary>When its settings change anything, as in <see cref="SettingAttribute.When"/>; each of them may add to it.</summary>
    public string When { get; init; } = "";
}

/// <summary>Says what a member of an enumeration selects, so that a setting of this type can be chosen and documented.</summary>
/// <param name="source">Paper and place, or <c>[P]</c> and the reason of this project.</param>
[AttributeUsage(AttributeTargets.Field)]
public sealed class ChoiceAttribute(string meaning, string source) : Attribute
{
    /// <summary>What it selects.</summary>
    public string Meaning { get; } = meaning;

    /// <summary>Where it comes from.</summary>
    public string Source { get; } = source;
}

/// <summary>A word that a setting accepts.</summary>
public sealed partial record KeyChoice(string Name, string Description, string Source)
{
    /// <summary>The words of an enumeration, in its order.</summary>
    public static ImmutableArray<KeyChoice> Of(Type enumeration) =>
    [
        .. from field in enumeration.GetFields(BindingFlags.Public | BindingFlags.Static)
           let choice = field.GetCustomAttribute<ChoiceAttribute>()
           where choice is not null
           select new KeyChoice(Word(field.Name), choice.Meaning, choice.Source),
    ];

    /// <summary>The kebab-case word of a name, such as <c>hot-spot</c> of <c>HotSpot</c>.</summary>
    public static string Word(string name) => WordStart().Replace(name, "-$0").ToLowerInvariant();

    [GeneratedRegex("(?<!^)[A-Z]", RegexOptions.CultureInvariant)]
    private static partial Regex WordStart();
}
