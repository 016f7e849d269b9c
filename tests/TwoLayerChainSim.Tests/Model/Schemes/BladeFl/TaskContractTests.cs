using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Schemes.BladeFl;

namespace TwoLayerChainSim.Tests.Model.Schemes.BladeFl;

/// <summary>Tests of a task's contract against balances computed by hand.</summary>
public class TaskContractTests
{
    [Theory]
    [InlineData(100_000)]
    [InlineData(4)]
    public void The_stakes_and_payments_of_the_contract_balance(double deposit)
    {
        var run = SchemeRuns.Create("blade-fl");
        var options =
            new BladeFlOptions { Clients = 5, Stake = 10, Deposit = deposit, BlockReward = 3, SampleCost = 0.01 };
        var contract = new TaskContract(run.World, run.Tasks[0].Task, options);
        var clients = contract.SelectClients(Enumerable.Range(0, 12));
        Assert.Equal(5, clients.Length);
        Assert.Equal(deposit + 50, contract.Deposit.InTokens);

        var (caught, honest) = (clients[0], clients[1..]);
        var payments = contract.Settle(clients, [caught], honest, miner: honest[0]);

        // 40 samples at half to one and a half times the usual cost; a caught client's stake stays in the contract.
        var paid = payments.Sum(payment => payment.Amount.InTokens);
        Assert.Equal(deposit + 10 - paid, contract.Deposit.InTokens, 1e-9);
        Assert.All(payments.SkipLast(1), payment => Assert.InRange(payment.Amount.InTokens, 0.2, 0.6));
        Assert.Equal(3, payments[^1].Amount.InTokens);
        Assert.Equal(0, Balance(caught));
        Assert.Equal(10 + payments[1].Amount.InTokens, Balance(honest[1]), 1e-9);
        Assert.All(Enumerable.Range(0, 12).Except(clients), device => Assert.Equal(10, Balance(device)));
        Assert.DoesNotContain(caught, contract.SelectClients(Enumerable.Range(0, 12)));

        double Balance(int device) => contract.Books.Balances[new Account(AccountOwner.Device, device)].InTokens;
    }
}
