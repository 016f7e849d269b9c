using TwoLayerChainSim.Model.World.Geometry;

namespace TwoLayerChainSim.Model.World;

/// <summary>A cell: a base station with its MEC node.</summary>
/// <param name="Id">Number of the cell and of its MEC node, from 0.</param>
/// <param name="BackboneNode">The backbone node that hosts the MEC node.</param>
public sealed record Cell(int Id, Position BaseStation, int BackboneNode);

/// <summary>A device with its home cell. Feng et al. 2022 call it a "local node".</summary>
/// <param name="Id">Number of the device in the topology: from 0, first the devices of cell 0, then cell 1, ...</param>
/// <param name="IndexInCell">Its number among the devices of the cell, from 0.</param>
public sealed record Device(int Id, int Cell, int IndexInCell, Position Position)
{
    /// <summary>
    /// The key of this device's random streams. Unlike <see cref="Id"/>, it does not change when devices are added to
    /// other cells.
    /// </summary>
    public long StableId => StableIdOf(Cell, IndexInCell);

    /// <summary>The device's entry in the user's list of devices; null if the device was placed at random.</summary>
    internal ListedDevice? Listed { get; init; }

    /// <summary>
    /// For an extra identity in a sybil attack, the number of the device that holds it; null for a physical device.
    /// </summary>
    internal int? SybilOwner { get; init; }

    /// <summary>Returns the <see cref="StableId"/> of a device.</summary>
    public static long StableIdOf(int cell, int indexInCell) => ((long)cell << 32) | (uint)indexInCell;
}

/// <summary>
/// The static layout of a simulated world: cells, devices and the wired backbone between the cells. Immutable.
/// </summary>
public sealed class Topology
{
    private readonly ImmutableArray<ImmutableArray<int>> _devicesByCell;

    /// <summary>Creates a topology and validates the numbering of its cells and devices.</summary>
    /// <param name="cells">The cells, numbered from 0.</param>
    /// <param name="devices">The devices, numbered from 0 in order of cells.</param>
    /// <param name="backbone">The network between the MEC nodes.</param>
    public Topology(ImmutableArray<Cell> cells, ImmutableArray<Device> devices, BackboneGraph backbone)
    {
        Cells = cells;
        Devices = devices;
        Backbone = backbone;

        for (var id = 0; id < cells.Length; id++)
        {
            Require.That(cells[id].Id == id, $"cell {cells[id].Id} is at place {id}");
            var node = cells[id].BackboneNode;
            Require.That(node >= 0 && node < backbone.Nodes.Length, $"cell {id} is at no node of the backbone");
        }

        for (var id = 0; id < devices.Length; id++)
        {
            Require.That(devices[id].Id == id, $"device {devices[id].Id} is at place {id}");
            Require.That(devices[id].Cell >= 0 && devices[id].Cell < cells.Length, $"device {id} is in no cell");
        }

        var byCell = devices.ToLookup(device => device.Cell, device => device.Id);
        _devicesByCell = [.. cells.Select(cell => byCell[cell.Id].ToImmutableArray())];
    }

    /// <summary>The cells, numbered from 0.</summary>
    public ImmutableArray<Cell> Cells { get; }

    /// <summary>The devices, numbered from 0: first those of cell 0, then those of cell 1, and so on.</summary>
    /// <remarks>The extra identities of a sybil attack follow after all physical devices.</remarks>
    public ImmutableArray<Device> Devices { get; }

    /// <summary>True if some of the devices are extra identities in a sybil attack.</summary>
    internal bool HasSybils => Devices.Length > 0 && Devices[^1].SybilOwner is not null;

    /// <summary>The number of devices without the extra identities of a sybil attack.</summary>
    internal int PhysicalDeviceCount => HasSybils ? Devices.Count(device => device.SybilOwner is null) : Devices.Length;

    /// <summary>The network between the MEC nodes.</summary>
    public BackboneGraph Backbone { get; }

    /// <summary>Returns "site 2 (Graz)", or "site 2" in a full mesh, whose nodes have no names of the user.</summary>
    internal string NameSite(int site) => $"site {NumberSite(site)}";

    /// <summary>Returns <see cref="NameSite"/> without the noun.</summary>
    internal string NumberSite(int site) => Backbone.IsFullMesh
        ? site.ToString(CultureInfo.InvariantCulture)
        : FormattableString.Invariant($"{site} ({Backbone.Names[Cells[site].BackboneNode]})");

    /// <summary>Creates cells on a hexagonal grid and places devices around their base stations.</summary>
    /// <param name="devicesPerCell">Number of devices of each cell.</param>
    /// <param name="backbone">The network between the MEC nodes; at least one node per cell.</param>
    /// <param name="sites">
    /// The rule that selects the backbone node of each cell; with null, cell <c>i</c> is at node <c>i</c>.
    /// </param>
    public static Topology OnHexagonalGrid(
        PlacementOptions placement, IReadOnlyList<int> devicesPerCell, BackboneGraph backbone, RandomStreams streams,
        MecSites? sites = null)
    {
        var siteRule = sites ?? new MecSites();

        var backboneNodeOfCell = siteRule.In(backbone, mecNodes: devicesPerCell.Count, streams);
        var cells = backboneNodeOfCell.Select(
            (node, cell) => new Cell(cell, HexagonalGrid.Centre(cell, placement.CellRadiusMetres), node));
        return Create(placement, [.. cells], devicesPerCell, backbone, streams);
    }

    /// <summary>Places devices around the base stations of the given cells.</summary>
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

        CellBorder FindBorder(int cell) => placement.KeepsToOwnCell
            ? CellBorder.Create(cells[cell], cells, placement.CellRadiusMetres)
            : new CellBorder(cells[cell].BaseStation);
        var positions = ParallelLoop.Array(
            cells.Length,
            cell => Placement.Draw(placement, cell, FindBorder(cell), devicesPerCell[cell], streams),
            small: 100);
        for (var cell = 0; cell < cells.Length; cell++)
        {
            for (var index = 0; index < positions[cell].Length; index++)
            {
                devices.Add(new Device(devices.Count, cell, index, positions[cell][index]));
            }
        }

        return new Topology(cells, devices.MoveToImmutable(), backbone);
    }

    /// <summary>Returns the devices whose home is this cell, in ascending order.</summary>
    public ImmutableArray<int> DevicesOf(int cell) => _devicesByCell[cell];

    /// <summary>Returns the physical device behind a device number: the device itself, or a sybil's owner.</summary>
    internal Device GetPhysicalDevice(int device) => Devices[Devices[device].SybilOwner ?? device];
}
