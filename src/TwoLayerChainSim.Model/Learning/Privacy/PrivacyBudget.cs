using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>
/// The differential-privacy budget of one learning task. It sets the noise of each episode and tracks each device's
/// spending.
/// </summary>
/// <remarks>
/// <em>Noise</em> is the noise scale divided by the sensitivity, the largest effect that the protected data can have on
/// an update. The budget is counted as a <em>cost</em> that adds up exactly over a device's updates: 1 / noise² for
/// Gaussian noise, and 1 / noise, which is epsilon, for Laplace noise.
/// </remarks>
/// <param name="episodes">Episodes for which the budget must last, at least 1.</param>
public sealed class PrivacyBudget(PrivacyOptions options, int episodes)
{
    /// <summary>
    /// With the option <c>Decay</c>, the planned number of episodes is multiplied by this factor whenever the model's
    /// loss stops falling. Each remaining episode then gets more of the budget, and so less noise.
    /// </summary>
    private const double DecayFactor = 0.8;

    private readonly double _totalCost = ComputeTotalCost(options, episodes);
    private readonly Dictionary<int, double> _spentByDevice = [];
    private readonly Dictionary<double, double> _epsilonByCost = [];

    /// <summary>The cost of all ended episodes: the spending of a device that sent an update in each.</summary>
    private double _spent;

    private double _plannedEpisodes = episodes;
    private double _previousLoss = double.PositiveInfinity;
    private int _endedEpisodes;

    /// <summary>True when devices add noise to finished updates. DP-SGD has a budget of its own.</summary>
    public bool IsActive => options.PerturbsUpdates;

    /// <summary>
    /// The noise of the current episode, with the remaining budget split equally over the remaining planned episodes.
    /// Infinite once the budget is spent.
    /// </summary>
    public double Noise => options.Noise == PrivacyNoise.Laplace ? 1 / EpisodeCost : 1 / Math.Sqrt(EpisodeCost);

    /// <summary>The cost of the current episode.</summary>
    private double EpisodeCost => (_totalCost - _spent) / Math.Max(1, _plannedEpisodes - _endedEpisodes);

    /// <summary>Ends an episode: charges its cost to the senders and updates the planned number of episodes.</summary>
    /// <param name="senders">Devices that sent an update.</param>
    /// <param name="loss">
    /// The test loss of the new global model (not a privacy loss); null if the model was not evaluated.
    /// </param>
    public void Ended(IEnumerable<int> senders, double? loss)
    {
        foreach (var device in senders)
        {
            _spentByDevice[device] = _spentByDevice.GetValueOrDefault(device) + EpisodeCost;
        }

        // The last planned episode uses up the budget exactly, so that rounding leaves no remainder.
        var hasPlannedEpisodesLeft = _plannedEpisodes - _endedEpisodes > 1;
        _spent = hasPlannedEpisodesLeft ? _spent + EpisodeCost : _totalCost;
        _endedEpisodes++;
        var hasStoppedImproving = loss >= _previousLoss; // False for a null loss.
        if (options.Decay && hasStoppedImproving)
        {
            _plannedEpisodes = Math.Floor(DecayFactor * _plannedEpisodes);
        }

        _previousLoss = loss ?? _previousLoss;
    }

    /// <summary>
    /// Returns the maximum and the mean over devices of the epsilon spent so far. It comes from the exact analysis of
    /// the noise that was added, even if an approximate formula chose that noise.
    /// </summary>
    /// <param name="devices">Devices of the task, at least 1.</param>
    public (double Largest, double Mean) Spent(int devices)
    {
        double[] epsilons = [.. _spentByDevice.Values.Order().Select(Epsilon)];
        return (epsilons.LastOrDefault(), epsilons.Sum() / devices);
    }

    /// <summary>Returns the epsilon that a device has spent so far; null without noise.</summary>
    internal double? FindEpsilon(int device) =>
        !IsActive ? null : _spentByDevice.TryGetValue(device, out var cost) ? Epsilon(cost) : 0;

