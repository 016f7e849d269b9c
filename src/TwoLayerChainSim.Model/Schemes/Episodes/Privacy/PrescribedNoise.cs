using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Compression;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

/// <summary>The privacy noise that a task demands of a device, and for which its update check allows.</summary>
/// <remarks>It follows from the settings and from the device's true number of samples.</remarks>
/// <param name="groups">The groups of secure aggregation; null if updates are not masked.</param>
internal sealed class PrescribedNoise(WorldOptions options, FederatedTask task, MaskingGroups? groups)
{
    /// <summary>Gives a trainee its terms of privacy, and charges its update to any budget of DP-SGD.</summary>
    /// <param name="omitsNoise">True for an attacker that trains without the noise.</param>
    public Trainee Prescribe(Trainee trainee, bool omitsNoise)
    {
        if (task.DpSgd is null && !task.Privacy.IsActive)
        {
            return trainee;
        }

        var dpSgd = task.DpSgd?.Charge(trainee.Device, task.Learning.SamplesOf(trainee.Device));
        return trainee with { DpSgd = omitsNoise ? null : dpSgd, GetNoise = GetNoise };

        NoiseAllowance GetNoise(int samples)
        {
            var deviation = dpSgd is null
                ? task.Privacy.GetDeviation(samples)
                : SumSteps(dpSgd, options.Learning.Training, samples);
            return AddRounding(new(deviation, IsLaplace: options.Privacy.Noise == PrivacyNoise.Laplace));
        }
    }

    /// <summary>Returns the deviation of the noise that all steps of DP-SGD leave in a parameter.</summary>
    private static double SumSteps(DpSgdTerms terms, TrainingOptions training, int samples)
    {
        // The proximal term shrinks the noise of the earlier steps.
        var kept = Math.Min(1, Math.Abs(1 - ((double)training.LearningRate * training.Proximal)));
        var variance = 0.0;
        for (var step = 0; step < terms.Steps; step++)
        {
            variance = (kept * kept * variance) + 1;
        }

        return training.LearningRate * terms.GetGradientDeviation(samples) * Math.Sqrt(variance);
    }

    /// <summary>Adds the error of rounding, whose steps grow with the largest value of the noise.</summary>
    private NoiseAllowance AddRounding(NoiseAllowance noise)
    {
        var bits = groups?.ValueBits ?? options.Compression.Bits;
        if (bits >= CompressionOptions.FullBits || noise.Deviation == 0)
        {
            return noise;
        }

        // Of n draws of deviation 1, the largest exceeds these values in about one update of 100.
        var logarithm = Math.Log(100.0 * task.Learning.ParameterCount);
        var peak = noise.IsLaplace ? logarithm / Math.Sqrt(2) : Math.Sqrt(2 * logarithm);
        var limit = groups is null ? peak * noise.Deviation : options.Privacy.Clip;
        var step = limit / ((1L << (bits - 1)) - 1);

        // Random rounding has a variance of step² / 6. Error feedback adds the error of the previous update.
        var variance = (options.Compression.ErrorFeedback ? 2 : 1) * step * step / 6;
        return noise with { Deviation = Math.Sqrt((noise.Deviation * noise.Deviation) + variance) };
    }
}
