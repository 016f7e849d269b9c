using FsCheck;
using FsCheck.Fluent;
using TwoLayerChainSim.Model.Incentives.Shapley;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using static TwoLayerChainSim.Tests.Model.Incentives.Stackelberg.StackelbergCases;

namespace TwoLayerChainSim.Tests.Model.Incentives.Stackelberg;

public class RedistributionTests
{
    /// <summary>
    /// When clients abstain, the whole training budget goes to the others' bounds, and no payment exceeds its bound.
    /// </summary>
    [Fact]
    public void The_payment_bounds_of_the_participants_sum_to_the_budget() => Prop.ForAll(Arb.From(Groups), clients =>
    {
        var options = new StackelbergOptions
        {
            Budget = 40 + clients.Length,
            MiningBudget = clients.Length,
            IsSelective = false,
            WorkShareMin = 1,
            Contribution = new() { Reading = ContributionReading.Sum },
        };
        var taking =
            new StackelbergGame(options, clients).Play(Draws).Clients.Where(client => client.TakesPart).ToArray();
        return taking.Length == 0
            || (Math.Abs(taking.Sum(client => client.Bounds.Training) - 40) < 1e-9
                && taking.All(client => client.Reply.TrainingPaid <= client.Bounds.Training * (1 + 1e-9)));
    }).QuickCheckThrowOnFailure();
}
