using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A network on which an episode's time between sites was measured with Linux's TCP.</summary>
/// <param name="Sites">The number of sites. They are the first nodes by name; the others only forward.</param>
/// <param name="IsSwitch">True if equal links join all sites to one switch, which stands for shared ports.</param>
/// <param name="Seconds">The measured time of each scheme: the median of three episodes with CUBIC.</param>
internal sealed record TcpNetwork(
    string Name, int Sites, long ModelBytes, bool IsSwitch, TcpNetwork.Link[] Links, Dictionary<string, double> Seconds)
{
    public const string File = "examples/tcp/measured.json";

    /// <summary>One episode in which little but training and the backhaul takes time.</summary>
    private const string Scenario = """
        episodes: 1
        network: {devices-per-mec: 1, wired-rate: 1000 Gbit/s}
        radio: {access-mean: 0 ms, access-deviation: 0 ms}
        learning: {mode: timing-only, operations: 1}
        aggregation: {at-edge: true, check: none}
        consensus: {store: 0 ms, leader: turns}
        """;

    public static TcpNetwork[] ReadAll() => BuiltInFile.ReadJson<TcpNetwork[]>(File);

    /// <summary>Runs one episode of a scheme, and returns its seconds between sites.</summary>
    /// <param name="transfer">The value of <c>backbone.transfer</c>.</param>
    public double Replay(string scheme, string transfer, ReproductionSettings settings)
    {
        string[] changes =
        [
            $"scheme={scheme}", $"backbone.transfer={transfer}", $"network.mec-nodes={Sites}",
            $"learning.parameters={ModelBytes / sizeof(float)}", .. ListPortSettings(),
        ];

        var change = IsSwitch ? null : new RunChange(Episodes: 1, world => world with { BackboneGraph = BuildGraph() });
        var episode = TimedReplay.Create(settings, Scenario, changes, change).RunEpisodes()[0];
        return Metrics.Delay.Of(episode)!.Value - DelayStage.Training.Metric.Of(episode)!.Value;
    }

    private string[] ListPortSettings()
    {
        if (!IsSwitch)
        {
            return ["backbone.port=pair"];
        }

        // A link of the built-in mesh stands for the two links to and from the switch.
        return
        [
            "backbone.port=shared", $"backbone.rate={CsvNumbers.Text(Links[0].RateMbps)} Mbit/s",
            $"backbone.delay-mean={CsvNumbers.Text(2 * Links[0].DelayMs)} ms", "backbone.delay-deviation=0 ms",
        ];
    }

    /// <summary>Builds the graph, whose routes have the lowest delay, as in the measurement.</summary>
    private BackboneGraph BuildGraph()
    {
        var names = Links.Select(link => link.From).Union(Links.Select(link => link.To))
            .Order(StringComparer.Ordinal).ToList();
        var links = Links.Select(link => new BackboneLink(
            names.IndexOf(link.From), names.IndexOf(link.To), link.RateMbps * 1e6,
            new DelayDistribution(new NormalDistribution(link.DelayMs, sigma: 0), SimDuration.FromMilliseconds(1))));
        return new BackboneGraph([.. names.Select(name => new BackboneNode(name))], [.. links]);
    }

    /// <summary>A link with the rate and the delay of each direction.</summary>
    internal sealed record Link(string From, string To, double RateMbps, double DelayMs);
}
