namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>The terms on which a device computes one update by DP-SGD.</summary>
/// <param name="Number">The number of the device's update, from 1. It names the stream, so no noise repeats.</param>
/// <param name="Steps">The number of gradient steps; 0 once the budget is spent.</param>
/// <param name="Mechanism">The sampling rate of a step, and its noise as a multiple of the clipping norm.</param>
/// <param name="Clip">The norm to which each sample's gradient is clipped.</param>
internal sealed record DpSgdTerms(int Number, int Steps, SampledGaussian Mechanism, double Clip)
{
    /// <summary>Returns the standard deviation of the noise in each parameter of one step's gradient.</summary>
    public double GetGradientDeviation(int samples) => Mechanism.Noise * Clip / (Mechanism.Rate * samples);
}

/// <summary>The budgets of devices that train by DP-SGD. They last for a run, over all successive tasks.</summary>
/// <remarks>
/// Epsilon bounds the effect of one sample being used or left out, while the device's number of samples is public.
/// The Rényi accountant gives an upper bound, and is fast enough for many devices of different sizes.
/// </remarks>
/// <param name="episodes">The number of updates for which a budget must last.</param>
internal sealed class DpSgdBudget(PrivacyOptions options, TrainingOptions training, int episodes)
{
    /// <summary>The search for the noise may end just below it, which would overspend.</summary>
    private const double NoiseMargin = 1 + 1e-9;

    private readonly Dictionary<int, Spending> _spendingByDevice = [];
    private readonly Dictionary<(double Budget, int Batches), SampledGaussian> _mechanisms = [];
    private readonly Dictionary<Spending, double> _epsilons = [];

    /// <summary>Charges an update before it is computed, so it counts whatever becomes of it.</summary>
    /// <param name="samples">The number of all samples of the device, which must not change.</param>
    public DpSgdTerms Charge(int device, int samples) => ChargePool([device], samples);

    /// <summary>Charges an update on the samples of several devices, within the smallest of their budgets.</summary>
    /// <param name="devices">At least one device. These devices must always be charged together.</param>
    public DpSgdTerms ChargePool(ImmutableArray<int> devices, int samples)
    {
        var batches = CountBatches(samples);
        var mechanism = Calibrate(devices.Min(options.GetBudget), batches);
        var earlier = _spendingByDevice.GetValueOrDefault(devices[0]);
        var steps = earlier.Updates < episodes ? batches * training.LocalEpochs : 0;
        foreach (var device in devices)
        {
            _spendingByDevice[device] = new(mechanism, earlier.Updates + 1, earlier.Steps + steps);
        }

        return new DpSgdTerms(earlier.Updates + 1, steps, mechanism, options.Clip);
    }

    /// <summary>Returns the terms on which an observer imitates a device's sampling and clipping.</summary>
    public DpSgdTerms GetTermsWithoutNoise(int samples)
    {
        var batches = CountBatches(samples);
        return new DpSgdTerms(Number: 1, batches * training.LocalEpochs, new(0, 1.0 / batches), options.Clip);
    }

    /// <summary>Returns the epsilon that a device has spent so far.</summary>
    public double ComputeEpsilon(int device)
    {
        if (!_spendingByDevice.TryGetValue(device, out var spent))
        {
            return 0;
        }

        if (!_epsilons.TryGetValue(spent, out var epsilon))
        {
            epsilon = _epsilons[spent] = spent.Mechanism.Epsilon(spent.Steps, options.Delta, Accountant.Renyi);
        }

        return epsilon;
    }

    /// <summary>Returns the largest and the mean epsilon of some devices; null before the first update.</summary>
    public (double Largest, double Mean)? Summarise(IReadOnlyList<int> devices) =>
        _spendingByDevice.Count == 0 ? null : (devices.Max(ComputeEpsilon), devices.Average(ComputeEpsilon));

    private int CountBatches(int samples) => Math.Max(1, (samples + training.BatchSize - 1) / training.BatchSize);

    /// <param name="batches">The steps of an epoch, in which each sample is drawn once on average.</param>
    private SampledGaussian Calibrate(double budget, int batches)
    {
        if (!_mechanisms.TryGetValue((budget, batches), out var mechanism))
        {
            var rate = 1.0 / batches;
            var steps = episodes * training.LocalEpochs * batches;
            var noise = SampledGaussian.NoiseFor(budget, rate, steps, options.Delta, Accountant.Renyi);
            mechanism = _mechanisms[(budget, batches)] = new(noise * NoiseMargin, rate);
        }

        return mechanism;
    }

    private readonly record struct Spending(SampledGaussian Mechanism, int Updates, int Steps);
}
