using System.Numerics.Tensors;
using MathNet.Numerics.Distributions;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The built-in attacks that use knowledge of other devices' updates or of the defence.</summary>
/// <remarks>
/// Below, μ is the mean of the known honest updates and σ the standard deviation of each of their parameters. If no
/// honest update is known, the attackers' own updates take their place.
/// </remarks>
internal static class InformedAttacks
{
    /// <summary>
    /// The standard deviation of the noise that each colluder adds to the shared update, relative to that update's root
    /// mean square. Without it, the reference check would reject all but one of their updates as copies.
    /// </summary>
    internal const double DisguiseNoise = 0.2;

    /// <summary>The margin by which <see cref="WithinBounds"/> exceeds the reference check's minimum cosine.</summary>
    private const double CosineMargin = 0.05;

    /// <summary>The share of the reference check's maximum norm that <see cref="WithinBounds"/> uses.</summary>
    internal const double NormShare = 0.95;

    /// <summary>The factor b, by which <see cref="Fang"/> may exceed the most extreme honest value.</summary>
    private const double FangRange = 2;

    /// <summary>"A little is enough": a shift that hides within the spread of the honest updates.</summary>
    public static LearningAttack Alie { get; } = new(
        "alie", "A little is enough: sends the honest mean minus z standard deviations", "Baruch 2019")
    {
        InformedUpdate = attacker => Collude(attacker, knowledge => CraftAlie(knowledge, attacker.Options.AlieZ)),
        UnnoticedUpTo = double.PositiveInfinity,
        HidesLabels = true,
    };

    /// <summary>Inner-product manipulation, which turns the aggregate against the honest mean.</summary>
    public static LearningAttack InnerProduct { get; } = new(
        "ipm", "Inner-product manipulation: sends -strength times the honest mean", "Xie 2020")
    {
        InformedUpdate =
            attacker => Collude(attacker, knowledge => CraftInnerProduct(knowledge, attacker.Options.UpdateStrength)),
    };

    /// <summary>The largest shift that a defence based on distances cannot tell from an honest update.</summary>
    public static LearningAttack MinMax { get; } = new(
        "min-max", "Moves as far from the honest mean as the distances between honest updates allow", "Shejwalkar 2021")
    {
        InformedUpdate =
            attacker => Collude(attacker, knowledge => CraftMinMax(knowledge, attacker.Options.MinMaxDirection)),
        UnnoticedUpTo = double.PositiveInfinity,
        HidesLabels = true,
    };

    /// <summary>Values beyond all honest ones, which shift a trimmed mean against the honest mean.</summary>
    /// <remarks>Fang et al. apply it to local models. Here it applies to updates, as in Cao et al. 2021.</remarks>
    public static LearningAttack Fang { get; } = new(
        "fang", "Sends, for each parameter, a value beyond all honest ones, against the honest mean",
        "Fang 2020, arXiv 1911.11815: the attack on the trimmed mean")
    {
        InformedUpdate = attacker => CraftFang(attacker.Knowledge, attacker.Stream),
    };

    /// <summary>The attacker's own harmful update, changed just enough to pass the reference check.</summary>
    /// <remarks>The harmful update is trained on the labels that <c>attacks.label-attack</c> has poisoned.</remarks>
    public static LearningAttack WithinBounds { get; } = new(
        "within-bounds",
        "Turns and scales the update from label-attack so that it just passes the reference check",
        "[P] after the adaptive attack of Cao 2021")
    {
        InformedUpdate = CraftWithinBounds,
        UnnoticedUpTo = double.PositiveInfinity,
        HidesLabels = true,
    };

    /// <summary>Scaled updates that make federated averaging adopt the attackers' model.</summary>
    /// <remarks>The factor is strength × (samples of all known updates / samples of the attackers).</remarks>
    public static LearningAttack ModelReplacement { get; } = new(
        "model-replacement",
        "Multiplies the update by strength times all samples over the attackers' samples",
        "Bagdasaryan 2020")
    {
        InformedUpdate = attacker =>
        {
            var factor = attacker.Options.UpdateStrength * ComputeReplacementFactor(attacker.Knowledge);
            return Array.ConvertAll(attacker.Own.Parameters, parameter => (float)(factor * parameter));
        },
    };

    /// <summary>The attack that the user has written in a learning program.</summary>
    public static LearningAttack OfProgram { get; } = new(
        "program", "Sends what the attack of learning.program returns", "[P]")
    {
        InformedUpdate = attacker => attacker.AskProgram!(),
    };

