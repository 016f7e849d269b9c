using static TwoLayerChainSim.Tests.Laws.Instance;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws by which nobody uses bytes that no link has brought.</summary>
internal static class CopyLaws
{
    public static IReadOnlyList<Law> All { get; } =
    [
        new(A_used_update_was_uploaded, "value", "0"),
        new(The_work_of_each_site_crosses_the_backhaul, "value", "0"),
        new(Whoever_checks_has_received_the_updates, "value", "-1e12"),
        new(Whoever_trains_has_received_the_model, "value", "-1e12"),
        new(The_keepers_of_a_ledger_receive_its_blocks, "value", "0"),
    ];

    private static IEnumerable<Instance> A_used_update_was_uploaded(RunFiles run) =>
        RequireUpdates(run, "bytes_uplink", used => CountUploads(run, used));

    private static IEnumerable<Instance> The_work_of_each_site_crosses_the_backhaul(RunFiles run) =>
        RequireUpdates(run, "bytes_backbone", used => run.Keys["scheme"] == "local" ? 0 : CountCells(run, used) - 1);

    private static IEnumerable<Instance> Whoever_checks_has_received_the_updates(RunFiles run) =>
        from bytes in run.ListSeries("bytes_downlink")
        let needed = GetCheckedBytes(run, bytes.Round)
        where needed > 0
        select AtLeast(bytes, needed - run.GetMetric(bytes.Round, "bytes_d2d"));

    /// <summary>A model arrives at the end of the episode that made it, or at the start of the next.</summary>
    private static IEnumerable<Instance> Whoever_trains_has_received_the_model(RunFiles run)
    {
        foreach (var bytes in run.ListSeries("bytes_downlink").Where(_ => run.DoDevicesTrain))
        {
            var (task, episode) = bytes.Round;
            var needed = run.SumOverlapping(bytes.Round, round => GetFetchedBytes(run, run.ListUsed(round)));
            if (needed == 0)
            {
                continue;
            }

            // The copies of the next model would hide missing ones. Devices that go on training get theirs at once,
            // unless the download is interrupted, they are hired later, or they fetch it from a store.
            var mayFetchLater = run.Sites.HasOutagesWithinEpisodes || run.ReadKey("collection.deadline") > 0
                || run.IsAsynchronous || run.Keys["scheme"] == "smart-contract" || run.Keys["incentive"] != "none";
            var goingOn = run.ListUsed((task, episode + 1)).Where(next => run.FindPrevious(next)!["update"] == "used");
            needed += mayFetchLater ? 0 : GetFetchedBytes(run, goingOn);
            var received = GetSpareBytes(run, bytes.Round)
                + run.SumOverlapping((task, episode - 1), round => GetSpareBytes(run, round));
            yield return new Instance(bytes, received >= needed, $"received {received} B of {needed} B");
        }
    }

    /// <summary>Tasks share blocks and their traffic, so only a single task's bytes can be attributed.</summary>
    private static IEnumerable<Instance> The_keepers_of_a_ledger_receive_its_blocks(RunFiles run) =>
        from block in run.ReportedBlocks
        where !RunFiles.IsLocal(block)
        where run.Keys["scheme"] == "blockfl-pow" || (run.HasChainOfSites && !run.HasSeveralTasks)
        group block by run.GetRound(block) into blocks
        let needed = blocks.Sum(block => (CountKeepers(run, block) - 1) * GetBlockBytes(run, block))
        where needed > 0
        select AtLeast(run.GetRow(blocks.Key, "bytes_backbone"), needed);

    private static IEnumerable<Instance> RequireUpdates(RunFiles run, string metric, Func<Row[], int> count) =>
        from bytes in run.ListSeries(metric)
        let updates = run.SumOverlapping(bytes.Round, round => count(run.ListUsed(round)))
        where run.DoDevicesTrain && updates > 0
        let earlier = run.SumOverlapping(bytes.Round, round => run.GetMetric(round, metric)) - bytes.Value
        select AtLeast(bytes, (updates * run.GetUpdateBytes(bytes.Round.Task)) - earlier);

    private static int CountUploads(RunFiles run, Row[] used)
    {
        // A lone client of BLADE-FL has nobody to send to.
        if (run.Keys["scheme"] == "blade-fl" && used.Length == 1)
        {
            return 0;
        }

        return run.IsTwoLayer && run.Keys["two-layer.uplink"] == "certified" ? CountCells(run, used) : used.Length;
    }

