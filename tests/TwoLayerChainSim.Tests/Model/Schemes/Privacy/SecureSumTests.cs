using MathNet.Numerics.Distributions;

namespace TwoLayerChainSim.Tests.Model.Schemes.Privacy;

/// <summary>Secure aggregation in whole runs.</summary>
public class SecureSumTests
{
    private static readonly string[] Trained = [SchemeRuns.Training, "network.devices-per-mec=6"];

    private static readonly string[] Attacked =
    [
        SchemeRuns.Training, "network.devices-per-mec=10", "learning.train-samples=1400", "privacy.group=5",
        "attacks.malicious-fraction=0.07", "attacks.label-attack=none", "attacks.update-attack=sign-reversal",
        "attacks.update-strength=100", "aggregation.check=reference",
    ];

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("vanilla-plain", "aggregation.at-edge=true")]
    [InlineData("vanilla-plain", "learning.partition=dirichlet")]
    [InlineData("flchain-edge")]
    [InlineData("flchain-edge", "movement.model=random-waypoint", "movement.speed=50 m/s")]
    public void Without_attackers_and_drop_outs_the_model_is_that_of_plain_averaging(
        string scheme, params string[] settings)
    {
        var plain = SchemeRuns.Run(scheme, [.. Trained, .. settings]);
        var masked = SchemeRuns.Run(scheme, [.. Trained, .. settings, "privacy.group=3"]);

        var errors = plain.Model().Parameters!.Zip(masked.Model().Parameters!, (a, b) => Math.Abs(a - b));
        Assert.InRange(errors.Max(), 0, 1e-6);
        Assert.Equal(plain.Last.Accuracy, masked.Last.Accuracy);
        Assert.True(masked.Last.Masking is { GroupsLost: 0, SmallestSum: 3, ValuesClipped: 0, LargestChange: > 0 });
        Assert.True(masked.Last.EndedAt > plain.Last.EndedAt);
    }

    [Theory]
    [InlineData("vanilla-plain", 5, 4)]
    [InlineData("vanilla-plain", 10, 7)]
    [InlineData("flchain-edge", 5, 4)]
    public void Lost_groups_follow_the_binomial_law(string scheme, int size, int required)
    {
        const int Episodes = 40;
        var reports = SchemeRuns.Run(
            scheme, "network.devices-per-mec=100", $"episodes={Episodes}", $"privacy.group={size}",
            "collection.drop-out=0.2").Reports;

        var groups = Episodes * 300 / size;
        var probability = Binomial.CDF(p: 0.8, n: size, x: required - 1);
        var deviation = Math.Sqrt(groups * probability * (1 - probability));
        Assert.Equal(groups * probability, reports.Sum(report => report.Masking!.GroupsLost), 3 * deviation);
        Assert.Equal(required, reports.Min(report => report.Masking!.SmallestSum));
    }

    [Theory]
    [InlineData(2, 0, null)]
    [InlineData(4, 12, 4)]
    [InlineData(13, 39, 6)]
    public void Leftover_devices_enlarge_the_groups_and_two_form_none(int perCell, int used, int? smallest)
    {
        var last = SchemeRuns.Run("flchain-edge", $"network.devices-per-mec={perCell}", "privacy.group=5").Last;

        Assert.Equal((used, smallest), (last.Counts.Aggregated, last.Masking!.SmallestSum));
    }

    [Fact]
    public void The_traffic_is_that_of_the_four_rounds()
    {
        string[] settings = ["network.devices-per-mec=4", "compression.bits=16", "consensus.signature-size=0 bit"];
        var plain = SchemeRuns.Run("flchain-edge", settings).Last.Effort;
        var masked = SchemeRuns.Run("flchain-edge", [.. settings, "privacy.group=4"]).Last.Effort;

        // Four members need two carry bits. Softmax has 7,850 parameters.
        Assert.Equal(12 * ((8 * (64 + (3 * 64) + (4 * 32))) + (7851 * 18)), masked.UplinkBits);
        Assert.Equal(12 * 8 * ((8 * 32) + (3 * 64) + (4 * 8)), masked.DownlinkBits - plain.DownlinkBits);
    }

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("flchain-edge")]
    public void The_update_check_rejects_whole_groups_and_always_the_same(string scheme)
    {
        var run = SchemeRuns.Create(scheme, Attacked);
        var refused = new List<int[]>();
        run.EpisodeSettled += episode => refused.Add([.. episode.Work.Refused]);
        var last = SchemeRuns.Execute(run).Last;

        Assert.Equal(2, last.Counts.RejectedMalicious);
        Assert.Contains(last.Counts.Rejected, new[] { 5, 10 });
        Assert.Equal(refused[0], refused[1]);
    }

    [Fact]
    public void The_means_of_honest_groups_are_not_taken_for_copies()
    {
        var run = SchemeRuns.Run(
            "vanilla-plain", SchemeRuns.Training, "network.devices-per-mec=40", "learning.train-samples=40000",
            "learning.samples-per-device=300", "privacy.group=60", "aggregation.check=reference", "episodes=1");

        Assert.Equal(120, run.Last.Counts.Aggregated);
    }

    [Fact]
    public void A_site_that_is_down_loses_its_groups()
    {
        var last = SchemeRuns.Run(
            "vanilla-plain", "aggregation.at-edge=true", "privacy.group=4",
            "faults=[{kind: mec-down, on: mec-nodes, nodes: [1]}]").Last;

        Assert.Equal((1, 8), (last.Masking!.GroupsLost, last.Counts.Aggregated));
    }

    [Fact]
    public void A_central_server_keeps_its_groups_while_its_site_is_down_if_a_standby_takes_over()
    {
        var last = SchemeRuns.Run(
            "vanilla-plain", "privacy.group=4", "faults=[{kind: mec-down, nodes: [0]}]", "network.servers-fail=false")
            .Last;

        Assert.Equal((0, 12), (last.Masking!.GroupsLost, last.Counts.Aggregated));
    }
}
