using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The steps of a cell's local chain before its consensus: the devices train and send their updates to the committee,
/// substitutes replace the voters that are late, and the voters spend the time to validate the updates.
/// </summary>
internal sealed class UpdateSharing(SimulatedWorld world, int cell, TwoLayerOptions options)
{
    private readonly ReferenceUpdate _reference = new(world, cell, options);
    private readonly VoterSubstitution _substitution = new(world, cell, options);
    private readonly string _cellRule = options.GetCellRule(world.Options);

    /// <summary>Estimates the processor cycles that one full device spends on validation in an episode.</summary>
    public double EstimateCycles(CellSelection selection, ILearningTask learning)
    {
        var operations = _reference.CountValidationOperations(
            learning, selection.Selected.Length, hasReference: _reference.IsTrainedByMecNode(learning));
        return operations * world.Options.Devices.CyclesPerOperation;
    }

    /// <summary>Runs the steps. Afterwards the round's selection has the final committee, which may be empty.</summary>
    public Task<SharedUpdates> Share(LocalRound round, ImmutableArray<LocalUpdate> updates) =>
        options.EarlyValidation ? ShareWhileValidating(round, updates) : ShareThenValidate(round, updates);

    /// <summary>Lets the devices of a cell without a committee train, which still takes time and energy.</summary>
    public static Task TrainInVain(Episode episode, ImmutableArray<LocalUpdate> updates) =>
        new CollectionWindow(episode, GetDevices(updates), abortTransfers: _ => { })
            .TrainAndDeliver(updates, deliver: _ => Task.CompletedTask, onArrived: _ => { });

    /// <summary>Shares the updates. The full devices start to validate when the last update has arrived.</summary>
    /// <remarks>
    /// The reference's provider is the MEC node that trained it; without a provider, each full device trains its own.
    /// </remarks>
    private async Task<SharedUpdates> ShareThenValidate(LocalRound round, ImmutableArray<LocalUpdate> updates)
    {
        var episode = round.Episode;
        var referenceReady = _reference.StartTraining(round);
        var arrived = await TrainAndShare(round, updates);
        await referenceReady;
        await _substitution.FillSeats(round, arrived, GetFirstProvider(episode));

        var provider = arrived.Count > 0 ? await _reference.FindCorrectReference(round, round.FullDevices) : null;
        var operations = _reference.CountValidationOperations(
            episode.Task.Learning, arrived.Count, hasReference: provider is not null);
        var averagingCycles = arrived.Sum(update => episode.Processing.CountAveragingCycles(update, _cellRule));
        operations += averagingCycles / world.Options.Devices.CyclesPerOperation;
        QueueWorkOfMecNode(episode, arrived);

        await world.ForEach(round.FullDevices, async device => await episode.Judge(device, operations));
        await episode.Processing.WaitFor([cell]);
        return new SharedUpdates(arrived, provider);
    }

    /// <summary>Shares the updates. The full devices validate them while other devices still train or send.</summary>
    private async Task<SharedUpdates> ShareWhileValidating(LocalRound round, ImmutableArray<LocalUpdate> updates)
    {
        var episode = round.Episode;
        var validation = new IncrementalValidation(round, options.QualityCheck, _cellRule);
        var cellReferenceReady = _reference.StartTraining(round);
        var correctReferenceReady = new Completion(world.Simulator);
        var isReferenceRequested = false;
        int? provider = null;
        var referenceAt = episode.StartedAt;

        // The reference from the cell's MEC node may be corrupt. The first full device that finishes training tests it,
        // so that it is replaced early.
        void OnTrained(int device)
        {
            validation.RecordReady(device);
            if (!isReferenceRequested && round.FullDevices.Contains(device))
            {
                isReferenceRequested = true;
                world.Simulator.Spawn(async () =>
                {
                    await cellReferenceReady;
                    provider = await _reference.FindCorrectReference(round, testers: [device]);
                    referenceAt = world.Simulator.Now;
                    correctReferenceReady.Complete();
                });
            }
        }

        var arrived = await TrainAndShare(round, updates, OnTrained, validation.RecordArrival);
        await (isReferenceRequested ? correctReferenceReady : cellReferenceReady);

        QueueWorkOfMecNode(episode, arrived);
        var substitutes =
            await _substitution.FillSeats(round, arrived, isReferenceRequested ? provider : GetFirstProvider(episode));
        foreach (var device in substitutes)
        {
            validation.RecordReady(device);
        }

        if (!isReferenceRequested && !substitutes.IsEmpty)
        {
            // No voter finished its training, so the reference is still untested.
            provider = await _reference.FindCorrectReference(round, testers: [substitutes[0]]);
            referenceAt = world.Simulator.Now;
        }

        // A full device trains its own reference, or only tests the one that a MEC node has provided.
        var learning = episode.Task.Learning;
        var referenceOperations =
            provider is null ? learning.ReferenceOperations(options.QualityCheck) : learning.ReferenceTrialOperations;
        await validation.Finish(referenceAt, referenceOperations);
        await episode.Processing.WaitFor([cell]);
        return new SharedUpdates(arrived, provider);
    }

