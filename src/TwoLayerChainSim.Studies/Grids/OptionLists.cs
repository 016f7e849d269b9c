using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The options of a question that have several values, such as <c>--sites 4,8</c>, as axes.</summary>
internal sealed class OptionLists
{
    /// <summary>The flags for whose lists a comparison has curves or variants of its own.</summary>
    private static readonly Flag[] WithOwnStudies = [Flag.Devices, Flag.Attackers, Flag.Shards];

    private readonly Question _question;

    /// <param name="hasSeveralTasks">True if a list of model sizes gives each task its own model.</param>
    /// <exception cref="InputException">A value is invalid.</exception>
    public OptionLists(Question question, bool hasSeveralTasks)
    {
        _question = question;
        var hasTaskSizes = hasSeveralTasks && question.ListValues(Flag.Tasks).Length < 2;
        var listsSizes = !hasTaskSizes && question.TaskSizes.Distinct().Count() > 1;
        Flags =
        [
            .. Flag.Listable.Where(flag => listsSizes || flag.Key != Flag.ModelSize.Key)
                .Where(flag => question.ListValues(flag).Length > 1)
                .OrderByDescending(flag => question.ListValues(flag).Length),
        ];
    }

    /// <summary>The flags with a list. The longest list is the first, and becomes the x axis.</summary>
    public Flag[] Flags { get; }

    /// <summary>Returns whether a comparison must run every combination of the values.</summary>
    /// <param name="comparesIncentives">True if it has no curves by devices or attackers.</param>
    public bool NeedsGrid(bool comparesIncentives) =>
        Flags.Except(comparesIncentives ? [Flag.Shards] : WithOwnStudies).Any();

    /// <summary>Returns the question from which all points start. It has no list.</summary>
    /// <remarks>
    /// Each option keeps one value, which replaces a file's keys as a single option does. Attacks and crashes are
    /// left to the points, because a value of 0 must not have their keys.
    /// </remarks>
    public Question RemoveLists()
    {
        var flags = _question.Flags.RemoveRange(Flags);
        foreach (var flag in Flags.Where(flag => !Flag.IsAmount(flag.Name) && flag != Flag.Attack))
        {
            // One shard fits any number of sites, which an axis may still change.
            flags = flags.Add(flag, flag == Flag.Shards ? "1" : ChooseStart(flag));
        }

        return _question with { Flags = flags, Varied = [.. Flags] };
    }

    /// <summary>Returns some axes followed by those of the lists, with the question's totals at each point.</summary>
    /// <exception cref="InputException">An axis and a list set the same key.</exception>
    public ImmutableArray<Axis> AppendTo(IEnumerable<Axis> others, ResolvedScenario scenario)
    {
        if (Flags.FirstOrDefault(flag => others.Any(axis => axis.Sets(flag))) is { } twice)
        {
            throw new InputException($"{twice.Option} and --axis both list values of {twice.Name}; keep one");
        }

        Axis[] all = [.. others, .. Flags.Select(CreateAxis)];
        var question = RemoveLists();
        return [.. all.Select(axis => FlagAxes.KeepTotals(axis, question, scenario, all))];
    }

    /// <summary>Removes from a file's axes what the question's options replace.</summary>
    public IEnumerable<Axis> RemoveReplaced(IEnumerable<Axis> axes)
    {
        bool IsReplaced(string total) => _question.Has(Flag.Find(ScenarioOverride.Parse(total).Key)!);
        return axes.Where(axis => !Flag.All.Where(_question.Has).Any(axis.Sets))
            .Select(axis => axis with { Fixed = axis.Fixed.RemoveAll(IsReplaced) });
    }

    /// <summary>Returns the largest of some sizes, and the first of other values.</summary>
    /// <remarks>That size decides whether the study can train, and needs the least share of attackers.</remarks>
    private string ChooseStart(Flag flag) => _question.ListValues(flag).MaxBy(value =>
    {
        var single = new Question().With(flag, value);
        return single.Transactions ?? single.Sites ?? single.Tasks ?? single.Devices.FirstOrDefault();
    })!;

    private Axis CreateAxis(Flag flag)
    {
        var values = string.Join(',', _question.ListValues(flag).Distinct());
        var axis = Axis.Parse($"{flag.Name}={values}", new ValueOrigin(flag.Option));

        // Each compromised site keeps its poisoning device, also beside a smaller number of attackers.
        if (flag == Flag.Attackers && _question.ListValues(Flag.Compromised) is [var sites])
        {
            return axis with { Fixed = [$"{Flag.Compromised.Name}={sites}"] };
        }

        return axis;
    }
}
