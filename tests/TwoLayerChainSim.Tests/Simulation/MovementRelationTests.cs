using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Devices that move: the same ways for all schemes, no update that nobody can account for.</summary>
public class MovementRelationTests
{
    /// <summary>Cells so small, and training so long, that most devices change their cell while they train.</summary>
    private static readonly string[] Fast =
    [
        "network.cell-radius=100 m", "network.placement=uniform", "network.min-distance=10 m",
        "devices.cycles-per-operation=10000",
        "movement.model=random-waypoint", "movement.speed=20 m/s", "episodes=4",
    ];

    public static TheoryData<string> Schemes => SchemeRuns.Schemes;

    /// <summary>Schemes in which devices train.</summary>
    public static TheoryData<string> SchemesOfDevices =>
        [.. SchemeRuns.AllSchemes.Where(scheme => scheme != "crowdsensing")];

    [Fact]
    public void The_rate_of_handovers_follows_from_the_journeys_in_every_design()
    {
        static double MeasureRate(string scheme, string speed)
        {
            var reports = SchemeRuns.Run(scheme, [.. Fast, $"movement.speed={speed}"]).Reports;
            return reports.Sum(report => report.Handovers!.Count) / reports[^1].EndedAt.TotalSeconds;
        }

        var ofServer = MeasureRate("vanilla-plain", "20 m/s");

        // Each of 12 devices crosses a cell in some 10 to 20 s.
        Assert.InRange(ofServer, 0.5, 1.5);
        Assert.All(["two-layer", "flchain", "blade-fl"], scheme =>
            Assert.Equal(1, MeasureRate(scheme, "20 m/s") / ofServer, tolerance: 0.15));
        Assert.Equal(0, MeasureRate("two-layer", "0.00001 m/s"));
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Without_speed_nothing_changes(string scheme)
    {
        foreach (var model in (string[])["random-waypoint", "gauss-markov"])
        {
            Assert.Equal(
                SchemeRuns.Run(scheme).Reports,
                SchemeRuns.Run(
                    scheme, $"movement.model={model}", "movement.speed=0 m/s", "movement.handover=drop").Reports);
        }
    }

    [Fact]
    public void All_schemes_and_thread_counts_see_devices_at_the_same_places()
    {
        var runs = SchemeRuns.AllSchemes.Select(scheme => SchemeRuns.Run(scheme, Fast).Run)
            .Append(SchemeRuns.Create("two-layer", 0, [.. Fast, SchemeRuns.Training], threads: 2));
        var places = runs.Select(run => string.Join(' ', (
            from device in run.World.Topology.Devices
            from second in (int[])[0, 100, 7, 33]
            select run.World.DevicePositions.At(device.Id, SimTime.Zero
                + SimDuration.FromSeconds(second))).Select(place =>
                    place.ToString())));
        Assert.Single(places.Distinct());
    }

    [Theory]
    [MemberData(nameof(SchemesOfDevices))]
    public void An_update_is_handed_over_or_counted_as_lost(string scheme)
    {
        var forwarded = SchemeRuns.Run(scheme, Fast);
        Assert.All(forwarded.Reports, report =>
            Assert.Equal((12, 0), (report.Counts.Aggregated, report.Handovers!.UpdatesLost)));
        var dropped = SchemeRuns.Run(scheme, [.. Fast, "movement.handover=drop"]);
        Assert.True(dropped.Reports.Sum(report => report.Handovers!.UpdatesLost) > 3);
        Assert.All(dropped.Reports.Where(report => report.Counts.Forks == 0), report =>
            Assert.Equal(report.Counts.Selected, report.Counts.Aggregated + report.Handovers!.UpdatesLost));
        Assert.All(forwarded.Verdicts.Concat(dropped.Verdicts), verdict =>
            Assert.NotEqual(VerdictKind.Diverged, verdict.Kind));
    }

    [Fact]
    public void A_forwarded_update_crosses_the_backbone()
    {
        var (forwarded, dropped) =
            (SchemeRuns.Run("flchain", Fast), SchemeRuns.Run("flchain", [.. Fast, "movement.handover=drop"]));
        Assert.True(forwarded.First.Effort.BackboneBits > dropped.First.Effort.BackboneBits);
        Assert.True(forwarded.First.Delay.Upload > dropped.First.Delay.Upload);
    }

    [Fact]
    public void Traffic_counts_the_copies_of_a_multicast_once()
    {
        string[] slow = [.. Fast, "radio.downlink-bandwidth=10 kHz"];
        var (moving, standing) =
            (SchemeRuns.Run("vanilla-plain", slow), SchemeRuns.Run("vanilla-plain", [.. slow, "movement.speed=0 m/s"]));
        var copies = moving.Run.World.Cellular.Roaming!.CountCopiedBits(Enumerable.Range(0, 12));
        var modelBits = standing.First.Effort.DownlinkBits / 3;

        // Each multicast begins as a whole model, and a copy is the rest of one.
        Assert.NotEqual(0, copies % modelBits);
        Assert.Equal(copies % modelBits, moving.Reports.Sum(report => report.Effort.DownlinkBits) % modelBits);
    }

    [Fact]
    public void D2d_links_break_when_devices_go_apart()
    {
        double? Share(string speed, params string[] settings) =>
            SchemeRuns.Run("two-layer", [.. Fast, $"movement.speed={speed}", .. settings]).Reports.Average(
                report => Measurement.Collect([report]).Single(row => row.Metric.Name == "d2d_share").Value);
        Assert.InRange((Share("40 m/s") / Share("0.01 m/s"))!.Value, 0, 0.7);

        // Devices stay on covered ground, so more sites let them move further apart.
        Assert.True(Share("0.01 m/s", "network.mec-nodes=7") > 2 * Share("40 m/s", "network.mec-nodes=7"));
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Devices_leave_and_come_back(string scheme)
    {
        // Among these episodes are some without any device.
        foreach (var churn in (double[])[0.3, 0.9])
        {
            var run =
                SchemeRuns.Run(scheme, [.. Fast, FormattableString.Invariant($"movement.churn={churn}"), "episodes=8"]);
            var selected = run.Reports.Select(report => report.Counts.Selected).ToArray();
            Assert.Equal(8, selected.Length);
            Assert.True(scheme == "crowdsensing" || selected.Distinct().Count() > 2, string.Join(' ', selected));
        }
    }

    [Fact]
    public void A_reputation_follows_its_device()
    {
        var book = new ReputationBook(3, [1, 1], new());
        book.Record(0, 0, accepted: false);
        book.Record(0, 1, accepted: true);
        var before = book.Reputation(0, 0);
        book.Follow([0], 2);
        Assert.Equal(before, book.Reputation(2, 0));
        book.Record(2, 0, accepted: true);
        Assert.True(book.Reputation(2, 0) > before);
        book.Follow([0, 1], 0);
        Assert.True(book.Reputation(0, 0) < book.Reputation(0, 1));
        Assert.Equal(0.5, book.Reputation(2, 0));
    }
}
