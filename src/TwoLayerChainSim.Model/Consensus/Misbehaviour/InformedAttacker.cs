using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>A device's update of the current episode, before any attack on it. Do not modify its array.</summary>
/// <param name="Samples">The number of samples trained on, which is the update's weight in federated averaging.</param>
/// <param name="Parameters">Local minus global parameters.</param>
public sealed record KnownUpdate(int Device, int Samples, float[] Parameters);

/// <summary>A sample that an attacker trains on.</summary>
/// <param name="Features">The pixels, from 0 to 1; empty if a user's program keeps the data.</param>
/// <param name="Label">The label after <c>attacks.label-attack</c>.</param>
public sealed record KnownSample(float[] Features, int Label);

/// <summary>
/// The input of <see cref="LearningAttack.InformedUpdate"/>: one attacking device in one episode. The device is
/// informed: it knows the updates of other devices before it sends its own.
/// </summary>
/// <param name="Own">The update that the device has trained, on its samples after the label attack.</param>
/// <param name="Knowledge">The knowledge that the device shares with its accomplices.</param>
/// <param name="Options">The attack settings, including <see cref="AttackOptions.UpdateStrength"/>.</param>
/// <param name="Stream">The random stream of the device and the episode.</param>
public sealed record InformedAttacker(
    KnownUpdate Own, AttackerKnowledge Knowledge, AttackOptions Options, RandomStream Stream)
{
    /// <summary>The function that returns the device's training samples.</summary>
    public Func<IReadOnlyList<KnownSample>> ReadSamples { get; init; } = () => [];

    /// <summary>
    /// The function that returns the reference update, or null if the learning task has no clean samples.
    /// </summary>
    public Func<float[]?> GetReference { get; init; } = () => null;

    /// <summary>The minimum cosine similarity to the reference that the validator accepts.</summary>
    public double MinimumCosine { get; init; }

    /// <summary>The maximum norm that the validator accepts, as a multiple of the reference's norm.</summary>
    public double MaximumNormRatio { get; init; }

    /// <summary>The maximum norm without the room for privacy noise, as a share of that with it.</summary>
    internal double SignalShare { get; init; } = 1;

    /// <summary>The function that returns the device's history as the check weighs it; null without one.</summary>
    internal Func<double[]?> GetCreditVector { get; init; } = () => null;

    /// <summary>The function that returns the update which the attack of the user's program gives the device.</summary>
    internal Func<float[]>? AskProgram { get; init; }
}

/// <summary>
/// The knowledge of colluding attackers in one episode. It covers their cell or their whole task, as
/// <see cref="AttackOptions.Knowledge"/> says. All of them share the arrays, so an attack must not modify any.
/// </summary>
/// <param name="globalModel">The parameters of the global model.</param>
/// <param name="honest">The updates of the honest devices.</param>
/// <param name="accomplices">The updates of the attackers; at least one.</param>
public sealed class AttackerKnowledge(
    float[] globalModel, IReadOnlyList<KnownUpdate> honest, IReadOnlyList<KnownUpdate> accomplices)
{
    /// <summary>The parameters of the global model from which the updates start.</summary>
    public float[] GlobalModel => globalModel;

    /// <summary>The updates of the honest devices; empty if only attackers have trained.</summary>
    public IReadOnlyList<KnownUpdate> Honest => honest;

    /// <summary>The updates that the attackers have trained, including that of the attacker who asks.</summary>
    public IReadOnlyList<KnownUpdate> Accomplices => accomplices;

    /// <summary>
    /// The unweighted mean of the honest updates, or of the attackers' own if no honest one is known.
    /// </summary>
    public double[] Mean => field ??= ComputeMean();

    /// <summary>The sample standard deviation of each parameter around <see cref="Mean"/>; 0 for one update.</summary>
    public double[] Deviation => field ??= ComputeDeviation();

    /// <summary>The updates behind <see cref="Mean"/> and <see cref="Deviation"/>.</summary>
    internal IReadOnlyList<KnownUpdate> Observed => honest.Count > 0 ? honest : accomplices;

    /// <summary>The smallest and the largest value of each parameter in <see cref="Observed"/>.</summary>
    internal (float[] Smallest, float[] Largest) Extremes => field.Smallest is null ? field = FindExtremes() : field;

    /// <summary>
    /// The common update of an attack in which the accomplices collude. The first of them computes it, and each sends
    /// it with a little noise of its own. Null until then.
    /// </summary>
    internal double[]? AgreedUpdate { get; set; }

    private (float[], float[]) FindExtremes()
    {
        float[] smallest = [.. Observed[0].Parameters];
        float[] largest = [.. smallest];
        foreach (var update in Observed)
        {
            TensorPrimitives.Min(smallest, update.Parameters, smallest);
            TensorPrimitives.Max(largest, update.Parameters, largest);
        }

        return (smallest, largest);
    }

    private double[] ComputeMean()
    {
        var sums = new double[globalModel.Length];
        foreach (var update in Observed)
        {
            for (var i = 0; i < sums.Length; i++)
            {
                sums[i] += update.Parameters[i];
            }
        }

        return Array.ConvertAll(sums, sum => sum / Observed.Count);
    }

    private double[] ComputeDeviation()
    {
        var mean = Mean;
        var sumsOfSquares = new double[mean.Length];
        foreach (var update in Observed)
        {
            for (var i = 0; i < mean.Length; i++)
            {
                var difference = update.Parameters[i] - mean[i];
                sumsOfSquares[i] += difference * difference;
            }
        }

        var degreesOfFreedom = Math.Max(1, Observed.Count - 1);
        return Array.ConvertAll(sumsOfSquares, sum => Math.Sqrt(sum / degreesOfFreedom));
    }
}
