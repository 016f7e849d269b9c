namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>A way to spoil what is learned: by labels before a device trains, or by updates after it.</summary>
/// <param name="Meaning">What it does, in a sentence.</param>
/// <param name="Source">The paper or the reason.</param>
public sealed record LearningAttack(string Name, string Meaning, string Source) : ICatalogueEntry
{
    /// <summary>Nothing happens.</summary>
    public static LearningAttack None { get; } = new("none", "Nothing", "[P] ablation")
    {
        Label = label => label.Value,
        Update = update => update.Parameters,
    };

    /// <summary>The label that a device trains on instead of a true one; null where it does nothing to labels.</summary>
    public Func<TrueLabel, int>? Label { get; init; }

    /// <summary>
    /// What is sent instead of an update, or null when it is lost; the update itself stays as it is. Null where it does nothing to
    /// updates.
    /// </summary>
    public Func<HonestUpdate, float[]?>? Update { get; init; }

    /// <summary>True when it takes the update of another device. Default false.</summary>
    public bool NeedsOthers { get; init; }
}

/// <summary>A label before an attack.</summary>
/// <param name="Value">The label, from 0.</param>
/// <param name="Classes">Number of classes, at least 2.</param>
/// <param name="Stream">The stream of the device.</param>
public readonly record struct TrueLabel(int Value, int Classes, AttackOptions Options, RandomStream Stream);

/// <summary>An update before an attack: local minus global parameters; none of them where nothing is really trained.</summary>
/// <param name="Previous">The same device's update of the episode before; null when there is none.</param>
/// <param name="Heard">An update that another device of the cell sent before; null when there is none.</param>
/// <param name="Strength">How strongly it is spoiled, above 0.</param>
/// <param name="Stream">The stream of the device and the episode.</param>
public sealed record HonestUpdate(float[] Parameters, float[]? Previous, float[]? Heard, double Strength, RandomStream Stream)
{
    /// <summary>Root mean square of what was learned, where noise hides it; null where the parameters show it.</summary>
    public double? LearnedRms { get; init; }

    /// <summary>The update with noise of mean -<paramref name="scale"/> and deviation <paramref name="scale"/>.</summary>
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

/// <summary>The attacks, each with a line in <see cref="MisbehaviourCatalog.Attacks"/>.</summary>
internal static class LearningAttacks
{
    /// <summary>Deviation of the noise in a copied update, as a share of its RMS value.</summary>
    private const double CopyNoise = 0.05;

    /// <summary>Labels in the opposite order.</summary>
    public static LearningAttack FlippedLabels { get; } = new("flip", "y becomes 9 - y", "[P]")
    {
        Label = label => label.Classes - 1 - label.Value,
    };

    /// <summary>Any label but the true one.</summary>
    public static LearningAttack RandomLabels { get; } = new("random", "y becomes uniform", "[P]")
    {
        Label = label => (label.Value + 1 + label.Stream.NextInt(label.Classes - 1)) % label.Classes,
    };

    /// <summary>Noise in proportion to the update.</summary>
    public static LearningAttack RelativeNoise { get; } = new(
        "gaussian", "Adds N(-s, s), s being strength times the RMS value of what the device learned", "[P]")
    {
        Update = update => update.WithNoise(
            update.Strength
                * (update.LearnedRms ?? Math.Sqrt(PortableMath.Dot(update.Parameters, update.Parameters) / update.Parameters.Length))),
    };

    /// <summary>Noise of a given size (Kim et al. 2020, BlockFL, Sec. IV: N(-0.1, 0.01), the 0.01 read as variance).</summary>
    public static LearningAttack AbsoluteNoise { get; } = new(
        "absolute", "Adds strength times N(-0.1, 0.1), whatever the update", "Kim 2020, Sec. IV (strength 1)")
    {
        Update = update => update.WithNoise(0.1 * update.Strength),
    };

    /// <summary>Noise without a direction.</summary>
    public static LearningAttack WhiteNoise { get; } = new("noise", "Adds N(0, strength²) to every parameter", "[P]")
    {
        Update = update =>
            [.. update.Parameters.Select(parameter => (float)(parameter + (update.Strength * update.Stream.NextNormal())))],
    };

    /// <summary>An update that leads away from what was learned.</summary>
    public static LearningAttack ReversedUpdate { get; } = new("sign-reversal", "Sends -strength times the update", "[P]")
    {
        Update = update => [.. update.Parameters.Select(parameter => parameter * (float)-update.Strength)],
    };

    /// <summary>Somebody else's work, with some noise so that it is not the same to the letter.</summary>
    public static LearningAttack CopiedUpdate { get; } = new(
        "copy", "Copies the update of another device in the cell and adds 5 % noise", "Ma 2022, Sec. V: lazy clients")
    {
        NeedsOthers = true,
        Update = update => update.Heard is not { } heard ? update.Parameters : Disguise(heard, update.Stream),
    };

    /// <summary>An update that never leaves.</summary>
    public static LearningAttack LostUpdate { get; } = new("drop", "Loses it", "[P]")
    {
        Update = _ => null,
    };

    /// <summary>An update that is one episode old.</summary>
    public static LearningAttack StaleUpdate { get; } = new("stale", "Resends the previous episode's update", "[P]")
    {
        Update = update => update.Previous,
    };

    private static float[] Disguise(float[] heard, RandomStream stream)
    {
        var scale = CopyNoise * Math.Sqrt(PortableMath.Dot(heard, heard) / Math.Max(1, heard.Length));
        return [.. heard.Select(parameter => (float)(parameter + (scale * stream.NextNormal())))];
    }
}

/// <summary>One class is taken for another.</summary>
public static class TargetedLabels
{
    /// <summary>The attack.</summary>
    public static LearningAttack Entry { get; } = new("targeted", "One label becomes another", "[P]")
    {
        Label = label => label.Value == label.Options.TargetFrom ? label.Options.TargetTo : label.Value,
    };
}
