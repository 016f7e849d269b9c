using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>A negligible change of a scenario has a negligible effect on the delay of every design.</summary>
public sealed class NegligibleChangeTests : IDisposable
{
    private static readonly string[] City = ["environment=public-5g", "network.mec-nodes=7", "episodes=1"];

    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public static TheoryData<string> Schemes => SchemeRuns.Schemes;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Another_description_of_the_same_deployment_gives_the_same_delay(string scheme)
    {
        string[][] changes =
        [
            [WriteGrid(cellRadiusMetres: 289)],
            ["load.tasks=1", "load.task-cells=0"],
            ["load.tasks=1", "load.task-cells=0", "gmuc.chains=area", "gmuc.shards=1"],
            ["gmuc.strategy=cooperation", "gmuc.shards=1"],
            ["collection.deadline=20 h"],
            ["learning.deadline=20 h"],
            ["backbone.tcp-window=1000 MB"],
            ["gmuc.window=64"],
        ];
        var unchanged = MeasureDelay(scheme);

        Assert.All(changes, change => Assert.Equal(1, MeasureDelay(scheme, change) / unchanged, tolerance: 0.01));
    }

    /// <remarks>A list gives the starting positions, because random movement would fill the cells unevenly.</remarks>
    [Theory]
    [InlineData(289)]
    [InlineData(200)]
    public void Creeping_devices_are_as_fast_as_standing_ones(double cellRadiusMetres)
    {
        var sites = WriteGrid(cellRadiusMetres);
        var devices = SchemeRuns.World([.. City, sites]).Topology.Devices.Select(device => device.Position);

        var creeping = MeasureDelay(
            "two-layer", sites, $"network.device-file={WritePositions("device", devices)}",
            "movement.model=gauss-markov", "movement.speed=0.001 m/s");

        Assert.Equal(1, creeping / MeasureDelay("two-layer", sites), tolerance: 0.01);
    }

    [Theory]
    [InlineData("uniform", 289)]
    [InlineData("uniform", 100)]
    [InlineData("hot-spot", 100)]
    [InlineData("uniform", 10)] // The middle cell is smaller than network.min-distance.
    [InlineData("hot-spot", 10)]
    public void Where_cells_interfere_each_device_is_nearest_to_its_own_site(string placement, double cellRadiusMetres)
    {
        var topology = SchemeRuns.World(
            [.. City, WriteGrid(cellRadiusMetres), $"network.placement={placement}", "network.devices-per-mec=20"])
            .Topology;

        Assert.All(topology.Devices, device => Assert.Equal(
            device.Cell, topology.Cells.MinBy(cell => cell.BaseStation.DistanceMetres(device.Position))!.Id));
    }

    private static double MeasureDelay(string scheme, params string[] changes) =>
        SchemeRuns.Run(scheme, [.. City, .. changes]).First.Delay.Total.TotalSeconds;

    /// <summary>Lists the grid's sites under their usual names, which select the links' random streams.</summary>
    private string WriteGrid(double cellRadiusMetres) => "backbone.file="
        + WritePositions("mec", Enumerable.Range(0, 7).Select(cell => HexagonalGrid.Centre(cell, cellRadiusMetres)));

    private string WritePositions(string name, IEnumerable<Position> positions)
    {
        const double MetresPerDegree = 111_195;
        var path = Path.Combine(_folder, $"{name}.csv");
        var rows = positions.Select((at, i) => FormattableString.Invariant(
            $"{name}{i},{at.YMetres / MetresPerDegree:F9},{10 + (at.XMetres / MetresPerDegree):F9}"));
        File.WriteAllLines(path, rows.Prepend("id,latitude,longitude"));
        return path;
    }
}
