namespace TwoLayerChainSim.Model.World;

/// <summary>A callback for the arrival of a message at each of its receiving devices.</summary>
public interface IReceiver
{
    /// <summary>
    /// Returns whether a device wants to be told when a device-to-device broadcast reaches it. False saves the
    /// simulator the arrival event. Default true.
    /// </summary>
    /// <param name="receiver">The number of the device.</param>
    bool Listens(int receiver) => true;

    /// <summary>Handles the complete arrival of a message at a device.</summary>
    /// <param name="receiver">The number of the device.</param>
    /// <param name="token">The value that the sender passed along with the message, to identify it here.</param>
    void Received(int receiver, long token);
}

/// <summary>A callback that counts the arrivals and calls a handler once all devices have the message.</summary>
internal sealed class LastReceiver(int deviceCount, IEventHandler done) : IReceiver
{
    private int _missing = deviceCount;

    public void Received(int receiver, long token)
    {
        if (--_missing == 0)
        {
            done.Handle(token);
        }
    }
}

/// <summary>A handler for the arrivals of one message. The token of each event is the receiving device.</summary>
internal sealed class ReceiverAdapter(IReceiver receiver, long messageToken) : IEventHandler
{
    public void Handle(long token) => receiver.Received((int)token, messageToken);
}
