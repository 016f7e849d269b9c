namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of <c>consensus.leader: elected</c>, in ten episodes at seven sites.</summary>
public class ElectedLeaderTests
{
    [Theory]
    [InlineData("raft")]
    [InlineData("pbft")]
    [InlineData("hotstuff")]
    public void A_dead_site_is_replaced_once(string protocol)
    {
        string[] settings = [$"gmuc.consensus={protocol}", Crash("nodes: [0]")];

        Assert.Equal([1], ListChanges(Run("elected", settings)));
        Assert.Equal([7], ListChanges(Run("turns", settings)));
        Assert.Equal(10, ListChanges(Run("first", settings)).Length);
    }

    [Fact]
    public void A_recovered_site_does_not_take_the_office_back()
    {
        var twice = Crash("nodes: [0], from-episode: 2, to-episode: 3", "nodes: [0], from-episode: 6");

        Assert.Equal([2], ListChanges(Run("elected", twice)));
    }

    [Fact]
    public void Two_dead_sites_in_a_row_are_replaced_within_one_episode() =>
        Assert.Equal([1], ListChanges(Run("elected", Crash("nodes: [0, 1]"))));

    [Fact]
    public void With_a_fixed_patience_two_dead_sites_in_a_row_stall_only_one_episode()
    {
        var run = Run("elected", Crash("nodes: [0, 1]"), "consensus.patience=2");

        Assert.Equal([1], run.Reports.Where(report => report.Counts.Lost > 0).Select(report => report.Episode));
        Assert.Equal([2], ListChanges(run));
    }

    [Fact]
    public void Raft_keeps_the_winner_of_its_election_instead_of_the_next_in_line() =>
        Assert.Equal([1], ListChanges(Run("elected", "gmuc.consensus=raft", Crash("nodes: [0, 1, 2]"))));

    [Fact]
    public void A_local_chain_keeps_its_leader_too()
    {
        const string Fault = "faults=[{kind: crash, on: devices, layer: local, nodes: [1]}]";

        Assert.InRange(ListChanges(Run("turns", Fault)).Length, 2, 10);
        Assert.InRange(ListChanges(Run("elected", Fault)).Length, 0, 1);
    }

    private static string Crash(params string[] victims) =>
        $"faults=[{string.Join(',', victims.Select(one => $"{{kind: crash, on: mec-nodes, layer: global, {one}}}"))}]";

    private static int[] ListChanges(FinishedRun run) =>
        [.. run.Reports.Where(report => report.Counts.ViewChanges > 0).Select(report => report.Episode)];

    private static FinishedRun Run(string leader, params string[] settings) => SchemeRuns.Run(
        "two-layer",
        [
            "episodes=10", "network.mec-nodes=7", "network.devices-per-mec=4", "attacks.malicious-fraction=0",
            "attacks.malfunctioning-mec-nodes=0", "consensus.view-timeout=1000 t", $"consensus.leader={leader}",
            .. settings,
        ]);
}
