using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Run.Answer;

/// <summary>The words for a <see cref="PayDecision"/>: prices, frequencies, pay, the bill and the energy.</summary>
internal sealed class PayText(PayDecision decision, ObservedPoint point)
{
    /// <summary>The share that rounds to 0 %.</summary>
    private const double NegligibleShare = 0.005;

    private bool HasGame => point.Settings.Incentive != ContractIncentive.Entry.Name;

    private bool HasMeasuredPhone =>
        point.Settings.World.Devices is { Power: PowerModel.Measured, EnergyCoefficient: 0 };

    public string Describe()
    {
        if (decision.TrainingHz is not { } hz)
        {
            return $"Nobody is paid under {NameIncentive()}.";
        }

        var price = decision.Price is { } prices ? $" for {Format(prices)} tokens a minute" : "";
        var pay = decision.Pay is { } tokens ? $"and earn {Format(tokens)} tokens per used update" : "but earn nothing";
        var publisher = point.Settings.World.Tasks > 1 ? "A task's publisher" : "The publisher";
        return $"Under {NameIncentive()}, devices train at {Format(hz, unit: 1e9)} GHz{price}, {pay}. "
            + $"{publisher} pays {EstimateText.Significant(decision.Bill, digits: 3)} tokens per episode."
            + DescribeDesignBill();
    }

    /// <summary>Says why the game treats the devices alike; empty if it does not.</summary>
    public string DescribeEqualWork()
    {
        if (!decision.HasEqualTerms)
        {
            return string.Empty;
        }

        const string Fact = "All get the same price because their work is equal";
        var canVary = point.Settings.World.Learning.Table is null && !point.ProgramLoadsOwnData
            && !point.Run.Scenario.IsChosen("learning.partition");
        return canVary ? $"{Fact}; vary it with --set learning.partition=quantity-skew." : $"{Fact}.";
    }

    /// <summary>Says how many of the selected devices do not work, and why; empty if nearly all do.</summary>
    public string DescribeRefusals()
    {
        var share = 1 - decision.HiredShare;
        if (share < NegligibleShare)
        {
            return string.Empty;
        }

        var reason = decision.Refusals[0].Key switch
        {
            Refusal.TooSlow => "they are too slow for the terms",
            Refusal.NoShare => "their few samples earn no share of any budget",
            Refusal.SmallBudget => "the budget does not cover their cost",
            _ => "they cost the publisher more than they add",
        };
        var because = decision.Refusals.Length > 1 ? "mainly because" : "because";
        return $"{EstimateText.Percent(share)} of the selected devices do not train, {because} {reason}.";
    }

    public string DescribeEnergy()
    {
        if (decision.TrainingHz is null || decision.EnergySaved is not { } saved)
        {
            return string.Empty;
        }

        var than = Math.Abs(saved) < NegligibleShare ? "as" : "than";
        var sentence = $"Computing takes {DescribeSaving(saved)} energy {than} at full speed";
        return HasMeasuredPhone && decision.EnergySavedBySquareLaw is { } byLaw
            ? $"{sentence} on our measured phone, and {DescribeSaving(byLaw)} by the papers' law."
            : $"{sentence}.";
    }

    public IEnumerable<StudyFinding> ListEnergyFindings()
    {
        if (decision.EnergySaved is null)
        {
            yield break;
        }

        yield return new(
            "energy", Importance.Detail,
            "The energy of computing covers training and checks, but not waiting, votes, mining or the radio; "
            + $"compare --incentive none,{point.Settings.Incentive} measures all of it.");
        if (HasMeasuredPhone)
        {
            yield return new Caveat(
                CaveatKind.OneProfile,
                "The energy is that of one measured phone, on which a slow clock saves little or nothing. The papers' "
                + "law is --set devices.energy-coefficient=1e-28.");
        }
    }

    public IEnumerable<FollowUp> ListFollowUps()
    {
        if (HasGame)
        {
            var budget = point.Run.Scenario[IncentiveAxes.GameBudget].Value.Number;
            var axis = $"{IncentiveAxes.GameBudget}={CsvNumbers.Text(budget)},{CsvNumbers.Text(2 * budget)}";
            yield return FollowUp.CreateSweep(point.Run.Scenario, "with twice the budget", axis);
        }
    }

    private static string Format(Extremes values, double unit = 1)
    {
        var low = EstimateText.Significant(values.Low / unit, digits: 2);
        var high = EstimateText.Significant(values.High / unit, digits: 2);
        return low == high ? low : $"{low} to {high}";
    }

    private string NameIncentive()
    {
        if (point.Settings.Incentive == CombinedIncentive.Entry.Name)
        {
            return "the Stackelberg game and the reputation contract";
        }

        return HasGame ? "the Stackelberg game" : "the reputation contract";
    }

    private string DescribeDesignBill() => decision.DesignBill == 0
        ? string.Empty
        : $" {point.Label}'s own rewards add {EstimateText.Significant(decision.DesignBill, digits: 3)} to that.";

    private static string DescribeSaving(double share)
    {
        if (Math.Abs(share) < NegligibleShare)
        {
            return "as much";
        }

        return $"{EstimateText.Percent(Math.Abs(share))} {(share > 0 ? "less" : "more")}";
    }
}
