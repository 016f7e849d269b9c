namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A load on a network in which one site is far from the others.</summary>
[Trait("Category", "EndToEnd")]
public class DistantSiteTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private static readonly string[] Sites =
    [
        "Frankfurt,50.1,8.7", "Paris,48.9,2.35", "London,51.5,-0.1", "Milan,45.5,9.2", "Dublin,53.3,-6.3",
        "Sydney,-33.9,151.2",
    ];

    [Theory]
    [InlineData("ibft")]
    [InlineData("hotstuff")]
    [InlineData("raft --set gmuc.window=1")]
    public void A_distant_follower_costs_no_more_capacity_than_a_dead_one(string protocol)
    {
        var question = $"--transactions 2900 --set consensus.leader=elected --consensus {protocol}";

        var live = Run(Sites, question);
        var dead = Run(Sites, $"{question} --set faults=[{{kind:~mec-down,nodes:~[Sydney]}}]");

        Assert.Equal(1, live.Measure("transactions_overloaded"));
        Assert.Equal(1, live.Measure("transactions_committed") / dead.Measure("transactions_committed"), 0.05);
    }

    [Theory]
    [InlineData("raft")]
    [InlineData("pbft")]
    public void The_order_of_the_sites_does_not_choose_the_leader(string protocol)
    {
        double Measure(IEnumerable<string> sites) =>
            Run(sites, $"--transactions 2000 --consensus {protocol}").Measure("confirmation_latency");

        Assert.Equal(1, Measure(Sites.Reverse()) / Measure(Sites), tolerance: 0.03);
    }

    private CommandReply Run(IEnumerable<string> sites, string options)
    {
        var path = Path.Combine(Directory.CreateDirectory(scratch.NewFolder()).FullName, "sites.csv");
        File.WriteAllLines(path, sites.Prepend("name,lat,lon"));
        return CommandReply.Ask($"run --devices 6 --replications 1 {options} --network", scratch.NewFolder(), path);
    }
}
