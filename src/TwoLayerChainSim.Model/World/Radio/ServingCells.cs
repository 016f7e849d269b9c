namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>The cell whose base station carries each device's transfers, and how often it has changed.</summary>
internal sealed class ServingCells(Simulator simulator, Topology topology)
{
    private readonly int[] _cells = [.. topology.Devices.Select(device => device.Cell)];
    private readonly int[] _handovers = new int[topology.Devices.Length];

    /// <summary>Returns a device's cell; null if it is offline.</summary>
    public int? Find(int device) => _cells[device] is not CellularNetwork.Nowhere and var cell ? cell : null;

    public int CountHandovers(int device) => _handovers[device];

    /// <summary>Sets a device's cell. The choice at the start of a run is no handover.</summary>
    public void Set(int device, int cell)
    {
        var isChange = Find(device) is { } former && cell != former && cell != CellularNetwork.Nowhere;
        _handovers[device] += isChange && simulator.Now > SimTime.Zero ? 1 : 0;
        _cells[device] = cell;
    }
}