    /// <summary>Returns the standard deviation of the noise that <see cref="Protect"/> adds to a parameter.</summary>
    internal double GetDeviation(int samples)
    {
        var deviationPerScale = options.Noise == PrivacyNoise.Laplace ? Math.Sqrt(2) : 1;
        return EpisodeCost == 0 ? 0 : deviationPerScale * Noise * options.Sensitivity(samples);
    }

    /// <summary>Clips an update and adds noise. Returns zeros once the budget is spent.</summary>
    /// <param name="samples">Samples on which the device trained.</param>
    public float[] Protect(ReadOnlySpan<float> update, int samples, RandomStream stream)
    {
        if (EpisodeCost == 0) // The budget is spent.
        {
            return new float[update.Length];
        }

        var isGaussian = options.Noise == PrivacyNoise.Gaussian;
        var clippingFactor = Factor(update);
        var scale = Noise * options.Sensitivity(samples);
        var sent = new float[update.Length];
        for (var i = 0; i < sent.Length; i++)
        {
            var draw = isGaussian ? stream.NextNormal() : ToLaplace(stream.NextDouble());
            sent[i] = (float)((clippingFactor * update[i]) + (scale * draw));
        }

        return sent;
    }

    /// <summary>
    /// Returns the factor, at most 1, that clips an update's norm: L2 for Gaussian noise, otherwise L1.
    /// </summary>
    public double Factor(ReadOnlySpan<float> update)
    {
        var norm = options.Noise == PrivacyNoise.Gaussian
            ? Math.Sqrt(PortableMath.Dot(update, update))
            : SumOfMagnitudes(update);
        return Math.Min(1, options.Clip / norm);
    }

    /// <summary>
    /// Returns the exactly accounted epsilon of a whole run. It exceeds the configured one if the chosen formula adds
    /// too little noise. For <see cref="PrivacyUnit.Sample"/>, both are nominal.
    /// </summary>
    public static double RealEpsilon(PrivacyOptions options, int episodes) =>
        new PrivacyBudget(options, episodes).Epsilon(ComputeTotalCost(options, episodes));

    private double Epsilon(double cost)
    {
        if (options.Noise is PrivacyNoise.Laplace or PrivacyNoise.DpSgd)
        {
            return cost;
        }

        // The conversion is a numerical search, so do it once per distinct cost.
        if (!_epsilonByCost.TryGetValue(cost, out var epsilon))
        {
            epsilon = _epsilonByCost[cost] = GaussianMechanism.Epsilon(1 / Math.Sqrt(cost), options.Delta);
        }

        return epsilon;
    }

    private static double ComputeTotalCost(PrivacyOptions options, int episodes)
    {
        var epsilon = options.Epsilon;
        var delta = options.Delta;
        if (options.Noise != PrivacyNoise.Gaussian)
        {
            return epsilon;
        }

        // The total cost is 1 / noise², where noise is that of one imaginary update that spends the whole budget. If
        // each of T episodes has the noise s, the total cost is T / s², so the imaginary update has the noise s / √T.
        var noise = options.Formula switch
        {
            // The formula in the released code of Ma et al. 2022.
            PrivacyFormula.Published => Math.Sqrt(2 * Math.Log(1 / delta)) / epsilon,

            // Each episode gets an equal part of epsilon and delta.
            PrivacyFormula.Classical =>
                GaussianMechanism.ClassicalNoise(epsilon / episodes, delta / episodes) / Math.Sqrt(episodes),

            // The least noise that meets the guarantee.
            _ => GaussianMechanism.Noise(epsilon, delta),
        };
        return 1 / (noise * noise);
    }

    private static double SumOfMagnitudes(ReadOnlySpan<float> update)
    {
        var sum = 0.0;
        foreach (var value in update)
        {
            sum += Math.Abs(value);
        }

        return sum;
    }

    /// <summary>Converts a uniform number to a Laplace number of scale 1.</summary>
    private static double ToLaplace(double uniform) =>
        uniform < 0.5 ? Math.Log(Math.Max(2 * uniform, double.Epsilon)) : -Math.Log(2 * (1 - uniform));
}
