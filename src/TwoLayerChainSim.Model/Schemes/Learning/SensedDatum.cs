using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The unit of data that a device sells in the crowdsensing scheme: a range of consecutive samples.</summary>
/// <param name="First">The index of the first sample among the device's samples, from 0.</param>
/// <param name="Samples">Number of samples, at least 1.</param>
public readonly record struct SensedDatum(int Device, int First, int Samples)
{
    /// <summary>True if a malicious device sold the datum before it began to attack.</summary>
    internal bool IsUntampered { get; init; }

    /// <summary>Splits all samples of a device into data items.</summary>
    /// <param name="size">The samples per item, at least 1; the last item may be smaller.</param>
    public static IEnumerable<SensedDatum> Divide(int device, int samples, int size)
    {
        for (var first = 0; first < samples; first += size)
        {
            yield return new SensedDatum(device, first, Math.Min(size, samples - first));
        }
    }
}

/// <summary>The data that a MEC node has collected from devices in order to train on them itself.</summary>
/// <param name="Data">The data items in order of arrival.</param>
public sealed record CollectedData(int MecNode, ImmutableArray<SensedDatum> Data)
{
    /// <summary>Number of samples.</summary>
    public int Samples => Data.Sum(datum => datum.Samples);

    /// <summary>The terms on which the node trains by DP-SGD; null for training without noise.</summary>
    internal DpSgdTerms? DpSgd { get; init; }
}
