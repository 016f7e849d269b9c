using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Incentives.Coupling;

/// <summary>Tests incentives with faster devices, and two incentives combined.</summary>
public class IncentiveEffectTests
{
    [Fact]
    public void Faster_processors_do_not_slow_a_stackelberg_run()
    {
        static SimDuration Delay(params string[] settings) =>
            SchemeRuns.Run(
                "two-layer", ["incentive=stackelberg", "devices.cpu-min=2 GHz", .. settings]).First.Delay.Total;

        Assert.True(Delay("devices.cpu-max=30 GHz") <= Delay());
        Assert.True(Delay("devices.cpu-max=30 GHz", "devices.consensus-cpu=0 Hz") > Delay());
    }

    [Theory]
    [InlineData(0.5e9, true)]
    [InlineData(2.5e9, false)]
    public void The_combined_incentive_applies_both_conditions_and_both_payments(double paceHz, bool isSlowChipTaken)
    {
        DeviceJob[] jobs =
            [new(0, 4e8, 8e8, 3e9, 0.9), new(1, 4e8, 8e8, 2e9, 0.9), new(2, 4e8, 8e8, 3e9, Reputation: 0.01)];
        var context =
            new IncentiveContext(0, new() { Stackelberg = new() { PaceHz = paceHz } }, SchemeRuns.World().Streams);
        (IReadOnlyList<DeviceTerms> Terms, long Paid) Play(IncentiveEntry entry)
        {
            var incentive = entry.Create(context);
            return (incentive.Offer(1, jobs), incentive.Settle(new(1, [0], [])).Sum(payment => payment.Amount.Micro));
        }

        var (both, contract, prices) =
            (Play(CombinedIncentive.Entry), Play(ContractIncentive.Entry), Play(StackelbergIncentive.Entry));

        Assert.Equal([true, isSlowChipTaken, false], both.Terms.Select(terms => terms.TakesPart));
        Assert.Equal(Math.Max(paceHz, contract.Terms[0].TrainingHz!.Value), both.Terms[0].TrainingHz!.Value, 1e3);
        Assert.Equal(contract.Paid + prices.Paid, both.Paid);
    }
}
