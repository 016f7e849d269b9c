using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Passes on to those for whom a transmission is; a broadcast is heard by others too.</summary>
internal sealed class ReceiverFilter(HashSet<int> wanted, Action<int> receiver) : IReceiver
{
    public bool Listens(int receiver) => wanted.Contains(receiver);

    public void Received(int member, long token) => receiver(member);
}

/// <summary>Says that something has happened.</summary>
internal sealed class CallbackHandler(Action action) : IEventHandler
{
    public void Handle(long token) => action();
}
