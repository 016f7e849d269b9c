namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>
/// The recorder of one replica's delays in the causal trace, which explains where the time of a run went.
/// </summary>
/// <remarks>In the text of a cause, {n0} and {n1} are placeholders for its first and second node number.</remarks>
internal sealed class ReplicaCauses(CauseRecorder causes, int node)
{
    /// <summary>
    /// The node number that stands for the client. It differs from the numbers of real nodes and from -1, which is
    /// <c>Cause.Any</c>.
    /// </summary>
    public const int Client = -2;

    /// <summary>The label of a received message, by message kind, e.g. "Prepare of {n0}".</summary>
    private static readonly string[] ReceiptTexts =
        [.. Enum.GetNames<MessageKind>().Select(kind => $"{kind} of {{n0}}")];
    private readonly Cause _processing = Processing(node);

    /// <summary>The label and time of the last received message, by message kind; null before the first.</summary>
    private readonly (Cause Cause, SimTime At)?[] _lastReceipts = new (Cause, SimTime)?[ReceiptTexts.Length];

    /// <summary>The cause for the wait of a committee that gives up at its time limit.</summary>
    public static Cause TimeLimit { get; } = new("a committee's time limit ran out", With: "the timer of a committee");

    /// <summary>Returns the cause for message processing at a node.</summary>
    public static Cause Processing(int node) =>
        new("{n0} processed messages", node, With: "the message processor of {n0}");

    /// <summary>Returns the cause for a message in transit between two nodes.</summary>
    public static Cause Travel(int from, int to) =>
        new("a message travelled from {n0} to {n1}", from, to, "the way from {n0} to {n1}");

    /// <summary>Returns the processing time per message after the what-if changes.</summary>
    public SimDuration AdjustProcessingTime(SimDuration processingTime) => causes.Changed(_processing, processingTime);

    /// <summary>Labels the time that led up to the current event as message processing.</summary>
    public void Processed() => causes.Ended(_processing);

    /// <summary>Labels the time that led up to the current event as waiting for a timer.</summary>
    public void TimerExpired() =>
        causes.Ended(new Cause("the timer of {n0} ran out", node, With: "the timer of {n0}"));

    /// <summary>
    /// Records a received message together with the previous one of the same kind. If the message completes a quorum,
    /// the trace can then show how much earlier the previous vote arrived.
    /// </summary>
    /// <param name="sender">The node number of the sender.</param>
    public void Received(MessageKind kind, int sender)
    {
        var note = new Cause(ReceiptTexts[(int)kind], sender);

        causes.Note(note);

        if (_lastReceipts[(int)kind] is { } previous)
        {
            causes.Second(previous.Cause, previous.At);
        }

        _lastReceipts[(int)kind] = (note, causes.Now);
    }
}
