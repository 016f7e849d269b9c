using System.Numerics.Tensors;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// Detects and reports the runs in which an attack made the model of a user's learning program diverge. Such runs are
/// results, not failures.
/// </summary>
internal static class Divergence
{
    /// <summary>
    /// The text with which the remark of a diverged run starts. A remark is a note that the journal keeps with a run's
    /// result.
    /// </summary>
    private const string Mark = "The model diverged under attack";

    /// <summary>
    /// A model has diverged when its size exceeds this factor times the initial model's size. The size is the largest
    /// absolute parameter. An initial size below 1 counts as 1.
    /// </summary>
    private const float GrowthFactor = 1e6f;

    /// <summary>Returns whether a model or an update has grown beyond any plausible size.</summary>
    public static bool IsReached(ReadOnlySpan<float> parameters, ReadOnlySpan<float> initialModel)
    {
        var initialSize = Math.Max(1, Math.Abs(TensorPrimitives.MaxMagnitude(initialModel)));
        var size = Math.Abs(TensorPrimitives.MaxMagnitude(parameters));
        return !float.IsFinite(size) || size > GrowthFactor * initialSize;
    }

    /// <summary>Returns the remark for a finished run; empty if its model did not diverge.</summary>
    public static string CreateRemark(SchemeRun run)
    {
        var firstEpisode = run.Tasks.Min(entry => (entry.Task.Learning as RealLearning)?.DivergedInEpisode);
        return firstEpisode is null ? string.Empty : $"{Mark} in episode {firstEpisode}. ";
    }

    /// <summary>Returns whether a run's remark says that its model diverged.</summary>
    public static bool IsMarked(string remark) => remark.StartsWith(Mark, StringComparison.Ordinal);

    /// <summary>Returns one sentence that names the schemes whose models diverged; none if no model did.</summary>
    public static IEnumerable<string> Summarise(IReadOnlyCollection<ReplicationResult> results)
    {
        var schemes = results.Where(result => IsMarked(result.Remark))
            .GroupBy(result => result.Run.Scheme)
            .Select(runs => runs.Count() == 1 ? $"1 run of {runs.Key}" : $"{runs.Count()} runs of {runs.Key}")
            .ToArray();
        if (schemes.Length > 0)
        {
            yield return $"{Mark} in {string.Join(", ", schemes)}. These runs count as results; "
                + "updates that were not finite were dropped.";
        }
    }
}
