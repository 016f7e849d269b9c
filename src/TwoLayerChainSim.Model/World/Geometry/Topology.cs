namespace TwoLayerChainSim.Model.World;

/// <summary>A cell: a base station with its MEC node.</summary>
/// <param name="Id">Number of the cell and of its MEC node, from 0.</param>
/// <param name="BackboneNode">The node of the backbone at which the MEC node is.</param>
public sealed record Cell(int Id, Position BaseStation, int BackboneNode);

/// <summary>A device ("local node" of Feng et al.) with its home cell.</summary>
/// <param name="Id">Number of the device in the topology, from 0, in order of cells.</param>
/// <param name="IndexInCell">Its number among the devices of the cell, from 0.</param>
public sealed record Device(int Id, int Cell, int IndexInCell, Position Position)
{
    /// <summary>
    /// A number that names random streams of this device: unlike <see cref="Id"/> it does not change when devices are added
    /// to other cells.
    /// </summary>
    public long StableId => StableIdOf(Cell, IndexInCell);

    /// <summary>The stable number of a device.</summary>
    public static long StableIdOf(int cell, int indexInCell) => ((long)cell << 32) | (uint)indexInCell;
}

/// <summary>Who is where: cells, devices and the backbone between the cells. Immutable.</summary>
public sealed class Topology
{
    private readonly ImmutableArray<ImmutableArray<int>> _devicesByCell;

    /// <summary>A topology of given parts.</summary>
    /// <param name="cells">The cells, numbered from 0.</param>
    /// <param name="devices">The devices, numbered from 0 in order of cells.</param>
    /// <param name="backbone">The network between the MEC nodes.</param>
    public Topology(ImmutableArray<Cell> cells, ImmutableArray<Device> devices, BackboneGraph backbone)
    {
        (Cells, Devices, Backbone) = (cells, devices, backbone);
        for (var id = 0; id < cells.Length; id++)
        {
            Require.That(cells[id].Id == id, $"cell {cells[id].Id} is at place {id}");
            Require.That(
                (uint)cells[id].BackboneNode < (uint)backbone.Nodes.Length, $"cell {id} is at no node of the backbone");
        }

        for (var id = 0; id < devices.Length; id++)
        {
            Require.That(devices[id].Id == id, $"device {devices[id].Id} is at place {id}");
            Require.That((uint)devices[id].Cell < (uint)cells.Length, $"device {id} is in no cell");
        }

        var byCell = devices.ToLookup(device => device.Cell, device => device.Id);
        _devicesByCell = [.. cells.Select(cell => byCell[cell.Id].ToImmutableArray())];
    }

    /// <summary>The cells, numbered from 0.</summary>
    public ImmutableArray<Cell> Cells { get; }

    /// <summary>The devices, numbered from 0 in order of cells.</summary>
    public ImmutableArray<Device> Devices { get; }

    /// <summary>The network between the MEC nodes.</summary>
    public BackboneGraph Backbone { get; }

    /// <summary>Cells on a hexagonal grid with devices placed around them.</summary>
    /// <param name="devicesPerCell">Number of devices of each cell.</param>
    /// <param name="backbone">The network between the MEC nodes; at least one node per cell.</param>
    /// <param name="sites">Which nodes of the backbone carry the MEC nodes; null for node <c>i</c> in cell <c>i</c>.</param>
    public static Topology OnHexagonalGrid(
        PlacementOptions placement, IReadOnlyList<int> devicesPerCell, BackboneGraph backbone, RandomStreams streams,
        MecSites? sites = null) =>
        Create(
            placement,
            [.. (sites ?? new()).In(backbone, devicesPerCell.Count, streams).Select((node, cell) =>
                new Cell(cell, HexagonalGrid.Centre(cell, placement.CellRadiusMetres), node))],
            devicesPerCell,
            backbone,
            streams);

    /// <summary>Given cells with devices placed around them.</summary>
    /// <param name="cells">The cells, numbered from 0.</param>
    /// <param name="devicesPerCell">Number of devices of each cell.</param>
    /// <param name="backbone">The network between the MEC nodes.</param>
    public static Topology Create(
        PlacementOptions placement,
        ImmutableArray<Cell> cells,
        IReadOnlyList<int> devicesPerCell,
        BackboneGraph backbone,
        RandomStreams streams)
    {
        Require.That(cells.Length == devicesPerCell.Count, "the number of devices is needed for every cell");
        var devices = ImmutableArray.CreateBuilder<Device>(devicesPerCell.Sum());
        var positions = ParallelLoop.Array(
            cells.Length,
            cell => Placement.Draw(placement, cell, cells[cell].BaseStation, devicesPerCell[cell], streams),
            small: 100);
        for (var cell = 0; cell < cells.Length; cell++)
        {
            for (var index = 0; index < positions[cell].Length; index++)
            {
                devices.Add(new(devices.Count, cell, index, positions[cell][index]));
            }
        }

        return new(cells, devices.MoveToImmutable(), backbone);
    }

    /// <summary>The devices of a cell, in order of their number.</summary>
    public ImmutableArray<int> DevicesOf(int cell) => _devicesByCell[cell];
}