    /// <summary>Lets a voting MEC node check and average the updates. As elsewhere, it needs all first.</summary>
    private void QueueWorkOfMecNode(Episode episode, IReadOnlyList<LocalUpdate> arrived)
    {
        if (options.HasMecVotes)
        {
            episode.Processing.Validate(cell, options.QualityCheck, arrived.Count);
            episode.Processing.Aggregate([cell], arrived, _cellRule);
        }
    }

    /// <summary>
    /// Lets each device train and then send its update to every committee member. Late devices leave the round.
    /// </summary>
    /// <param name="onTrained">Called with each device when its training ends.</param>
    /// <param name="onArrived">Called with each update when it has reached the whole committee.</param>
    /// <returns>The updates that were not late, in the order in which they reached the whole committee.</returns>
    private async Task<IReadOnlyList<LocalUpdate>> TrainAndShare(
        LocalRound round,
        ImmutableArray<LocalUpdate> updates,
        Action<int>? onTrained = null,
        Action<LocalUpdate>? onArrived = null)
    {
        var episode = round.Episode;
        var arrived = new List<LocalUpdate>();
        var window =
            new CollectionWindow(episode, GetDevices(updates), abortTransfers: _ => round.Radio.AbortDeviceMessages());
        await window.TrainAndDeliver(updates, SendToCommittee, RecordArrival, onTrained);
        episode.Clock.FinishUplink(round.Radio.UplinkBusyUntil);
        episode.Exposure?.RevealToDevices(arrived, round.FullDevices);
        round.Selection = round.Selection.Without(episode.Participation.MissedCollection.Contains);
        return arrived;

        async Task SendToCommittee(LocalUpdate update)
        {
            var otherDevices = round.FullDevices.Where(device => device != update.Device);
            int[] receivers = options.HasMecVotes ? [.. otherDevices, LocalRadio.Mec] : [.. otherDevices];
            if (!await round.Radio.Deliver(update.Device, receivers, episode.UpdateBits, update)
                && !window.HasClosedEarly)
            {
                world.Outages.Updates.Lose(update.Device);
            }
        }

        void RecordArrival(LocalUpdate update)
        {
            arrived.Add(update);
            episode.Log.NoteArrival(update.Device, world.Simulator.Now);
            onArrived?.Invoke(update);
        }
    }

    private static int[] GetDevices(ImmutableArray<LocalUpdate> updates) =>
        [.. updates.Select(update => update.Device)];

    /// <summary>Returns the cell's MEC node if it trains a reference for the voters; otherwise null.</summary>
    private int? GetFirstProvider(Episode episode) =>
        _reference.IsTrainedByMecNode(episode.Task.Learning) ? cell : null;
}

/// <summary>The result of sharing a cell's updates.</summary>
/// <param name="Arrived">
/// The updates in order of arrival. If the update check finds copies, it takes the earliest one as the original.
/// </param>
/// <param name="ReferenceProvider">The MEC node that trained the check's reference; null if none did.</param>
internal sealed record SharedUpdates(IReadOnlyList<LocalUpdate> Arrived, int? ReferenceProvider);
