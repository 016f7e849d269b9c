using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Model.Schemes.Episodes.Tallies;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>The words for a <see cref="PayDecision"/>: prices, frequencies, pay and the bill.</summary>
internal sealed class PayText(PayDecision decision, ObservedPoint point)
{
    /// <summary>The bills of the decision are those of an average task.</summary>
    private int Tasks => point.Settings.World.Tasks;

    public string DescribeBill()
    {
        var publisher = Tasks > 1 ? "Together, the publishers pay" : "The publisher pays";
        return decision.TrainingHz is null
            ? "Nobody is paid."
            : $"{publisher} {PaymentCaveats.FormatTokens(Tasks * decision.Bill)} tokens per episode.";
    }

    public string Describe()
    {
        if (decision.TrainingHz is not { } hz)
        {
            return DescribeBill();
        }

        var price = decision.Price is { } prices ? $" for {Format(prices)} tokens a minute" : "";
        var pay = decision.Pay is { } tokens ? $"and earn {Format(tokens)} tokens per used update" : "but earn nothing";
        var incentive = SetupText.NameIncentive(point) ?? "the incentive";
        return $"Under {incentive}, devices train at {Format(hz, unit: 1e9)} GHz{price}, "
            + $"{pay}. {DescribeBill()}{DescribeDesignBill()}";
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
            && !point.Run.Scenario.IsSet("learning.partition");
        return canVary ? $"{Fact}; vary it with --set learning.partition=quantity-skew." : $"{Fact}.";
    }

    private static string Format(Extremes values, double unit = 1)
    {
        var low = EstimateText.Significant(values.Low / unit, digits: 2);
        var high = EstimateText.Significant(values.High / unit, digits: 2);
        return low == high ? low : $"{low} to {high}";
    }

    private string DescribeDesignBill() => decision.DesignBill == 0
        ? string.Empty
        : $" {point.Label}'s own rewards add {EstimateText.Significant(Tasks * decision.DesignBill, digits: 3)} "
            + "to that.";
}
