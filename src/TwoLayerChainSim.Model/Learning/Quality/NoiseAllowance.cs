namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>The privacy noise in an honest update, and the bounds that an update check derives from it.</summary>
/// <remarks>
/// An update is a <em>signal</em> plus independent noise on each parameter. The thresholds of a check apply to the
/// signal. Without noise, which is the default value, every bound is exactly the plain one.
/// </remarks>
/// <param name="Deviation">The standard deviation of each parameter's noise.</param>
/// <param name="IsLaplace">True for Laplace noise, whose length varies more than that of Gaussian noise.</param>
internal readonly record struct NoiseAllowance(double Deviation, bool IsLaplace = false)
{
    /// <summary>The standard deviations by which noise may move a tested value; 1 in 700 draws does more.</summary>
    public const double Deviations = 3;

    /// <summary>The distance by which the noise may move an update along any one direction.</summary>
    public double Reach => Deviations * Deviation;

    /// <summary>Returns the greatest length of an update whose signal is within a bound.</summary>
    public double GetMaximumLength(double signalBound, int parameters)
    {
        if (Deviation == 0)
        {
            return signalBound;
        }

        var expectedSquare = (signalBound * signalBound) + (parameters * Deviation * Deviation);
        return Math.Sqrt(expectedSquare + GetSquareMargin(signalBound, parameters));
    }

    /// <summary>Returns the least component along a direction of an update whose signal has a given cosine.</summary>
    /// <remarks>
    /// The cosine of the whole update would not do. Noise draws it towards 0, which lets flipped labels pass a negative
    /// threshold, and lets honest updates fail a positive one.
    /// </remarks>
    public double GetMinimumProjection(double cosine, double length, int parameters) =>
        (cosine * EstimateSignal(length, parameters, isUpperBound: cosine < 0)) - Reach;

    /// <summary>Returns the longest or the shortest signal that an update of some length plausibly has.</summary>
    public double EstimateSignal(double length, int parameters, bool isUpperBound)
    {
        if (Deviation == 0)
        {
            return length;
        }

        var square = Math.Max(0, (length * length) - (parameters * Deviation * Deviation));
        var margin = GetSquareMargin(Math.Sqrt(square), parameters);
        return Math.Sqrt(Math.Max(0, isUpperBound ? square + margin : square - margin));
    }

    /// <summary>Returns the amount by which the squared length of an update may differ from its mean.</summary>
    private double GetSquareMargin(double signal, int parameters)
    {
        // The square is |signal|² + 2 signal · noise + |noise|². The variance of a squared draw of deviation 1 is 2 for
        // Gaussian noise, and 5 for Laplace noise.
        var ofProduct = 4 * signal * signal;
        var ofNoise = (IsLaplace ? 5 : 2) * parameters * Deviation * Deviation;
        return Reach * Math.Sqrt(ofProduct + ofNoise);
    }
}
