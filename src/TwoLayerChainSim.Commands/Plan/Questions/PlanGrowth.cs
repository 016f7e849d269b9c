using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>One size of a network that grows: the listed flags, each with one value.</summary>
internal sealed record GrowthStep(ImmutableArray<(Flag Flag, int Count)> Sizes)
{
    /// <summary>The label of its runs and files, such as "sites-8".</summary>
    public string Name => string.Join('_', Sizes.Select(size => $"{size.Flag.Name}-{size.Count}"));

    public string Words => Phrases.Join(Sizes.Select(size => Phrases.Count([size.Count], size.Flag.Name[..^1])));

    /// <summary>Returns the ordinary question for this size.</summary>
    public Question Ask(Question question) =>
        Sizes.Aggregate(question, (asked, size) => asked.With(size.Flag, $"{size.Count}"));
}

/// <summary>The lists of sites and devices in <c>plan.growth</c>, each of whose combinations gets a plan.</summary>
internal static class PlanGrowth
{
    public const string Key = "plan.growth";

    /// <summary>The column that tells the runs of the steps apart.</summary>
    public const string Column = "size";

    public static ImmutableArray<Flag> Flags { get; } = [Flag.Sites, Flag.Devices];

    /// <summary>Moves the lists of a question to their key. Each of their flags keeps its largest value.</summary>
    public static Question MoveToKey(Question question)
    {
        Flag[] listed = [.. Flags.Where(flag => question.ListValues(flag).Length > 1)];
        if (listed.Length == 0)
        {
            return question;
        }

        if (question.Sets(Key))
        {
            throw new InputException($"{listed[0].Option} and --set {Key} both list sizes; keep one");
        }

        List<string> axes = [];
        foreach (var flag in listed)
        {
            int[] counts = [.. question.ListValues(flag).Select(text => Count(flag, text)).Distinct().Order()];
            axes.Add($"{flag.Name}={string.Join(',', counts)}");
            question = question.With(flag, $"{counts[^1]}");
        }

        return question.With(ScenarioOverride.OfList(Key, axes, listed[0].Option)) with { Varied = [.. listed] };
    }

    /// <summary>Removes a file's lists for which an option gives a single value.</summary>
    public static void YieldToOptions(Question question, ScenarioLayers layers)
    {
        var axes = layers.Draft.Settings.Plan.Growth;
        foreach (var flag in Flags.Where(question.Has).Except(question.Varied))
        {
            var kept = axes.RemoveAll(axis => Parse(layers.Draft, axis).Flag == flag);
            if (kept.Length < axes.Length)
            {
                axes = kept;
                layers.Set(ScenarioOverride.OfList(Key, axes, flag.Option));
            }
        }
    }

    /// <summary>Lists all combinations of the sizes; none if the scenario has no list.</summary>
    /// <exception cref="InputException">A list is malformed.</exception>
    public static GrowthStep[] ListSteps(ResolvedScenario scenario)
    {
        GrowthStep[] steps = [new([])];
        foreach (var axis in scenario.Settings.Plan.Growth)
        {
            var (flag, counts) = Parse(scenario, axis);
            if (steps[0].Sizes.Any(size => size.Flag == flag))
            {
                throw Reject(scenario, axis);
            }

            steps = [.. steps.SelectMany(_ => counts, (step, count) => new GrowthStep(step.Sizes.Add((flag, count))))];
        }

        return steps[0].Sizes.IsEmpty ? [] : steps;
    }

    private static int Count(Flag flag, string text)
    {
        var single = new Question().With(flag, text);
        return single.Sites ?? single.Devices[0];
    }

    private static (Flag Flag, int[] Counts) Parse(ResolvedScenario scenario, string axis)
    {
        var parts = axis.Split('=', StringSplitOptions.TrimEntries);
        var flag = Flags.FirstOrDefault(one => one.Name == parts[0]);
        int[] counts = [.. parts[^1].Split(',').Select(text => int.TryParse(text, out var count) ? count : 0)];
        if (parts.Length != 2 || flag is null || counts.Min() < 1)
        {
            throw Reject(scenario, axis);
        }

        return (flag, [.. counts.Distinct().Order()]);
    }

    private static InputException Reject(ResolvedScenario scenario, string axis)
    {
        const string Allowed = "one list of sites and one of devices, such as sites=8,16 or devices=100,200";
        return new([new ScenarioDiagnostic(Severity.Error, scenario[Key].Origin, Key, $"found '{axis}'", Allowed)]);
    }
}
