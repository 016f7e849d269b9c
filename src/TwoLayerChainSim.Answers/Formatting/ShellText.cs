namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>Commands as text for a shell.</summary>
internal static class ShellText
{
    public static string Format(params string[] arguments) =>
        "twolayerchain " + string.Join(' ', arguments.Select(Quote));

    public static string Quote(string word) =>
        word.All(letter => char.IsAsciiLetterOrDigit(letter) || "-_.,/=%".Contains(letter))
            ? word
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
