using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>The blocks that are on their way to one replica, and the messages that wait for them.</summary>
/// <remarks>
/// In a chained protocol, small descendants can overtake a large block. The replica can vote on them, or decide with
/// them, only once that block has arrived.
/// </remarks>
/// <param name="receive">Hands a message that has waited to the replica again.</param>
internal sealed class BlocksInTransit(Simulator simulator, Action<Flight> receive)
{
    private readonly Dictionary<Digest, int> _awaitedHeights = [];
    private readonly HashSet<Digest> _received = [];
    private readonly List<Flight> _held = [];

    public void Expect(in ConsensusMessage message)
    {
        if (message.Body is IProposalBody { Proposal: { SizeBits: > 0 } block } && !_received.Contains(block.Value))
        {
            _awaitedHeights[block.Value] = message.Height;
        }
    }

    /// <summary>Keeps a descendant or a proof that has overtaken a block, and returns whether it did.</summary>
    public bool TryHold(Flight flight)
    {
        if (_awaitedHeights.Count == 0)
        {
            return false;
        }

        var mustWait = flight.Message.Kind == MessageKind.Decision
            || (flight.Message.Body is IProposalBody && flight.Message.Height > _awaitedHeights.Values.Min());
        if (mustWait)
        {
            _held.Add(flight);
        }

        return mustWait;
    }

    /// <summary>Notes that a message has arrived or is lost. A replica fetches a lost block at no cost.</summary>
    public void EndTransit(in ConsensusMessage message)
    {
        if (message.Body is not IProposalBody { Proposal: { SizeBits: > 0 } block } || !_received.Add(block.Value))
        {
            return;
        }

        _awaitedHeights.Remove(block.Value);
        foreach (var flight in _held.OrderBy(flight => flight.Message.Height))
        {
            simulator.After(SimDuration.Zero, () => receive(flight));
        }

        _held.Clear();
    }
}
