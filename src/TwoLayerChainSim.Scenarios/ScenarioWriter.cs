using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Validation;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The writer of short scenario files, which have only the keys that were set.</summary>
internal static class ScenarioWriter
{
    private const int CommentColumn = 30;

    /// <summary>Formats keys in their sections. Those without a section come first.</summary>
    public static string Format(IEnumerable<(string Key, string Value, string Comment)> lines) => string.Join(
        '\n',
        from line in lines
        let key = ScenarioKeys.Get(line.Key)
        let entry = $"{(key.Section is "" ? "" : "  ")}{key.Leaf}: {line.Value}"
        let text = line.Comment is "" ? entry : $"{entry,-CommentColumn} # {line.Comment}"
        group $"{text}\n" by key.Section into section
        orderby section.Key is not ""
        select (section.Key is "" ? "" : $"{section.Key}:\n") + string.Concat(section));

    /// <summary>Formats the stated keys, except the hashes of files, which belong to one particular result.</summary>
    /// <param name="locate">Returns the path to write for the full path of a key's file, folder or program.</param>
    public static string Format(
        IEnumerable<ResolvedValue> values, Func<ScenarioKey, string, string> locate, Func<string, string> comment)
    {
        return Format(
            from value in values
            where value.Stated is not null && value.Key.Path != InputFiles.Key
            select (value.Key.Path, FormatValue(value with { Value = value.Stated! }), comment(value.Key.Path)));

        string FormatValue(ResolvedValue one) => one.Key.Kind switch
        {
            _ when one.Value == ScenarioValue.Auto => one.Value.Yaml,
            KeyKind.File or KeyKind.Folder when one.Value.Text != "none" => Quote(locate(one.Key, one.Value.Text)),
            KeyKind.Command => $"[{string.Join(", ", one.Value.Items.Select(word => Quote(LocateWord(one, word))))}]",
            KeyKind.Variants => FormatMapping(one.Value.Variants.Select(
                variant => (Quote(variant.Name), variant.FormatSettings(FormatValue)))),
            _ => one.Value.Yaml,
        };

        string LocateWord(ResolvedValue command, string word)
        {
            var (folder, path) = (command.Value.Folder, Path.Combine(command.Value.Folder, word));
            if (values.Any(one => one.Key.Path == ProgramRules.DirectoryKey && one.Value.Text == folder))
            {
                return LocalPaths.Record(word);
            }

            return File.Exists(path) ? locate(command.Key, Path.GetFullPath(path)) : word;
        }
    }

    private static string FormatMapping(IEnumerable<(string Key, string Value)> entries) =>
        $"{{{string.Join(", ", entries.Select(entry => $"{entry.Key}: {entry.Value}"))}}}";

    public static string Quote(string text) =>
        NameRule.IsName(text) ? text : $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
