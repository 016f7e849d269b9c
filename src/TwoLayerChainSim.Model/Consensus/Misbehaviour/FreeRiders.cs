using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The attacks of devices that want the pay without training (Lin et al. 2019, Fraboni et al. 2021).</summary>
internal static class FreeRiders
{
    /// <summary>The standard deviation of faint noise, which hardly moves a model.</summary>
    private const double FaintDeviation = 1e-4;

    public static LearningAttack Noise { get; } = new(
        "free-rider-noise", "Skips training and sends N(0, (strength × 0.0001)²)", "Fraboni 2021")
    {
        SkipsTraining = true,
        UnnoticedUpTo = double.PositiveInfinity,
        HidesLabels = true,
        Update = update => AddNoise(new float[update.Parameters.Length], FaintDeviation, update),
    };

    /// <remarks>The attacker trains honestly while there is no change: noise would cost its reputation.</remarks>
    public static LearningAttack Delta { get; } = new(
        "free-rider-delta",
        "Skips training and sends the last change of the global model, with strength times 20 % noise",
        "Lin 2019: advanced delta weights")
    {
        SkipsTraining = true,
        NeedsGlobalChange = true,
        UnnoticedUpTo = double.PositiveInfinity,
        HidesLabels = true,
        Update = update =>
        {
            var change = update.GlobalChange;
            var rms = Math.Sqrt(PortableMath.Dot(change, change) / change.Length);
            return AddNoise(change, InformedAttacks.DisguiseNoise * rms, update);
        },
    };

    private static float[] AddNoise(float[] vector, double deviation, HonestUpdate update) =>
        Array.ConvertAll(vector, value => (float)(value + (update.Strength * deviation * update.Stream.NextNormal())));
}
