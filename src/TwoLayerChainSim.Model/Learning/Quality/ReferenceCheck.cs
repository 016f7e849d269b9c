using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>
/// An update check that compares model updates with a <em>reference</em>, which the validator trains on its own clean
/// samples. It rejects updates that point away from the reference, are much longer, or copy an earlier update. It needs
/// neither an honest majority nor identically distributed data.
/// </summary>
/// <param name="threshold">Minimum cosine to the reference, in [-1, 1].</param>
/// <param name="normBound">Maximum norm as a multiple of the reference's norm, positive.</param>
internal sealed class ReferenceCheck(double threshold, double normBound)
{
    /// <summary>The lowest cosine at which an update can count as a noisy copy of another.</summary>
    private const double CopyCosine = 0.99;

    /// <summary>The most that a copy differs from its original, as a share of an honest update's difference.</summary>
    private const double CopyShare = 0.1;

    private const double RoundingError = 1e-6;

    /// <summary>The senders' histories, with the episode of the updates; null to judge each update alone.</summary>
    internal (ReferenceMemory Histories, int Episode)? Memory { get; init; }

    /// <summary>Validates the updates of a cell.</summary>
    /// <param name="updates">The updates in the order of their arrival.</param>
    /// <param name="reference">The validator's own update; its weight is the validator's number of samples.</param>
    /// <returns>True for each update that passes.</returns>
    public bool[] Judge(IReadOnlyList<ModelUpdate> updates, ModelUpdate reference) =>
        [.. FindGrounds(updates, reference).Select(ground => ground == RejectionGround.None)];

    /// <summary>Validates like <see cref="Judge"/>, and returns the test that each update failed.</summary>
    internal RejectionGround[] FindGrounds(IReadOnlyList<ModelUpdate> updates, ModelUpdate reference)
    {
        var copies = FindCopies(updates, reference);
        return [.. updates.Select((update, i) => copies[i] ? RejectionGround.Copy : Compare(update, reference))];
    }

    /// <summary>Tests whether an update is zero, not finite, too long, or points away from the reference.</summary>
    /// <remarks>An update that reaches the last test enters its sender's history, even if it fails there.</remarks>
    /// <param name="update">The update; its weight is the number of samples.</param>
    internal RejectionGround Compare(ModelUpdate update, ModelUpdate reference)
    {
        var norm = Norm(update);
        var referenceNorm = Norm(reference);
        if (!IsPositiveAndFinite(norm))
        {
            return RejectionGround.Unusable;
        }

        // A zero reference gives no direction, so it accepts every update that got this far.
        if (referenceNorm == 0)
        {
            return RejectionGround.None;
        }

        var parameters = update.Delta.Length;
        var signalBound = normBound * GetAllowance(update.Weight, reference.Weight) * referenceNorm;
        if (norm > update.Noise.GetMaximumLength(signalBound, parameters))
        {
            return RejectionGround.TooLong;
        }

        var minimum = update.Noise.GetMinimumProjection(threshold, norm, parameters) * referenceNorm;
        var product = PortableMath.Dot(update.Delta.Span, reference.Delta.Span);
        if (Memory is { } memory && double.IsFinite(referenceNorm))
        {
            var lengths = norm * referenceNorm;
            product += lengths * memory.Histories.Record(update, norm, cosine: product / lengths, memory.Episode);
        }

        return product >= minimum ? RejectionGround.None : RejectionGround.AgainstReference;
    }

    /// <summary>
    /// Returns the factor by which an update's norm bound grows with its samples, which give it more gradient steps.
    /// </summary>
    internal static double GetAllowance(double samples, double referenceSamples) =>
        Math.Max(1, samples / referenceSamples);

    /// <summary>Returns, for each update, whether it copies one that arrived earlier.</summary>
    /// <param name="updates">The updates in the order of their arrival.</param>
    internal static bool[] FindCopies(IReadOnlyList<ModelUpdate> updates, ModelUpdate reference)
    {
        double[] norms = [.. updates.Select(Norm)];
        double[] partSquares = [.. norms.Select((_, i) => MultiplyParts(i, i))];
        return [.. Enumerable.Range(0, updates.Count).Select(i => Enumerable.Range(0, i).Any(j => AreAlike(i, j)))];

        // The middle of the parameters belongs to the middle of an image, where updates differ most.
        ReadOnlySpan<float> GetPart(int i) =>
            updates[i].Delta.Span.Slice(updates[i].Delta.Length / 2, updates[i].Delta.Length / 8);

        double MultiplyParts(int i, int j) => PortableMath.Dot(GetPart(i), GetPart(j)) / norms[i] / norms[j];

        // Unit vectors have the squared distance 2 (1 - cosine). A part of them often exceeds that of copies already.
        bool ArePartsAlike(int i, int j) =>
            partSquares[i] + partSquares[j] - (2 * MultiplyParts(i, j)) <= (2 * (1 - CopyCosine)) + RoundingError;

        bool AreAlike(int i, int j) =>
            IsPositiveAndFinite(norms[i])
            && IsPositiveAndFinite(norms[j])
            && ArePartsAlike(i, j)
            && ComputeCosine(updates[i], updates[j]) >= GetCopyCosine(updates[j], reference);
    }

    /// <summary>Returns the cosine from which another update counts as a copy of this one.</summary>
    /// <remarks>
    /// On easy data, honest updates are almost equal. The reference shows how much an independent update differs, and
    /// updates from more samples differ less.
    /// </remarks>
    private static double GetCopyCosine(ModelUpdate original, ModelUpdate reference)
    {
        var honestDifference =
            (1 - ComputeCosine(original, reference)) / GetAllowance(original.Weight, reference.Weight);
        return double.IsFinite(honestDifference)
            ? Math.Max(CopyCosine, 1 - RoundingError - (CopyShare * honestDifference))
            : CopyCosine;
    }

    private static double ComputeCosine(ModelUpdate a, ModelUpdate b) =>
        PortableMath.Dot(a.Delta.Span, b.Delta.Span) / (Norm(a) * Norm(b));

    private static double Norm(ModelUpdate update) => Math.Sqrt(PortableMath.Dot(update.Delta.Span, update.Delta.Span));

    private static bool IsPositiveAndFinite(double norm) => norm > 0 && double.IsFinite(norm);
}
