namespace TwoLayerChainSim.Cli;

/// <summary>The options of a <see cref="Question"/>, and the reading of one from a command line.</summary>
internal static class QuestionOptions
{
    private static readonly Dictionary<Flag, Option> ByFlag = Flag.All.ToDictionary(flag => flag, CreateOption);

    /// <summary>The options that describe a deployment.</summary>
    public static Option[] All =>
    [
        .. Flag.All.Select(flag => ByFlag[flag]), SharedOptions.Variant, SharedOptions.Incentive,
        .. SharedOptions.DataOptions, SharedOptions.Set,
    ];

    /// <summary>The options that name files of measurements.</summary>
    public static Option[] Files => [ByFlag[Flag.Network], ByFlag[Flag.Traces]];

    public static Question Read(string? file, ParseResult parsed) => new()
    {
        File = file,
        Flags = Flag.All.Where(flag => parsed.GetResult(ByFlag[flag]) is { Implicit: false }).ToImmutableDictionary(
            flag => flag,
            flag => parsed.GetResult(ByFlag[flag])!.Tokens is [var token] ? ReadText(flag, token.Value) : "true"),
        Keys = [.. SharedOptions.GetOverrides(parsed)],
        Variants = [.. parsed.GetValue(SharedOptions.Variant) ?? []],
        IsQuick = parsed.GetValue(SharedOptions.Quick),
    };

    private static string ReadText(Flag flag, string text)
    {
        if (flag.Form == FlagForm.List)
        {
            return $"[{text.Trim('[', ']')}]";
        }

        // A script may pass a list with one value.
        return Flag.Listable.Contains(flag) && !text.Contains(',') ? text.Trim('[', ']') : text;
    }

    private static Option CreateOption(Flag flag)
    {
        if (flag.IsSwitch)
        {
            return new Option<bool>(flag.Option) { Description = flag.Description };
        }

        var option = SharedOptions.CreateTextOption(flag.Option, flag.Description, flag.Placeholder);
        if (flag.Form == FlagForm.Word)
        {
            option.CompletionSources.Add([.. flag.ValueKey.Choices.Select(choice => choice.Name)]);
        }

        if (flag.Alias is not null)
        {
            option.Aliases.Add($"--{flag.Alias}");
        }

        return option;
    }
}
