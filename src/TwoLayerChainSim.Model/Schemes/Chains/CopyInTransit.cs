namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>A consensus message of more than one packet, on its way from one replica to another.</summary>
/// <param name="inTransit">The set in which it stays until it arrives.</param>
internal sealed class CopyInTransit(
    int from, int to, long sizeBits, IEventHandler sink, HashSet<CopyInTransit> inTransit) : IEventHandler
{
    private Completion? _arrival;

    public int From => from;

    public int To => to;

    public long SizeBits => sizeBits;

    /// <summary>True if it carries a decided block. A voter has then been sent the proposal before.</summary>
    public bool IsDecision { get; init; }

    public bool HasArrived { get; private set; }

    /// <summary>Waits for a copy that has not arrived yet.</summary>
    public async Task WaitForArrival(Simulator simulator) => await (_arrival ??= new Completion(simulator));

    public void Handle(long token)
    {
        HasArrived = true;
        inTransit.Remove(this);
        sink.Handle(token);
        _arrival?.Complete();
    }
}
