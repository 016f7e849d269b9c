using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

/// <summary>
/// The rounds of secure aggregation. Devices add masks that cancel in the sum of their group, so the collector learns
/// only each group's mean. The messages, work and losses are simulated, but no cryptography.
/// </summary>
internal sealed class SecureSum(Episode episode, MaskingGroups groups)
{
    private readonly SimulatedWorld _world = episode.World;
    private readonly SecureSumCosts _costs = groups.Costs;

    /// <summary>Runs the rounds before training, in which the members of each group exchange keys and shares.</summary>
    public Task ExchangeKeys()
    {
        foreach (var update in episode.Work.Updates)
        {
            groups.Find(update.Device)!.Present.Add(update.Device);
        }

        return _world.ForEach(groups.All, async group =>
        {
            var rounds = _costs.ListRounds(group.Present.Count, dropped: 0);
            var cycles = _costs.CountCycles(SecureSumCosts.CountSharingWork(group.Present.Count));
            await RunRound(group, group.Present, rounds[0]);
            await RunRound(group, group.Present, rounds[1], cycles);

            // The reply to the third round is the masked update, which follows the training.
            await RunRound(group, group.Present, rounds[2] with { UpBits = 0 });
        });
    }

    /// <summary>Runs the last round for a collector's groups.</summary>
    /// <param name="updates">The masked updates that have reached the collector.</param>
    /// <returns>The mean of each group in which enough members remain.</returns>
    public async Task<IReadOnlyList<LocalUpdate>> Unmask(int collector, IReadOnlyList<LocalUpdate> updates)
    {
        // A device that an outage has cut off from the exchange of keys has no valid mask.
        var lacksKeys = updates.ToLookup(update => groups.Find(update.Device)!.CutOff.Contains(update.Device));
        foreach (var update in lacksKeys[true])
        {
            _world.Outages.Updates.Lose(update.Device);
        }

        IGrouping<MaskingGroup, LocalUpdate>[] sums = [.. lacksKeys[false].OrderBy(update => update.Device)
            .GroupBy(update => groups.Find(update.Device)!)
            .Where(HasEnoughMembers)];
        episode.Processing.Aggregate([collector], updates, UpdateProcessing.AveragingRule);
        await _world.ForEach(sums, async sum =>
        {
            int[] senders = [.. sum.Select(update => update.Device)];
            var shares = sum.Key.Present.Count;
            var dropped = shares - senders.Length;
            await RunRound(sum.Key, senders, _costs.ListRounds(shares, dropped)[^1]);
            if (!HasEnoughMembers(sum))
            {
                return;
            }

            var cycles = _costs.CountCycles(SecureSumCosts.CountUnmaskingWork(shares, senders.Length, dropped));
            var doneAt = episode.Processing.Queue(collector, cycles, _world.Options.MecCpuHz);
            await _world.Simulator.Delay(doneAt - _world.Simulator.Now, EpisodeCauses.Unmasked(collector));
            sum.Key.HonestInSum = senders.Count(device => !_world.IsMalicious[device]);
            sum.Key.Mean = Average([.. sum]);
        });
        return [.. sums.Select(sum => sum.Key.Mean).OfType<LocalUpdate>()];
    }

    private bool HasEnoughMembers(IGrouping<MaskingGroup, LocalUpdate> sum) =>
        sum.Count(update => !sum.Key.CutOff.Contains(update.Device))
            >= SecureSumCosts.CountRequired(_world.Options.Privacy.Threshold, sum.Key.Members.Length);

    /// <summary>Lets the collector send to each device, which computes and replies; waits for the last one.</summary>
    private Task RunRound(
        MaskingGroup group, IReadOnlyList<int> devices, (long DownBits, long UpBits) sizes, double cycles = 0)
    {
        var span = new DeadlineSpan(devices, _world.Simulator.Now);
        episode.NoteDeadline(span);
        return DownloadWindow.Limit(_world, _world.ForEach(devices.Except(group.CutOff), Exchange));

        async Task Exchange(int device)
        {
            var cell = _world.CellOf(device);
            if (sizes.DownBits > 0 && !await SendRequest(device, cell))
            {
                group.CutOff.Add(device);
                return;
            }

            if (cycles > 0)
            {
                var time = episode.Compute(device, cycles, episode.Participation.TrainingHz(device));
                await _world.Simulator.Delay(time, EpisodeCauses.PreparedMasks(device));
            }

            // A device that the deadline has cut off may be offline by now.
            if (sizes.UpBits > 0 && _world.CellOf(device) != CellularNetwork.Nowhere && !await SendReply(device, cell))
            {
                group.CutOff.Add(device);
            }

            span.End = _world.Simulator.Now;
        }

        async Task<bool> SendRequest(int device, int cell) =>
            await episode.SendWhileUp(group.Collector, cell, sizes.DownBits)
            && await episode.DownloadWhileUp(cell, [device], () => episode.Download(device, sizes.DownBits));

        async Task<bool> SendReply(int device, int cell) =>
            await episode.UploadWhileUp(cell, device, () => episode.Upload(device, sizes.UpBits))
            && await episode.SendWhileUp(cell, group.Collector, sizes.UpBits);
    }

    /// <summary>Returns a group's weighted mean. No rule can leave a member out, even for non-finite values.</summary>
    private LocalUpdate Average(LocalUpdate[] updates)
    {
        var members = LocalUpdate.GetContributors(updates);
        if (updates[0].Delta is not { } first)
        {
            return episode.Task.Learning.Join(members[0], updates) with { MeanOf = members };
        }

        var samples = updates.Sum(update => update.Samples);
        var mean = new float[first.Length];
        foreach (var update in updates)
        {
            TensorPrimitives.MultiplyAdd(update.Delta, (float)update.Samples / samples, mean, mean);
        }

        var isCorrupted = updates.Any(update => update.IsCorrupted);
        return LocalUpdate.Of(members[0], samples, mean) with { MeanOf = members, IsCorrupted = isCorrupted };
    }
}