    /// <summary>Returns a vector that all accomplices send, plus one attacker's own noise.</summary>
    internal static float[] Disguise(double[] agreed, RandomStream stream)
    {
        var noise = DisguiseNoise * Math.Sqrt(Dot(agreed, agreed) / agreed.Length);
        return Array.ConvertAll(agreed, parameter => (float)(parameter + (noise * stream.NextNormal())));
    }

    internal static double[] Widen(float[] vector) => Array.ConvertAll(vector, value => (double)value);

    /// <summary>Returns μ - zσ.</summary>
    /// <param name="z">The number of standard deviations; 0 to take it from <see cref="ComputeAlieZ"/>.</param>
    internal static double[] CraftAlie(AttackerKnowledge knowledge, double z)
    {
        var deviations = z > 0 ? z : ComputeAlieZ(knowledge.Honest.Count, knowledge.Accomplices.Count);
        return AddScaled(knowledge.Mean, -deviations, knowledge.Deviation);
    }

    /// <summary>
    /// Returns the largest z, at least 0, at which the attackers and their supporters form a majority.
    /// </summary>
    /// <remarks>
    /// A supporter is an honest update that lies farther out than μ - zσ. Honest updates are assumed to be normally
    /// distributed.
    /// </remarks>
    internal static double ComputeAlieZ(int honest, int attackers)
    {
        var majority = ((honest + attackers) / 2) + 1;
        var honestNeeded = Math.Max(1, majority - attackers);

        // The needed supporters form one tail of the distribution. z is the quantile at which that tail begins.
        var shareOutsideTail = (double)(honest - honestNeeded) / honest;
        return shareOutsideTail > 0.5 ? Normal.InvCDF(mean: 0, stddev: 1, shareOutsideTail) : 0;
    }

    /// <summary>Returns -strength × μ.</summary>
    internal static double[] CraftInnerProduct(AttackerKnowledge knowledge, double strength) =>
        Array.ConvertAll(knowledge.Mean, parameter => -strength * parameter);

    /// <summary>
    /// Returns μ + γp, where p is -σ or -μ. The step γ is the largest at which the result is no farther from any honest
    /// update than the two most distant honest updates are from each other.
    /// </summary>
    internal static double[] CraftMinMax(AttackerKnowledge knowledge, MinMaxDirection kind)
    {
        var mean = knowledge.Mean;
        var direction = Array.ConvertAll(kind == MinMaxDirection.Mean ? mean : knowledge.Deviation, value => -value);
        var squaredLength = Dot(direction, direction);
        if (squaredLength == 0)
        {
            return mean;
        }

        // For an honest update h and the largest distance D, |μ + γp - h|² = D² is the quadratic equation
        // aγ² + 2bγ + c = 0. Its larger root is the longest step that h allows.
        var squaredDiameter = ComputeSquaredDiameter(knowledge.Observed);
        var step = double.PositiveInfinity;
        foreach (var honest in knowledge.Observed)
        {
            var offset = AddScaled(mean, -1, Widen(honest.Parameters));
            var a = squaredLength;
            var b = Dot(direction, offset);
            var c = Dot(offset, offset) - squaredDiameter;
            var discriminant = Math.Max(0, (b * b) - (a * c)); // Only rounding can make it negative.
            step = Math.Min(step, (Math.Sqrt(discriminant) - b) / a);
        }

        return AddScaled(mean, step, direction);
    }

    /// <summary>
    /// Draws each parameter uniformly between the extreme honest value e and be or e/b, whichever lies outside the
    /// honest values. The extreme is the smallest value where μ is positive, and otherwise the largest.
    /// </summary>
    internal static float[] CraftFang(AttackerKnowledge knowledge, RandomStream stream)
    {
        var (smallest, largest) = knowledge.Extremes;
        var crafted = new float[smallest.Length];
        for (var i = 0; i < crafted.Length; i++)
        {
            var lowers = knowledge.Mean[i] > 0;
            double extreme = lowers ? smallest[i] : largest[i];
            var limit = (extreme > 0) == lowers ? extreme / FangRange : extreme * FangRange;
            crafted[i] = (float)(extreme + (stream.NextDouble() * (limit - extreme)));
        }

        return crafted;
    }

