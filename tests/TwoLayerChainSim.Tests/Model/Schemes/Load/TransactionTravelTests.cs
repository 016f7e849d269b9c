using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>The way of transactions from all sites to the leader.</summary>
public class TransactionTravelTests
{
    private const double HopSeconds = 0.05;

    /// <summary>Each transaction has a block of its own, and no other block is in its way.</summary>
    private static readonly string[] QuietChain =
    [
        .. SchemeRuns.Constant, "episodes=1", "load.tasks=1", "load.task-cells=1", "gmuc.chains=area",
        "network.mec-nodes=4", "network.devices-per-mec=1", "devices.cycles-per-operation=50000",
        "backbone.delay-mean=50 ms", "backbone.rate=1000 Gbit/s", "consensus.processing=0 t", "consensus.store=0 t",
        "transactions.rate=0.5", "transactions.arrivals=even",
    ];

    [Theory]
    [InlineData("pbft", "first")]
    [InlineData("ibft", "turns")]
    [InlineData("raft", "elected")]
    [InlineData("pos", "turns")]
    [InlineData("hotstuff-chained", "turns")]
    [InlineData("mysticeti", "turns")]
    public void All_sites_but_the_leader_are_one_hop_away(string protocol, string leader)
    {
        var load = Run($"gmuc.consensus={protocol}", $"consensus.leader={leader}");

        Assert.Equal(HopSeconds * 3 / 4, MeasureTravel(load), tolerance: 1e-6);
    }

    [Fact]
    public void The_latency_of_PBFT_is_the_way_to_the_leader_and_three_phases() => Assert.Equal(
        HopSeconds * (0.75 + 3), LoadMetrics.TransactionLatency.Of(Run("consensus.leader=first"))!.Value, 0.005);

    [Fact]
    public void Sites_that_do_not_validate_send_too() =>
        Assert.Equal(HopSeconds * 9 / 10, MeasureTravel(Run("network.mec-nodes=10", "gmuc.validators=4")), 1e-6);

    [Fact]
    public void The_users_of_a_site_that_is_down_send_at_the_others() =>
        Assert.Equal(HopSeconds * 2 / 3, MeasureTravel(Run("faults=[{kind: mec-down, nodes: [3]}]")), 1e-6);

    [Fact]
    public void After_an_election_they_travel_to_the_new_leader()
    {
        string[] regions =
        [
            "environment=metro-5g", "backbone.regions=[us-west-2, eu-west-1, eu-central-1, eu-west-2]",
            "faults=[{kind: crash, on: mec-nodes, nodes: [0]}]", "consensus.view-timeout=1 s",
        ];

        // Three sites would cross the ocean to the first leader, but only one does to its successor.
        var beforeCrash = MeasureTravel(Run([.. regions, "consensus.leader=first", "faults=[]"]));
        Assert.InRange(MeasureTravel(Run([.. regions, "consensus.leader=elected"])) / beforeCrash, 0.25, 0.5);
    }

    [Fact]
    public void A_relayed_transaction_travels_from_its_user_only_once()
    {
        var load = Run(
            "network.mec-nodes=8", "gmuc.shards=2", "transactions.rate=0", "transactions.total=1",
            "transactions.cross-shard=1", "consensus.leader=first", "consensus.entry-processing=0 s",
            "gmuc.batch-time=0 s", "gmuc.window=4");

        Assert.Equal(HopSeconds * (0.75 + 3 + 1 + 3), load.TotalLoad!.LatencySeconds!.Value, tolerance: 0.005);
        Assert.Equal(HopSeconds * 0.75 / 2, MeasureTravel(load), tolerance: 0.002);
    }

    private static LoadReport Run(params string[] settings) =>
        SchemeRuns.Run("two-layer", [.. QuietChain, .. settings]).Run.Load!;

    private static double MeasureTravel(LoadReport load) =>
        LoadMetrics.TransactionLatency.Of(load)!.Value - load.Transactions!.Value.MeanLatencySeconds;
}
