namespace TwoLayerChainSim.Model.World;

/// <summary>A callback for the arrival of a message at each of its receiving devices.</summary>
public interface IReceiver
{
    /// <summary>
    /// Returns false if a device needs no notification of a D2D broadcast, which saves an event. Default true.
    /// </summary>
    bool Listens(int receiver) => true;

    /// <summary>Handles the complete arrival of a message at a device.</summary>
    /// <param name="token">The number given with the message.</param>
    void Received(int receiver, long token);
}
