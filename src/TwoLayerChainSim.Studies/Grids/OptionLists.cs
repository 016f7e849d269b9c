using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The options of a question that have several values, such as <c>--sites 4,8</c>, as axes.</summary>
internal sealed class OptionLists
{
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

    /// <summary>Returns the question from which all points start. Each of its options has one value.</summary>
    public Question RemoveLists()
    {
        var starts = Flags.Select(flag => KeyValuePair.Create(flag, ChooseStart(flag)));
        return _question with { Flags = _question.Flags.SetItems(starts), Varied = [.. Flags] };
    }

    /// <summary>Returns some axes followed by those of the lists.</summary>
    /// <exception cref="InputException">An axis and a list set the same key.</exception>
    public ImmutableArray<Axis> AppendTo(IEnumerable<Axis> others)
    {
        if (Flags.FirstOrDefault(flag => others.Any(axis => axis.Sets(flag))) is { } twice)
        {
            throw new InputException($"{twice.Option} and --axis both list values of {twice.Name}; keep one");
        }

        return [.. others, .. Flags.Select(CreateAxis)];
    }

    /// <summary>Removes from a file's axes what the question's options replace.</summary>
    public IEnumerable<Axis> RemoveReplaced(IEnumerable<Axis> axes)
    {
        bool IsReplaced(string total) => _question.Has(Flag.Find(ScenarioOverride.Parse(total).Key)!);
        var named = Flag.All.Where(flag => _question.Has(flag) || _question.Sets(flag.Shorthand ?? flag.Key));
        return axes.Where(axis => !named.Any(axis.Sets))
            .Select(axis => axis with { Fixed = axis.Fixed.RemoveAll(IsReplaced) });
    }

    /// <summary>Returns the largest load and the most sites and tasks, and the first of other values.</summary>
    private string ChooseStart(Flag flag)
    {
        // One shard fits any number of sites, which an axis may still change.
        if (flag == Flag.Shards)
        {
            return "1";
        }

        return _question.ListValues(flag).MaxBy(value =>
        {
            var single = new Question().With(flag, value);
            return single.Transactions ?? single.Sites ?? single.Tasks ?? 0;
        })!;
    }

    private Axis CreateAxis(Flag flag)
    {
        var values = string.Join(',', _question.ListValues(flag).Distinct());
        return Axis.Parse($"{flag.Name}={values}", new ValueOrigin(flag.Option));
    }
}
