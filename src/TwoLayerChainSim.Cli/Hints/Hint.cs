using TwoLayerChainSim.Answers.Formatting;

namespace TwoLayerChainSim.Cli.Hints;

/// <summary>An option with its value, as it is typed.</summary>
/// <param name="Value">Null for a switch.</param>
internal sealed record TypedOption(string Name, string? Value)
{
    public string[] Words => Value is null ? [Name] : [Name, Value];

    public bool NamesKey => Name is "--set" or "--axis" && Value?.Contains('=') == true;

    /// <summary>The key that it sets, or else its name. A command line can have each only once.</summary>
    public string Subject
    {
        get
        {
            var name = Flag.Rename(NamesKey ? ScenarioOverride.Parse(Value!).Key : Name.TrimStart('-'));
            return Flag.GetKey(name);
        }
    }

    public static TypedOption Set(string key, string value) => new("--set", $"{key}={value}");

    /// <summary>Reads the options of a command line, known or not.</summary>
    public static IEnumerable<TypedOption> ReadAll(string[] words)
    {
        foreach (var (index, word) in words.Index().Where(word => IsName(word.Item)))
        {
            var next = words.Skip(index + 1).Take(1).FirstOrDefault(other => !IsName(other));
            var parts = word.Split('=', 2);
            yield return new TypedOption(parts[0], parts.ElementAtOrDefault(1) ?? next);
        }
    }

    private static bool IsName(string word) =>
        word.StartsWith('-') && char.IsLetter(word.TrimStart('-').FirstOrDefault());
}

/// <summary>Options that can be pasted in place of a wrong one.</summary>
internal sealed record Hint(TypedOption[] Options, string Meaning)
{
    public const int MaxCount = 3;

    private const int MeaningWidth = 74;

    public string Text => string.Join(' ', Options.SelectMany(option => option.Words).Select(ShellText.Quote));

    /// <remarks>The options have a line of their own, which is never wrapped.</remarks>
    public IEnumerable<string> ToLines() => Format(Text, Meaning);

    public static IEnumerable<string> Format(string text, string meaning) =>
        [$"  {text}", .. TextTable.ToLines(meaning, MeaningWidth).Select(line => $"      {line}")];
}
