using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Vanilla;

/// <summary>
/// Vanilla federated learning (McMahan et al. 2017; the reference of Feng et al. 2022): a central server at one MEC node.
/// Train, upload to the own base station, forward to the server, FedAvg, download. No ledger.
/// </summary>
/// <param name="task">The task; its first MEC node hosts the server.</param>
public sealed class VanillaFl(SimulatedWorld world, FederatedTask task) : IScheme
{
    /// <summary>The upper reference.</summary>
    public static SchemeEntry Ideal { get; } = new(
        "vanilla-ideal", "Vanilla FL, no malicious device and no malfunction: the upper reference",
        "Feng 2022, Fig. 5a; McMahan 2017", Create)
    {
        Style = new("Vanilla (ideal)", PlotStyle.Black, "1.5 2.5", Marker.Circle, IsOpen: true),
        IgnoresAttacks = true,
    };

    /// <summary>The same scheme in the world of the others.</summary>
    public static SchemeEntry Plain { get; } = new(
        "vanilla-plain", "Vanilla FL with a central server under the same attacks as the others", "McMahan 2017", Create)
    {
        Style = new("Vanilla (plain)", PlotStyle.Black, "1.5 1.5", Marker.Square, IsOpen: true),
    };

    private readonly int _server = task.Cells[0];

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; } = task.Learning.InitialModel;

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [];

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        episode.ComputeUpdates(Model, world.DevicesOf(task));
        var received = await episode.Collect(server: _server).At(_server);

        // A malfunctioning MEC node without the server only forwards; the server spoils what it aggregates.
        var (before, (next, used)) = (Model, episode.Aggregate(Model, received));
        Model = episode.Forwarding[_server].Publish(before, next);
        episode.Clock.Finish(Stage.GlobalChain);
        episode.Handovers.Rejoin();
        await world.ForEach(task.Cells, async cell =>
        {
            await episode.SendBetweenMecNodes(_server, cell, episode.ModelBits);
            var devices = episode.DevicesIn(cell);
            await episode.Distribute(cell, devices, episode.ModelBits);
            episode.Clock.Finish(Stage.Download);
            if (cell != _server && episode.Forwarding[cell].Malfunctions)
            {
                // There is no chain against which they could check what they get.
                episode.SetHeldModel(devices, episode.Forwarding[cell].Publish(before, Model));
            }
        });
        episode.Aggregated(used);
    }

    private static IEnumerable<VanillaFl> Create(SchemeContext context) =>
        context.Tasks.Select(task => new VanillaFl(context.World, task));
}
