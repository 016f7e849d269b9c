namespace TwoLayerChainSim.Model.World;

/// <summary>A callback for a radio channel becoming busy or idle.</summary>
public interface IOccupancyListener
{
    /// <summary>Handles a change of the channel's state at the current time.</summary>
    /// <param name="busy">True when it became busy.</param>
    void OccupancyChanged(bool busy);
}
