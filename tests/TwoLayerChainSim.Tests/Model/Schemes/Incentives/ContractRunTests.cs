using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Tests.Model.Incentives.Coupling;

namespace TwoLayerChainSim.Tests.Model.Schemes.Incentives;

/// <summary>
/// The contract on the network: what honest and malicious devices earn in two-layer runs that really train, where the
/// update check finds tampered labels.
/// </summary>
public class ContractRunTests
{
    private static readonly string[] Attacked =
    [
        SchemeRuns.Training, "incentive=contract", "episodes=5", "attacks.malicious-fraction=0.3",
        "aggregation.roni-tolerance=0.1",
    ];

    [Fact]
    public void Malicious_devices_earn_less_than_honest_ones_over_the_episodes()
    {
        var run = SchemeRuns.Run("two-layer", Attacked);
        Assert.True(Earned(run, Malicious) < 0.5 * Earned(run, Honest));
        Assert.True(Malicious(run.Last).Income < Honest(run.Last).Income);
    }

    [Fact]
    public void Malicious_devices_are_chosen_less_often_than_honest_ones()
    {
        var run = SchemeRuns.Run("two-layer", Attacked);
        Assert.True(Malicious(run.Last).SelectionRate < 0.5 * Honest(run.Last).SelectionRate);
    }

    [Fact]
    public void Without_validation_malicious_devices_earn_as_much_as_honest_ones()
    {
        // Control case for the tests above.
        var run = SchemeRuns.Run("two-layer", [.. Attacked, "two-layer.quality-check=none"]);
        Assert.True(Earned(run, Malicious) > 0.5 * Earned(run, Honest));
        Assert.True(Malicious(run.Last).SelectionRate > 0.5 * Honest(run.Last).SelectionRate);
    }

    [Fact]
    public void Payments_equal_device_incomes_plus_block_rewards_and_the_accounts_balance()
    {
        var run = SchemeRuns.Run("two-layer", Attacked);
        var books = ((ContractIncentive)run.Run.Tasks[0].Task.Incentive).Books;
        Assert.Null(new TokenAudit().Problem(books));
        var paid = run.Reports.Aggregate(Tokens.Zero, (sum, report) => sum + report.Incentive.Payment);
        Assert.Equal(paid, books.Supply);
        var devices = books.Balances.Where(account => account.Key.Owner == AccountOwner.Device)
            .Sum(account => account.Value.Micro);
        var malicious = run.Run.World.IsMalicious.Count(isMalicious => isMalicious);
        var honest = run.Run.World.IsMalicious.Length - malicious;
        Assert.Equal(devices / 1e6, (honest * Earned(run, Honest)) + (malicious * Earned(run, Malicious)), 1e-6);
    }

    [Fact]
    public void The_global_chain_records_every_payment_of_the_books()
    {
        var run = SchemeRuns.Run("two-layer", Attacked);
        var books = ((ContractIncentive)run.Run.Tasks[0].Task.Incentive).Books;
        var recorded =
            from block in run.Run.Tasks[0].Scheme.Chains[^1].Chain.Blocks
            from entry in block.Transactions
            where entry.Kind == TransactionKind.Payment
            select (Entry: entry, Episode: block.Header.Height + 1);
        var paid = books.Journal.Where(entry => entry.From is not null).ToArray();
        Assert.Equal(paid.Length, recorded.Count());
        Assert.All(paid.Zip(recorded), pair =>
            Assert.Equal(run.Run.World.CreatePaymentEntry(pair.First, pair.Second.Episode), pair.Second.Entry));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Payments_increase_the_size_and_the_delay_of_a_block(string scheme)
    {
        // Twelve devices, one of which is due nothing; the leader sends the block to two others at 1 Gbit/s.
        var unpaid = Paid(scheme, _ => 0);
        var paid = Paid(scheme, device => device);
        Assert.Equal(2 * 11 * 256, paid.Effort.BackboneBits - unpaid.Effort.BackboneBits);
        Assert.Equal(11 * 256, (paid.Delay.GlobalChain - unpaid.Delay.GlobalChain).Nanoseconds, 1.0);
    }

    [Fact]
    public void A_device_that_is_slower_than_agreed_is_late_and_earns_nothing()
    {
        var run = SchemeRuns.Run(
            "two-layer", "incentive=contract", "episodes=1", "faults=[{kind: slow-device, fraction: 1, factor: 2.5}]");
        Assert.Equal(run.First.Counts.Selected, run.First.Incentive.Late);
        Assert.Equal(Tokens.Zero, run.First.Incentive.Payment);
    }

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("flchain")]
    [InlineData("blockfl-bft")]
    public void Schemes_without_reputations_pay_contracts_too(string scheme)
    {
        var run = SchemeRuns.Run(scheme, "incentive=contract");
        Assert.All(run.Reports, report => Assert.True(report.Incentive.Payment > Tokens.Zero));
    }

    private static EpisodeReport Paid(string scheme, Func<int, long> micro) => SchemeRuns.Execute(SchemeRuns.Compose(
        scheme, [.. SchemeRuns.Constant, "episodes=1"], incentive: new GivenTerms(job => new(job.Device))
        {
            Dues = work =>
                [.. work.Used.Select(device => new Payment(new(AccountOwner.Device, device), new(micro(device))))],
        })).First;

    private static GroupEarnings Honest(EpisodeReport report) => report.Incentive.Honest!.Value;

    private static GroupEarnings Malicious(EpisodeReport report) => report.Incentive.Malicious!.Value;

    private static double Earned(FinishedRun run, Func<EpisodeReport, GroupEarnings> group) =>
        run.Reports.Sum(report => group(report).Income);
}
