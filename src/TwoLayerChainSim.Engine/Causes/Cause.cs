using TwoLayerChainSim.Engine.Randomness;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// The label of an activity that takes simulated time, used to explain delays. It is a constant template, such as
/// <c>device {0} trained</c>, with up to two numbers.
/// </summary>
/// <param name="What">The template; null for unlabelled time.</param>
/// <param name="Who">The number that fills <c>{0}</c> in the template, such as a device.</param>
/// <param name="Whom">The number that fills <c>{1}</c>, such as the receiver of a transfer.</param>
/// <param name="With">
/// The template that names the resource used, such as <c>the processor of device {0}</c>. It is needed only if
/// activities with different labels share that resource.
/// </param>
public readonly record struct Cause(string? What, int Who = Cause.Any, int Whom = Cause.Any, string? With = null)
{
    /// <summary>The value of <see cref="Who"/> or <see cref="Whom"/> if no number is given.</summary>
    /// <remarks>
    /// In a <see cref="ResourceChange"/>, this value is a wildcard: the change applies to all resources with the same
    /// template.
    /// </remarks>
    public const int Any = -1;

    /// <summary>
    /// The resource that the activity uses: <see cref="With"/> if given, otherwise the activity itself.
    /// </summary>
    public Cause Resource => With is null ? this : new(With, Who, Whom);

    /// <summary>
    /// Hashes the numbers and only the length of the template. This is fast, and sufficient because a run has few
    /// different templates.
    /// </summary>
    public override int GetHashCode() =>
        unchecked((int)StableHash.Mix(((ulong)Who << 32) + ((ulong)(What?.Length ?? 0) << 20) + (uint)Whom));

    /// <inheritdoc/>
    public override string ToString() => FormattableString.Invariant($"{What} ({Who}, {Whom})");
}

/// <summary>A node in the chain of causes: an event, linked to the earlier event that determined its time.</summary>
/// <param name="before">The causing step; null at the start of a chain.</param>
/// <param name="at">The time of the event.</param>
public sealed class CausalStep(CausalStep? before, SimTime at)
{
    private Annotation? _annotation;

    /// <summary>The causing step; null at the start of a chain.</summary>
    public CausalStep? Before { get; private set; } = before;

    /// <summary>The time of the event.</summary>
    public SimTime At { get; } = at;

    /// <summary>The activity that took the time since <see cref="Before"/>.</summary>
    public Cause Cause { get; private set; }

    /// <summary>Number of consecutive steps with the same label that were merged into this one.</summary>
    public int Times { get; private set; } = 1;

    /// <summary>The part of the step's duration that was caused by sharing the resource with others.</summary>
    public SimDuration Shared { get; private set; }

    /// <summary>The label of this step or, if it has none, of the nearest labelled step before it.</summary>
    public Cause LastName
    {
        get
        {
            var step = this;
            while (step.Cause.What is null && step.Before is not null)
            {
                step = step.Before;
            }

            return step.Cause;
        }
    }

    /// <summary>An additional remark for the explanation. If there is none, its template is null.</summary>
    internal Cause Note
    {
        get => _annotation?.Note ?? default;
        set => (_annotation ??= new()).Note = value;
    }

    /// <summary>
    /// The activity that ended second to last, if this step waited for several activities; otherwise null.
    /// <c>Earlier</c> says how long before this step it ended.
    /// </summary>
    internal (Cause Cause, SimDuration Earlier)? RunnerUp
    {
        get => _annotation?.RunnerUp;
        set => (_annotation ??= new()).RunnerUp = value;
    }

    /// <summary>The event's callback, held here while the event is pending.</summary>
    internal object? Target { get; set; }

    /// <summary>
    /// Labels the step and merges it with a predecessor of the same label, so a busy period needs only one step.
    /// </summary>
    internal void SetLabel(Cause cause, SimDuration shared)
    {
        Cause = cause;
        Shared = shared;

        // The first step of a chain only marks its start and is never merged.
        var previous = Before;
        if (previous is null || previous.Before is null)
        {
            return;
        }

        if (cause.What is not null && previous.Cause == cause)
        {
            Before = previous.Before;
            Times = previous.Times + 1;
            Shared = previous.Shared + shared;
        }
    }

    /// <summary>Copies the part of this step that follows another step.</summary>
    internal CausalStep CopyAfter(CausalStep other)
    {
        var isWhole = Before?.At == other.At;
        return new CausalStep(other, At)
        {
            Cause = Cause,
            Times = isWhole ? Times : 1,
            Shared = SimDuration.Min(Shared, At - other.At),
            _annotation = _annotation,
        };
    }

    /// <summary>Rarely used fields, stored separately because millions of steps are kept.</summary>
    private sealed class Annotation
    {
        public Cause Note { get; set; }

        public (Cause Cause, SimDuration Earlier)? RunnerUp { get; set; }
    }
}
