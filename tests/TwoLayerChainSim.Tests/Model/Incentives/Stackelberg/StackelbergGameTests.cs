using TwoLayerChainSim.Model.Incentives.Shapley;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Tests.Support;
using static TwoLayerChainSim.Tests.Model.Incentives.Stackelberg.StackelbergCases;

namespace TwoLayerChainSim.Tests.Model.Incentives.Stackelberg;

/// <summary>
/// Whole rounds of the game: Fig. 2 of the paper, and what happens to clients that prices do not suit.
/// </summary>
public class StackelbergGameTests
{
    [Fact]
    public void The_setting_of_Fig_2_gives_the_reference_totals_under_published_and_exact_play()
    {
        foreach (var row in Reference.At("fig2").EnumerateArray())
        {
            var clients = Enumerable.Repeat(Client(10, row.Number("psi")), row.GetProperty("N").GetInt32()).ToArray();
            var options = new StackelbergOptions { MiningBudget = 5 * clients.Length, IsSelective = false };
            var published = Play(options with { Client = ClientRule.Published, Leader = LeaderRule.PublishedComplete });
            AssertClose(row.Number("Rt"), published.Clients[0].Bounds.Training);
            AssertClose(row.Number("pt"), published.Clients[0].Prices!.Value.TrainingPerMinute);
            AssertClose(row.Number("clients_total_published"), published.ClientUtility);
            AssertClose(row.Number("mo_published_f_identity"), published.ModelOwnerUtility);

            var incomplete =
                Play(options with { Client = ClientRule.Published, Leader = LeaderRule.PublishedIncomplete });
            AssertClose(row.Number("mo_incomplete_f_identity"), incomplete.ModelOwnerUtility);

            var capped = Play(options with { Client = ClientRule.Capped, Leader = LeaderRule.PublishedComplete });
            AssertClose(row.Number("clients_total_capped_exact"), capped.ClientUtility);

            var exact = Play(options with { Margin = 0 });
            AssertClose(row.Number("mo_leader_optimum_f_identity"), exact.ModelOwnerUtility);
            AssertClose(row.Number("clients_total_at_leader_optimum"), exact.ClientUtility);

            StackelbergOutcome Play(StackelbergOptions game) => new StackelbergGame(game, clients).Play(Draws);
        }
    }

    [Fact]
    public void A_client_that_declines_the_published_prices_gets_a_second_quote()
    {
        var outcome = Play(
            new() { Leader = LeaderRule.PublishedComplete, Client = ClientRule.Published, IsSelective = false },
            Client(5), Client(10, limit: 3));
        Assert.Equal(
            [ClientDecision.AsQuoted, ClientDecision.Requoted], outcome.Clients.Select(client => client.Decision));
        Assert.Contains("do not suit: TooFast", outcome.Clients[1].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void The_share_of_a_client_that_abstains_goes_to_the_others()
    {
        var outcome = Play(new(), Client(10), Client(10), Client(10, deadline: 2, limit: 3));
        Assert.Equal(ClientDecision.Abstains, outcome.Clients[2].Decision);
        Assert.Contains("within the deadline of 2 min", outcome.Clients[2].Reason, StringComparison.Ordinal);
        AssertClose(1250.0 / 2, outcome.Clients[0].Bounds.Training);
        AssertClose(1250.0 / 3, outcome.Clients[2].Bounds.Training);
    }

    [Fact]
    public void A_client_that_has_no_time_for_all_its_work_trains_the_largest_part_that_fits()
    {
        var outcome =
            Play(new() { WorkShareMin = 0.1, IsSelective = false }, Client(10), Client(10, 2, deadline: 3, limit: 2));
        Assert.Equal(ClientDecision.WorkCut, outcome.Clients[1].Decision);
        AssertClose(4, outcome.Clients[1].Work.TrainingGhzMinutes);
        AssertClose(2, outcome.Clients[1].Reply.TrainingGhz);
    }

    [Fact]
    public void Two_clients_whose_work_is_cut_and_one_that_takes_part_stay_within_the_budget()
    {
        // 0.18 is there for training. The first client gets 0.1001, the second one its share of 0.06, the last one what
        // is left.
        var outcome = Play(
            new() { Budget = 300.18, MiningBudget = 300, WorkShareMin = 0.1, IsSelective = false },
            Client(10), Client(10, deadline: 5), Client(10, deadline: 5));
        Assert.Equal(
            [ClientDecision.AsQuoted, ClientDecision.WorkCut, ClientDecision.WorkCut],
            outcome.Clients.Select(client => client.Decision));
        var paid = outcome.Clients.Select(client => client.Reply.TrainingPaid).ToArray();
        AssertClose(0.06, paid[1]);
        AssertClose(0.18, paid.Sum());
    }

    [Fact]
    public void With_diminishing_returns_the_largest_client_is_selected_first()
    {
        // Alone each of them is worth its cost of about 1.5: f(4) = 1.65, f(10) = 2.59. Together they are not: f(14) =
        // 2.82.
        var outcome =
            Play(new() { Value = ModelValue.Saturating, ValueScale = 3, ValueReference = 5 }, Client(4), Client(10));
        Assert.Equal(
            [ClientDecision.NotTaken, ClientDecision.AsQuoted], outcome.Clients.Select(client => client.Decision));
    }

    [Fact]
    public void A_client_that_costs_more_than_it_adds_is_not_taken()
    {
        var outcome = Play(
            new() { Contribution = new() { Reading = ContributionReading.Sum } }, Client(10), Client(5), Client(1.4));
        Assert.Equal(
            [ClientDecision.AsQuoted, ClientDecision.AsQuoted, ClientDecision.NotTaken],
            outcome.Clients.Select(client => client.Decision));
        Assert.Contains("adds 1.4 to the value and costs 1.5", outcome.Clients[2].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_budget_every_client_abstains()
    {
        var outcome = Play(new() { Budget = 0, MiningBudget = 0, WorkShareMin = 0.1 }, Client(10), Client(5));
        Assert.All(outcome.Clients, client => Assert.Equal(ClientDecision.Abstains, client.Decision));
        Assert.All(outcome.Clients, client => Assert.False(client.Reply.TakesPart));
        Assert.Equal((0, 0, 0), (outcome.Payment, outcome.ClientUtility, outcome.ModelOwnerUtility));
    }

    [Fact]
    public void At_price_0_clients_abstain_under_every_rule()
    {
        foreach (var strategy in Enum.GetValues<ClientRule>())
        {
            var reply = strategy.Reply(Client(), new(0, 0), new(25, 5));
            Assert.Equal((false, 0.0), (reply.TakesPart, reply.Utility));
        }
    }

    [Fact]
    public void Infeasible_work_is_reported_with_the_allowed_range()
    {
        Assert.Equal(
            "deadline is 4 min, must be at least 6 to do 10 + 5 GHz min at up to 2.5 GHz",
            Client(deadline: 4, limit: 2.5).Problem);
        Assert.Equal("works are 0 and 0 GHz min, must be at least 0 and not both 0", Client(0, 0).Problem);
        Assert.Null(Client(deadline: 6, limit: 2.5).Problem);
    }

    private static StackelbergOutcome Play(StackelbergOptions options, params ClientWork[] clients) =>
        new StackelbergGame(options, clients).Play(Draws);
}
