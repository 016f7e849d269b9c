namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>An interval of simulated time with its cause, for a trace viewer.</summary>
/// <param name="Words">The description of the cause, such as "device 3 trained".</param>
/// <param name="Kind">The kind of the busy resource, such as "the processor of every device".</param>
/// <param name="Resource">The name of the resource that was busy, such as "the processor of device 3".</param>
/// <param name="Follows">The index of the span that led to this one; null if that span was not kept.</param>
internal sealed record TraceSpan(string Words, string Kind, string Resource, SimTime Begin, SimTime End, int? Follows);

/// <summary>A collector of the spans within a time window, with the causal links between them.</summary>
/// <remarks>
/// A span is the interval between a <c>CausalStep</c> and its <c>Before</c>. The later step's cause says what happened
/// in it.
/// </remarks>
/// <param name="wanted">
/// Node names, such as "device 3". Only spans that mention one of them are kept. An empty list keeps all spans.
/// </param>
internal sealed class CausalTrace(CauseNames names, SimTime from, SimTime to, IReadOnlyCollection<string> wanted)
{
    /// <summary>The maximum number of spans. Trace viewers cannot open more.</summary>
    public const int MaxSpans = 300_000;

    private readonly List<TraceSpan> _spans = [];
    private readonly Dictionary<CausalStep, int> _spanIndexes = [];

    /// <summary>The spans in the order in which their causes were recorded.</summary>
    public IReadOnlyList<TraceSpan> Spans => _spans;

    /// <summary>Spans that were left out because there were too many.</summary>
    public int LeftOut { get; private set; }

    /// <summary>
    /// Adds the span that ends at a step, once the step's cause is recorded. The span is kept only if it lies in the
    /// time window and mentions a wanted node.
    /// </summary>
    public void Add(CausalStep step, Cause cause)
    {
        var begin = step.Before!.At;
        if (begin < from || step.At > to)
        {
            return;
        }

        var words = names.Describe(cause);
        if (wanted.Count > 0 && !wanted.Any(node => MentionsNode(words, node)))
        {
            return;
        }

        if (_spans.Count == MaxSpans)
        {
            LeftOut++;
            return;
        }

        _spanIndexes[step] = _spans.Count;

        // A cause without node numbers stands for all resources of its kind.
        var kind = new Cause(cause.Resource.What);
        _spans.Add(new TraceSpan(
            words,
            Kind: names.Describe(kind),
            Resource: names.Describe(cause.Resource),
            begin,
            End: step.At,
            Follows: FindPredecessor(step.Before)));
    }

    /// <summary>Returns whether a description names a node. <c>device 1</c> does not match <c>device 12</c>.</summary>
    private static bool MentionsNode(string words, string node) =>
        $"{words} ".Contains($"{node} ", StringComparison.Ordinal);

    /// <summary>
    /// Follows the links backwards, past unlabelled steps, to the nearest step with a cause. Returns the index of its
    /// span, or null if that span was not kept.
    /// </summary>
    private int? FindPredecessor(CausalStep? step)
    {
        while (step is { Cause.What: null })
        {
            step = step.Before;
        }

        return step is not null && _spanIndexes.TryGetValue(step, out var number) ? number : null;
    }
}