    /// <summary>Returns the fewest cells that hold the devices. Moving ones may all have met in one.</summary>
    private static int CountCells(RunFiles run, IEnumerable<Row> devices) => devices.Where(device => device.Has("cell"))
        .DistinctBy(device => run.Keys["movement.model"] == "none" ? device["cell"] : "").Count();

    private static bool IsUnicast(RunFiles run) => run.IsWired || run.Keys["radio.downlink"] == "unicast";

    private static bool HasAllUpdates(RunFiles run, Row device) => run.Keys["scheme"] switch
    {
        "blockfl-bft" => device.IsSet("voter") && run.Keys["blockfl.download"] == "updates",
        "blade-fl" => device["update"] == "used",
        _ => false,
    };

    /// <summary>Returns the bytes that bring each used update to the other devices that check it.</summary>
    /// <remarks>A device of BlockFL downloads all updates, even its own.</remarks>
    private static double GetCheckedBytes(RunFiles run, (int Task, int Episode) round)
    {
        var mayBroadcast = !IsUnicast(run) || (run.IsTwoLayer && run.FindMetric(round, "bytes_d2d") > 0);
        var checkers = run.ListDevices(round)
            .Where(device => run.IsTwoLayer ? device.IsSet("voter") : HasAllUpdates(run, device)).ToArray();
        var copies =
            from sender in run.ListUsed(round)
            let others = checkers.Where(other => other != sender || run.Keys["scheme"] == "blockfl-bft")
                .Where(other => !run.IsTwoLayer || other["cell"] == sender["cell"])
            select mayBroadcast ? CountCells(run, others) : others.Count();
        return copies.Sum() * run.GetUpdateBytes(round.Task);
    }

    /// <summary>Returns the bytes of the downlink that the checks of updates leave for models.</summary>
    private static double GetSpareBytes(RunFiles run, (int Task, int Episode) round) =>
        run.GetMetric(round, "bytes_downlink")
        - Math.Max(0, GetCheckedBytes(run, round) - run.GetMetric(round, "bytes_d2d"));

    /// <summary>Returns the fewest bytes that bring the model to some trainers of one episode.</summary>
    private static double GetFetchedBytes(RunFiles run, IEnumerable<Row> trainers)
    {
        var lacking = trainers.Where(device => NeedsCopy(run, device)).ToArray();
        if (lacking.Length == 0)
        {
            return 0;
        }

        var before = Array.ConvertAll(lacking, device => run.FindPrevious(device)!);
        var round = before[0].Round;
        var size = run.GetModelBytes(round.Task);
        if (run.Keys["scheme"] is "blockfl-pow" or "blockfl-bft" or "blade-fl")
        {
            // A few compressed updates are smaller than the model that follows from them.
            size = Math.Min(size, (run.ListUsed(round).Length - 1) * run.GetUpdateBytes(round.Task));
        }

        if (IsUnicast(run))
        {
            return size * lacking.Length;
        }

        // One multicast serves asynchronous devices that deliver in different episodes.
        return run.IsAsynchronous ? 0 : size * Math.Min(CountCells(run, lacking), CountCells(run, before));
    }

    private static bool NeedsCopy(RunFiles run, Row device)
    {
        if (run.FindPrevious(device) is not { } previous)
        {
            return false;
        }

        if (run.IsAsynchronous)
        {
            return previous["update"] == "used" || NeedsCopy(run, previous);
        }

        var isModelNew = run.ListDevices(previous.Round).Any(other =>
            other["update"] == "used" && (run.Keys["scheme"] != "local" || other["cell"] == device["cell"]));
        return isModelNew && !HasAllUpdates(run, previous);
    }

    /// <summary>Under faults, only the signers or the miners with used updates are known to have run.</summary>
    private static int CountKeepers(RunFiles run, Row block)
    {
        if (!block.Has("quorum"))
        {
            return run.Sites.HasOutagesWithinEpisodes ? 1 : CountCells(run, run.ListUsed(run.GetRound(block)));
        }

        var isFaultless = run.Keys["faults"] == "[]" && run.Keys["attacks.malicious-mec-nodes"] == "0";
        return isFaultless ? run.Sites.ListValidators(block["chain"]).Length : block.ReadInt("signatures");
    }

    /// <summary>Counts the header and the updates. Asynchronous ones may have spread in earlier episodes.</summary>
    private static double GetBlockBytes(RunFiles run, Row block)
    {
        var updates = run.ListEntries(block).Count(entry => entry["verdict"] == "accepted" && !run.IsAsynchronous);
        return (run.ReadKey("consensus.block-header") / 8) + (updates * run.GetUpdateBytes(run.GetRound(block).Task));
    }
}
