using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>The mean interference from the nearest other sites, as a factor on a transmitter's power.</summary>
/// <remarks>It follows from a constant load instead of the simulated traffic, so cells stay independent.</remarks>
internal sealed class NeighbourInterference(Topology topology, DevicePositions positions, PathLoss model, double load)
{
    private const int NeighbourCount = 6;

    /// <summary>The gain from a neighbour's devices relative to that from its site, fitted to ns-3.</summary>
    private const double UplinkFactor = 1.5;

    private readonly Neighbourhood?[] _byCell = new Neighbourhood?[topology.Cells.Length];

    public double ComputeAtStation(int cell) => UplinkFactor * load * GetNeighbourhood(cell).Gain;

    public double ComputeAtDevice(int device, int cell)
    {
        // A device uses the best site that serves its task, so nearer sites are taken to be down and silent.
        var silentMetres = positions.ToStation(device, cell);
        var gain = 0.0;
        foreach (var other in GetNeighbourhood(cell).Cells)
        {
            var metres = positions.ToStation(device, other);
            gain += metres < silentMetres ? 0 : ComputeMeanGain(metres);
        }

        return load * gain;
    }

    private Neighbourhood GetNeighbourhood(int cell) => _byCell[cell] ??= FindNeighbourhood(topology.Cells[cell]);

    private Neighbourhood FindNeighbourhood(Cell cell)
    {
        var nearest = topology.Cells.Where(other => other.Id != cell.Id)
            .Select(other => (Metres: other.BaseStation.DistanceMetres(cell.BaseStation), other.Id))
            .Order().Take(NeighbourCount).ToArray();
        return new([.. nearest.Select(other => other.Id)], nearest.Sum(other => ComputeMeanGain(other.Metres)));
    }

    private double ComputeMeanGain(double metres)
    {
        metres = Math.Max(metres, model.RangeMetres.Least);
        var inSight = model.LineOfSightProbability(metres);
        var blocked = inSight < 1 ? (1 - inSight) * Decibel.ToRatio(-model.LossDb(metres, lineOfSight: false)) : 0;
        return blocked + (inSight * Decibel.ToRatio(-model.LossDb(metres, lineOfSight: true)));
    }

    /// <param name="Gain">The sum of the path gains between these cells' sites and the site in their middle.</param>
    private sealed record Neighbourhood(int[] Cells, double Gain);
}
