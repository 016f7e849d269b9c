using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>
/// Federated learning that a smart contract drives in phases. Devices (clients) submit updates, peers may score them,
/// and MEC nodes (servers) aggregate and vote on the result. A requestor starts and ends each episode.
/// </summary>
internal sealed class SmartContractScheme(SimulatedWorld world, FederatedTask task, ContractSystem system) : IScheme
{
    private readonly ServerVote _vote = new(world, task, system);

    public static SchemeEntry Entry { get; } = new(
        "smart-contract",
        "A contract on an Ethereum-style chain drives the phases; models lie in a store such as IPFS; peers may score",
        "BlockLearning (Dias 2022); Li 2020 (BFLC)",
        Create)
    {
        Style = new("Smart contract", PlotStyle.Green, Dash: "", Marker.Diamond, IsOpen: false),
        Keys =
        [
            .. SharedKeys.Aggregation, "smart-contract", "consensus.block-header", "attacks.malicious-votes",
            SharedKeys.ServersFail,
        ],
        Cost = ContractPlan.EstimateEvents,
        CountUpdates = ContractPlan.CountUpdates,
        FindConflict = ContractPlan.FindConflict,
        FindWarning = ContractPlan.FindWarning,
        Majorities = ContractPlan.GetMajorities,
        Metrics = ChainUsage.Rows,
        TakesDeviceRules = _ => true,
        Trust = ContractPlan.GetTrust,
    };

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; } = task.Learning.InitialModel;

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [system.Chain.Certified];

    /// <summary>The MEC node with whose clean samples all servers validate, so that their results are equal.</summary>
    private int ValidatingCell =>
        task.Cells.FirstOrDefault(cell => !world.MaliciousMecNodes.PoisonsReference(cell), task.Cells[0]);

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        episode.SiteCopies.Quorums.AddRange(_vote.Quorums);
        var usage = new ChainUsage(episode, system.Options);
        var phases = new ContractEpisode(system, episode, usage);
        episode.SiteCopies.Server =
            system.Options.Payload == ContractPayload.Hash ? ModelStore.FindSite(episode) : null;
        episode.Attacks.ValidatingCell = ValidatingCell;
        system.Scoring.Appoint(episode.SelectByOwnRule(episode.Number, Model)?.Voters);

        await phases.CallAsRequestor(ContractCall.Start, Model.Digest);
        var submitted = await phases.CollectUpdates(Model);
        var kept = episode.Minimum.DiscardIfTooFew(submitted);
        var isCaptured = false;
        if (system.Options.HasScoring && kept.Count > 0)
        {
            var scorers = await phases.CollectScores(submitted);
            kept = episode.Minimum.IsAbandoned ? [] : KeepBest(episode, submitted, scorers);
            isCaptured = kept.Count > 0 && system.Scoring.IsCaptured(scorers);
        }

        var aggregate = episode.ComputeAggregate(Model, kept, samplesOf: ValidatingCell);
        var decided = await _vote.Run(episode, usage, submitted, kept, Model, aggregate.Model);
        var closingBlock = await phases.CallAsRequestor(ContractCall.End, (decided ?? Model).Digest);
        await system.Polling.Notice(Polling.Requestor);
        episode.Clock.Count(Stage.GlobalChain, world.Simulator.Now);
        _vote.EndEpisode(episode);

        var hasStoreFailed = decided is null && !system.Store.HasRun(episode, since: episode.StartedAt);
        world.Outages.NoteServer(task.Index, ModelStore.FindSite(episode), hasStoreFailed);
        if (decided is null)
        {
            system.Chain.RecordLoss(episode, system.Chain.ListSubmitted(submitted));
        }
        else
        {
            Model = decided;
            isCaptured |= decided.Digest != aggregate.Model.Digest;
            episode.Aggregated(aggregate.Used);
            episode.Rewards.AddRange(episode.ComputeOwnRewards(episode.Work));
        }

        if (task.Book.Own.Selection is not null)
        {
            // The rule chooses among the devices that will be online in the next episode.
            episode.Handovers.Rejoin();
        }

        // The verdicts are on the chain even if the servers did not agree on a model.
        episode.RateAndSelectByOwnRules(Model, isRecorded: _ => true);
        world.LedgerLog?.FindBlock(closingBlock.Digest)?.IsCaptured |= isCaptured;
        usage.CountCopiesAtSites();
        episode.Own = usage.Summarise();
        episode.Counts = episode.Counts with
        {
            Captured = isCaptured ? 1 : 0,
            MaliciousShare = CollectionMetrics.ComputeMaliciousShare(episode),
        };
    }

    private static IEnumerable<SmartContractScheme> Create(SchemeContext context)
    {
        var (world, options) = (context.World, context.Options.SmartContract);
        ContractChain? chain = null;
        ModelStore? store = null;
        foreach (var task in context.Tasks)
        {
            // Tasks that share MEC nodes also share the chain and the store.
            if (chain is null || store is null || world.Shared is null)
            {
                chain = new ContractChain(world, $"contract-{task.Index}", options);
                store = new ModelStore(world, options);
            }

            var system = new ContractSystem(
                options, chain, store, new Polling(world, task, options.Poll), new PeerScoring(world, task, options));
            yield return new SmartContractScheme(world, task, system);
        }
    }

    /// <summary>Ranks the updates, elects the next committee, and rejects the worst updates.</summary>
    /// <returns>The other updates, in order of arrival.</returns>
    private LocalUpdate[] KeepBest(Episode episode, IReadOnlyList<LocalUpdate> updates, IReadOnlyList<int> scorers)
    {
        var ranking = system.Scoring.Rank(updates, scorers, Model, episode.Number, episode.Log.PeerScores);
        system.Scoring.Elect(ranking);
        var rejected = ranking.Skip(system.Options.CountKept(ranking.Length)).Select(update => update.Device);
        episode.RecordRejections([.. rejected.Order()]);
        episode.Observer?.Invoke(new UpdatesRejected([.. episode.Work.Refused], AreOutscored: true));

        var isRejected = episode.Work.Refused.ToHashSet();
        return [.. updates.Where(update => !isRejected.Contains(update.Device))];
    }
}
