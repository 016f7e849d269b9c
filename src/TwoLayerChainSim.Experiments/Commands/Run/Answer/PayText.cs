using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Run.Answer;

/// <summary>The words for a <see cref="PayDecision"/>: prices, frequencies, pay, the bill and the energy.</summary>
internal sealed class PayText(PayDecision decision, ObservedPoint point)
{
    /// <summary>The share that rounds to 0 %.</summary>
    public const double NegligibleShare = 0.005;

    private bool HasGame => IncentiveCatalog.HasGame(point.Settings.Incentive);

    private string Bill => (point.Settings.World.Tasks > 1 ? "A task's publisher" : "The publisher")
        + $" pays {PaymentCaveats.FormatTokens(decision.Bill)} tokens per episode";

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
        return $"Under {NameIncentive()}, devices train at {Format(hz, unit: 1e9)} GHz{price}, {pay}. {Bill}."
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

    /// <summary>Says in three sentences who works how fast, what that costs and saves, and who earns.</summary>
    public string Summarise(MetricTable table)
    {
        if (decision.TrainingHz is not { } hz)
        {
            return Describe();
        }

        var law = HasMeasuredPhone ? " on our measured phone" : " (cubic power law)";
        var energy =
            decision.EnergySaved is { } saved ? $", and computing takes {CompareWithFullSpeed(saved)}{law}" : "";
        double? FindIncome(string metric) =>
            MetricRanking.Collect(table.Rows, MetricCatalog.Find(metric)).FirstOrDefault()?.Mean;
        var incomes = (FindIncome("income_malicious"), FindIncome("income_honest")) is ({ } attacker, { } honest)
            ? $" An attacker earns {Format(new(attacker, attacker))} tokens per episode, and an honest device "
                + $"{Format(new(honest, honest))}."
            : string.Empty;
        return $"Under {NameIncentive()}, {EstimateText.Percent(decision.HiredShare)} of the admitted devices train, "
            + $"with CPUs at {Format(hz, unit: 1e9)} GHz. {Bill}{energy}.{incomes}{DescribeDesignBill()}";
    }

    public string DescribeEnergy()
    {
        if (decision.TrainingHz is null || decision.EnergySaved is not { } saved)
        {
            return string.Empty;
        }

        var sentence = $"Computing takes {CompareWithFullSpeed(saved)}";
        return HasMeasuredPhone && decision.EnergySavedBySquareLaw is { } byLaw
            ? $"{sentence} on our measured phone, and {DescribeSaving(byLaw)} if energy grows with the square of "
                + "the frequency, as the papers assume."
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

    private static string CompareWithFullSpeed(double saved) =>
        $"{DescribeSaving(saved)} energy {(Math.Abs(saved) < NegligibleShare ? "as" : "than")} at full speed";

    private static string Format(Extremes values, double unit = 1)
    {
        var low = EstimateText.Significant(values.Low / unit, digits: 2);
        var high = EstimateText.Significant(values.High / unit, digits: 2);
        return low == high ? low : $"{low} to {high}";
    }

    private string NameIncentive()
    {
        if (HasGame && IncentiveCatalog.HasContract(point.Settings.Incentive))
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
