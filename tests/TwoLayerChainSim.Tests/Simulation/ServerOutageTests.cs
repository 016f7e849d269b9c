using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>A central server, the store of a contract and a miner stop while their site is down.</summary>
public class ServerOutageTests
{
    private static readonly string[] Sites = ["network.mec-nodes=5", "episodes=4"];

    public static TheoryData<string, string> Servers => new()
    {
        { "vanilla-plain", "seed=1" },
        { "vanilla-plain", "aggregation.at-edge=true" },
        { "vanilla-plain", "privacy.group=4" },
        { "smart-contract", "seed=1" },
    };

    [Theory]
    [MemberData(nameof(Servers))]
    public void Nothing_is_aggregated_until_the_site_of_the_server_returns(string scheme, string setting)
    {
        var reports = Run(scheme, setting, SchemeRuns.Training, TakeDown(0, "from-episode: 2, to-episode: 3"));

        Assert.Equal([20, 0, 0, 20], reports.Select(report => report.Counts.Aggregated));
        Assert.Equal([0, 1, 1, 0], reports.Select(report => report.Counts.Lost));
        Assert.Equal(reports[0].Loss, reports[2].Loss);
        Assert.True(reports[3].Loss < reports[2].Loss);
    }

    [Theory]
    [MemberData(nameof(Servers))]
    public void Only_the_named_site_stops_the_server_and_only_without_a_standby(string scheme, string setting)
    {
        bool Stops(int site, string other) =>
            Run(scheme, setting, other, TakeDown(site, "from-episode: 2"))[^1].Counts.Aggregated == 0;

        Assert.False(Stops(3, "backbone.server-site=mec0"));
        Assert.True(Stops(3, "backbone.server-site=mec3"));
        Assert.False(Stops(0, "backbone.server-site=mec3"));
        Assert.False(Stops(0, "network.servers-fail=false"));
    }

    [Fact]
    public void A_contract_with_its_payload_on_the_chain_has_no_store_to_lose()
    {
        var reports = Run(
            "smart-contract", "smart-contract.payload=calldata", "learning.parameters=100",
            TakeDown(0, "from-episode: 2"));

        Assert.All(reports, report => Assert.Equal(20, report.Counts.Aggregated));
    }

    [Fact]
    public void A_timed_outage_costs_a_server_the_updates_that_it_held()
    {
        var delay = Run("vanilla-plain")[0].Delay;
        var beforeLastArrival = (delay.Train + delay.Upload + delay.CrossChain).TotalSeconds - 0.002;
        int CountUsed(double start) => Run(
            "vanilla-plain", TakeDown(0, FormattableString.Invariant($"start: {start} s, stop: {start + 1e-6} s")))[0]
            .Counts.Aggregated;

        Assert.Equal(20, CountUsed(start: 1e-6));
        Assert.Equal(0, CountUsed(beforeLastArrival));
    }

    [Fact]
    public void The_site_of_the_server_is_the_first_to_be_compromised()
    {
        int CountCaptures(string placement) => Run(
            "vanilla-plain", "backbone.server-site=mec4", "attacks.malicious-mec-nodes=1",
            $"attacks.placement={placement}")
            .Sum(report => report.Counts.Captured);

        Assert.Equal(4, CountCaptures("with-sites"));
        Assert.Equal(0, CountCaptures("spare-server"));
    }

    [Theory]
    [InlineData("restart", "from-episode: 1")]
    [InlineData("restart", "start: 1 us, stop: 100 h")]
    [InlineData("longest-chain", "from-episode: 1")]
    public void A_miner_whose_site_is_down_finds_no_block_and_the_others_go_on(string forkPolicy, string period)
    {
        int[] ListWinners(bool serversFail)
        {
            var run = SchemeRuns.Create(
                "blockfl-pow", "episodes=30", $"consensus.fork-policy={forkPolicy}", TakeDown(0, period),
                $"network.servers-fail={(serversFail ? "true" : "false")}");
            SchemeRuns.Execute(run);
            return [.. run.Tasks[0].Scheme.Chains[0].Chain.Blocks.Select(block => block.Header.Proposer)];
        }

        Assert.Contains(0, ListWinners(serversFail: false));
        Assert.Equal([1, 2], ListWinners(serversFail: true).Distinct().Order());
        Assert.Equal(30, ListWinners(serversFail: true).Length);
    }

    [Theory]
    [InlineData("restart")]
    [InlineData("longest-chain")]
    public void Without_any_running_miner_the_episode_ends_without_a_block(string forkPolicy)
    {
        var reports = Run(
            "blockfl-pow", $"consensus.fork-policy={forkPolicy}",
            "faults=[{kind: mec-down, fraction: 1, from-episode: 2, to-episode: 3}]");

        Assert.Equal([0, 1, 1, 0], reports.Select(report => report.Counts.Lost));
    }

    [Fact]
    public void Each_task_has_its_server_at_its_first_site_unless_one_is_named()
    {
        var task = new FederatedTask(Index: 1, Cells: [3, 4, 0], Learning: null!);

        Assert.Equal(3, SchemeRuns.World(Sites).FindServer(task));
        Assert.Equal(0, SchemeRuns.World([.. Sites, "backbone.server-site=mec0"]).FindServer(task));
    }

    private static string TakeDown(int site, string period) =>
        $"faults=[{{kind: mec-down, nodes: [{site}], {period}}}]";

    private static EpisodeReport[] Run(string scheme, params string[] settings) =>
        [.. SchemeRuns.Run(scheme, [.. Sites, .. settings]).Reports];
}
