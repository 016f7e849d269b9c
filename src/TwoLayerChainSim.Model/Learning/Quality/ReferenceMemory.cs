using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>The history of each identity's updates in one task, which the reference check adds to its cosine.</summary>
/// <remarks>
/// Near convergence, the cosine to the reference no longer tells an honest update from a reversed one. An honest update
/// still resembles its device's earlier ones, so the history carries the early, clear verdicts forward.
/// </remarks>
/// <param name="weight">The largest amount by which a history changes a score, in (0, 1].</param>
/// <param name="firstEpisode">The number of the task's first episode.</param>
internal sealed class ReferenceMemory(double weight, DeviceIds ids, int firstEpisode)
{
    /// <summary>The first episodes, in which histories only grow. Label flippers would earn credit in them.</summary>
    public const int WaitingEpisodes = 3;

    /// <summary>The first episodes, in which an update that has shrunk inherits the verdict on the first one.</summary>
    private const int EarlyEpisodes = 5;

    /// <summary>The share of the first update's length below which the model fits the device's data.</summary>
    /// <remarks>A device that relabels one of ten classes keeps about a quarter, and must not inherit.</remarks>
    private const double ConvergedLength = 0.2;

    private const double LearningRate = 0.5;

    private readonly Dictionary<int, History> _historyByDevice = [];

    /// <summary>Adds an update to its sender's history, once per episode however many nodes judge it.</summary>
    /// <param name="norm">The length of the update, positive.</param>
    /// <param name="cosine">The cosine between the update and the reference.</param>
    /// <returns>The credit: the amount that the sender's earlier updates add to the cosine.</returns>
    public double Record(ModelUpdate update, double norm, double cosine, int episode)
    {
        var delta = update.Delta.Span;
        var history = FindHistory(update.Device)
            ?? (_historyByDevice[update.Device] = new History(ids[update.Device], new float[delta.Length])
            {
                First = (norm, cosine),
            });
        if (history.Episode == episode)
        {
            return history.Credit;
        }

        history.Episode = episode;
        history.Credit = GetScale(history, episode) * PortableMath.Dot(delta, history.Sum) / norm;
        if (episode < firstEpisode + EarlyEpisodes && norm < ConvergedLength * history.First.Norm)
        {
            // A model that converges at once leaves no clear verdict on the direction that updates take afterwards.
            history.Credit = Math.Clamp(history.Credit + (weight * history.First.Cosine), -weight, weight);
        }

        var step = LearningRate * (cosine + history.Credit) / norm;
        for (var i = 0; i < delta.Length; i++)
        {
            history.Sum[i] += (float)(step * delta[i]);
        }

        return history.Credit;
    }

    /// <summary>Returns the vector whose product with a device's unit update is the credit; null for none.</summary>
    public double[]? GetCreditVector(int device, int episode)
    {
        if (FindHistory(device) is not { } history || IsWaiting(episode))
        {
            return null;
        }

        var scale = GetScale(history, episode);
        return Array.ConvertAll(history.Sum, value => scale * value);
    }

    private bool IsWaiting(int episode) => episode < firstEpisode + WaitingEpisodes;

    /// <remarks>The sum itself keeps its length. An attacker that turns slowly would drag a short one along.</remarks>
    private double GetScale(History history, int episode) =>
        IsWaiting(episode) ? 0 : weight / Math.Max(weight, Math.Sqrt(PortableMath.Dot(history.Sum, history.Sum)));

    /// <summary>Returns the history of a device's current identity; null if that has none yet.</summary>
    private History? FindHistory(int device) =>
        _historyByDevice.TryGetValue(device, out var history) && history.Identity == ids[device] ? history : null;

    /// <param name="Sum">The sum of the identity's unit updates, each weighted by its score.</param>
    private sealed record History(int Identity, float[] Sum)
    {
        /// <summary>The length of the first update, and its cosine to the reference.</summary>
        public required (double Norm, double Cosine) First { get; init; }

        /// <summary>The episode of the latest update.</summary>
        public int? Episode { get; set; }

        /// <summary>The credit of the latest update.</summary>
        public double Credit { get; set; }
    }
}
