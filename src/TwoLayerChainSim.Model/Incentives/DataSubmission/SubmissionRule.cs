namespace TwoLayerChainSim.Model.Incentives.DataSubmission;

/// <summary>
/// A device's best response v(s) in the data submission game of Hu et al. 2021. The edge server pays the device two
/// amounts for a data item (datum). The server offers the first, the "profit" s. The device then asks for the second,
/// the "value" v, in return for its loss of privacy. Their upper bounds are s̄ and v̄.
/// </summary>
/// <remarks>
/// The product ηξ is the device's privacy loss per unit of value (<c>LossPerValue</c>). The symbol ε is the weight of
/// the value in the probability that the datum is submitted (<c>ValueWeight</c>).
/// For ηξ &gt; 1 and ε &gt; 0 the device's utility is concave in v, and the rule is linear: v = a s - b, Eq. (4).
/// Otherwise the utility is convex, and the rule jumps from 0 to v̄.
/// Deviation: the linear rule is clipped to [0, v̄]. The paper does not clip it, so its solution often misses the
/// optimum within the bounds (in 57 % of games with randomly drawn parameters).
/// </remarks>
/// <param name="Greatest">Maximum value v̄.</param>
/// <param name="Slope">Slope a of the linear rule; NaN if the rule is a jump.</param>
/// <param name="Offset">Offset b of the linear rule, at least 0; NaN if the rule is a jump.</param>
/// <param name="JumpsAbove">Profit above which the rule asks for v̄ instead of 0; NaN if the rule is linear.</param>
internal readonly record struct SubmissionRule(double Greatest, double Slope, double Offset, double JumpsAbove)
{
    /// <summary>True if the rule is v = a s - b, clipped to [0, v̄].</summary>
    public bool IsLinear => !double.IsNaN(Slope);

    /// <summary>Computes the rule that maximises the device's utility at every offer.</summary>
    /// <param name="options">
    /// The game's parameters. The rule ignores <c>PrivacyLeakage</c>, the degree to which the server leaks data,
    /// because only the server knows it.
    /// </param>
    public static SubmissionRule Best(DataSubmissionOptions options)
    {
        // Each unit of value pays the device 1 and costs it ηξ.
        var netLossPerValue = options.LossPerValue - 1;
        var weight = options.ValueWeight;
        if (netLossPerValue > 0 && weight > 0)
        {
            // Eq. (4) of Hu et al. 2021 in the form a s - b.
            var denominator = 2 * netLossPerValue;
            var slope = (1 / denominator) - ((1 - weight) * options.MaxValue / (2 * weight * options.MaxProfit));
            var offset = options.SensingCost / denominator;
            return new SubmissionRule(options.MaxValue, slope, offset, JumpsAbove: double.NaN);
        }

        // Asking v̄ instead of 0 changes the device's utility by netIncome (ε + (1-ε) s/s̄) + (s - SensingCost) ε. Here
        // netIncome is the payment v̄ minus its privacy loss. This advantage is linear in s, and the rule jumps where
        // it becomes positive.
        var netIncome = -netLossPerValue * options.MaxValue;
        var advantageSlope = weight + ((1 - weight) * netIncome / options.MaxProfit);
        var jump = advantageSlope > 0
            ? weight * (options.SensingCost - netIncome) / advantageSlope
            : double.PositiveInfinity;
        return new SubmissionRule(options.MaxValue, Slope: double.NaN, Offset: double.NaN, jump);
    }

    /// <summary>Returns the value that the device asks at an offer.</summary>
    /// <param name="profit">Profit s offered, at least 0.</param>
    public double Value(double profit)
    {
        if (IsLinear)
        {
            return Math.Clamp((Slope * profit) - Offset, 0, Greatest);
        }

        return profit > JumpsAbove ? Greatest : 0;
    }
}
