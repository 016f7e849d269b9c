using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>The parts of one task's system that last longer than an episode.</summary>
internal sealed record ContractSystem(
    SmartContractOptions Options, ContractChain Chain, ModelStore Store, Polling Polling, PeerScoring Scoring);

/// <summary>The phases of one episode in which the requestor and the devices call the contract.</summary>
internal sealed class ContractEpisode(ContractSystem system, Episode episode, ChainUsage usage)
{
    private readonly SimulatedWorld _world = episode.World;

    /// <summary>The committee's downloads of the global model, which overlap the training.</summary>
    private readonly Dictionary<int, Completion> _committeeDownloads = [];

    /// <summary>Lets the requestor notice that its call is due, and waits until polls can see the call.</summary>
    public async Task<Block> CallAsRequestor(ContractCall call, Digest digest = default)
    {
        await system.Polling.Notice(Polling.Requestor);
        var block = await system.Chain.Send(usage.Create(call, usage.RequestorNode, digest));
        episode.Clock.Count(Stage.GlobalChain, _world.Simulator.Now);
        return block;
    }

    /// <summary>Lets the selected devices fetch the model, and the trainers among them submit their updates.</summary>
    /// <returns>The updates that the contract holds when the phase closes, in order of arrival.</returns>
    public async Task<IReadOnlyList<LocalUpdate>> CollectUpdates(GlobalModel model)
    {
        var committee = system.Scoring.Committee;
        var updates = episode.ComputeUpdates(model, [.. _world.DevicesOf(episode.Task).Except(committee)])
            .ToDictionary(update => update.Device);
        foreach (var member in committee.Where(member => _world.CellOf(member) != CellularNetwork.Nowhere))
        {
            _committeeDownloads[member] = _world.Simulator.Spawn(() => FetchModelAsMember(member));
            episode.Counts = episode.Counts with
            {
                Selected = episode.Counts.Selected + 1,
                SelectedMalicious = episode.Counts.SelectedMalicious + (_world.IsMalicious[member] ? 1 : 0),
            };
        }

        int[] trainers = [.. episode.Work.Updates.Select(update => update.Device)];
        var window = new CollectionWindow(episode, trainers, episode.AbortUploads) { TrainingStarts = [] };
        var submitted =
            await RunPhase(window, trainers, (device, timeline) => Train(updates[device], window, timeline));
        episode.Arrivals.AddRange(submitted);
        return [.. submitted.Select(device => updates[device])];
    }

    /// <summary>Lets the committee, or else every trainer that has submitted, score the updates.</summary>
    /// <returns>The scorers whose scores the contract holds when the phase closes.</returns>
    public async Task<IReadOnlyList<int>> CollectScores(IReadOnlyList<LocalUpdate> updates)
    {
        int[] scorers = system.Options.Scorers is null
            ? [.. updates.Select(one => one.Device).Where(device => system.Scoring.Appointed?.Contains(device) ?? true)]
            : [.. system.Scoring.Committee.Where(_committeeDownloads.ContainsKey)];
        var window = new WaitingWindow(_world, scorers, episode.AbortUploads);
        episode.NoteDeadline(window.Span);
        var scored = await RunPhase(window, scorers, (scorer, timeline) => Score(scorer, updates, window, timeline));
        episode.Minimum.Test(scored.Count, selected: Math.Max(system.Scoring.Committee.Length, scorers.Length));
        episode.Log.Voters.AddRange(scored);
        return scored;
    }

    /// <summary>Runs one process per device, and waits until the window closes.</summary>
    /// <param name="work">The process; it returns true when polls can see the device's transaction.</param>
    /// <returns>The devices whose transactions were in time, in order of arrival.</returns>
    private async Task<List<int>> RunPhase(
        WaitingWindow window, int[] devices, Func<int, PhaseTimeline, Task<bool>> work)
    {
        var arrived = new List<int>();
        var unfinished = devices.ToDictionary(device => device, _ => new PhaseTimeline(_world.Simulator));
        (PhaseTimeline? Timeline, SimTime At) last = default;
        foreach (var (device, timeline) in unfinished)
        {
            _ = _world.Simulator.Spawn(async () =>
            {
                var hasArrived = await work(device, timeline);
                if (!window.HasClosedEarly)
                {
                    unfinished.Remove(device);
                    last = (timeline, _world.Simulator.Now);
                    arrived.AddRange(hasArrived ? [device] : []);
                    window.Resolve(device, hasArrived);
                }
            });
        }

        await window.WaitUntilClosed();

        // If no device has just finished, the deadline closed the phase for the sake of the slowest one.
        var decisive =
            last.At == _world.Simulator.Now ? last.Timeline : unfinished.Values.MinBy(timeline => timeline.Progress);
        decisive?.CountIn(episode.Clock);
        return arrived;
    }

