using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// An attack on federated learning. It corrupts a device's labels before training, or its model update afterwards.
/// </summary>
/// <param name="Meaning">The effect, in one sentence for the documentation.</param>
/// <param name="Source">The paper, or "[P]" for a choice of this project.</param>
public sealed record LearningAttack(string Name, string Meaning, string Source) : ICatalogueEntry
{
    /// <summary>The attack that changes nothing.</summary>
    public static LearningAttack None { get; } = new("none", "Nothing", "[P] ablation")
    {
        Label = label => label.Value,
        Update = update => update.Parameters,
        UnnoticedUpTo = double.PositiveInfinity,
    };

    /// <summary>
    /// Maps a true label to the one that the device trains on; null if the attack leaves labels alone.
    /// </summary>
    public Func<TrueLabel, int>? Label { get; init; }

    /// <summary>
    /// The function from an honest update to the parameters sent instead; null if the attack leaves updates alone.
    /// </summary>
    /// <remarks>The function must not modify its input. It returns null to send nothing.</remarks>
    public Func<HonestUpdate, float[]?>? Update { get; init; }

    /// <summary>
    /// An alternative to <see cref="Update"/> that also sees the global model, the device's samples, and the updates of
    /// the other attackers and of the honest devices. It returns the parameters to send, or null to send nothing. Only
    /// devices can use it, and it is not called in timing-only runs.
    /// </summary>
    public Func<InformedAttacker, float[]?>? InformedUpdate { get; init; }

    /// <summary>True if the attack needs the update of another device. Default false.</summary>
    public bool NeedsOthers { get; init; }

    /// <summary>True for a free rider, which spends neither time nor energy on training.</summary>
    internal bool SkipsTraining { get; init; }

    /// <summary>True if the attacker behaves unless the previous episode has changed the global model.</summary>
    internal bool NeedsGlobalChange { get; init; }

    /// <summary>The strength up to which the attack by itself passes the update check in trained runs.</summary>
    internal double UnnoticedUpTo { get; init; }

    /// <summary>True if the sent update does not reveal the labels on which the attacker trained.</summary>
    internal bool HidesLabels { get; init; }
}

/// <summary>A label before an attack.</summary>
/// <param name="Value">The label, from 0.</param>
/// <param name="Classes">Number of classes, at least 2.</param>
/// <param name="Stream">The random stream of the attacking device.</param>
public readonly record struct TrueLabel(int Value, int Classes, AttackOptions Options, RandomStream Stream)
{
    /// <summary>The labels that occur in the data, in ascending order; by default all.</summary>
    internal ImmutableArray<int> Present { get => field.IsDefault ? [.. Enumerable.Range(0, Classes)] : field; init; }

    internal int Rank => Present.IndexOf(Value);
}

/// <summary>The input of an attack on an update.</summary>
/// <param name="Parameters">Local minus global parameters; empty if training is only timed, not performed.</param>
/// <param name="Previous">The device's update of the previous episode; null if there is none.</param>
/// <param name="Heard">An update that another device of the cell sent before; null when there is none.</param>
/// <param name="Strength">Strength of the attack, above 0.</param>
/// <param name="Stream">The stream of the device and the episode.</param>
public sealed record HonestUpdate(
    float[] Parameters, float[]? Previous, float[]? Heard, double Strength, RandomStream Stream)
{
    /// <summary>
    /// The root mean square (RMS) of the update as training produced it, before differential privacy added noise; null
    /// to compute it from <see cref="Parameters"/>.
    /// </summary>
    public double? LearnedRms { get; init; }

    /// <summary>The change of the global model in the previous episode; empty unless the attack needs it.</summary>
    internal float[] GlobalChange { get; init; } = [];

    /// <summary>
    /// Returns the update plus normal noise with mean -<paramref name="scale"/> and standard deviation
    /// <paramref name="scale"/>.
    /// </summary>
    public float[] WithNoise(double scale)
    {
        var noisy = new float[Parameters.Length];
        for (var i = 0; i < noisy.Length; i++)
        {
            noisy[i] = (float)(Parameters[i] + (scale * (Stream.NextNormal() - 1)));
        }

        return noisy;
    }
}

/// <summary>The built-in attacks on learning, listed in <see cref="MisbehaviourCatalog.Attacks"/>.</summary>
internal static class LearningAttacks
{
    /// <summary>Standard deviation of the noise in a copied update, relative to its root mean square.</summary>
    private const double CopyNoise = 0.05;

    /// <summary>The attack that reverses the order of the classes that occur, which is 9 - y for ten classes.</summary>
    public static LearningAttack FlippedLabels { get; } = new(
        "flip", "The classes swap in reverse order: 9 - y for digits", "[P]")
    {
        Label = label => label.Present[^(label.Rank + 1)],
    };