    /// <summary>
    /// Returns the vector closest in direction to a harmful update that has at least a given cosine to the reference.
    /// If either vector is zero, it returns the harmful update.
    /// </summary>
    /// <param name="normRatio">The norm of the result, as a multiple of the reference's norm.</param>
    internal static float[] CraftWithinBounds(float[] harmful, float[] reference, double cosine, double normRatio)
    {
        var harmfulNorm = Math.Sqrt(PortableMath.Dot(harmful, harmful));
        var referenceNorm = Math.Sqrt(PortableMath.Dot(reference, reference));
        if (harmfulNorm == 0 || referenceNorm == 0)
        {
            return harmful;
        }

        var norm = normRatio * referenceNorm;
        var harmfulUnit = Array.ConvertAll(harmful, parameter => parameter / harmfulNorm);
        var referenceUnit = Array.ConvertAll(reference, parameter => parameter / referenceNorm);
        var harmfulCosine = Dot(harmfulUnit, referenceUnit);
        if (harmfulCosine >= cosine)
        {
            return Array.ConvertAll(harmfulUnit, parameter => (float)(norm * parameter));
        }

        // Turn the update towards the reference until the cosine is reached, in the plane that the two span.
        const double RoundingError = 1e-9;
        var perpendicular = AddScaled(harmfulUnit, -harmfulCosine, referenceUnit);
        var perpendicularNorm = Math.Sqrt(Dot(perpendicular, perpendicular));
        if (perpendicularNorm < RoundingError)
        {
            // The update is exactly opposite to the reference, so the two span no plane. Send a zero update.
            return new float[harmful.Length];
        }

        var sine = Math.Sqrt(1 - (cosine * cosine));
        var parallel = Array.ConvertAll(referenceUnit, parameter => cosine * parameter);
        var turnedUnit = AddScaled(parallel, sine / perpendicularNorm, perpendicular);
        return Array.ConvertAll(turnedUnit, parameter => (float)(norm * parameter));
    }

    /// <summary>Returns the samples of all known updates divided by those of the attackers.</summary>
    internal static double ComputeReplacementFactor(AttackerKnowledge knowledge)
    {
        var honestSamples = knowledge.Honest.Sum(update => (double)update.Samples);
        var attackerSamples = knowledge.Accomplices.Sum(update => (double)update.Samples);
        return (honestSamples + attackerSamples) / attackerSamples;
    }

    /// <summary>Returns the attacker's update, turned until its score passes the check, history included.</summary>
    private static float[] CraftWithinBounds(InformedAttacker attacker)
    {
        var harmful = attacker.Own.Parameters;
        if (attacker.GetReference() is not { } reference)
        {
            return harmful;
        }

        var score = attacker.MinimumCosine + (CosineMargin * attacker.SignalShare);
        var normRatio = NormShare * attacker.MaximumNormRatio;
        var referenceNorm = Math.Sqrt(PortableMath.Dot(reference, reference));
        if (referenceNorm == 0 || attacker.GetCreditVector() is not { } credit)
        {
            return CraftWithinBounds(harmful, reference, cosine: Math.Min(1, score), normRatio);
        }

        // The score is the product of the unit update with one vector: the unit reference plus the history.
        var direction = AddScaled(credit, 1 / referenceNorm, Widen(reference));
        var length = Math.Sqrt(Dot(direction, direction));
        return CraftWithinBounds(
            harmful,
            Array.ConvertAll(direction, value => (float)value),
            cosine: Math.Clamp(score / length, -1, 1),
            normRatio: normRatio * referenceNorm / length);
    }

    private static float[] Collude(InformedAttacker attacker, Func<AttackerKnowledge, double[]> craft) =>
        Disguise(attacker.Knowledge.AgreedUpdate ??= craft(attacker.Knowledge), attacker.Stream);

    /// <summary>Returns the largest squared distance between two updates.</summary>
    private static double ComputeSquaredDiameter(IReadOnlyList<KnownUpdate> updates)
    {
        var difference = new float[updates[0].Parameters.Length];
        var largest = 0.0;
        for (var i = 0; i < updates.Count; i++)
        {
            for (var j = 0; j < i; j++)
            {
                TensorPrimitives.Subtract(updates[i].Parameters, updates[j].Parameters, difference);
                largest = Math.Max(largest, PortableMath.Dot(difference, difference));
            }
        }

        return largest;
    }

    /// <summary>Returns start + factor × direction.</summary>
    private static double[] AddScaled(double[] start, double factor, double[] direction)
    {
        var sum = new double[start.Length];
        for (var i = 0; i < sum.Length; i++)
        {
            sum[i] = start[i] + (factor * direction[i]);
        }

        return sum;
    }

    /// <summary>Returns the dot product, summed in order so that all processors round alike.</summary>
    private static double Dot(double[] left, double[] right)
    {
        var sum = 0.0;
        for (var i = 0; i < left.Length; i++)
        {
            sum += left[i] * right[i];
        }

        return sum;
    }
}
