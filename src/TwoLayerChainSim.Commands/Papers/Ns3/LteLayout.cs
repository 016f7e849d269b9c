using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Commands.Papers.Ns3;

/// <summary>A layout whose cell 0 was measured in ns-3. Powers, noise and path loss are the defaults.</summary>
/// <param name="Split">"fit" if the practical rate was fitted to the layout.</param>
/// <param name="Bytes">The size of each device's file; 0 if all devices send without a pause.</param>
/// <param name="SitesM">The position of each site.</param>
/// <param name="UesM">The position and the cell of each device.</param>
/// <param name="Ns3">For each device of cell 0, the seconds for its file or else its rate in bit/s.</param>
internal sealed record LteLayout(
    string Split, string Direction, double BandwidthMhz, double NeighbourLoad, long Bytes, double[][] SitesM,
    double[][] UesM, double[] Ns3)
{
    public const string File = "examples/ns3/lte.json";

    public bool IsFitted => Split == "fit";

    public static LteLayout[] ReadAll() => BuiltInFile.ReadJson<LteLayout[]>(File);

    /// <summary>Returns the cell's throughput in Mbit/s from values like those of <see cref="Ns3"/>.</summary>
    public double ToThroughput(double[] values) =>
        (Bytes == 0 ? values.Sum() : 8 * Bytes * values.Length / values.Max()) / 1e6;

    /// <summary>Returns this simulator's counterpart of <see cref="Ns3"/>.</summary>
    public double[] Replay(RateModel model, bool hasInterference)
    {
        var bandHz = BandwidthMhz * 1e6;
        var radio = new RadioOptions
        {
            RateModel = model,
            NeighbourLoad = hasInterference ? NeighbourLoad : 0,
            Fading = FadingMode.None,
            UplinkBandwidthHz = bandHz,
            DownlinkBandwidthHz = bandHz,
        };
        var simulator = new Simulator();
        var network = new CellularNetwork(simulator, CreateTopology(), radio, new RandomStreams(1, 0));
        var (devices, isUplink) = (network.DevicesOf(0), Direction == "up");
        if (Bytes == 0)
        {
            // Devices divide the band of the uplink, and the time of the downlink.
            var channel = radio.Channel(bandHz, radio.Contention);
            return [.. devices.Select(device => isUplink
                ? channel.ComputeMeanRate(network.UplinkPath(device), bandHz / devices.Length)
                : channel.ComputeMeanRate(network.DownlinkPath(device), bandHz) / devices.Length)];
        }

        var seconds = new double[devices.Length];
        foreach (var device in devices)
        {
            simulator.Spawn(async () =>
            {
                await (isUplink ? network.Upload(device, 8 * Bytes) : network.Download(device, 8 * Bytes));
                seconds[device] = simulator.Now.TotalSeconds;
            });
        }

        simulator.Run();
        return seconds;
    }

    private Topology CreateTopology() => new(
        [.. SitesM.Select((at, id) => new Cell(id, new Position(at[0], at[1]), id))],
        [.. UesM.Where(at => at[2] == 0).Select((at, id) => new Device(id, Cell: 0, id, new Position(at[0], at[1])))],
        BackboneGraph.FullMesh(SitesM.Length, new BackboneOptions()));
}
