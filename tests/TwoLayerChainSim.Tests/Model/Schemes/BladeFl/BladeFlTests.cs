using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Schemes.BladeFl;

/// <summary>BLADE-FL (Ma et al. 2022).</summary>
public class BladeFlTests
{
    private static readonly string[] Lazy =
        [SchemeRuns.Training, "attacks.malicious-fraction=0.25", "attacks.update-attack=copy", "episodes=3"];

    [Fact]
    public void A_single_client_trains_and_then_mines_for_its_drawn_time()
    {
        string[] alone =
            [
                "network.mec-nodes=1", "network.devices-per-mec=1", "episodes=1", "blade-fl.block-time=5 s",
                .. SchemeRuns.Constant,
            ];
        var run = SchemeRuns.Run("blade-fl", alone);
        var race = 5 * run.Run.World.Streams.Stream("mining-client", 0, 1).NextExponential();

        // Storing the block adds 1 t.
        Assert.Equal(race + 0.1, (run.First.Delay.Total - run.First.Delay.Train).TotalSeconds, 1e-8);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public void The_peer_graph_is_connected_and_respects_the_peer_limit(int peers)
    {
        var run = SchemeRuns.Create("blade-fl", "network.devices-per-mec=9");
        var graph = new PeerGraph(run.World, episode: 1, [.. Enumerable.Range(0, 27)], peers);
        Assert.Equal(Enumerable.Range(0, 27), graph.SampleBlockDelays(5, 1000).Keys.Order());
        Assert.All(Enumerable.Range(0, 27), client => Assert.InRange(graph.GetPeers(client).Count, 2, peers));
    }

    [Fact]
    public void Every_client_gets_every_update_once()
    {
        var run = SchemeRuns.Run("blade-fl");
        var updates = 12 * 11 * run.Run.World.Options.UpdateBits(run.Run.Tasks[0].Task.Learning.ParameterCount);
        Assert.All(run.Reports, report => Assert.InRange(report.Effort.DownlinkBits, updates, 1.2 * updates));
    }

    [Fact]
    public void The_contract_selects_fast_cheap_clients_and_refunds_honest_ones()
    {
        var run = SchemeRuns.Run("blade-fl", "blade-fl.clients=5", "blade-fl.sample-cost=0.1");
        var books = Books(run);
        Assert.All(run.Reports, report => Assert.Equal((5, 5), (report.Counts.Selected, report.Counts.Aggregated)));
        Assert.Null(new TokenAudit().Problem(books));
        Assert.Equal(100_000 + (12 * 10), books.Supply.InTokens);

        // Training on 40 samples costs 2 to 6 tokens; unselected clients get their stakes back.
        var paid = run.Reports.Sum(report => report.Incentive.Payment.InTokens);
        Assert.Equal(100_000 - paid, books.Balances[new(AccountOwner.Contract, 0)].InTokens, 1e-6);
        Assert.InRange(paid, 2 * (3 + (5 * 2)), 2 * (3 + (5 * 6)));
        Assert.Equal(
            7,
            books.Balances.Count(account => account.Key.Owner == AccountOwner.Device && account.Value.InTokens == 10));
    }

    [Fact]
    public void Watermarks_expose_lazy_clients_which_lose_their_stakes_and_are_excluded()
    {
        var run = SchemeRuns.Run("blade-fl", [.. Lazy, "aggregation.check=watermark"]);
        Assert.Equal([(3, 3, 3), (0, 0, 0), (0, 0, 0)], run.Reports.Select(
            report => (report.Counts.SelectedMalicious, report.Counts.Rejected, report.Counts.RejectedMalicious)));
        var books = Books(run);
        Assert.All(
            run.Run.World.IsMalicious.Index(),
            device => Assert.Equal(device.Item, books.Balances[new(AccountOwner.Device, device.Index)] == Tokens.Zero));
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
        Assert.Equal(3, SchemeRuns.Run("blade-fl", Lazy).Last.Counts.SelectedMalicious);
    }

    [Fact]
    public void Lazy_clients_mine_while_the_others_train()
    {
        // A quarter of an hour of training against a race of 2 s.
        var run = SchemeRuns.Run("blade-fl", [.. Lazy, "devices.cycles-per-operation=1000000"]);
        Assert.All(run.Reports, report => Assert.True(Assert.IsType<BladeFlReport>(report.Own).IsMinerMalicious));
    }

    [Fact]
    public void A_malfunctioning_MEC_node_costs_time_and_changes_no_update()
    {
        string[] training = [SchemeRuns.Training, "radio.fading=none"];
        var honest = SchemeRuns.Run("blade-fl", training);
        var attacked = SchemeRuns.Run("blade-fl", [.. training, "attacks.malfunctioning-mec-nodes=1"]);
        Assert.Equal(honest.Model().Digest, attacked.Model().Digest);
        Assert.True(attacked.First.Delay.Upload > honest.First.Delay.Upload);
    }

    [Fact]
    public void The_round_count_formulas_match_the_reference_values()
    {
        var reference = ReferenceData.Load("bladefl.json");
        Assert.All(reference.At("kmax").EnumerateArray(), row => Assert.Equal(
            row.Number("Kmax"), ResourceSplit.MostRounds(200, 2, row.Number("theta"), (int)row.Number("tau"))));
        Assert.All(reference.At("kstar").EnumerateArray(), row => Assert.Equal(
            row.Number("K_closed"),
            ResourceSplit.BestRounds(
                row.Number("t_sum"), row.Number("alpha"), row.Number("beta"), row.Number("etaphi_over_c")), 1e-12));
    }

    private static ITokenBooks Books(FinishedRun run) => ((BladeFlScheme)run.Run.Tasks[0].Scheme).Books;
}
