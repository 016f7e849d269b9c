using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Environments;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>The choices that make up a design are keys, and each of them acts alone.</summary>
public class DesignChoiceTests
{
    private const string AtEdge = "aggregation.at-edge=true";

    private static readonly string[] City =
        ["environment=metro-5g", "network.mec-nodes=4", "movement.churn=0", "learning.parameters=1000000"];

    [Theory]
    [InlineData("flchain", "consensus.early-broadcast=false")]
    [InlineData("blockfl-pow", "consensus.early-broadcast=false")]
    [InlineData("flchain", "gmuc.block-content=updates")]
    [InlineData("two-layer", "gmuc.block-content=updates")]
    [InlineData("two-layer", "two-layer.early-validation=false")]
    [InlineData("two-layer", "d2d.link-choice=in-range")]
    public void Each_protocol_of_a_measured_environment_saves_time(string scheme, string papersChoice)
    {
        Assert.True(GetSeconds(scheme, [.. City, papersChoice]) > GetSeconds(scheme, City));
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void An_environment_is_no_more_than_the_values_of_its_keys(string scheme)
    {
        string[] common =
            ["aggregation.check=reference", "attacks.malfunctioning-mec-nodes=1", "learning.parameters=10000"];
        var preset = SchemeRuns.Scenario(["environment=metro-5g", .. common]);
        var keys = EnvironmentCatalog.Metro.Values.Select(value => $"{value.Key}={preset[value.Key].Value.Yaml}");

        var named = SchemeRuns.Run(scheme, ["environment=metro-5g", .. common]).Last;
        var written = SchemeRuns.Run(scheme, [.. keys, .. common]).Last;

        Assert.Equal((named.Delay, named.Effort, named.Counts), (written.Delay, written.Effort, written.Counts));
    }

    [Fact]
    public void Overheads_add_time_with_either_order_of_validation()
    {
        string[] late = [.. City, "two-layer.early-validation=false"];

        Assert.True(GetSeconds("two-layer", City) > GetSeconds("two-layer", [.. City, "network.overheads=false"]));
        Assert.True(GetSeconds("two-layer", late) > GetSeconds("two-layer", [.. late, "network.overheads=false"]));
    }

    [Theory]
    [InlineData("blockfl-pow")]
    [InlineData("blockfl-bft")]
    public void A_device_of_BlockFL_downloads_all_updates_or_one_model(string scheme)
    {
        var updates = SchemeRuns.Run(scheme, City).Last;
        var model = SchemeRuns.Run(scheme, [.. City, "blockfl.download=model"]).Last;

        Assert.Equal((16, 16), (updates.Counts.Aggregated, model.Counts.Aggregated));
        Assert.InRange((double)updates.Effort.DownlinkBits / model.Effort.DownlinkBits, 15, 16.1);
        Assert.True(model.Delay.Total < updates.Delay.Total);
    }

    [Theory]
    [InlineData("flchain", 4 * 3)] // Each of four means goes to the three other members.
    [InlineData("vanilla-plain", 2 * 3)] // Three means go to the server, and three models return.
    public void With_edge_averaging_each_cell_sends_one_model(string scheme, int copies)
    {
        const double modelBits = 32e6;
        var report = SchemeRuns.Run(scheme, [.. City, AtEdge]).Last;

        Assert.Equal(16, report.Counts.Aggregated);
        Assert.InRange(report.Effort.BackboneBits / modelBits, copies, copies + 0.1);
    }

    [Theory]
    [InlineData("flchain")]
    [InlineData("vanilla-plain")]
    public void Edge_averaging_rejects_the_same_updates_and_gives_the_same_model(string scheme)
    {
        string[] settings =
            [SchemeRuns.Training, "episodes=3", "attacks.malicious-fraction=0.25", "aggregation.check=reference"];
        var (all, means) = (SchemeRuns.Run(scheme, settings), SchemeRuns.Run(scheme, [.. settings, AtEdge]));

        static (int, int, int) Count(EpisodeReport report) =>
            (report.Counts.Aggregated, report.Counts.Rejected, report.Counts.RejectedMalicious);
        Assert.Contains(means.Reports, report => report.Counts.Rejected > 1);
        Assert.Equal(all.Reports.Select(Count), means.Reports.Select(Count));
        Assert.All(means.Model().Parameters!.Zip(all.Model().Parameters!), pair =>
            Assert.Equal(pair.First, pair.Second, 1e-4f));
    }

    [Fact]
    public void A_faulty_MEC_node_spoils_its_mean_unless_a_certificate_protects_it()
    {
        string[] settings =
        [
            SchemeRuns.Training, "episodes=6", "network.mec-nodes=4", "learning.train-samples=1000",
            "learning.learning-rate=0.3", "aggregation.check=reference", "aggregation.failover=true",
            "attacks.malfunctioning-mec-nodes=1", "attacks.malfunction=sign-reversal",
            "attacks.malfunction-strength=5",
        ];
        double Train(string scheme) => SchemeRuns.Run(scheme, settings).Last.Accuracy!.Value;

        var forged = Train("flchain-edge");

        Assert.True(Train("two-layer") > forged + 0.2);
        Assert.True(Train("flchain") > forged + 0.2);
    }

    [Fact]
    public void Rejected_updates_count_towards_the_minimum_of_arrivals()
    {
        var run = SchemeRuns.Run(
            "flchain-edge", "collection.minimum=1", "attacks.malicious-fraction=0.25", "aggregation.check=reference");

        Assert.True(run.Last.Counts.Rejected > 0);
        Assert.Equal(12 - run.Last.Counts.Rejected, run.Last.Counts.Aggregated);
    }

    [Theory]
    [InlineData("2/3 of each chain", "scheme=two-layer")]
    [InlineData("every site", "scheme=two-layer", "two-layer.certificate-check=false")]
    [InlineData("every leader", "scheme=two-layer", "gmuc.consensus=raft")]
    [InlineData("2/3 of sites", "scheme=flchain")]
    [InlineData("2/3 of sites", "scheme=flchain", AtEdge)]
    [InlineData("2/3 of sites", "scheme=flchain", AtEdge, "flchain.mode=asynchronous")]
    [InlineData("every site", "scheme=blockfl-bft", "blockfl.download=model")]
    [InlineData("the server", "scheme=vanilla-plain")]
    public void Trust_follows_the_choices(string parties, params string[] settings)
    {
        Assert.Equal(parties, SchemeRuns.Scenario(settings).Settings.Trust!.Parties);
    }

    private static double GetSeconds(string scheme, string[] settings) =>
        SchemeRuns.Run(scheme, settings).Reports.Sum(report => report.Delay.Total.TotalSeconds);
}
