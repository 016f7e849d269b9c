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
    [InlineData("pbft --set consensus.leader=elected")]
    public void The_order_of_the_sites_does_not_choose_the_leader(string protocol)
    {
        double Measure(IEnumerable<string> sites) =>
            Run(sites, $"--transactions 2000 --consensus {protocol}").Measure("confirmation_latency");

        Assert.Equal(1, Measure(Sites.Reverse()) / Measure(Sites), tolerance: 0.03);
    }

    [Theory]
    [InlineData(50, 500, "A")]
    [InlineData(50, 2500, "A")]
    [InlineData(5, 1000, "Far")]
    public void A_distant_site_with_fast_links_leads_only_if_the_load_needs_them(int nearRate, int load, string best)
    {
        string[] links =
        [
            "from,to,rate (Mbit/s),delay (ms)",
            .. from one in "ABCD" from other in "ABCD" where one < other select $"{one},{other},{nearRate},5",
            .. from one in "ABCD" select $"{one},Far,1000,140",
        ];
        double Measure(string leader) =>
            RunOn(links, $"--transactions {load} --consensus raft --set consensus.leader={leader}")
                .Measure("confirmation_latency");

        Assert.Equal(1, Measure("auto") / Measure(best), tolerance: 0.03);
    }

    private CommandReply Run(IEnumerable<string> sites, string options) =>
        RunOn(sites.Prepend("name,lat,lon"), options);

    private CommandReply RunOn(IEnumerable<string> network, string options)
    {
        var path = Path.Combine(Directory.CreateDirectory(scratch.NewFolder()).FullName, "network.csv");
        File.WriteAllLines(path, network);
        return CommandReply.Ask($"run --devices 6 --replications 1 {options} --network", scratch.NewFolder(), path);
    }
}
