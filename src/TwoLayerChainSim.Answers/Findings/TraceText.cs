using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences on a user's measurements of devices, and on the waits that they caused.</summary>
internal static class TraceText
{
    private const string SharingRule = "Each of a cell's n active devices gets 1/n of its rate (pessimistic).";

    /// <summary>The factor by which a suggested deadline exceeds the time that the ordinary devices needed.</summary>
    private const double DeadlineMargin = 1.1;

    /// <summary>Describes the files and the waits; returns nothing without measurements.</summary>
    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points)
    {
        WorldOptions[] worlds = [.. points.Select(point => point.Settings.World)];
        var setup = StudyFinding.From("traces", Importance.Setup, DescribeFiles(worlds, isBrief: false))
            .Select(finding => finding with { Brief = DescribeFiles(worlds, isBrief: true) });
        var runs = points.SelectMany(point => point.Counts, (point, run) => (point.Run.Scenario, run.TraceWaits));
        return ListCaveats(runs).Concat(setup);
    }

    /// <summary>Names the slowest device that an episode waited for, and the longest time without devices.</summary>
    public static IEnumerable<StudyFinding> ListCaveats(IEnumerable<(ResolvedScenario Point, TraceWaits? Waits)> all)
    {
        (ResolvedScenario Point, TraceWaits Waits)[] runs =
            [.. all.Where(run => run.Waits is not null).Select(run => (run.Point, run.Waits!))];
        var slowest = runs.DefaultIfEmpty().MaxBy(run => run.Waits?.Slowest?.Seconds);
        if (slowest.Waits?.Slowest is { } transfer)
        {
            var deadline = RoundUp(DeadlineMargin * runs.Max(run => run.Waits.OrdinarySeconds));
            yield return new Caveat(CaveatKind.SlowDevice, DescribeWait(transfer, slowest.Point, deadline));
        }

        if (runs.Max(run => (double?)run.Waits.OfflineSeconds) is > 0 and var offline)
        {
            var hasOutages = runs.Any(run => run.Point.Settings.World.Faults.Faults.Any(fault => fault.IsOutage));
            var wait = $"An episode waited {Format(offline, "s")} until a device was online"
                + $"{(hasOutages ? " at a running site" : "")}; that counts as training.";
            yield return new Caveat(CaveatKind.SlowDevice, wait);
        }
    }

    private static string DescribeFiles(WorldOptions[] worlds, bool isBrief)
    {
        var files =
            from world in worlds
            from traces in new[] { world.MeasuredRates, world.DeviceTraces }.OfType<DeviceTraces>()
            group world by traces into uses
            select DescribeFile(uses.Key, [.. uses], isBrief);
        var hasRates = worlds.Any(world => world.MeasuredRates is not null);
        return string.Join(' ', hasRates ? files.Distinct().Append(SharingRule) : files.Distinct());
    }

    private static string DescribeFile(DeviceTraces traces, WorldOptions[] worlds, bool isBrief)
    {
        List<string> facts = [];
        DeviceOptions[] scaled = [.. worlds.Where(one => one.MeasuredRates == traces).Select(one => one.Devices)];
        if (scaled.Length > 0)
        {
            var (down, up) = (traces.Downlinks, traces.Uplinks);
            var uplink = isBrief && up == down
                ? ""
                : $" (uplink: {FormatRate(up.Median)} and {FormatRate(up.Slowest)})";
            facts.Add(
                $"median downlink {FormatRate(down.Median)} Mbit/s, slowest {FormatRate(down.Slowest)} Mbit/s{uplink}");
            if (scaled.Any(devices => devices is not { UplinkFactor: 1, DownlinkFactor: 1 }))
            {
                var upFactors = Phrases.FormatRange(scaled.Select(devices => devices.UplinkFactor), "0.###");
                var downFactors = Phrases.FormatRange(scaled.Select(devices => devices.DownlinkFactor), "0.###");
                facts.Add($"uplinks × {upFactors} and downlinks × {downFactors}");
            }
        }

        var showsAll = !isBrief || facts.Count == 0;
        if (showsAll && !traces.SpeedsHz.IsEmpty)
        {
            facts.Add($"{Phrases.FormatRange(traces.SpeedsHz.Select(hertz => hertz / 1e9), "0.###")} GHz");
        }

        if (showsAll && traces.HasOnlineTimes)
        {
            facts.Add($"online {Percent(traces.OnlineShare)} of the time");
        }

        var source = worlds[0].GetOwnersOf(traces) switch
        {
            TraceOwners.ListedDevices or TraceOwners.TableDevices or TraceOwners.MovingNodes =>
                $"Each device replays its own trace of {traces.FileName}",
            TraceOwners.TableSites or TraceOwners.NetworkSites =>
                $"Each device replays its site's trace of {traces.FileName}",
            _ when traces.All.Length == 1 => $"All devices replay the one trace of {traces.FileName}",
            _ => $"Devices draw at random from the {Phrases.Count([traces.All.Length], "trace")} of {traces.FileName}",
        };
        return facts.Count == 0 ? $"{source}." : $"{source}: {string.Join("; ", facts)}.";
    }

    private static string DescribeWait(SlowTransfer transfer, ResolvedScenario point, double deadlineSeconds)
    {
        var world = point.Settings.World;
        var link = transfer.IsUplink ? "uplink" : "downlink";
        var cause = transfer switch
        {
            { IsInOutage: false } => $"whose {link} had under a tenth of the usual rate",
            { WentOffline: true } => "which was offline at rate 0",
            _ => $"whose {link} was at rate 0",
        };
        var isOwn = world.GetOwnersOf(world.MeasuredRates)
            is TraceOwners.ListedDevices or TraceOwners.TableDevices or TraceOwners.MovingNodes;
        var device = isOwn ? "device" : "a device with trace";
        var wait = $"An episode waited {Format(transfer.Seconds, "s")} for {device} {UserText.Quote(transfer.Trace)}, "
            + $"{cause}.";
        var deadline = world.Collection.Deadline.TotalSeconds;

        // In crowdsensing, devices send data and not updates, and no deadline ends that.
        var helps = transfer.IsUnderDeadline && deadlineSeconds < transfer.Seconds / 2
            && (deadline == 0 || deadline > transfer.Seconds) && point.Settings.Scheme != CrowdsensingFl.Entry.Name;
        var change = KeyAdvice.Format("collection.deadline", $"{deadlineSeconds}s", point);
        return helps ? $"{wait} {change} would cut it off." : wait;
    }

    /// <summary>Rounds up to whole seconds and two significant digits.</summary>
    private static double RoundUp(double seconds)
    {
        var step = Math.Pow(10, Math.Max(0, Math.Floor(Math.Log10(Math.Max(1, seconds))) - 1));
        return step * Math.Ceiling(Math.Max(1, seconds) / step);
    }

    private static string Format(double value, string unit) => WithUnit(value, unit, digits: 2);

    private static string FormatRate(double bitsPerSecond) => Significant(bitsPerSecond / 1e6, digits: 2);
}
