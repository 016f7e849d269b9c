namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>Something that took time.</summary>
/// <param name="Resource">What did it, in words.</param>
/// <param name="Follows">Number of the span that led to it; null when none that is kept did.</param>
internal sealed record TraceSpan(string Words, string Kind, string Resource, SimTime Begin, SimTime End, int? Follows);

/// <summary>Keeps what took time within a window.</summary>
/// <param name="wanted">Words of which one must stand in what is kept; none for everything.</param>
internal sealed class CausalTrace(CauseNames names, SimTime from, SimTime to, IReadOnlyCollection<string> wanted)
{
    /// <summary>More than viewers of traces can open.</summary>
    public const int MostSpans = 300_000;

    private readonly List<TraceSpan> _spans = [];
    private readonly Dictionary<CausalStep, int> _numbers = [];

    /// <summary>The spans in the order in which they were named.</summary>
    public IReadOnlyList<TraceSpan> Spans => _spans;

    /// <summary>Spans that were left out because there were too many.</summary>
    public int LeftOut { get; private set; }

    /// <summary>Keeps a step that has just got its name.</summary>
    public void Add(CausalStep step, Cause cause)
    {
        var begin = step.Before!.At;
        if (begin < from || step.At > to)
        {
            return;
        }

        var words = names.Of(cause);
        if (wanted.Count > 0 && !wanted.Any(word => Concerns(words, word)))
        {
            return;
        }

        if (_spans.Count == MostSpans)
        {
            LeftOut++;
            return;
        }

        _numbers[step] = _spans.Count;
        var kind = new Cause(cause.Resource.What);
        _spans.Add(new(words, names.Of(kind), names.Of(cause.Resource), begin, step.At, Predecessor(step.Before)));
    }

    /// <summary>Whether words name a node, so that <c>device 1</c> is not found in <c>device 12</c>.</summary>
    private static bool Concerns(string words, string node) => $"{words} ".Contains($"{node} ", StringComparison.Ordinal);

    private int? Predecessor(CausalStep? step)
    {
        while (step is { Cause.What: null })
        {
            step = step.Before;
        }

        return step is not null && _numbers.TryGetValue(step, out var number) ? number : null;
    }
}
