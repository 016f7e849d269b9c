using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Wireless;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.World;

/// <summary>Device 0 drives at 20 m/s from site 0 to site 1, which is 1 km away. Device 1 stays at site 0.</summary>
public class RoamingTests : IReceiver, IEventHandler
{
    private readonly Dictionary<int, double> _seconds = [];
    private Simulator _simulator = new();

    void IReceiver.Received(int receiver, long token) => _seconds.Add(receiver, _simulator.Now.TotalSeconds);

    void IEventHandler.Handle(long token) => _seconds.Add(0, _simulator.Now.TotalSeconds);

    [Theory]
    [InlineData(FadingMode.None)]
    [InlineData(FadingMode.Block)]
    public void An_upload_carries_the_integral_of_the_rate_to_the_nearest_site(FadingMode fading)
    {
        double Rate(double x)
        {
            var loss = PathLoss.MacroCell.LossDb(double.Hypot(Math.Min(x, 1000 - x), 50), lineOfSight: true);
            var snr = Decibel.ToRatio(23 - loss - ShannonRate.NoiseDbm(20e6, 5));
            return fading == FadingMode.None
                ? ShannonRate.BitsPerSecond(20e6, snr)
                : ShannonRate.RayleighMeanBitsPerSecond(20e6, snr);
        }

        var network = Create(fading);
        network.Upload(0, (long)Enumerable.Range(0, 900).Sum(metres => Rate(metres) / 20), this, 0);
        _simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.InRange(_seconds[0], 44, 46);
        Assert.Equal(1, network.Handovers(0));
        Assert.Equal(_seconds[0], network.Airtime(0).TotalSeconds, precision: 6);
    }

    [Fact]
    public void A_multicast_divides_and_reaches_each_device_once()
    {
        var network = Create(FadingMode.None);
        network.Distribute(0, [0, 1], 10_000_000_000, this, 0);
        _simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.InRange(_seconds[1], 27, _seconds[0] - 3);
        Assert.InRange(_seconds[0], 40, 50);
        Assert.InRange(network.Roaming!.CountCopiedBits([0, 1]), 1e9, 5e9);
    }

    [Theory]
    [InlineData(0.5)]
    [InlineData(2)]
    public void A_what_if_scales_a_transfer_once_although_it_is_handed_over(double slowness)
    {
        double Upload(double bits, double factor)
        {
            var link = new RadioLink { From = 0, To = -1 }.Name.Resource with { Who = Cause.Any };
            _simulator = new(new CauseRecorder(new LadderCalendar(), new ResourceChange(link, factor)));
            _seconds.Clear();
            var network = Create(FadingMode.None);
            network.Upload(0, (long)bits, this, 0);
            _simulator.Run();
            Assert.Equal(1, network.Handovers(0));
            return _seconds[0];
        }

        Assert.Equal(Upload(6e9, factor: 1), Upload(6e9 / slowness, slowness), tolerance: 1e-3);
    }

    [Theory]
    [InlineData(1000)]
    [InlineData(100)]
    public void A_d2d_transfer_follows_the_distance_up_to_the_range(double rangeMetres)
    {
        var radio = new RadioOptions { Fading = FadingMode.None };
        var options = new D2dOptions();
        var (topology, positions, streams) = CreateRoad();
        var budget = new LinkBudget(topology, radio, streams, whereabouts: positions);
        var schedule = new D2dSchedule(new D2dGroup([0, 1], rangeMetres, budget), [0, 0], options.ChannelBandwidthHz);
        var network = new D2dNetwork(_simulator, topology, schedule, radio, options, streams, episode: 1);
        double Rate(double metres) => ShannonRate.BitsPerSecond(
            options.ChannelBandwidthHz,
            budget.DeviceToDevice(0, 1, Math.Min(metres, rangeMetres)).MeanSnr(options.ChannelBandwidthHz));
        var bits = (long)Enumerable.Range(2, 10).Sum(second => Rate(20 * second));

        _simulator.After(SimDuration.FromSeconds(2), () => network.Broadcast(0, bits, this, 0));
        _simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(10, network.Airtime(0).TotalSeconds, tolerance: 0.01);
        Assert.Equal([1], _seconds.Keys);
    }

    [Fact]
    public void An_abort_finds_a_transfer_in_its_new_cell()
    {
        var network = Create(FadingMode.None);
        var unsent = 0L;
        network.Distribute(0, [0, 1], 100_000_000_000, this, 0);
        _simulator.After(
            SimDuration.FromSeconds(40), () => unsent = network.AbortDistribution(0, new HashSet<IReceiver> { this }));
        _simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Empty(_seconds);
        Assert.InRange(100e9 + network.Roaming!.CountCopiedBits([0, 1]) - unsent, 10e9, 20e9);
    }

    [Theory]
    [InlineData("random-waypoint")]
    [InlineData("gauss-markov")]
    public void Devices_keep_to_the_cells_and_visit_others(string model)
    {
        var world = SchemeRuns.World("network.mec-nodes=22", $"movement.model={model}", "movement.speed=72 km/h");
        var nearest = (
            from device in world.Topology.Devices
            from second in Enumerable.Range(0, 100)
            let at = world.DevicePositions.At(device.Id, SimTime.Zero + SimDuration.FromSeconds(10 * second))
            select (device.Id, world.Topology.Cells.Min(cell => (at.DistanceMetres(cell.BaseStation), cell.Id))))
            .ToArray();

        Assert.Equal(20, world.Options.Movement.SpeedMetresPerSecond, precision: 9);
        Assert.InRange(nearest.Max(one => one.Item2.Item1), 490, 500);
        Assert.True(nearest.DistinctBy(one => (one.Id, one.Item2.Id)).Count() > 4 * world.Topology.Devices.Length);
    }

    private CellularNetwork Create(FadingMode fading)
    {
        var (topology, positions, streams) = CreateRoad();
        var network = new CellularNetwork(_simulator, topology, new() { Fading = fading }, streams, positions);
        network.Roaming!.Allow(0, [0, 1]);
        return network;
    }

    private (Topology, DevicePositions, RandomStreams) CreateRoad()
    {
        var topology = new Topology(
            [new(0, default, 0), new(1, new(1000, 0), 1)], [new(0, 0, 0, default), new(1, 0, 1, default)],
            BackboneGraph.FullMesh(2, new()));
        var trace = new MovementTrace([[new(0, new(0, 0)), new(50, new(1000, 0))], [new(0, new(0, 0))]]);
        var road = new Area(new(0, 50), 1000, 0);
        var streams = new RandomStreams(1, 0);
        var positions = new DevicePositions(
            _simulator, topology, new(), new() { Model = MovementModel.Trace }, [road, road], trace, streams);
        return (topology, positions, streams);
    }
}
