namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>A rate that flows share: one direction of a link or port, or the window of one connection.</summary>
/// <param name="cause">The label of the time in which it is a flow's bottleneck.</param>
internal sealed class FlowLimit(Cause cause)
{
    private double _busySeconds;
    private SimTime _measuredAt;

    public Cause Cause => cause;

    /// <summary>The usable rate in bit/s.</summary>
    public double Capacity { get; set; }

    /// <summary>The sum of the rates of its flows.</summary>
    public double UsedRate { get; set; }

    public int FlowCount { get; set; }

    /// <summary>The flows whose rates <see cref="FairShares"/> is computing; empty at other times.</summary>
    public List<Flow> OpenFlows { get; } = [];

    /// <summary>The number of those flows that have no rate yet.</summary>
    public int OpenCount { get; set; }

    /// <summary>Returns the time that its traffic so far would take at full capacity.</summary>
    /// <remarks>It must also be called before the capacity or the used rate changes.</remarks>
    public double UpdateBusySeconds(SimTime now)
    {
        if (UsedRate > 0)
        {
            _busySeconds += (now - _measuredAt).TotalSeconds * UsedRate / Capacity;
        }

        _measuredAt = now;
        return _busySeconds;
    }
}
