using static TwoLayerChainSim.Tests.Laws.Instance;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The bounds that processors, bands, links and batteries put on a run.</summary>
internal static class ResourceLaws
{
    private const double IdleWatts = 0.0388;

    /// <summary>A phone that computes, sends and receives at once.</summary>
    private const double GreatestWatts = IdleWatts + 1.23 + 1.39 + 0.43;

    public static IReadOnlyList<Law> All { get; } =
    [
        new(An_episode_lasts_as_long_as_its_training, (_, device) => device["frequency_hz"] = device["speed_hz"] = "1"),
        new(Cells_carry_no_more_than_their_bands_allow, "value", "1e15"),
        new(Links_carry_no_more_than_their_rates, "rate_bit_per_s", "1e-9"),
        new(A_decision_takes_the_trips_of_its_protocol, (_, block) => block["decided_ns"] = block["time_ns"]),
        new(Phones_draw_between_their_least_and_greatest_power, "value", "1e9"),
        new(Energy_covers_the_computing_of_all_devices, "value", "0"),
        new(Sites_send_and_receive_what_the_backhaul_carries, "sent_bytes", "1e15"),
    ];

    /// <summary>The files do not give the samples of each device, so they must be equal.</summary>
    private static IEnumerable<Instance> An_episode_lasts_as_long_as_its_training(RunFiles run) =>
        from device in run.Devices
        where run.DoDevicesTrain && device["update"] == "used"
        where run.Keys["learning.partition"] == "iid" || run.Keys["learning.mode"] == "timing-only"
        let available = run.GetEndSeconds(device.Round) - GetEarliestStart(run, device)
        let needed = run.GetTrainingSeconds(device)
        select new Instance(device, needed <= available + 1e-6, $"needs {needed} s of {available} s");

    private static IEnumerable<Instance> Cells_carry_no_more_than_their_bands_allow(RunFiles run) =>
        from link in new[] { (Name: "uplink", Sender: "device"), (Name: "downlink", Sender: "bs") }
        from bytes in run.ListSeries($"bytes_{link.Name}")
        let rate = GetHighestRate(run, link.Name, link.Sender, run.ListDevices(bytes.Round).Count())
        where run.Devices.Length > 0
        select AtMost(bytes, rate / 8 * run.SumOverlapping(bytes.Round, run.GetDelay));

    /// <summary>The loads count a message when it joins a queue, so the queues must be empty at the end.</summary>
    private static IEnumerable<Instance> Links_carry_no_more_than_their_rates(RunFiles run)
    {
        var episode = run.ListSeries("delay").GroupBy(delay => delay.Round.Task)
            .Max(task => task.Average(delay => delay.Value));
        return
            from link in run.Links
            let forward = link.ReadNumber("forward_bytes")
            let backward = link.ReadNumber("traffic_bytes") - forward
            let seconds = 8 * Math.Max(forward, backward) / link.ReadNumber("rate_bit_per_s")
            where seconds > 0 && !MayLeaveBacklog(run)
            select new Instance(link, seconds <= episode, $"needs {seconds} s of {episode} s");
    }

    /// <summary>Only a network file has a least delay; the delays of a mesh are normally distributed.</summary>
    private static IEnumerable<Instance> A_decision_takes_the_trips_of_its_protocol(RunFiles run) =>
        from block in run.ReportedBlocks
        where run.HasChainOfSites && !RunFiles.IsLocal(block) && run.Keys["backbone.file"] != "none"
        where block.ReadInt("quorum") >= 3
        let seconds = (block.ReadNumber("decided_ns") - block.ReadNumber("time_ns")) / 1e9
        let trips = Quantities.CountTrips(run.GetProtocol(isLocal: false))
        select new Instance(block, seconds >= trips * RingNetwork.LeastDelay);

    private static IEnumerable<Instance> Phones_draw_between_their_least_and_greatest_power(RunFiles run) =>
        from energy in run.ListSeries("energy")
        where run.Keys["devices.power"] == "measured" && run.Keys["devices.energy-coefficient"] == "0"
        where run.Devices.Length > 0
        let least = IdleWatts * run.ListUsed(energy.Round).Length * run.GetDelay(energy.Round)
        let seconds = run.SumOverlapping(energy.Round, run.GetDelay)
        select Between(energy, least, GreatestWatts * run.ListDevices(energy.Round).Count() * seconds);

    private static IEnumerable<Instance> Energy_covers_the_computing_of_all_devices(RunFiles run) =>
        from energy in run.ListSeries("energy")
        let computing = run.ListDevices(energy.Round).Sum(device => device.ReadNumber("compute_energy_j"))
        where computing > 0
        select AtLeast(energy, computing);

    /// <summary>The loads also cover the episodes that the metrics do not report.</summary>
    private static IEnumerable<Instance> Sites_send_and_receive_what_the_backhaul_carries(RunFiles run) =>
        from first in run.SiteLoads.Take(1)
        let sent = run.SiteLoads.Sum(site => site.ReadNumber("sent_bytes"))
        let received = run.SiteLoads.Sum(site => site.ReadNumber("traffic_bytes")) - sent
        let carried = run.ListSeries("bytes_backbone").GroupBy(bytes => bytes.Round.Episode)
            .Average(tasks => tasks.Sum(bytes => bytes.Value))
        let isCounted = run.HasUnreportedEpisodes || Math.Abs(sent - carried) <= run.Sites.Count
        select new Instance(
            first, isCounted && Math.Abs(sent - received) <= 2 * run.Sites.Count,
            $"sent {sent}, received {received}, carried {carried}");

    /// <summary>Nobody waits for transactions, stale mined blocks, a DAG's later rounds or a slow minority.</summary>
    private static bool MayLeaveBacklog(RunFiles run) =>
        run.Keys["transactions.total"] != "0"
        || run.Keys["scheme"] is "blockfl-pow" or "blade-fl" or "blockfl-bft" or "smart-contract" or "crowdsensing"
        || (run.HasChainOfSites && run.GetProtocol(isLocal: false) is "mysticeti" or "sailfish");

    /// <summary>An asynchronous device may have trained since the block that took its last update.</summary>
    private static double GetEarliestStart(RunFiles run, Row device)
    {
        while (run.IsAsynchronous && run.FindPrevious(device) is { } previous && previous["update"] != "used")
        {
            device = previous;
        }

        return run.GetStartSeconds(device.Round);
    }

    /// <summary>Returns the bit/s of all cells if every device is as near to its station as it may be.</summary>
    private static double GetHighestRate(RunFiles run, string link, string sender, int devices)
    {
        if (run.Keys["devices.trace-file"] != "none")
        {
            return InputTables.HighestTraceRate * (run.IsWired ? devices : run.Sites.Count);
        }

        if (run.IsWired)
        {
            return devices * run.ReadKey("network.wired-rate");
        }

        var band = run.ReadKey($"radio.{link}-bandwidth");
        var loss = 128.1 + (37.6 * Math.Log10(run.ReadKey("network.min-distance") / 1000));
        var decibels = run.ReadKey($"radio.{sender}-power") - loss - run.ReadKey("radio.noise-density");
        var shannon = Math.Log2(1 + (devices * Math.Pow(10, decibels / 10) / band));
        return run.Sites.Count * band * (run.Keys["radio.rate-model"] == "practical" ? 3.7 : shannon);
    }
}
