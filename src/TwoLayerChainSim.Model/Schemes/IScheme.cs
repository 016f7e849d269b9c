using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// A federated learning scheme for one task: the steps of an episode, and the ledgers that they write.
/// </summary>
public interface IScheme
{
    /// <summary>The global model that the honest devices hold.</summary>
    GlobalModel Model { get; }

    /// <summary>
    /// The scheme's ledgers. Each comes with the committees that certified its blocks, and with a record of the safety
    /// violations and failed decisions during the run.
    /// </summary>
    IReadOnlyList<CertifiedChain> Chains { get; }

    /// <summary>Runs episode 0, the one-off set-up that ends when the devices hold the initial model.</summary>
    /// <returns>An awaitable that completes with the set-up; null (the default) if the scheme needs none.</returns>
    Task? SetUp(Episode episode) => null;

    /// <summary>
    /// Runs one episode. It starts when devices hold the current model and ends when they hold the next.
    /// </summary>
    /// <param name="episode">The episode, in which the scheme records its stages, traffic and counts.</param>
    Task Run(Episode episode);
}