    /// <summary>The attack that replaces each label y by one that is drawn uniformly from the other classes.</summary>
    public static LearningAttack RandomLabels { get; } = new("random", "y becomes uniform", "[P]")
    {
        // A cyclic shift by 1 to count - 1 can reach every class except the true one.
        Label = label => label.Present.Length is > 1 and var count
            ? label.Present[(label.Rank + 1 + label.Stream.NextInt(count - 1)) % count]
            : label.Value,
    };

    /// <summary>
    /// The attack that teaches the model to give the target label to images with a trigger, a white square.
    /// </summary>
    /// <remarks>
    /// This entry defines only the label. The code that prepares a run's data chooses the samples and adds the trigger.
    /// </remarks>
    public static LearningAttack Backdoor { get; } = new(
        "backdoor", "Some images get a white square in a corner and the label attacks.target-to", "Gu 2017")
    {
        Label = label => label.Options.TargetTo,
        UnnoticedUpTo = double.PositiveInfinity,
    };

    /// <summary>
    /// The attack that adds normal noise with mean -s and standard deviation s, where s is the strength times the
    /// update's root mean square.
    /// </summary>
    public static LearningAttack RelativeNoise { get; } = new(
        "gaussian", "Adds N(-s, s), s being strength times the RMS value of what the device learned", "[P]")
    {
        Update = update =>
        {
            var rms = update.LearnedRms
                ?? Math.Sqrt(PortableMath.Dot(update.Parameters, update.Parameters) / update.Parameters.Length);
            return update.WithNoise(update.Strength * rms);
        },

        // The update grows by the factor √(1 + 2 strength²), and the default bound is twice the reference's norm.
        UnnoticedUpTo = 1.2,
    };

    /// <summary>
    /// The attack that adds normal noise with mean -0.1 and standard deviation 0.1, both times the strength. Kim et al.
    /// 2020 (BlockFL, Sec. IV) write N(-0.1, 0.01), whose second number is read here as the variance.
    /// </summary>
    public static LearningAttack AbsoluteNoise { get; } = new(
        "absolute", "Adds strength times N(-0.1, 0.1), whatever the update", "Kim 2020, Sec. IV (strength 1)")
    {
        Update = update => update.WithNoise(0.1 * update.Strength),
    };

    /// <summary>Zero-mean noise.</summary>
    public static LearningAttack WhiteNoise { get; } = new("noise", "Adds N(0, strength²) to every parameter", "[P]")
    {
        Update = update =>
            [
                .. update.Parameters.Select(
                    parameter => (float)(parameter + (update.Strength * update.Stream.NextNormal()))),
            ],
    };

    /// <summary>An update in the opposite direction.</summary>
    public static LearningAttack ReversedUpdate { get; } =
        new("sign-reversal", "Sends -strength times the update", "[P]")
        {
            Update = update => [.. update.Parameters.Select(parameter => parameter * (float)-update.Strength)],
        };

    /// <summary>A copy of another device's update, disguised with a little noise.</summary>
    public static LearningAttack CopiedUpdate { get; } = new(
        "copy", "Copies the update of another device in the cell and adds 5 % noise", "Ma 2022, Sec. V: lazy clients")
    {
        NeedsOthers = true,
        // A device that has heard no other update sends its own.
        Update = update => update.Heard is null ? update.Parameters : Disguise(update.Heard, update.Stream),
    };

    /// <summary>The attack that loses the update, so that nothing is sent.</summary>
    public static LearningAttack LostUpdate { get; } = new("drop", "Loses it", "[P]")
    {
        Update = _ => null,
    };

    /// <summary>The attack that sends the previous episode's update. If there is none, nothing is sent.</summary>
    public static LearningAttack StaleUpdate { get; } = new("stale", "Resends the previous episode's update", "[P]")
    {
        Update = update => update.Previous,
        UnnoticedUpTo = double.PositiveInfinity,
    };

    private static float[] Disguise(float[] heard, RandomStream stream)
    {
        var scale = CopyNoise * Math.Sqrt(PortableMath.Dot(heard, heard) / Math.Max(1, heard.Length));
        return [.. heard.Select(parameter => (float)(parameter + (scale * stream.NextNormal())))];
    }
}

/// <summary>The attack that relabels one class as another.</summary>
internal static class TargetedLabels
{
    /// <summary>The catalogue entry of the attack.</summary>
    public static LearningAttack Entry { get; } = new("targeted", "One label becomes another", "[P]")
    {
        Label = label => label.Value == label.Options.TargetFrom ? label.Options.TargetTo : label.Value,
        UnnoticedUpTo = double.PositiveInfinity,
    };
}