    private async Task FetchModelAsMember(int member)
    {
        await system.Polling.Notice(_world.NodeOfDevice(member));
        if (_world.CellOf(member) != CellularNetwork.Nowhere)
        {
            await system.Store.FetchToDevice(episode, member, episode.ModelBits, hasStopped: () => false);
            system.Polling.Restart(_world.NodeOfDevice(member));
        }
    }

    private async Task<bool> Train(LocalUpdate update, CollectionWindow window, PhaseTimeline timeline)
    {
        var device = update.Device;
        await system.Polling.Notice(_world.NodeOfDevice(device));
        if (!await Fetch(device, episode.ModelBits, Stage.Download, window, timeline))
        {
            return false;
        }

        timeline.Begin(Stage.Train);
        window.TrainingStarts![device] = _world.Simulator.Now;
        var (duration, cause) = episode.BeginTraining(device);
        await _world.Simulator.Delay(duration, cause);
        if (window.HasClosedEarly)
        {
            return false;
        }

        episode.EndTraining(device, _world.Simulator.Now);
        if (!episode.Handovers.Sends(device))
        {
            return false;
        }

        timeline.Begin(Stage.Upload);
        if (!await system.Store.PutFromDevice(episode, device, episode.UpdateBits))
        {
            return false;
        }

        var payloadBits = _world.Options.Compression.SizeBits(episode.Task.Learning.ParameterCount);
        var call = ContractCall.CreateSubmit(system.Options.Payload, payloadBits);
        var hasArrived = await CallAsDevice(device, call, update.Digest, window, timeline);
        if (!window.HasClosedEarly)
        {
            episode.Log.NoteArrival(device, _world.Simulator.Now);
        }

        return hasArrived;
    }

    private async Task<bool> Score(
        int scorer, IReadOnlyList<LocalUpdate> updates, WaitingWindow window, PhaseTimeline timeline)
    {
        // A trainer that scores has already had its chance to drop out.
        var progress = 1.0;
        if (_committeeDownloads.TryGetValue(scorer, out var download))
        {
            progress = episode.Participation.DrawDropOut(scorer);
            await download;
        }

        await system.Polling.Notice(_world.NodeOfDevice(scorer));
        var learning = episode.Task.Learning;
        foreach (var update in updates.Take((int)(progress * updates.Count)))
        {
            if (!await Fetch(scorer, episode.SizeOf(update), Stage.Score, window, timeline))
            {
                return false;
            }

            await episode.Judge(scorer, learning.ClassificationOperations * learning.SamplesOf(scorer));
        }

        var call = ContractCall.CreateScore(updates.Count);
        var placeholder = LocalUpdate.StandIn(scorer, samples: 0, episode.Number);
        return progress == 1 && await CallAsDevice(scorer, call, placeholder.Digest, window, timeline);
    }

    /// <summary>Lets a device fetch an update or a model; returns false if that fails or is too late.</summary>
    private async Task<bool> Fetch(int device, long sizeBits, Stage stage, WaitingWindow window, PhaseTimeline timeline)
    {
        if (window.HasClosedEarly)
        {
            return false;
        }

        timeline.Begin(stage);
        var isFetched = await system.Store.FetchToDevice(episode, device, sizeBits, () => window.HasClosedEarly);
        return isFetched && !window.HasClosedEarly;
    }

    /// <summary>Sends a device's transaction through its MEC node; returns false if its phase has closed.</summary>
    private async Task<bool> CallAsDevice(
        int device, ContractCall call, Digest digest, WaitingWindow window, PhaseTimeline timeline)
    {
        if (!window.HasClosedEarly)
        {
            await episode.UploadWhileUp(_world.CellOf(device), device, () => episode.Upload(device, call.SizeBits));
        }

        if (window.HasClosedEarly || IsLost(device, call))
        {
            return false;
        }

        timeline.Begin(Stage.GlobalChain);
        var node = _world.NodeOfDevice(device);
        system.Polling.Restart(node);
        await system.Chain.Send(usage.Create(call, node, digest));
        return true;
    }

    /// <summary>Returns true if an outage of a device's site has destroyed its call, or the update in it.</summary>
    private bool IsLost(int device, ContractCall call) => call.Kind == TransactionKind.LocalUpdate
        ? episode.HasLost(_world.CellOf(device), device)
        : episode.WasInterrupted(_world.CellOf(device), since: _world.Simulator.Now);
}
