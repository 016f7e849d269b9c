using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// A handler for a radio broadcast that reports the reception only for the addressed devices, though others hear the
/// broadcast too.
/// </summary>
/// <param name="addressees">The devices that the message is for.</param>
/// <param name="onDelivered">Called with each addressee when it has the message.</param>
internal sealed class ReceiverFilter(HashSet<int> addressees, Action<int> onDelivered) : IReceiver
{
    public bool Listens(int receiver) => addressees.Contains(receiver);

    public void Received(int member, long token) => onDelivered(member);
}

/// <summary>
/// An event handler that calls a delegate. It ignores the token, the number with which other handlers tell their events
/// apart.
/// </summary>
internal sealed class CallbackHandler(Action action) : IEventHandler
{
    public void Handle(long token) => action();
}
